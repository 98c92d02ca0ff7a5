package dev.covey.e2e.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.FencedCodeBlock;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs what the documents tell people to type, in the order in which they are read. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class DocumentedCommandsTest {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final List<String> ORDER = List.of(
            "README.md",
            "docs/first-cluster.md",
            "docs/vpn.md",
            "docs/routing.md",
            "docs/blocking.md",
            "docs/users.md",
            "docs/subscriptions.md",
            "docs/command-line.md",
            "docs/health.md",
            "docs/troubleshooting.md",
            "docs/servers.md");

    /** How many documents of that order a newcomer needs to serve the first VPN user. */
    private static final int FIRST_DOCUMENTS = 3;

    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final Duration READY = Duration.ofMinutes(5);
    private static final String END = "exit=";

    @RegisterExtension
    static final ClassCluster<Stage> CLUSTER = new ClassCluster<>(Stage::new);

    @Test
    void everyCodeBlockDeclaresItsLanguage() throws IOException {
        for (Path document : documents()) {
            for (FencedCodeBlock fence : FencedCodeBlock.of(document)) {
                assertThat(fence.language())
                        .as(fence.place() + ": the language of a block")
                        .isIn("sh", "console", "text", "json", "yaml");
                String why = fence.marks().getOrDefault("not-run", "a reason");
                assertThat(why).as(fence.place()).hasSizeGreaterThan(5);
            }
        }
    }

    @Test
    void everyRowOfAComparisonIsRunOrShownByATest() throws IOException {
        for (Path document : comparisons()) {
            List<ComparisonRow> rows = ComparisonRow.of(document);
            assertThat(rows).as(document.toString()).hasSizeGreaterThan(10);
            for (ComparisonRow row : rows) {
                assertThat(row.shownBy())
                        .as(document + ": " + row)
                        .allSatisfy(test -> assertThat(acceptanceTests()).contains(test + ".java"));
            }
        }
    }

    private static List<String> acceptanceTests() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/java/dev/covey/e2e/acceptance"))) {
            return files.map(file -> String.valueOf(file.getFileName())).toList();
        }
    }

    private static List<Path> comparisons() throws IOException {
        return documents().stream()
                .filter(d -> String.valueOf(d.getFileName()).startsWith("coming-from-"))
                .toList();
    }

    private static List<Path> documents() throws IOException {
        List<Path> all = new ArrayList<>(ORDER.stream().map(ROOT::resolve).toList());
        try (Stream<Path> docs = Files.list(ROOT.resolve("docs"))) {
            docs.filter(d -> d.toString().endsWith(".md") && !all.contains(d))
                    .sorted()
                    .forEach(all::add);
        }
        return all;
    }

    /** A block of a document, or a command of a comparison. */
    record Step(String name, boolean background, Consumer<Stage> action) {
        Step(FencedCodeBlock fence) {
            this(fence.place(), fence.has("background"), stage -> stage.play(fence));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    static List<Step> firstSteps() throws IOException {
        return steps(documents().subList(0, FIRST_DOCUMENTS), List.of());
    }

    static List<Step> furtherSteps() throws IOException {
        return steps(documents().stream().skip(FIRST_DOCUMENTS).toList(), comparisons());
    }

    private static List<Step> steps(List<Path> documents, List<Path> comparisons) throws IOException {
        List<FencedCodeBlock> run = new ArrayList<>();
        for (Path document : documents) {
            FencedCodeBlock.of(document).stream().filter(FencedCodeBlock::run).forEach(run::add);
        }
        List<Step> steps = new ArrayList<>();
        run.stream().filter(f -> !f.has("last")).map(Step::new).forEach(steps::add);
        for (Path document : comparisons) {
            ComparisonRow.of(document).stream()
                    .flatMap(row -> row.commands().stream())
                    .forEach(command -> steps.add(new Step(command, false, stage -> stage.compare(command))));
        }
        run.stream().filter(f -> f.has("last")).map(Step::new).forEach(steps::add);
        return steps;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("firstSteps")
    @Order(1)
    @Tag("acceptance")
    void theFirstCommandsDoWhatTheirDocumentsSay(Step step) {
        run(step);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("furtherSteps")
    @Order(2)
    @Tag("acceptance")
    @Tag("long")
    void everyFurtherCommandDoesWhatItsDocumentSays(Step step) {
        run(step);
    }

    /** One wrong document does not hide the next; without a cluster there is no next. */
    private static void run(Step step) {
        Stage stage = CLUSTER.get();
        try {
            step.action().accept(stage);
        } catch (RuntimeException | AssertionError e) {
            if (step.background() || e instanceof RuntimeException) {
                CLUSTER.skipRemainingTests(step.name());
            }
            throw e;
        }
    }

    /** The machines that the documents speak of. */
    static final class Stage {
        private final TestMachines machines;
        private final Map<String, LabHost> hosts = new LinkedHashMap<>();

        Stage(TestMachines machines) {
            this.machines = machines;
            LabHost one = host("one", 1);
            LabHost frankfurt = host("frankfurt", 7);
            host("bare", 9);
            host("laptop", 11);
            machines.startSite(machines.host("site", 20), 443);
            one.run("ip addr add 203.0.113.1/24 dev eth0");
            frankfurt.run("ip addr add 203.0.113.7/24 dev eth0");
            one.run("mkdir -p ~/.ssh && ssh-keygen -q -t ed25519 -N '' -f ~/.ssh/id_ed25519");
            machines.startSshd(frankfurt, one.run("cat ~/.ssh/id_ed25519.pub").strip());
            for (String name : List.of("one", "bare", "laptop")) {
                at(name).run(installed());
            }
        }

        private LabHost host(String name, int number) {
            LabHost host = machines.host(name, number);
            host.run("echo '10.77.0.20 www.example.org www.example.net' >> /etc/hosts");
            host.run("echo '10.77.0.1 vpn.example.org' >> /etc/hosts");
            hosts.put(name, host);
            return host;
        }

        private LabHost at(String name) {
            return Objects.requireNonNull(hosts.get(name), () -> "no host " + name);
        }

        /** As after an installation, and a checkout in root's home. */
        private String installed() {
            return """
            mkdir -p /etc/bash_completion.d /root/covey && cat >/usr/local/bin/covey <<'END'
            #!/bin/sh
            exec env %s
            END
            chmod +x /usr/local/bin/covey && ln -sf /usr/local/bin/covey /root/covey/covey
            """.formatted(machines.command("\"$@\""));
        }

        void play(FencedCodeBlock fence) {
            LabHost host = at(fence.host());
            if (fence.has("background")) {
                start(fence, host);
                return;
            }
            for (FencedCodeBlock.Shown shown : fence.shown()) {
                String printed = host.tried(BOUND, script(fence, shown.command()));
                assertThat(printed.strip())
                        .as(fence.place() + "\n" + shown.command() + "\nsaid\n" + printed)
                        .endsWith(END + fence.exit());
                int from = 0;
                for (String line : shown.answer()) {
                    var found = FencedCodeBlock.shape(line).matcher(printed);
                    assertThat(found.find(from))
                            .as(fence.place() + " shows\n" + line + "\nbut it said\n" + printed)
                            .isTrue();
                    from = found.end();
                }
            }
        }

        /** A command of a comparison, for the node that the documents speak of. */
        void compare(String command) {
            String printed =
                    at("one").tried(BOUND, command.replace("NODE", "frankfurt") + " < /dev/null; echo " + END + "$?");
            assertThat(printed.strip()).as(command + "\nsaid\n" + printed).endsWith(END + "0");
        }

        private void start(FencedCodeBlock fence, LabHost host) {
            String command = String.join(" && ", fence.body());
            RunningProcess running = host.start("background", "bash -c 'cd ~/covey && " + command + "'");
            Awaitility.await(fence.place())
                    .atMost(READY)
                    .until(() -> !running.alive() || running.output().contains("Ctrl-C to stop"));
            assertThat(running.alive())
                    .as(() -> fence.place() + "\n" + running.output())
                    .isTrue();
        }

        /** Every command of a script must succeed; the locale is the poorest that there is. */
        private String script(FencedCodeBlock fence, String command) {
            String join = fence.host().equals("bare")
                    ? "export JOIN='%s'\n".formatted(machines.value(at("one"), "join-info"))
                    : "";
            String run = fence.has("answer")
                    ? "printf '%s\\n%s\\n' | script -qec 'bash -e /tmp/step.sh' /dev/null"
                            .formatted(
                                    fence.marks().get("answer"), fence.marks().get("answer"))
                    : "bash -eo pipefail /tmp/step.sh < /dev/null";
            return "export HOME=/root LC_ALL=C TERM=dumb; cd ~/covey 2>/dev/null || cd ~\n"
                    + join
                    + "cat > /tmp/step.sh <<'END-OF-STEP'\n"
                    + command
                    + "\nEND-OF-STEP\n"
                    + run
                    + "\necho "
                    + END
                    + "$?";
        }
    }
}
