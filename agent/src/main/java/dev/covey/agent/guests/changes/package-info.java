/**
 * Knows which blocks of a disk were written, without being in the path of the writes (decision 120). It never guesses:
 * when it may have missed a write it says so, and the caller compares the whole disk.
 */
@NullMarked
package dev.covey.agent.guests.changes;

import org.jspecify.annotations.NullMarked;
