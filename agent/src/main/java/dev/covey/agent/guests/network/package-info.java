/** Connects the private networks of instances across workers, and resolves names within them. */
@NullMarked
package dev.covey.agent.guests.network;

import org.jspecify.annotations.NullMarked;
