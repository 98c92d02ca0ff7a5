/** Builds the node's status report, which the agent resends until a master acknowledges it. */
@NullMarked
package dev.covey.agent.platform.report;

import org.jspecify.annotations.NullMarked;
