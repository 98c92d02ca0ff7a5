/**
 * An immutable key-value map with revisions and a bounded history, in etcd's data model.
 *
 * <p>{@link dev.covey.runtime.keyspace.KeySpace} is every master's in-memory mirror of etcd, and the whole database in
 * the simulator. Nothing here reads a clock or opens a file.
 */
@NullMarked
package dev.covey.runtime.keyspace;

import org.jspecify.annotations.NullMarked;
