/** Runs containers on Podman or Docker. No other package uses the Docker API. */
@NullMarked
package dev.covey.agent.guests.docker;

import org.jspecify.annotations.NullMarked;
