/**
 * Keeps the output of containers for seven days, also after they are deleted, and searches it. The engines' own logs
 * are small, and end with their containers; {@code agent.guests.docker.LogCollector} copies them here.
 */
@NullMarked
package dev.covey.agent.guests.logs;

import org.jspecify.annotations.NullMarked;
