/**
 * The machine's side of an upgrade: verifies signed releases, unpacks a version beside the running one, restarts the
 * service with it and rolls back if it is not healthy. The order of the nodes is decided in
 * {@code dev.covey.master.cluster.upgrade}.
 */
@NullMarked
package dev.covey.node.upgrade;

import org.jspecify.annotations.NullMarked;
