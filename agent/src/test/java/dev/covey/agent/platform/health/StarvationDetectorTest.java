package dev.covey.agent.platform.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.HostAlert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StarvationDetectorTest {
    private CpuTimes times = new CpuTimes(0, 0, 0, 0, 0);
    private ResourceWaits waits = ResourceWaits.NONE;
    private long now;
    private final StarvationDetector detector = new StarvationDetector(() -> times, () -> waits, 0);

    /** The shares are percentages of the time. */
    private String run(Duration time, int lateMillis, int throttled, int steal, int cpu, int memory) {
        for (long end = now + time.toNanos(); now < end; ) {
            long millis = PauseDetector.INTERVAL.toMillis() + lateMillis;
            now += Duration.ofMillis(millis).toNanos();
            long total = Duration.ofNanos(now).toMillis();
            times = new CpuTimes(total * (100 - steal), 0, 0, total * steal, 0);
            waits = new ResourceWaits(total * throttled / 10_000, total * 10 * cpu, total * 10 * memory);
            detector.step(now);
        }
        return detector.alert().map(HostAlert::text).orElse("");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 90, 0, 0, 0, A CPU limit throttles Covey 90 % of the time.",
        "0, 0, 60, 0, 0, The hypervisor takes 60 % of the processor time (steal).",
        "250, 0, 0, 95, 0, Programs wait for a processor 95 % of the time.",
        "250, 0, 0, 95, 40, The machine waits for memory 40 % of the time.",
        "0, 10, 5, 95, 0, ''"
    })
    void starvationIsReportedWithItsCauseButHighLoadIsNot(
            int late, int throttled, int steal, int cpu, int memory, String text) {
        assertThat(run(Duration.ofSeconds(11), late, throttled, steal, cpu, memory))
                .isEqualTo(text);
    }

    @Test
    void onePauseIsNotStarvationAndAnAlertOutlastsShortIdlePeriods() {
        run(Duration.ofSeconds(1), 60_000, 0, 0, 0, 0);
        assertThat(run(Duration.ofSeconds(11), 0, 0, 0, 0, 0)).isEmpty();

        run(Duration.ofSeconds(20), 500, 0, 0, 0, 0);
        assertThat(run(Duration.ofMinutes(4), 0, 0, 0, 0, 0)).isNotEmpty();
        assertThat(run(Duration.ofMinutes(2), 0, 0, 0, 0, 0)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0::/lxc/covey.service, sys/fs/cgroup/lxc", "'3:cpu,cpuacct:/a/b', sys/fs/cgroup/cpu/a"})
    void aLimitOnAnAncestorGroupIsFound(String line, String limited, @TempDir Path root) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("proc/self")).resolve("cgroup"), "4:cpuset:/\n" + line);
        Files.writeString(
                Files.createDirectories(root.resolve(limited)).resolve("cpu.stat"), "nr_periods 9\nnr_throttled 7\n");

        assertThat(ResourceWaits.read(root).throttledPeriods()).isEqualTo(7);
    }
}
