package dev.covey.agent.platform.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.HostAlert;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PauseDetectorTest {
    private CpuTimes counters = new CpuTimes(0, 0, 0, 0, 0);
    private final PauseDetector detector = new PauseDetector(Duration.ofSeconds(1), () -> counters);
    private long now;

    private String stepLate(long millis) {
        now += PauseDetector.INTERVAL.plusMillis(millis).toNanos();
        detector.step(now);
        return detector.alert().map(HostAlert::text).orElse("");
    }

    @ParameterizedTest
    @CsvSource({
        "cpu  50 0 10 0 0 0 0 40 0 0, 0, processor steal 40 %",
        "cpu  99 0 1 0 0 0 0 0 0 0, 2000, garbage collection in Covey",
        "cpu  10 0 0 20 70 0 0 0 0 0, 0, waiting for disk or swap 70 %",
        "cpu  90 0 8 2 0 0 0 0 0 0, 0, processor load 98 %",
        "cpu  0 0 0 0, 0, 'the process was stopped, throttled or suspended'"
    })
    void aPauseIsReportedWithItsCause(String stat, long gcMillis, String cause) {
        stepLate(0);
        counters = CpuTimes.parse(stat, gcMillis);
        assertThat(stepLate(2300)).isEqualTo("This machine paused for 2.3 s (" + cause + ").");
    }

    @Test
    void onlyAMuchLongerPauseReplacesOneBeforeItExpires() {
        assertThat(stepLate(60_000)).as("the start").isEmpty();
        assertThat(stepLate(900)).isEmpty();
        assertThat(stepLate(2000)).contains("2.0 s");
        assertThat(stepLate(3000)).contains("2.0 s");
        assertThat(stepLate(9000)).contains("9.0 s");
        for (int i = 0; i < 2400; i++) {
            stepLate(0);
        }
        assertThat(stepLate(0)).isEmpty();
    }
}
