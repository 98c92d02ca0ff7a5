/**
 * Copies an instance from this worker to another, or receives one. The engines supply what is specific to containers
 * and virtual machines; the masters decide who owns it (decision 37).
 */
@NullMarked
package dev.covey.agent.guests.migration;

import org.jspecify.annotations.NullMarked;
