package dev.covey.e2e.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bad input of every kind: refused, nothing lost, nothing leaked, nothing hanging. */
@Tag("acceptance")
final class HostileInputTest {

    private static final Duration SETTLED = Duration.ofMinutes(2);
    private static final long MORE_MEMORY_KB = 300_000;
    private static final long MORE_THREADS = 30;
    private static final long MORE_DESCRIPTORS = 60;
    private static final int LARGEST_LOG = 1 << 20;

    @TempDir
    Path directory;

    @Test
    void hostileInputChangesNoStateAndExhaustsNoResource() throws Exception {
        try (LoopbackNode node = new LoopbackNode(directory)) {
            RootApiClient api = new RootApiClient(node);
            api.warmUp();
            String before = api.state();
            long memory = node.figure("VmRSS");
            long threads = node.figure("Threads");
            long descriptors = node.descriptors();
            String report = attack(node, api);
            Awaitility.await("connections are given back")
                    .atMost(SETTLED)
                    .untilAsserted(() -> assertThat(node.descriptors()).isLessThan(descriptors + MORE_DESCRIPTORS));
            System.out.printf(
                    "%s; memory %d -> %d MB, threads %d -> %d, descriptors %d -> %d, log %d kB%n",
                    report,
                    memory >> 10,
                    node.figure("VmRSS") >> 10,
                    threads,
                    node.figure("Threads"),
                    descriptors,
                    node.descriptors(),
                    node.log().length() >> 10);
            assertThat(node.figure("VmRSS")).isLessThan(memory + MORE_MEMORY_KB);
            assertThat(node.figure("Threads")).isLessThan(threads + MORE_THREADS);
            assertThat(api.state()).isEqualTo(before);
            assertThat(node.log()).hasSizeLessThan(LARGEST_LOG).doesNotContain("\tat ");
        }
    }

    private String attack(LoopbackNode node, RootApiClient api) throws Exception {
        try (LegitimateClient client = new LegitimateClient(node);
                SlowClients slow = new SlowClients(node)) {
            new UnauthenticatedAttacks(node).all();
            new MalformedRequests(node, api).all();
            new HostileJoins(node, api, directory).all();
            slow.areAllSentAway();
            assertThat(client.failures()).isEmpty();
            assertThat(node.alive()).as(node::log).isTrue();
            return client.summary();
        }
    }
}
