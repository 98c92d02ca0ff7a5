/** Nodes: joining, liveness, role changes, master swaps and removal. */
@NullMarked
package dev.covey.master.cluster.membership;

import org.jspecify.annotations.NullMarked;
