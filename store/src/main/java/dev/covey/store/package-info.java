/**
 * The store and quorum ports on etcd (decision 24). Start reading at {@link
 * dev.covey.store.EtcdStore}.
 */
@NullMarked
package dev.covey.store;

import org.jspecify.annotations.NullMarked;
