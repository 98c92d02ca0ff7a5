package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.CliFactory;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code covey apply} and {@code covey export} with more resources than anybody writes by hand. */
@Timeout(120)
final class ApplyManyTest {

    @TempDir
    Path directory;

    private ApplyCommandTest.Ended apply(ApplyCommandTest.LocalCluster cluster, String yaml, String... more)
            throws IOException {
        Path file = Files.writeString(directory.resolve("all.yaml"), yaml);
        return cluster.covey(Stream.concat(Stream.of("apply", "-f", file.toString()), Stream.of(more))
                .toArray(String[]::new));
    }

    private static String users(int count, String fields) {
        return IntStream.range(0, count)
                .mapToObj(i -> "- {kind: user, name: u%d, %s}\n".formatted(i, fields))
                .collect(Collectors.joining());
    }

    @Test
    void anExportOfManyUsersGivesAnEmptyClusterTheSameUsersInFewTransactions() throws IOException {
        try (var first = new ApplyCommandTest.LocalCluster(directory.resolve("a"));
                var second = new ApplyCommandTest.LocalCluster(directory.resolve("b"))) {
            apply(first, """
                    - {kind: plan, name: month, dataLimitBytes: 50GB, durationSeconds: 86400,
                       deviceLimit: 2, reset: monthly}
                    - {kind: user, name: vip, plan: month, dataLimitBytes: 0, expiresAt: null,
                       deviceLimit: 0, reset: never}
                    """ + users(1100, "plan: month")).succeeded();
            String export = first.covey("export", "plan", "user").out();
            long before = second.fixture.store.view().revision();

            assertThat(apply(second, export).succeeded()).contains("1102 created");

            assertThat(second.fixture.store.view().revision() - before).isLessThan(20);
            assertThat(second.covey("export", "plan", "user").out())
                    .isEqualTo(export)
                    .contains("expiresAt: null");
            assertThat(apply(second, export).succeeded()).contains("1102 unchanged");
            assertThat(apply(second, users(150, "note: paid"), "--prune").succeeded())
                    .contains("150 updated, 951 deleted");
        }
    }

    @Test
    void anExportOutlivesADeletedRouteAndGivesNoOtherInItsPlace() throws IOException {
        try (var first = new ApplyCommandTest.LocalCluster(directory.resolve("a"));
                var second = new ApplyCommandTest.LocalCluster(directory.resolve("b"))) {
            apply(first, "- {kind: route, name: solo}\n" + users(1, "routes: [solo]"))
                    .succeeded();
            first.covey("route", "delete", "solo", "--yes").succeeded();
            String export = first.covey("export", "user").out();
            Path csv = Files.writeString(
                    directory.resolve("users.csv"),
                    first.covey("user", "export-csv").out().replace("u0", "u1"));

            apply(second, export).succeeded();
            second.covey("user", "import-csv", csv.toString()).succeeded();

            assertThat(second.get("users").findValues("routeNames"))
                    .hasSize(2)
                    .allSatisfy(names -> assertThat(names).hasToString("[\"(deleted)\"]"));
            assertThat(apply(first, export).succeeded()).contains("1 unchanged");
        }
    }

    @Test
    void oneWrongUserAmongManyIsFoundWithItsLineBeforeAnyIsWritten() throws IOException {
        try (var cluster = new ApplyCommandTest.LocalCluster(directory.resolve("a"))) {
            ApplyCommandTest.Ended ended =
                    apply(cluster, users(150, "note: a") + "- {kind: user, name: odd, reset: often}");

            assertThat(ended.err()).contains("all.yaml:151: user 'odd'", "Nothing was changed");
            assertThat(new Resources(cluster.fixture.store.view()).list(VpnKinds.USER))
                    .isEmpty();
        }
    }

    @Test
    void stoppedInstancesWithoutAWorkerAreNotAwaited() throws IOException {
        try (var cluster = new ApplyCommandTest.LocalCluster(directory.resolve("a"))) {
            Path file = Files.writeString(
                    directory.resolve("all.yaml"), "{kind: instance, name: spare, image: web, running: false}");

            String[] words = {"apply", "-f", file.toString(), "--timeout=0s", "--data-dir=" + cluster.data};

            // No scheduler runs here, so any wait would time out.
            int exit = CliFactory.commandLine("test", CliFactory.commands(cluster.fixture.time, words), words)
                    .setOut(new PrintWriter(Writer.nullWriter()))
                    .execute(words);

            assertThat(exit).isZero();
            assertThat(cluster.get("instances/spare").at("/status/state").asString())
                    .isEqualTo("Pending");
        }
    }
}
