package dev.covey.raft.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A machine that comes back under another address, or after a power cut, leaves connections behind
 * that both ends take for good. Ratis alone waited for room in them until the system gave them up.
 */
@Tag("long")
class LostConnectionTest {

    private static final Duration BOUND = Duration.ofSeconds(60);

    /** More than fits into what was sent and not yet read. */
    private static final int WRITES = 300;

    private static final String TEXT = "x".repeat(10_000);

    @Test
    void aMemberIsReachedAgainWhoseConnectionsLeadNowhere(@TempDir Path directory)
            throws IOException {
        try (Fleet fleet = new Fleet(directory)) {
            int follower = fleet.others(fleet.leader()).getFirst();
            put(fleet, "before");
            fleet.rewire(follower);
            for (int i = 0; i < WRITES; i++) {
                put(fleet, TEXT + i);
            }
            String last = "=" + TEXT + (WRITES - 1);
            await("it has what was written since")
                    .atMost(BOUND)
                    .untilAsserted(
                            () -> assertThat(fleet.member(follower).tell("get k")).isEqualTo(last));
        }
    }

    private static void put(Fleet fleet, String value) {
        await("a write")
                .atMost(BOUND)
                .pollDelay(Duration.ZERO)
                .until(() -> fleet.member(fleet.leader()).tell("put k " + value).equals("done"));
    }
}
