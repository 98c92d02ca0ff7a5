/**
 * Runs virtual machines as QEMU processes, driven over QMP (decision 36). Each process runs as its own user and cannot
 * see the worker's files. The agent passes it open file descriptors for its disks.
 */
@NullMarked
package dev.covey.agent.guests.qemu;

import org.jspecify.annotations.NullMarked;
