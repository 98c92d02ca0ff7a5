/** Nodes: their sessions, liveness, addresses and removal. The packages below add joining and changes of role. */
@NullMarked
package dev.covey.master.cluster.membership;

import org.jspecify.annotations.NullMarked;
