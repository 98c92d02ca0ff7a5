package dev.covey.e2e.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Times the work with many users through the API, the command line and the console, on one machine. */
final class UserListsBench {

    private static final String USERS = ScaleCluster.SELF + "users";
    private static final Path CONSOLE = Path.of(System.getProperty("covey.root", "."), "console");

    private final BenchReport report;
    private final BenchInstallation.Home home;
    private final Path directory;
    private final int users;

    private UserListsBench(BenchReport report, BenchInstallation.Home home, Path directory, int users) {
        this.report = report;
        this.home = home;
        this.directory = directory;
        this.users = users;
    }

    static void run(BenchReport report) throws IOException {
        Path directory = TempDirectories.make();
        try {
            BenchInstallation installation = BenchInstallation.installed(directory);
            for (int users : List.of(3000, report.times(20_000, 100_000))) {
                BenchInstallation.Home home = installation.founded(directory.resolve("data-" + users));
                try (var _ = home.up()) {
                    new UserListsBench(report, home, directory, users).measure();
                }
                BenchInstallation.Home empty = installation.founded(directory.resolve("empty-" + users));
                try (var _ = empty.up()) {
                    new UserListsBench(report, empty, directory, users)
                            .command("apply/new", "'user-1' created", "apply", "-f", directory + "/users.yaml");
                }
            }
        } finally {
            DurableFiles.deleteTree(directory);
        }
    }

    private void measure() throws IOException {
        home.covey("plan", "create", "month", "--limit", "100GB", "--duration", "30d");
        Path csv = Files.writeString(directory.resolve("users.csv"), file());
        command("import-csv", changed(users), "user", "import-csv", csv.toString(), "-o", "json");
        page("page/sorted", "sort=-expiresAt");
        page("page/filtered", "filter=status.state=disabled,dataLimitBytes%3E0&sort=note");
        page("page/no-match", "filter=any~nobody");
        ApiClient api = api();
        time("api/all", () -> api.forEach(USERS, _ -> {}));
        time("api/all-sorted", () -> api.forEach(USERS + "?sort=-expiresAt", _ -> {}));
        command("list", "user-1", "user", "list", "--sort=-usedBytes");
        Files.writeString(csv, command("export-csv", "user-1", "user", "export-csv"));
        command("import-csv/same", changed(0), "user", "import-csv", csv.toString(), "-o", "json");
        Path yaml = Files.writeString(
                directory.resolve("users.yaml"), command("export", "user-1", "export", "plan", "user"));
        command("apply/same", "'user-1' unchanged", "apply", "-f", yaml.toString());
        Path one = Files.writeString(directory.resolve("one.yaml"), "{kind: user, name: user-1, note: paid}");
        command("apply/one", "'user-1' updated", "apply", "-f", one.toString());
        command(
                "extend-all",
                changed(users),
                "user",
                "extend",
                "--filter=name~user-",
                "--by=1d",
                "--yes",
                "-o",
                "json");
        console();
    }

    private static String changed(int count) {
        return "\"changed\":" + count + ",";
    }

    private String file() {
        Random random = new Random(users);
        return IntStream.range(0, users)
                .mapToObj(i -> "user-%d,month,%s,%s,order %x\n"
                        .formatted(
                                i,
                                random.nextInt(10) > 0,
                                Instant.parse("2090-01-01T00:00:00Z").plusSeconds(random.nextInt(1 << 25)),
                                random.nextLong()))
                .collect(Collectors.joining("", "name,plan,enabled,expiresAt,note\n", ""));
    }

    private ApiClient api() {
        return new ApiClient(ApiTarget.local(home.data()).orElseThrow());
    }

    /** Each page follows a write, and the first one counts too. */
    private void page(String name, String query) {
        ApiClient api = api();
        List<Double> seconds = IntStream.range(0, 11)
                .mapToObj(i -> {
                    api.patch(USERS + "/user-" + i, Map.of("note", name));
                    return seconds(() -> api.get(USERS + "?limit=100&" + query));
                })
                .toList();
        report.publish(
                BenchResult.alone(users + "/" + name, BenchReport.middle(seconds), "s", BenchTarget.atMost(0.2)));
        report.publish(BenchResult.free(users + "/" + name + "/max", Collections.max(seconds), "s"));
    }

    private String command(String name, String expected, String... arguments) {
        AtomicReference<String> printed = new AtomicReference<>("");
        time(name, () -> printed.set(home.covey(arguments)));
        String output = Objects.requireNonNull(printed.get());
        assertThat(output.contains(expected))
                .as("%s prints '%s'", name, expected)
                .isTrue();
        return output;
    }

    private void console() throws IOException {
        Path token = Files.writeString(
                directory.resolve("token"),
                home.covey("token", "create", "bench", "--role", "admin")
                        .lines()
                        .toList()
                        .getLast());
        String base = "https://127.0.0.1:" + NodePorts.at(home.ports()).https();
        home.installation()
                .run(List.of("node", CONSOLE.resolve("scripts/time-users.mjs").toString(), base, token.toString()))
                .lines()
                .map(line -> line.split(" "))
                .forEach(step -> report.publish(
                        BenchResult.free(users + "/console/" + step[0], Double.parseDouble(step[1]), "s")));
    }

    private void time(String name, Runnable work) {
        report.publish(BenchResult.free(users + "/" + name, seconds(work), "s"));
    }

    private static double seconds(Runnable work) {
        long began = System.nanoTime();
        work.run();
        return (System.nanoTime() - began) / 1e9;
    }
}
