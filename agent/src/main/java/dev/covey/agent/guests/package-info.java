/** Runs containers and virtual machines, with their volumes, networks, migration and archives. */
@NullMarked
package dev.covey.agent.guests;

import org.jspecify.annotations.NullMarked;
