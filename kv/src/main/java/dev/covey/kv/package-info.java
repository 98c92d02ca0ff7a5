/**
 * An immutable key-value map with revisions and a bounded history, in etcd's data model.
 *
 * <p>{@link dev.covey.kv.KeySpace} is every master's in-memory mirror of etcd, and the whole database in the simulator.
 * Nothing here reads a clock or opens a file.
 */
@NullMarked
package dev.covey.kv;

import org.jspecify.annotations.NullMarked;
