package dev.covey.agent.platform.host;

import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.Metrics;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the latest load of the machine for the heartbeats. Its steps sample it every five seconds. Thread-safe. */
public final class HostLoadSampler implements StepLoop.Step {
    /** How old a sample may get. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(HostLoadSampler.class);

    private final HostMetrics.Source source;
    private volatile Metrics metrics = Metrics.getDefaultInstance();
    private long dueAt = Long.MIN_VALUE;

    /** Creates a sampler that has no sample yet. */
    public HostLoadSampler(HostMetrics.Source source) {
        this.source = source;
    }

    /** Returns the latest sample. */
    public Metrics metrics() {
        return metrics;
    }

    @Override
    public synchronized Duration step(long now) {
        if (now >= dueAt) {
            sample(now);
        }
        return Duration.ofNanos(dueAt - now);
    }

    /** Takes a sample at once, for a workload whose load changes quickly. {@code now} is in monotonic nanoseconds. */
    public synchronized void sample(long now) {
        HostMetrics host = read(now);
        dueAt = now + INTERVAL.toNanos();
        Metrics.Builder sample = Metrics.newBuilder();
        source.uplink().ifPresent(sample::setUplink);
        metrics = sample.setCpu(host.cpu())
                .setMemoryUsedBytes(host.memoryUsedBytes())
                .setMemoryTotalBytes(host.memoryTotalBytes())
                .setRxBytesPerSecond(host.receivedBytesPerSecond())
                .setTxBytesPerSecond(host.sentBytesPerSecond())
                .setDiskUsedBytes(host.diskUsedBytes())
                .setDiskTotalBytes(host.diskTotalBytes())
                .build();
    }

    private HostMetrics read(long now) {
        try {
            return source.read(now);
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot read the host metrics", e);
            return HostMetrics.NONE;
        }
    }
}
