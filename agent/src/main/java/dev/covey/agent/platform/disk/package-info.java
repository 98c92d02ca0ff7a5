/**
 * Stores the state that an agent needs after a crash in append-only files of checksummed records. A torn final write is
 * truncated silently. Earlier corruption is reported and everything after it is discarded, so replay always yields a
 * state that once existed.
 */
@NullMarked
package dev.covey.agent.platform.disk;

import org.jspecify.annotations.NullMarked;
