package dev.covey.agent.vpn.meter;

import dev.covey.agent.platform.host.HostLoadSampler;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.vpn.driver.TrafficReading;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.runtime.task.StepLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the VPN core's counters and the host's load every second, for the usage journal and the heartbeat. Not
 * thread-safe.
 */
public final class TrafficMeter implements StepLoop.Step {

    private static final Logger LOG = LoggerFactory.getLogger(TrafficMeter.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** How often the core is read while no user is connected. */
    private static final Duration QUIET_INTERVAL = Duration.ofSeconds(15);

    private static final String SOURCE = "meter";

    private final VpnDriver driver;
    private final UsageJournal journal;
    private final InboundLoads metrics;
    private final HostLoadSampler host;
    private final StatusReporter report;
    private Runnable listener = () -> {};
    private Optional<TrafficReading> reading = Optional.empty();
    private long coreDueAt = Long.MIN_VALUE;
    private long loadsDueAt = Long.MIN_VALUE;

    /** Creates a meter. */
    public TrafficMeter(
            VpnDriver driver, UsageJournal journal, InboundLoads metrics, HostLoadSampler host, StatusReporter report) {
        this.driver = driver;
        this.journal = journal;
        this.metrics = metrics;
        this.host = host;
        this.report = report;
    }

    /** Registers a listener that runs when a new batch is ready to send. */
    public void onChange(Runnable wake) {
        listener = wake;
    }

    @Override
    public Duration step(long now) {
        boolean fresh = now >= coreDueAt || !driver.isQuiet();
        Optional<TrafficReading> before = reading;
        if (fresh) {
            reading = driver.read();
            coreDueAt = now + QUIET_INTERVAL.toNanos();
        }
        boolean inUse = fresh && (reading.isPresent() || before.isPresent());
        if (inUse) {
            host.sample(now);
        }
        if (inUse || now >= loadsDueAt) {
            metrics.update(reading, now);
            loadsDueAt = now + HostLoadSampler.INTERVAL.toNanos();
        }
        try {
            if (fresh && reading.isPresent()) {
                journal.count(reading.get());
            }
            if (journal.seal()) {
                listener.run();
            }
            report.warnings(SOURCE, damage());
        } catch (IOException e) {
            LOG.error("cannot write the traffic journal", e);
            report.warnings(
                    SOURCE,
                    List.of("The node cannot write its traffic journal ("
                            + e.getMessage()
                            + ") and is counting in memory. Check the disk."));
        }
        return INTERVAL;
    }

    /**
     * Takes a final reading before a clean shutdown.
     *
     * @param coreEnds false if the core keeps running and will be read again
     */
    public void finish(boolean coreEnds) {
        try {
            Optional<TrafficReading> last = driver.read();
            if (last.isPresent()) {
                journal.count(last.get());
                if (coreEnds) {
                    journal.end();
                }
            }
            journal.seal();
        } catch (IOException e) {
            LOG.error("cannot write the final reading to the journal", e);
        }
    }

    private List<String> damage() {
        return journal.damaged()
                ? List.of("The node's traffic journal was damaged. Traffic since the last report may"
                        + " be missing or counted twice. Check the disk.")
                : List.of();
    }
}
