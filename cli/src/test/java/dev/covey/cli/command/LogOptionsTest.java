package dev.covey.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LogOptionsTest {
    private static final InstantSource CLOCK = InstantSource.fixed(local("2031-01-31T15:00"));

    private static Instant local(String time) {
        return LocalDateTime.parse(time).atZone(ZoneId.systemDefault()).toInstant();
    }

    @ParameterizedTest
    @CsvSource({
        "1h30m, 2031-01-31T13:30",
        "12:56, 2031-01-31T12:56",
        "2031-01-30, 2031-01-30T00:00",
        "2031-01-30 12:56:30, 2031-01-30T12:56:30"
    })
    void aTimeWithoutAnOffsetIsLocal(String typed, String meant) {
        assertThat(LogOptions.past(typed, CLOCK)).isEqualTo(local(meant));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2031-01-31T12:00Z", "2031-01-31 07:00:00-05:00"})
    void anOffsetHolds(String typed) {
        assertThat(LogOptions.past(typed, CLOCK)).isEqualTo("2031-01-31T12:00:00Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2031-02-30", "90", "yesterday"})
    void anythingElseIsRefused(String typed) {
        assertThatThrownBy(() -> LogOptions.past(typed, CLOCK)).hasMessageContaining("is no time");
    }
}
