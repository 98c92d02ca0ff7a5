package dev.covey.master.elastic.openstack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.runtime.time.FakeClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
final class ServerCpuMonitorTest {
    private static final DesiredStack ORDER = TestStacks.order("web", TestStacks.server("a", "app-v1"));
    private static final String MEASURES = "GET /gnocchi/v1/resource/generic/stack-.-s_a/metric/cpu/measures";

    private final CloudStub cloud = new CloudStub();
    private final FakeClock clock = new FakeClock();
    private final StackReconciler stacks = new StackReconciler(clock);
    private final ServerCpuMonitor monitor = new ServerCpuMonitor(clock, clock);

    @AfterEach
    void close() {
        cloud.close();
    }

    private void createStack() {
        IntStream.range(0, 5).forEach(_ -> stacks.reconcile(cloud.login(), ORDER, () -> {}));
    }

    /** Polls, and returns the usage of server "a" half a minute later. */
    private Optional<Double> poll(String... serving) {
        monitor.poll(stacks.cloud(cloud.login()), ORDER, Set.of(serving));
        clock.advance(Duration.ofSeconds(30));
        return monitor.history(TestStacks.OWNER, "a").stream()
                .filter(sample -> sample.at().isAfter(clock.instant().minusSeconds(10)))
                .map(ServerCpuMonitor.CpuSample::usage)
                .findFirst();
    }

    private String measure(int secondsAgo, int granularity, int cpuSeconds) {
        String at = clock.instant().minusSeconds(secondsAgo).toString().replace("Z", "+00:00");
        return "[\"%s\", %d.0, %d000000000.0]".formatted(at, granularity, cpuSeconds);
    }

    @Test
    void gnocchisCounterBecomesAShareOfTheFlavorUntilTheClusterIsResized() {
        cloud.offerGnocchi();
        createStack();
        String measures = List.of(
                        measure(100, 3600, 5), measure(660, 300, 100), measure(360, 300, 1000), measure(60, 300, 1500))
                .toString();
        cloud.reply(MEASURES, measures);
        assertThat(poll("a")).contains(0.75);
        assertThat(cloud.requests()).noneMatch(request -> request.endsWith("/action"));
        cloud.reply(MEASURES, measures);
        assertThat(poll("a", "b")).isEmpty();
    }

    @Test
    void theReporterIsTheFallbackForUnusableMeasures() {
        cloud.offerGnocchi();
        createStack();
        cloud.refuse(MEASURES, 404, "No such resource");
        cloud.console("covey-cpu 0 0%");
        assertThat(poll("a")).isEmpty();
        String stale = List.of(measure(2000, 300, 1), measure(1700, 300, 900)).toString();
        String restarted = List.of(measure(300, 300, 900), measure(0, 300, 1)).toString();
        int percent = 0;
        for (String measures : List.of("[]", stale, restarted, "[[1], {}]")) {
            cloud.reply(MEASURES, measures);
            cloud.console("login: covey-cpu %1$d %1$d%%\r\ncovey-cpu 99 9".formatted(++percent));
            assertThat(poll("a")).as(measures).contains(percent / 100.0);
        }
    }

    @Test
    void theRealReportersValuesAreUsedOnlyWhileFresh(@TempDir Path directory) throws Exception {
        createStack();
        String userData = CpuReporter.addTo("");
        String script = userData.substring(userData.indexOf("#!"), userData.lastIndexOf("\n--"));
        // Each read of its standard input gives the reporter the next state of /proc/stat.
        String command = "printf 'cpu  1 0 0 1 0 0 0 0 0 0\\n"
                + "cpu  11 0 0 91 0 0 0 0 0 0\\n"
                + "cpu  41 0 10 101 10 0 0 40 0 0\\n"
                + "' | sh reporter console 0 /dev/stdin";
        Files.writeString(directory.resolve("reporter"), script);
        assertThat(new ProcessBuilder("sh", "-c", command)
                        .directory(directory.toFile())
                        .start()
                        .waitFor())
                .isZero();
        List<String> lines = Files.readAllLines(directory.resolve("console"));

        cloud.console(lines.getFirst());
        assertThat(poll("a")).as("of unknown age").isEmpty();
        cloud.console(String.join("\r\n", lines));
        assertThat(poll("a")).as("including steal time").contains(0.8);
        cloud.refuse("/action", 409, "Not ready");
        assertThat(poll("a")).contains(0.8);
        clock.advance(Duration.ofMinutes(2));
        assertThat(poll("a")).isEmpty();
        assertThat(cloud.requests()).noneMatch(request -> request.contains("gnocchi"));
    }

    @Test
    void theUserDataNeverChangesBecauseHeatWouldReplaceAllServersAtOnce() {
        assertThat(Sha256Digests.hex(CpuReporter.addTo("#cloud-config\n"))).startsWith("841f87103bb9ca55");
        assertThat(CpuReporter.addTo("{\"ignition\": {}}")).isEqualTo("{\"ignition\": {}}");
        assertThat(CpuReporter.addTo("#".repeat(33_000))).hasSizeLessThan(LaunchSettings.MAX_USER_DATA);
    }
}
