/**
 * Runs virtual machines as QEMU processes, driven over QMP (decision 36). Each has its own user and sees no file of the
 * worker: the agent passes it the descriptors of its disks.
 */
@NullMarked
package dev.covey.agent.guests.qemu;

import org.jspecify.annotations.NullMarked;
