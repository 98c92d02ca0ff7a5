/**
 * Holds the desired state that the masters assign to this node. It is a set of keyed items with an order-independent
 * hash, updated by full sets and by deltas that carry the hashes before and after. It is persisted, so a restarted node
 * serves even if no master is reachable.
 */
@NullMarked
package dev.covey.agent.platform.desired;

import org.jspecify.annotations.NullMarked;
