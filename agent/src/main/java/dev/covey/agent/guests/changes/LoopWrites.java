package dev.covey.agent.guests.changes;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.host.KernelTracepoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the writes to loop devices, from the kernel's tracepoint for completed block requests. Each log checks itself
 * against its device's counter of written sectors. The tracepoint is on only while a log is open. Thread-safe.
 */
public final class LoopWrites {
    private static final Logger LOG = LoggerFactory.getLogger(LoopWrites.class);
    private static final int SECTOR_BYTES = 512;
    private static final int MINOR_BITS = 20;
    private static final int LOOP_MAJOR = 7;

    /** Writes, discards and requests for zeros, but neither reads nor flushes. */
    private static final String FILTER = "dev >= %d && dev < %d && nr_sector > 0 && !(rwbs ~ \"R*\")"
            .formatted(LOOP_MAJOR << MINOR_BITS, (LOOP_MAJOR + 1) << MINOR_BITS);

    private static final Duration IDLE = Duration.ofSeconds(5);

    private final HostPrograms programs;
    private final Executor threads;
    private final Set<DeviceLog> logs = new HashSet<>();
    private @Nullable Trace trace;
    private int gaps;

    /** The tracepoint, with the positions of its events' fields. */
    private record Trace(KernelTracepoint events, int device, int sector, int count) {}

    /** Creates a source of logs. It runs one long task on {@code threads} while any log is open. */
    public LoopWrites(HostPrograms programs, Executor threads) {
        this.programs = programs;
        this.threads = threads;
    }

    /**
     * Begins to log all loop devices, because a mount writes before its device is known. Call
     * {@link DeviceLog#narrowTo} next.
     *
     * @throws IOException if this kernel cannot trace writes
     */
    public synchronized DeviceLog open() throws IOException {
        if (trace == null) {
            KernelTracepoint events = new KernelTracepoint("block/block_rq_complete", FILTER, programs);
            try {
                trace = new Trace(
                        events,
                        events.offsetOf("dev", 4),
                        events.offsetOf("sector", 8),
                        events.offsetOf("nr_sector", 4));
            } catch (IOException e) {
                events.close();
                throw e;
            }
            threads.execute(() -> follow(events));
        }
        drain();
        DeviceLog log = new DeviceLog();
        logs.add(log);
        return log;
    }

    /** Returns how often a log has found that it lacks writes. The kernel does not promise every event. */
    public synchronized int gaps() {
        return gaps;
    }

    private void follow(KernelTracepoint events) {
        try (events) {
            try {
                do {
                    events.await(IDLE);
                } while (drainIfNeeded());
            } finally {
                stop(events);
            }
        } catch (IOException e) {
            LOG.warn("cannot trace the writes to volumes: {}", e.getMessage());
        }
    }

    private synchronized boolean drainIfNeeded() {
        drain();
        if (logs.isEmpty()) {
            trace = null;
        }
        return trace != null && !Thread.currentThread().isInterrupted();
    }

    private synchronized void stop(KernelTracepoint events) {
        if (trace != null && trace.events().equals(events)) {
            trace = null;
            logs.clear();
        }
    }

    /** A log that has missed events is no longer among the logs. */
    private void drain() {
        Trace fields = trace;
        if (fields != null
                && !fields.events().drain(event -> {
                    for (DeviceLog log : logs) {
                        log.written(
                                event.getInt(fields.device()),
                                event.getLong(fields.sector()),
                                Integer.toUnsignedLong(event.getInt(fields.count())));
                    }
                })) {
            logs.clear();
        }
    }

    /**
     * One attachment of a loop device to a file.
     *
     * @param directory in sysfs
     * @param sequence changes when the device is detached or attached (Linux 5.15)
     */
    private record Attachment(Path directory, int number, String sequence) {
        static Attachment of(String device) throws IOException {
            Path directory = Path.of("/sys/block", device.substring("/dev/".length()));
            String minor = Files.readString(directory.resolve("dev")).strip().replaceFirst(".*:", "");
            return new Attachment(
                    directory,
                    LOOP_MAJOR << MINOR_BITS | Integer.parseInt(minor),
                    Files.readString(directory.resolve("diskseq")));
        }

        /** Returns the written and the discarded sectors; see the kernel's Documentation/block/stat.rst. */
        long changedSectors() throws IOException {
            long[] fields = KernelFiles.numbers(Files.readString(directory.resolve("stat")), 0, 14);
            return fields[6] + fields[13];
        }
    }

    /** The log of one loop device. */
    public final class DeviceLog implements WriteLog {
        private final Map<Integer, BlockSet> byDevice = new HashMap<>();
        private volatile @Nullable Attachment attachment;

        /** What the device's counter may show, given the events so far. */
        private long explainedSectors;

        private DeviceLog() {}

        /** Keeps only the writes to one device, such as {@code /dev/loop3}. If that fails, so does {@link #take}. */
        public void narrowTo(String device) {
            synchronized (LoopWrites.this) {
                try {
                    Attachment found = Attachment.of(device);
                    drain();
                    explainedSectors = found.changedSectors();
                    attachment = found;
                    byDevice.keySet().retainAll(Set.of(found.number()));
                } catch (IOException e) {
                    LOG.debug("cannot trace the writes to {}", device, e);
                    close();
                }
            }
        }

        private void written(int device, long sector, long count) {
            Attachment own = attachment;
            if (own == null || own.number() == device) {
                byDevice.computeIfAbsent(device, _ -> new BlockSet()).add(sector * SECTOR_BYTES, count * SECTOR_BYTES);
                explainedSectors += count;
            }
        }

        @Override
        public BlockSet take() throws IOException {
            synchronized (LoopWrites.this) {
                Attachment own = attachment;
                // The kernel traces a request before it counts it, so the counter is read first.
                long counted = own == null ? 0 : own.changedSectors();
                drain();
                if (own == null || !logs.contains(this) || counted > explainedSectors) {
                    gaps++;
                    throw new IOException("The kernel's trace lacks some writes.");
                }
                return Objects.requireNonNullElseGet(byDevice.remove(own.number()), BlockSet::new);
            }
        }

        @Override
        public boolean hasEnded() {
            Attachment own = attachment;
            return own != null
                    && !KernelFiles.read(own.directory().resolve("diskseq")).equals(own.sequence());
        }

        @Override
        public void close() {
            synchronized (LoopWrites.this) {
                logs.remove(this);
            }
        }
    }
}
