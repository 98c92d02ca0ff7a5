package dev.covey.e2e.acceptance.clients;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.model.json.Json;
import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs {@code covey demo} and its whole tour on the machine itself, which it must leave as it was. */
@Tag("acceptance")
@Tag("long")
final class DemoTest {

    private static final Duration STEP = Duration.ofMinutes(10);
    private static final String[] FAILURES = {"failedDownloads", "cutConnections", "failedRequests"};

    @TempDir
    Path folder;

    private @Nullable Process demo;
    private int answers;

    @BeforeEach
    void needsRoot() {
        assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
    }

    @AfterEach
    void printItsOutput() throws IOException {
        if (demo != null) {
            demo.destroyForcibly();
            System.out.println(Files.readString(folder.resolve("errors")));
        }
    }

    @Test
    void onlyThePowerCutDisturbsTheClientsAndAKilledDemoLeavesNothing() throws IOException {
        TestMachines.needPodman();
        Process process = start("", BuiltProgram.home(), TestMachines.program("xray", "COVEY_XRAY"));
        JsonNode facts = answer(process);
        assertThat(facts.path("leftOut")).isEmpty();
        String site = "curl -fsS " + facts.path("site").asString();
        assertThat(shell(site)).contains("shop-v1");
        assertThat(shell("ip address")).doesNotContain("203.0.113.100");
        String first = activeMaster(facts);

        assertUndisturbed(step(process, 1));
        String second = activeMaster(facts);
        assertThat(second).isNotEqualTo(first);

        JsonNode powerCut = step(process, 2);
        assertThat(powerCut.path("cutConnections").asInt()).isPositive();
        assertThat(powerCut.path("failedDownloads").asInt()).isPositive();

        assertUndisturbed(step(process, 3));
        assertThat(api(facts).list("/v1/clusters/self/instances").path("items")).hasSizeGreaterThan(2);

        JsonNode rollout = step(process, 4);
        assertUndisturbed(rollout);
        assertThat(rollout.path("requests").asInt()).isPositive();
        assertThat(shell(site)).contains("shop-v2");

        assertUndisturbed(step(process, 5));
        assertThat(activeMaster(facts)).isEqualTo(second.replace("-1", "-2"));
        assertUsersAreCountedAndTheLinkLogsIn(facts);
        assertThat(api(facts).list("/v1/clusters/self/events").path("items").findValuesAsString("text"))
                .as("events call things by their names")
                .anyMatch(text -> text.contains("promote " + second.replace("-1", "-2")))
                .noneMatch(text -> text.matches(".*\\p{XDigit}{8}(-\\p{XDigit}{4}){3}.*"));

        assertLeavesNothing(process, facts, "KILL");
    }

    @Test
    void withoutRootItSaysWhatItLeftOutAndCleansUpWhenItIsStopped() throws IOException {
        Path xray = folder.resolve("xray");
        shell("cp -rL %s/bin %1$s/lib %1$s/share %s && cp %s %s && chmod -R a+rX %2$s"
                .formatted(BuiltProgram.home(), folder, TestMachines.program("xray", "COVEY_XRAY"), xray));
        Process process = start("setpriv --reuid 65534 --regid 65534 --clear-groups", folder, xray.toString());
        JsonNode facts = answer(process);
        assertThat(facts.path("leftOut").toString()).contains("the site", "root");

        assertUndisturbed(step(process, 1));
        assertThat(step(process, 2).path("cutConnections").asInt()).isPositive();
        assertUndisturbed(step(process, 3));
        assertUndisturbed(step(process, 4));
        assertUsersAreCountedAndTheLinkLogsIn(facts);

        assertLeavesNothing(process, facts, "TERM");
    }

