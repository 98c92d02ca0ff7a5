/**
 * Rolling upgrades: plans them, runs them as an operation, and raises the feature level afterwards. Checking signatures
 * and replacing a node's program are in {@code dev.covey.node.upgrade}.
 */
@NullMarked
package dev.covey.master.cluster.upgrade;

import org.jspecify.annotations.NullMarked;
