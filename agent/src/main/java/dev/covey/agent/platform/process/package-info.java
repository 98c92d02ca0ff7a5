/**
 * Runs the programs that face the network, such as Xray and HAProxy: unprivileged, in a read-only file system, and
 * independent of the agent, which adopts them after a restart. See decision 27.
 */
@NullMarked
package dev.covey.agent.platform.process;

import org.jspecify.annotations.NullMarked;
