package dev.covey.agent.platform.health;

import dev.covey.agent.platform.host.MachineBoot;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches this machine and puts its alerts into the agent's report. It uses several threads, so that a blocked disk
 * does not look like a pause. Safe from any thread.
 */
public final class HostMonitor implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HostMonitor.class);

    /** The shortest pause that counts. A sync is slow from a quarter of it. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private static final Duration REBOOT_CHECK_INTERVAL = Duration.ofMinutes(1);

    private final PauseDetector pauses = new PauseDetector(PAUSE, CpuTimes::read);
    private final StarvationDetector starvation;
    private final DiskMonitor disk;
    private final StatusReporter report;
    private final List<StepLoop> loops;
    private volatile List<HostAlert> alerts = List.of();

    /** Starts monitoring. It keeps a one-block probe file in the directory. */
    public HostMonitor(Path directory, StatusReporter report, Clock clock) {
        this.report = report;
        this.starvation = new StarvationDetector(CpuTimes::read, () -> ResourceWaits.read(Path.of("/")), clock.nanos());
        this.disk = new DiskMonitor(
                () -> DiskSpace.of(directory), () -> sync(directory.resolve("sync-probe")), clock, PAUSE.dividedBy(4));
        this.loops = List.of(
                new StepLoop("pause-detector", this::step, clock),
                new StepLoop("disk-monitor", disk, clock),
                new StepLoop("reboot-check", _ -> checkReboot(), clock));
        publish();
        loops.forEach(StepLoop::start);
    }

    private static void sync(Path file) throws IOException {
        Files.write(
                file, new byte[4096], StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.DSYNC);
    }

    private Duration step(long now) {
        Duration sleep = pauses.step(now);
        starvation.step(now);
        publish();
        return sleep;
    }

    private Duration checkReboot() {
        report.rebootReason(MachineBoot.rebootReason());
        return REBOOT_CHECK_INTERVAL;
    }

    private void publish() {
        List<HostAlert> before = alerts;
        List<HostAlert> found = new ArrayList<>();
        pauses.alert().ifPresent(found::add);
        starvation.alert().ifPresent(found::add);
        found.addAll(disk.alerts());
        if (!found.equals(before)) {
            alerts = List.copyOf(found);
            report.alerts("host", alerts);
            alerts.stream().filter(alert -> !before.contains(alert)).forEach(alert -> LOG.warn("{}", alert.text()));
        }
    }

    /** Returns the current alerts. */
    public List<HostAlert> alerts() {
        return alerts;
    }

    @Override
    public void close() {
        loops.forEach(StepLoop::close);
    }
}
