package dev.covey.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.cli.client.CliException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ApiRequestsTest {

    private static final InstantSource AT = InstantSource.fixed(Instant.parse("2030-01-01T00:00:00Z"));

    @Test
    void humanReadableSizesAndTimesAreParsed() {
        assertThat(ApiRequests.size("10GB")).isEqualTo(10_000_000_000L);
        assertThat(ApiRequests.size("1.5t")).isEqualTo(1_500_000_000_000L);
        assertThatThrownBy(() -> ApiRequests.size("0.5")).hasMessageContaining("such as 50GB");
        assertThat(ApiRequests.size("10G")).isEqualTo(ApiRequests.size("10 GB"));
        assertThat(ApiRequests.size("2GiB")).isEqualTo(2L << 30);
        assertThat(ApiRequests.size("500MiB")).isEqualTo(500L << 20);
        assertThat(ApiRequests.size("0")).isZero();
        assertThat(ApiRequests.parseDuration("90m")).isEqualTo(Duration.ofMinutes(90));
        assertThat(ApiRequests.parseInstant("30d", AT)).isEqualTo("2030-01-31T00:00:00Z");
        assertThat(ApiRequests.parseInstant("2031-02-03", AT)).isEqualTo("2031-02-03T00:00:00Z");
    }

    @Test
    void malformedSizesAndTimesAreRefused() {
        for (String bad : List.of("", "-1", "1X", "10 potatoes", "5iB", "99999999999999999999G")) {
            assertThatThrownBy(() -> ApiRequests.size(bad)).isInstanceOf(RuntimeException.class);
            assertThatThrownBy(() -> ApiRequests.parseDuration(bad)).isInstanceOf(CliException.class);
            assertThatThrownBy(() -> ApiRequests.parseInstant(bad, AT)).isInstanceOf(CliException.class);
        }
    }

    @Test
    void aNameIsEscapedInThePath() {
        assertThat(ApiRequests.of("users", "../admins?x")).endsWith("/users/..%2Fadmins%3Fx");
    }
}
