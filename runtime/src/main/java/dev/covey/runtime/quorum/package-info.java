/**
 * The interface for reading and changing the store's Raft membership.
 *
 * <p>A new master joins as a non-voting learner and can be promoted once it has caught up. The caller decides when (two
 * voters are less available than one, three more so); this interface provides the mechanism and rejects changes that
 * would lose quorum.
 */
@NullMarked
package dev.covey.runtime.quorum;

import org.jspecify.annotations.NullMarked;
