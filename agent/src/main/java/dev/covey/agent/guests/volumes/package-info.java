/**
 * Keeps this worker's volumes. Every volume is a raw disk, so one mechanism copies, replicates and restores the volumes
 * of containers and virtual machines in all pools (decision 35).
 */
@NullMarked
package dev.covey.agent.guests.volumes;

import org.jspecify.annotations.NullMarked;
