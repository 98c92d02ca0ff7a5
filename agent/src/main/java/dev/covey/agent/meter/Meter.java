package dev.covey.agent.meter;

import dev.covey.agent.driver.Reading;
import dev.covey.agent.driver.VpnDriver;
import dev.covey.agent.host.Vitals;
import dev.covey.agent.report.Report;
import dev.covey.runtime.task.StepLoop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the VPN core's counters and the host's load every second, for the usage journal and the
 * heartbeat. Not thread-safe.
 */
public final class Meter implements StepLoop.Step {

    private static final Logger LOG = LoggerFactory.getLogger(Meter.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final String SOURCE = "meter";

    private final VpnDriver driver;
    private final Journal journal;
    private final Live live;
    private final Vitals.Source vitals;
    private final Report report;
    private Runnable listener = () -> {};

    /** Creates a meter. */
    public Meter(
            VpnDriver driver, Journal journal, Live live, Vitals.Source vitals, Report report) {
        this.driver = driver;
        this.journal = journal;
        this.live = live;
        this.vitals = vitals;
        this.report = report;
    }

    /** Registers a listener that runs when a new batch is ready to send. */
    public void onChange(Runnable wake) {
        listener = wake;
    }

    @Override
    public Duration step(long now) {
        Optional<Reading> reading = driver.read();
        live.update(readVitals(now), reading, now);
        try {
            if (reading.isPresent()) {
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
                    List.of(
                            "The node cannot write its traffic journal ("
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
            Optional<Reading> last = driver.read();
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

    private Vitals readVitals(long now) {
        try {
            return vitals.read(now);
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot read the host metrics", e);
            return Vitals.NONE;
        }
    }

    private List<String> damage() {
        return journal.damaged()
                ? List.of(
                        "The node's traffic journal was damaged. Traffic since the last report may"
                                + " be missing or counted twice. Check the disk.")
                : List.of();
    }
}
