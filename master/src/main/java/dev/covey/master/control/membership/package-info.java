/**
 * Tracks node liveness. A node is Ready while it sends heartbeats and Lost after twelve seconds
 * without one; a new active master counts from its claim. An admitted node that does not connect
 * within ten minutes is removed.
 */
@NullMarked
package dev.covey.master.control.membership;

import org.jspecify.annotations.NullMarked;
