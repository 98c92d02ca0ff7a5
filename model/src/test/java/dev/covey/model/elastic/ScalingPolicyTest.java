package dev.covey.model.elastic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScalingPolicyTest {

    private static ScalingPolicy with(String... periods) {
        return new ScalingPolicy(2, 10, 0.7, 0.2, "cpu", 0, List.of(periods));
    }

    private static int least(ScalingPolicy policy, String at) {
        return policy.at(Instant.parse(at)).minSize();
    }

    @Test
    void schedulesRaiseTheMinimumAtTheirTimes() {
        ScalingPolicy workingHours = with("mon-fri 08:00-18:00 6 Europe/Berlin", "sat 22:00-02:00 4");
        assertThat(least(workingHours, "2026-12-21T06:59:59Z"))
                .as("monday, before eight")
                .isEqualTo(2);
        assertThat(least(workingHours, "2026-12-21T07:00:00Z")).isEqualTo(6);
        assertThat(least(workingHours, "2026-12-21T17:00:00Z")).isEqualTo(2);
        assertThat(least(workingHours, "2026-12-26T23:00:00Z"))
                .as("saturday night")
                .isEqualTo(4);
        assertThat(least(workingHours, "2026-12-27T01:59:00Z")).isEqualTo(4);
        assertThat(least(workingHours, "2026-12-27T22:30:00Z")).as("sunday").isEqualTo(2);
        assertThat(least(with("fri-mon 00:00-00:00 5"), "2026-12-27T12:00:00Z")).isEqualTo(5);
        assertThat(least(with("fri-mon 00:00-00:00 5"), "2026-12-30T12:00:00Z")).isEqualTo(2);
    }

    @Test
    void aFixedSizeOverridesBoundsAndSchedules() {
        ScalingPolicy fixed = new ScalingPolicy(2, 10, 0.7, 0.2, "requests:50", 7, List.of("mon-sun 00:00-00:00 9"));
        ScalingPolicy now = fixed.at(Instant.EPOCH);
        assertThat(now.minSize()).isEqualTo(7);
        assertThat(now.maxSize()).isEqualTo(7);
        assertThat(fixed.scaleBy()).isEqualTo("requests:50");
    }

    @Test
    void invalidSchedulesAndMetricsAreRefused() {
        for (String bad : List.of(
                "mon",
                "xxx 08:00-18:00 6",
                "mon 8-18 6",
                "mon 08:00-25:00 6",
                "mon 08:00-18:00 6 Nowhere/Land",
                "mon 08:00-18:00 0",
                "mon 08:00-18:00 11")) {
            assertThatThrownBy(() -> with(bad)).as(bad).hasMessageContaining("schedules");
        }
        for (String bad : List.of("", "requests", "requests:0", "cpu:1", "connections:-1")) {
            assertThatThrownBy(() -> new ScalingPolicy(1, 2, 0.7, 0.2, bad, 0, List.of()))
                    .as(bad)
                    .hasMessageContaining("scaleBy");
        }
    }
}
