/**
 * The active master's side of the agent protocol.
 *
 * <p>{@link dev.covey.master.cluster.dispatch.AgentDispatcher} is a step machine that runs for one leader term. It
 * computes each node's assignments, sends a full set and then deltas, stores reports, commits traffic exactly once, and
 * acknowledges heartbeats only after confirming leadership.
 *
 * <p>Assignments are never stored. Users are held once, by access group, with hashes shared by all nodes. A user change
 * therefore costs a few operations per node, and a new active master resends nothing to workers that are up to date.
 */
@NullMarked
package dev.covey.master.cluster.dispatch;

import org.jspecify.annotations.NullMarked;