    /** The variables name another cluster, which the demo must ignore. */
    private Process start(String wrapper, Path home, String xray) throws IOException {
        String command = "exec %s env %s COVEY_XRAY=%s COVEY_SERVER=https://127.0.0.1:1 %s/bin/covey demo -o json"
                .formatted(wrapper, BuiltProgram.environment(), xray, home);
        demo = new ProcessBuilder("bash", "-c", command)
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("answers").toFile())
                .redirectError(folder.resolve("errors").toFile())
                .start();
        return demo;
    }

    private JsonNode step(Process process, int number) throws IOException {
        process.outputWriter().append(number + "\n").flush();
        JsonNode counts = answer(process);
        assertThat(counts.path("downloads").asInt(0)).as(counts.toString()).isPositive();
        return counts;
    }

    private JsonNode answer(Process process) throws IOException {
        Path file = folder.resolve("answers");
        until("the demo answers", STEP, () -> Files.readAllLines(file).size() > answers || !process.isAlive());
        assertThat(process.isAlive()).as("the demo runs").isTrue();
        return Json.readTree(Json.utf8(Files.readAllLines(file).get(answers++)));
    }

    private static void assertUndisturbed(JsonNode counts) {
        assertThat(FAILURES)
                .as(counts.toString())
                .allMatch(name -> counts.path(name).asInt(-1) == 0);
    }

    private static Path commandLine(JsonNode facts) {
        return Path.of(facts.path("dataDirectory").asString());
    }

    private static ApiClient api(JsonNode facts) {
        return new ApiClient(ApiTarget.local(commandLine(facts)).orElseThrow());
    }

    private static String activeMaster(JsonNode facts) {
        JsonNode masters = api(facts).get("/v1/clusters/self/masters").json().path("items");
        assertThat(masters.findValuesAsString("zone")).hasSize(3).doesNotHaveDuplicates();
        return masters.valueStream()
                .filter(master -> master.path("state").asString().equals("active"))
                .map(master -> master.path("name").asString())
                .findFirst()
                .orElseThrow();
    }

    private static void assertUsersAreCountedAndTheLinkLogsIn(JsonNode facts) {
        assertThat(api(facts).list("/v1/clusters/self/users").path("items"))
                .hasSize(6)
                .allMatch(user -> user.path("usedBytes").asLong(0) > 0);
        String link = facts.path("console").asString();
        // The page gives the browser the token that must accompany the cookie.
        String session = """
                jar=$(mktemp); trap 'rm $jar' EXIT
                token=$(curl -sS -c $jar '%s' | sed -n "s/.*'covey.csrf', '\\([^']*\\)'.*/\\1/p")
                curl -sS -b $jar -H "Covey-Csrf: $token" SESSION
                """.replace("SESSION", link.replaceFirst("\\?.*", "v1/session"));
        assertThat(shell(session.formatted(link))).contains("\"admin\":\"admin\"");
        assertThat(shell(session.formatted(link + "x"))).contains("\"status\":401");
    }

    private static void assertLeavesNothing(Process process, JsonNode facts, String signal) {
        Path directory = commandLine(facts).resolve("..").normalize();
        // Daemons leave the tree of processes, but name the directory.
        String mentions = "grep -las '%s' /proc/[0-9]*/cmdline; find /sys/fs/cgroup -maxdepth 2 -name '%s'; :"
                .formatted(directory.toString().replace("-", "[-]"), String.valueOf(directory.getFileName()));
        List<ProcessHandle> descendants = process.descendants().toList();
        assertThat(descendants).hasSizeGreaterThan(12);
        assertThat(shell(mentions)).isNotBlank();

        shell("kill -%s %d".formatted(signal, process.pid()));

        until("its directory is gone", () -> !Files.exists(directory));
        // A process that has ended has no command, even if nobody has reaped it yet.
        until(
                "its processes have ended",
                () -> descendants.stream()
                        .allMatch(each -> each.info().command().isEmpty()));
        assertThat(shell(mentions)).isBlank();
    }

    private static String shell(String script) {
        return ShellRunner.must("bash", "-c", script);
    }
}
