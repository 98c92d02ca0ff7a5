/**
 * The interface to the replicated database.
 *
 * <p>Callers read rows through an immutable {@link dev.covey.runtime.store.StoreView} and write them with a
 * {@link dev.covey.runtime.store.StoreTransaction} that asserts what it read.
 *
 * <p>Fencing, request ids and conditions on prefixes are rows whose keys start with {@code ~}, which views and watches
 * hide. {@link dev.covey.runtime.store.PreparedTransaction} adds them, for etcd and for the in-memory store alike. One
 * conformance suite tests both.
 */
@NullMarked
package dev.covey.runtime.store;

import org.jspecify.annotations.NullMarked;
