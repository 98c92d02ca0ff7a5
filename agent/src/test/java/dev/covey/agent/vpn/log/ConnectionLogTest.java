package dev.covey.agent.vpn.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.wire.v1.ConnectionMatch;
import dev.covey.wire.v1.ResolveNames;
import dev.covey.wire.v1.SearchConnections;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ConnectionLogTest {

    private static final long START = 1_800_000_000;
    private static final int MAX_BYTES = 4800;

    @TempDir
    Path directory;

    private long now = START;

    @Test
    void findsUsersByAddressPortAndTimeAfterARestart() throws IOException {
        ConnectionLog log = log();
        log.record("a", 1, "tcp:[2a01::1]:22");
        log.record("a", 2, "udp:[2a01::1]:53");
        log.record("a", 3, "tcp:Example.org.:22");
        log.record("a", 4, "tcp:x:1\n" + START + " 9 tcp:[2a01::1]:22");
        log.record("unlogged", 5, "tcp:[2a01::1]:22");
        log.flush();
        now += 600;
        log.record("a", 6, "tcp:[2a01::1]:22");
        log.flush();

        assertThat(users(log(), search("2a01:0::1"))).containsExactly(1L, 2L, 6L);
        assertThat(users(log, search("2a01::1").setPort(22).setTo(START + 60))).containsExactly(1L);
        assertThat(users(log, search("example.org"))).containsExactly(3L);
        assertThat(log.search(search("2a01::1").build()).getNamesList()).containsExactly("example.org");
        assertThat(users(
                        log,
                        search("2a01::1").setNow(now + 9000).setFrom(now + 8990).setTo(now + 9010)))
                .as("on a worker whose clock is behind")
                .containsExactly(6L);
    }

    @Test
    void linesEndWithTheirRetentionAndWhenTheLogIsSwitchedOff() {
        ConnectionLog log = log();
        log.record("a", 1, "tcp:1.1.1.1:22");
        log.flush();
        now += 3599;
        log.flush();
        assertThat(directory).isNotEmptyDirectory();
        now++;
        log.flush();
        assertThat(directory).isEmptyDirectory();

        log.record("a", 1, "tcp:1.1.1.1:22");
        assertThat(log.flush()).isTrue();
        log.configure(Map.of());
        assertThat(log.flush()).as("needs another run").isFalse();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aFullLogDropsItsOldestLinesAndSaysWhereItBegins() throws IOException {
        ConnectionLog log = log();
        String name = "x".repeat(250);
        for (int user = 1; user <= 30; user++) {
            now++;
            log.record("a", user, "tcp:" + name + ":1");
            log.flush();
        }
        List<Long> kept = users(log, search(name));
        assertThat(kept).contains(30L).hasSizeLessThan(MAX_BYTES / name.length());
        assertThat(log.search(search(name).build()).getOldest()).isEqualTo(START + kept.getFirst());
    }

    @Test
    void namesAreMatchedToAnAddress() {
        ResolveNames.Builder request = ResolveNames.newBuilder().addNames("localhost");
        assertThat(DestinationResolver.resolve(request.setAddress("127.0.0.1").build(), Runnable::run)
                        .getNamesList())
                .containsExactly("localhost");
        assertThat(DestinationResolver.resolve(request.setAddress("1.1.1.1").build(), Runnable::run)
                        .getNamesList())
                .isEmpty();
    }

    private ConnectionLog log() {
        ConnectionLog log = new ConnectionLog(directory, () -> Instant.ofEpochSecond(now), MAX_BYTES);
        log.configure(Map.of("a", Duration.ofHours(1)));
        return log;
    }

    private SearchConnections.Builder search(String host) {
        return SearchConnections.newBuilder()
                .setInbound("a")
                .addHosts(host)
                .setNow(now)
                .setTo(now);
    }

    private static List<Long> users(ConnectionLog log, SearchConnections.Builder search) throws IOException {
        return log.search(search.build()).getMatchesList().stream()
                .map(ConnectionMatch::getUser)
                .toList();
    }
}
