package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.blocks.LocalBlocks;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.FileSystemRoom;
import dev.covey.model.ProblemException;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.task.StepLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the container that is taking the last of the disk's space or inodes, as the kubelet evicts a pod. It blames
 * containers only if they took at least half of what the disk has lost lately, and then the one that grew most. It
 * measures them only after the disk has changed. Not thread-safe.
 */
public final class DiskPressureGuard implements StepLoop.Step {
    private static final Logger LOG = LoggerFactory.getLogger(DiskPressureGuard.class);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Duration SAMPLE_AGE = Duration.ofMinutes(5);
    private static final long MIN_INODES = 5_000;

    /** A smaller change is neither worth a new sample nor a reason to blame anybody. */
    private static final Amount NOTABLE = new Amount(16L << 20, 500);

    /** Disk space and inodes. */
    public record Amount(long bytes, long inodes) {
        static final Amount NONE = new Amount(0, 0);
    }

    /** The containers of this node. */
    public interface Containers {
        /** Returns where they keep their files; empty if this process cannot see that. */
        Optional<Path> directory() throws InstanceException;

        /** Returns what each takes there, by instance id. Slow. */
        Map<String, Amount> measure() throws InstanceException;

        /** Ends an instance's processes at once. */
        void kill(String instance) throws InstanceException;

        /** Returns what is left of the directory's file system. */
        default FileSystemRoom room(Path directory) throws IOException {
            return FileSystemRoom.of(directory);
        }
    }

    private record Sample(long at, Amount free, Map<String, Amount> used) {}

    private final DesiredState desired;
    private final Containers containers;
    private final DiskBallast ballast;
    private final LocalBlocks blocks;

    /** The latest two, oldest first. The newer one alone could be from just before the shortage. */
    private final Deque<Sample> samples = new ArrayDeque<>();

    /** Whether the present shortage was examined. The guard looks again when half of the rest is gone. */
    private boolean examined;

    /** Creates a guard, which does nothing while the node has no container. */
    public DiskPressureGuard(DesiredState desired, Containers containers, DiskBallast ballast, LocalBlocks blocks) {
        this.desired = desired;
        this.containers = containers;
        this.ballast = ballast;
        this.blocks = blocks;
    }

    @Override
    public Duration step(long now) {
        if (!hasContainers(desired)) {
            samples.clear();
            return IDLE;
        }
        try {
            Optional<Path> directory = containers.directory();
            if (directory.isEmpty()) {
                return IDLE;
            }
            check(directory.get(), now);
            return POLL;
        } catch (InstanceException | IOException | ProblemException e) {
            LOG.debug("cannot watch the disk of the containers", e);
            return RETRY;
        }
    }

    /** Returns whether any container is assigned to this node. */
    public static boolean hasContainers(DesiredState desired) {
        return desired.withPrefix(InstanceReconciler.PREFIX).items().values().stream()
                .anyMatch(item -> !item.getInstance().hasMachine());
    }

    private void check(Path directory, long now) throws InstanceException, IOException {
        FileSystemRoom room = containers.room(directory);
        long reserve = DiskReserve.bytes(room.totalBytes());
        boolean lacksInodes = room.freeInodes() < MIN_INODES;
        if (!samples.isEmpty() && (lacksInodes || room.usableBytes() < reserve / 2)) {
            ToLongFunction<Amount> scarce = lacksInodes ? Amount::inodes : Amount::bytes;
            if (!examined
                    || scarce.applyAsLong(free(room))
                            < scarce.applyAsLong(samples.getLast().free()) / 2) {
                relieve(directory, now, scarce, lacksInodes ? "inodes" : "disk space");
            }
            return;
        }
        if (!lacksInodes) {
            ballast.ensure(room.usableBytes() - reserve);
        }
        if (examined) {
            examined = false;
            samples.clear();
        }
        if (samples.isEmpty() || isOutdated(samples.getLast(), free(room), now)) {
            samples.addLast(sample(directory, now));
            if (samples.size() > 2) {
                samples.removeFirst();
            }
        }
    }

    private static boolean isOutdated(Sample sample, Amount free, long now) {
        return now - sample.at() >= SAMPLE_AGE.toNanos()
                && (Math.abs(sample.free().bytes() - free.bytes()) >= NOTABLE.bytes()
                        || Math.abs(sample.free().inodes() - free.inodes()) >= NOTABLE.inodes());
    }

    private static Amount free(FileSystemRoom room) {
        return new Amount(room.freeBytes(), room.freeInodes());
    }

    private Sample sample(Path directory, long now) throws InstanceException, IOException {
        return new Sample(now, free(containers.room(directory)), containers.measure());
    }

    private void relieve(Path directory, long now, ToLongFunction<Amount> scarce, String what)
            throws InstanceException, IOException {
        Sample present = sample(directory, now);
        Optional<String> culprit = samples.stream()
                .flatMap(earlier -> culprit(earlier, present, scarce).stream())
                .findFirst();
        if (culprit.isPresent()) {
            // In this order, because it would take the ballast's space too, and the block needs some.
            containers.kill(culprit.get());
            ballast.release();
            Amount used = present.used().getOrDefault(culprit.get(), Amount.NONE);
            String why = "Its worker stopped it, because it was taking the last %s: it has %d MB in %d files."
                    .formatted(what, used.bytes() / 1_000_000, used.inodes());
            LOG.warn("instance {}: {}", culprit.get(), why);
            blocks.add(InstanceReconciler.PREFIX + culprit.get(), why);
        }
        examined = true;
        samples.clear();
        samples.add(new Sample(now, free(containers.room(directory)), present.used()));
    }

    private static Optional<String> culprit(Sample earlier, Sample present, ToLongFunction<Amount> scarce) {
        ToLongFunction<String> growth = instance -> Math.max(
                0,
                scarce.applyAsLong(present.used().getOrDefault(instance, Amount.NONE))
                        - scarce.applyAsLong(earlier.used().getOrDefault(instance, Amount.NONE)));
        long lost = scarce.applyAsLong(earlier.free()) - scarce.applyAsLong(present.free());
        long taken = present.used().keySet().stream().mapToLong(growth).sum();
        return taken < Math.max(lost / 2, scarce.applyAsLong(NOTABLE))
                ? Optional.empty()
                : present.used().keySet().stream().max(Comparator.comparingLong(growth));
    }
}
