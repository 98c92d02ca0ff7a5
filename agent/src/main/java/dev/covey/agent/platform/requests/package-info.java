/** Runs the masters' requests to a node. A request of a job survives the loss of its session (decision 45). */
@NullMarked
package dev.covey.agent.platform.requests;

import org.jspecify.annotations.NullMarked;
