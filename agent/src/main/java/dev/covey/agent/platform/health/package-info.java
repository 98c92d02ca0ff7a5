/**
 * A node measures its own machine here: pauses of the process, the time of a disk sync, and free space. The agent
 * reports the results; the active master turns them into events.
 */
@NullMarked
package dev.covey.agent.platform.health;

import org.jspecify.annotations.NullMarked;
