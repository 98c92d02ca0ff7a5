package dev.covey.model.cluster.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ResetScheduleTest {

    @ParameterizedTest
    @CsvSource({
        // Santiago skips midnight, and Havana has it twice.
        "daily, America/Santiago, 2024-09-07T12:00:00Z, 2024-09-08T04:00:00Z",
        "daily, America/Havana, 2024-11-03T04:00:00Z, 2024-11-04T05:00:00Z",
        "monthly:30, Asia/Tehran, 2024-02-01T00:00:00Z, 2024-02-28T20:30:00Z",
        "monthly:30, Asia/Tehran, 2024-02-28T20:30:00Z, 2024-03-29T20:30:00Z",
        "30d, UTC, 2023-01-01T00:00:00Z, 2024-01-01T08:00:00Z",
        "30d, UTC, 2024-01-01T08:00:00Z, 2024-01-31T08:00:00Z"
    })
    void theNextResetFollowsTheLocalCalendar(String schedule, ZoneId zone, Instant now, Instant next) {
        assertThat(ResetSchedule.parse(schedule).next(now.atZone(zone), Instant.parse("2024-01-01T08:00:00Z")))
                .isEqualTo(next);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0d", "99999999999999999999d", "monthly:0", "monthly:32", "weekly:", "hourly"})
    void otherTextIsRefused(String text) {
        assertThatThrownBy(() -> ResetSchedule.parse(text)).hasMessageContaining("reset must be never, daily");
    }
}
