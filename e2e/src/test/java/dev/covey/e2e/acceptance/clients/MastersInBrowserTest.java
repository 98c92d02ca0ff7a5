package dev.covey.e2e.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.BrowserStory;
import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.TestMailbox;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A console follows the masters of a linked cluster and of its own through swaps. The browser's part is
 * {@code console/e2e/real/masters.spec.ts}; the command line's part comes after it.
 */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class MastersInBrowserTest {

    private static final String SITE = "10.77.0.20:443";
    private static final String ROOT_PASSWORD = "of-the-bare-servers";
    private static final Duration BOUND = Duration.ofMinutes(3);

    record Hosts(
            TestMachines machines,
            LabHost headquarters,
            LabHost branch,
            LabHost laptop,
            Map<String, String> variables) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<Hosts>(MastersInBrowserTest::start).skipAfterFailure();

    /** Comes first, so that no cluster starts without a browser. */
    private final BrowserStory story = new BrowserStory("masters.spec.ts");

    private final TestMachines machines = CLUSTER.get().machines();

    @Test
    @Order(1)
    void theConsoleFollowsTheMasters() throws IOException {
        assertThat(story.run(machines, CLUSTER.get().variables()))
                .as("exit code of Playwright")
                .isZero();
    }

    /** The saved login names office, which the browser has replaced with branch. */
    @Test
    @Order(2)
    void theCommandLineFollowsTheMasters() {
        LabHost headquarters = CLUSTER.get().headquarters();
        LabHost branch = CLUSTER.get().branch();
        LabHost laptop = CLUSTER.get().laptop();
        String swap = run(machines, laptop, "master swap office -o json 2>/dev/null");
        String id = Json.readTree(Json.utf8(swap)).path("id").asString();
        assertThat(laptop.run("cat /root/config/covey/context.json")).contains("\"server\":\"" + origin(branch));
        VpnTestCluster.until("the swap has a code", () -> machines.exit(branch, "operation show --code " + id) == 0);
        String code = machines.value(branch, "operation show --code " + id);
        assertThat(run(machines, branch, "operation confirm %s %s 2>&1".formatted(id, code)))
                .contains("Copy the database");
        VpnTestCluster.until(
                "branch is a worker",
                () -> branch.tried(BOUND, "curl -sk -m 5 https://127.0.0.1:8443/readyz")
                        .contains("worker"));
        assertThat(run(machines, laptop, "operation show " + id)).contains("Demote");
        assertThat(laptop.run("cat /root/config/covey/context.json")).contains("\"server\":\"" + origin(headquarters));
    }

    private static Hosts start(TestMachines machines) {
        TestMachines.program("smtpd", "COVEY_SMTPD");
        LabHost headquarters = machines.host("office", 1);
        LabHost branch = machines.host("branch", 2);
        LabHost a = machines.host("a", 3);
        LabHost b = machines.host("b", 4);
        LabHost site = machines.host("site", 20);
        RunningProcess first = machines.start(headquarters, "node", "create office");
        machines.startSite(site, 443);
        for (LabHost server : List.of(a, b)) {
            server.run("echo root:" + ROOT_PASSWORD + " | chpasswd");
            machines.startSshd(server, "");
        }
        String mailboxes = Stream.of(headquarters, a, b)
                .map(host -> TestMailbox.on(host).orElseThrow().serve())
                .collect(Collectors.joining(" "));
        TestMachines.ready(headquarters, first);
        machines.start(
                branch, "node", "join --node-name branch " + machines.value(headquarters, "join-info --role worker"));
        machines.covey(
                headquarters,
                "mail set 127.0.0.1 --security none --from covey@example.org --to " + TestMailbox.ADDRESS);
        logIn(machines, headquarters, site);

        Map<String, String> variables = Map.of(
                "COVEY_URL", origin(headquarters),
                "COVEY_BRANCH_URL", origin(branch),
                "COVEY_PASSWORD",
                        headquarters.run("cat /var/lib/covey/admin-password").strip(),
                "COVEY_SITE", SITE,
                "COVEY_SERVER_A", a.address(),
                "COVEY_SERVER_B", b.address(),
                "COVEY_SSH_PASSWORD", ROOT_PASSWORD,
                "COVEY_MAILBOXES", mailboxes);
        return new Hosts(machines, headquarters, branch, site, variables);
    }

    private static void logIn(TestMachines machines, LabHost master, LabHost laptop) {
        laptop.run("echo '%s' >/root/ca.crt".formatted(master.run("cat /var/lib/covey/pki/authorities.crt")));
        String token = machines.value(master, "token create laptop --role admin");
        run(machines, laptop, "login --ca /root/ca.crt --server %s --token %s".formatted(origin(master), token));
    }

    /** Runs the command as a process, so that its login is the host's and not the test's. */
    private static String run(TestMachines machines, LabHost host, String arguments) {
        return host.run(BOUND, "XDG_CONFIG_HOME=/root/config " + machines.command(arguments));
    }

    private static String origin(LabHost host) {
        return "https://" + host.address() + ":8443";
    }
}
