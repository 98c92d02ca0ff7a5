package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.DiskPressureGuard;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.platform.blocks.LocalBlocks;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.model.ProblemException;
import dev.covey.runtime.task.StepLoop;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a container that fills the worker's /run. Podman keeps a few files of each container there, such as
 * /etc/hostname, and mounts them writable. They outlast its restarts, so its memory limit does not bound them. They
 * stay writable because some images edit them. The guard measures them only after /run has lost space. Not thread-safe.
 */
public final class RuntimeFilesGuard implements StepLoop.Step {
    private static final Logger LOG = LoggerFactory.getLogger(RuntimeFilesGuard.class);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Path RUN = Path.of("/run");
    private static final long MAX_BYTES = 4 << 20;

    private final DesiredState desired;
    private final ContainerUsage containers;
    private final LocalBlocks blocks;

    /** On a disk, these files count for the guard of that disk. */
    private final boolean inMemory = KernelFiles.read(Path.of("/proc/mounts")).contains(" /run tmpfs ");

    /** The most that /run has had free since the last measurement. */
    private long mostFreeBytes = Long.MAX_VALUE;

    /** Creates a guard, which does nothing while the node has no container. */
    public RuntimeFilesGuard(DesiredState desired, ContainerUsage containers, LocalBlocks blocks) {
        this.desired = desired;
        this.containers = containers;
        this.blocks = blocks;
    }

    @Override
    public Duration step(long now) {
        if (!inMemory || !DiskPressureGuard.hasContainers(desired)) {
            return IDLE;
        }
        long free = RUN.toFile().getUsableSpace();
        mostFreeBytes = Math.max(mostFreeBytes, free);
        try {
            if (mostFreeBytes - free >= MAX_BYTES) {
                // Each container begins with a copy of the worker's hosts, which may be a long block list.
                Set<String> stopped = containers.emptyRuntimeFilesOver(MAX_BYTES + new File("/etc/hosts").length());
                stopped.forEach(
                        instance -> blocks.add(
                                InstanceReconciler.PREFIX + instance,
                                "Its worker stopped it, because it was filling /run through /etc/hostname, /etc/hosts or a similar file."));
                // A killed container may have finished one more write.
                mostFreeBytes = stopped.isEmpty() ? free : Long.MAX_VALUE;
            }
            return POLL;
        } catch (InstanceException | ProblemException e) {
            LOG.debug("cannot watch the files of containers in /run", e);
            return RETRY;
        }
    }
}
