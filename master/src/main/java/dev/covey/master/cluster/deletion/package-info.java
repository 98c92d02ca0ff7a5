/**
 * Deletes this cluster: plan, confirmation code, final backup, cloud stacks, and the tombstone that makes every node
 * stop. The nodes' side is {@code node.process.NodeRetirement}.
 */
@NullMarked
package dev.covey.master.cluster.deletion;

import org.jspecify.annotations.NullMarked;
