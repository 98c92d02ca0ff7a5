/**
 * Implements the store and quorum interfaces with an etcd child process (decision 24). Start reading at
 * {@link dev.covey.store.EtcdStore}.
 */
@NullMarked
package dev.covey.store;

import org.jspecify.annotations.NullMarked;
