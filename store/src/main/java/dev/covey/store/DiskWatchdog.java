package dev.covey.store;

import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the database's disk has stopped completing writes. etcd does not notice this: a leader whose apply loop
 * is blocked keeps sending heartbeats, so nobody would replace it. One thread writes a block again and again, and
 * another thread measures how long each write takes. Thread-safe.
 */
final class DiskWatchdog implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DiskWatchdog.class);
    private static final int CHECKS_PER_TIMEOUT = 8;

    private final LocalMember local;
    private final Runnable onChange;
    private final Path file;
    private final StepLoop writer;
    private final StepLoop checker;

    /** Odd while a write is under way. */
    private final AtomicLong writes = new AtomicLong();

    private long watched;
    private int checks;

    /** {@code onChange} runs when a stall begins or ends, and must not block. */
    DiskWatchdog(LocalMember local, Runnable onChange, Clock clock) {
        this.local = local;
        this.onChange = onChange;
        this.file = local.config.directory().resolve("sync-probe");
        this.writer = new StepLoop("store-disk-probe", _ -> write(), clock);
        this.checker = new StepLoop("store-disk-watchdog", _ -> check(), clock);
    }

    void start() {
        writer.start();
        checker.start();
    }

    private Duration write() {
        writes.incrementAndGet();
        try {
            Files.write(
                    file, new byte[512], StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
        } catch (IOException e) {
            LOG.debug("the disk refuses writes, but does not stall", e);
        } finally {
            writes.incrementAndGet();
        }
        boolean urgent = local.leads() && local.voters().size() > 1;
        return local.record.electionTimeout().dividedBy(urgent ? 4 : 1);
    }

    /** Counts checks and not time, so that a pause of this process does not look like a stall. */
    private Duration check() {
        long current = writes.get();
        checks = current % 2 == 1 && current == watched ? Math.min(checks + 1, CHECKS_PER_TIMEOUT) : 0;
        watched = current;
        boolean stalled = checks >= CHECKS_PER_TIMEOUT - 1;
        if (stalled != local.isDiskStalled()) {
            local.setDiskStalled(stalled);
            onChange.run();
            LOG.warn(
                    "the disk of {} {}",
                    file.getParent(),
                    stalled ? "does not complete writes" : "completes writes again");
        }
        return local.record.electionTimeout().dividedBy(CHECKS_PER_TIMEOUT);
    }

    @Override
    public void close() {
        checker.close();
        writer.close();
    }
}
