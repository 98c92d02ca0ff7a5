/** One local etcd: its files, its process, a client for it, and the mirror of its keys. */
@NullMarked
package dev.covey.store.etcd;

import org.jspecify.annotations.NullMarked;
