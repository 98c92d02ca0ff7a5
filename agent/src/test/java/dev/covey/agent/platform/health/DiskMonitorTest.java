package dev.covey.agent.platform.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.runtime.time.FakeClock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DiskMonitorTest {
    private final FakeClock clock = new FakeClock();
    private long freeMegabytes = 5000;
    private DiskMonitor.Sync sync = () -> {};
    private DiskMonitor monitor = start();

    private DiskMonitor start() {
        return new DiskMonitor(
                () -> new DiskSpace(freeMegabytes * 1_000_000, 10_000_000_000L),
                () -> sync.run(),
                clock,
                Duration.ofMillis(250));
    }

    private List<String> sample(int times) {
        for (int i = 0; i < times; i++) {
            clock.advance(monitor.step(clock.nanos()));
        }
        return monitor.alerts().stream().map(HostAlert::text).toList();
    }

    @Test
    void aSlowDiskIsReportedAfterThreeSamplesAndKeepsItsText() {
        sync = () -> clock.advance(Duration.ofMillis(800));
        assertThat(sample(2)).isEmpty();
        assertThat(sample(1)).containsExactly("The disk takes 800 ms to sync.");
        sync = () -> clock.advance(Duration.ofMillis(700));
        assertThat(sample(9)).containsExactly("The disk takes 800 ms to sync.");
        sync = () -> {};
        assertThat(sample(3)).isEmpty();
    }

    @Test
    void aSyncThatHangsIsReportedWhileItHangs() {
        sync = () -> {
            clock.advance(Duration.ofMinutes(1));
            assertThat(sample(0)).containsExactly("The disk takes more than 10 s to sync.");
        };
        assertThat(sample(1)).isEmpty();
    }

    @Test
    void aFullDiskIsReportedAcrossARestartUntilThereIsSpace() {
        freeMegabytes = 400;
        assertThat(sample(3)).containsExactly("The disk is nearly full: 400 MB are free.");
        freeMegabytes = 3;
        assertThat(sample(3)).containsExactly("The disk is full: 3 MB are free.");
        monitor = start();
        assertThat(sample(0)).hasSize(1);
        freeMegabytes = 5000;
        assertThat(sample(3)).isEmpty();
    }

    @Test
    void aDiskThatRefusesWritesIsReportedThoughItHasSpace() {
        sync = () -> {
            throw new IOException("Read-only file system");
        };
        assertThat(sample(3)).containsExactly("The disk refuses writes: Read-only file system.");
    }
}
