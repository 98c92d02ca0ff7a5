package dev.covey.e2e.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.NamespaceLab;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A machine without a cluster is given its join string on its page, as worker and as master. */
@Tag("acceptance")
@Tag("long")
final class UnjoinedMachineTest {

    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String SITE = "10.77.0.20:443";
    private static final String PAGE = "https://10.77.0.2:8443";
    private static final Pattern CODE = Pattern.compile("10\\.77\\.0\\.2:8443/#(\\S+)");

    @SuppressWarnings("NullAway.Init") // the test's first step
    private TestMachines machines;

    @SuppressWarnings("NullAway.Init")
    private LabHost one;

    @SuppressWarnings("NullAway.Init")
    private LabHost two;

    @Test
    void anUnjoinedMachineJoinsThroughItsJoinPage() {
        try (NamespaceLab lab = NamespaceLab.open()) {
            machines = new TestMachines(lab);
            one = machines.host("one", 1);
            two = machines.host("two", 2);
            machines.startSite(machines.host("site", 20), 443);
            RunningProcess up = machines.start(one, "up", "up --masquerade " + SITE);
            VpnTestCluster.until("one is up", () -> up.output().contains("Ports to open"));
            try {
                whoEndsItLeavesNothing();
                itJoins("worker", "");
                itJoins("master", "--approval");
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(e.getMessage() + "\n" + machines.outputs(), e);
            }
        }
    }

    private void whoEndsItLeavesNothing() {
        assertThat(machines.exit(two, "server --no-page")).isEqualTo(4);
        RunningProcess server = machines.start(two, "ended", "server");
        String code = code(server);
        assertThat(two.run("cat /run/covey/join-code").strip()).isEqualTo(code);
        assertThat(machines.exit(two, "server")).as("the port is taken").isEqualTo(4);
        // Not INT: what a shell has started in the background ignores it, and so do its children.
        server.signal("TERM");
        assertThat(server.await(SOON)).isNotNegative();
        assertThat(two.exitOf(SOON, "test -e /var/lib/covey -o -e /run/covey")).isNotZero();
    }

    private static String code(RunningProcess server) {
        VpnTestCluster.until(
                "the page is up", () -> CODE.matcher(server.output()).find());
        Matcher matcher = CODE.matcher(server.output());
        assertThat(matcher.find()).isTrue();
        return matcher.group(1);
    }

    private String post(String code, String string) {
        return two.tried(
                SOON,
                "curl -sk -w ' %%{http_code}' -H 'Content-Type: application/json' -d '{\"code\":\"%s\",\"joinString\":\"%s\"}' %s/join"
                        .formatted(code, string, PAGE));
    }

    private String state(String code) {
        return two.tried(SOON, "curl -sk -m 5 -H 'Covey-Code: %s' %s/state".formatted(code, PAGE));
    }

    private void itJoins(String role, String approval) {
        String string = machines.value(one, "join-info --role %s %s".formatted(role, approval));
        RunningProcess server = machines.start(two, "page " + role, "server");
        String code = code(server);
        assertThat(two.tried(SOON, "curl -sk -w ' %{http_code}' " + PAGE + "/readyz"))
                .contains("unjoined", "503");
        assertThat(two.exitOf(SOON, "test -e /var/lib/covey/run/ready")).isNotZero();
        assertThat(post("2222-2222-2222-2222", string)).contains("wrong_code", "403");
        assertThat(nodes()).doesNotContain("two");
        assertThat(post(code, string)).contains("running", "202");
        if (!approval.isEmpty()) {
            VpnTestCluster.until(
                    "the page says that it waits", () -> state(code).contains("node approve"));
            String waiting = machines.covey(one, "join-info --pending");
            Matcher key = Pattern.compile("([0-9a-f]{4} ){4}[0-9a-f]{4}").matcher(waiting);
            assertThat(key.find()).as(waiting).isTrue();
            assertThat(state(code)).contains(key.group());
            assertThat(machines.covey(one, "node approve two")).contains(key.group());
        }
        VpnTestCluster.until(
                "the page says where the console is", () -> state(code).contains("https://10.77.0.1:8443/"));
        TestMachines.ready(two, server);
        VpnTestCluster.until("two is ready", () -> nodes().matches("(?s).*\\btwo\\b[^\\n]*Ready.*"));
        assertThat(two.exitOf(SOON, "test -e /run/covey"))
                .as("the code is gone")
                .isNotZero();
        System.out.printf("joined as %s on its page%n", role);
        if (role.equals("worker")) {
            assertThat(machines.covey(one, "node remove two --yes")).contains("removed");
            assertThat(server.await(SOON)).isNotNegative();
            two.run("rm -rf /var/lib/covey");
        }
    }

    private String nodes() {
        return machines.covey(one, "nodes");
    }
}
