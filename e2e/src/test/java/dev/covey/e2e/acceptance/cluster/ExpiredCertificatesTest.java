package dev.covey.e2e.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.NamespaceLab;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Machines that were off until long after their certificates had expired come back by themselves. Everything begins
 * forty days ago; certificates last for one.
 */
@Tag("acceptance")
@Tag("long")
final class ExpiredCertificatesTest {

    private static final Duration SOON = Duration.ofMinutes(4);
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final String SITE = "10.77.0.20:443";
    private static final String CERTIFICATE = "/var/lib/covey/pki/node.crt";

    @Test
    void aClusterOfOneAndItsWorkersComeBackAfterAMonth() {
        runScenario(Story::oneMaster);
    }

    @Test
    void threeMastersComeBackAfterAMonthThoughOneClockSays1970() {
        runScenario(Story::threeMasters);
    }

    private static void runScenario(Consumer<Story> chapters) {
        try (NamespaceLab lab = NamespaceLab.open()) {
            Story story = new Story(lab);
            try {
                chapters.accept(story);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(e.getMessage() + "\n" + story.machines.outputs(), e);
            }
        }
    }

    private static final class Story {
        private final TestMachines machines;
        private final LabHost one;
        private final LabHost two;
        private final LabHost three;

        Story(NamespaceLab lab) {
            machines = new TestMachines(lab);
            one = host("one", 1);
            two = host("two", 2);
            three = host("three", 3);
        }

        void oneMaster() {
            machines.startSite(machines.host("site", 20), 443);
            RunningProcess up = started(one, "up --masquerade " + SITE);
            RunningProcess worker = joined(two, "worker");
            RunningProcess gone = joined(three, "worker");
            covey(one, "inbound create on-two --node two --port 443 --route default --force" + " --masquerade " + SITE);
            until("inbounds", () -> live() == 2);
            for (RunningProcess node : new RunningProcess[] {worker, gone, up}) {
                node.signal("TERM");
                assertThat(node.await(Duration.ofMinutes(1))).isLessThanOrEqualTo(143);
            }
            for (LabHost host : new LabHost[] {one, two, three}) {
                host.setClock(Duration.ZERO);
                assertThat(expired(host)).as("%s is out of date", host.name()).isTrue();
            }
            theClusterIsBack();
            theWorkerIsBack();
            theRemovedWorkerIsRefused();
        }

        private void theClusterIsBack() {
            RunningProcess again = machines.start(one, "again", "server");
            until("the master is ready", () -> again.output().contains("ready"));
            assertThat(expired(one)).isFalse();
            covey(one, "user create anna --route default");
            until("its inbound is live", () -> live() == 1);
            until("its core serves", () -> served(one));
            covey(one, "cluster update --restart-timeout 30s"); // the worker announced its stop
            until("the worker is missed", () -> state("two").equals("Lost"));
        }

        private void theWorkerIsBack() {
            RunningProcess again = machines.start(two, "again", "server");
            until("the worker's inbound is live", () -> live() == 2);
            assertThat(again.alive()).isTrue();
            assertThat(state("two")).isEqualTo("Ready");
            until("its certificate is renewed", () -> !expired(two));
            until("its core serves", () -> served(two));
        }

        private void theRemovedWorkerIsRefused() {
            covey(one, "node remove three --yes --force");
            RunningProcess again = machines.start(three, "again", "server");
            assertThat(again.await(SOON)).isEqualTo(5);
            assertThat(again.output()).contains("removed");
            assertThat(three.path(CERTIFICATE)).as("it is erased, not renewed").doesNotExist();
        }

        void threeMasters() {
            RunningProcess[] nodes = {started(one, "create lab"), joined(two, "master"), null};
            nodes[2] = joined(three, "master");
            until("three vote", () -> voters() == 3);
            for (RunningProcess node : nodes) {
                node.signal("KILL");
                node.await(SHORT);
            }
            one.setClock(Duration.ZERO);
            two.setClock(Duration.ZERO);
            RunningProcess first = machines.start(one, "again", "server");
            RunningProcess second = machines.start(two, "again", "server");
            three.setClock(Duration.between(Instant.now(), Instant.parse("1970-01-02T00:00:00Z")));
            RunningProcess third = machines.start(three, "again", "server");
            for (RunningProcess node : new RunningProcess[] {first, second, third}) {
                until("each is ready", () -> node.output().contains("ready"));
            }
            assertThat(voters()).isEqualTo(3);
            covey(one, "route create by-one");
            covey(two, "route create by-two");
            covey(three, "route create by-three");
            assertThat(covey(two, "route list")).contains("by-one", "by-two", "by-three");
            until("the right clocks renew", () -> !expired(one) && !expired(two));
        }

        private RunningProcess started(LabHost host, String arguments) {
            return TestMachines.ready(host, machines.start(host, "first", arguments));
        }

        private RunningProcess joined(LabHost host, String role) {
            String text = covey(one, "join-info --role " + role).strip();
            String string = text.substring(text.lastIndexOf('\n') + 1).strip();
            return TestMachines.ready(host, machines.start(host, "first", "join " + string));
        }

        private boolean expired(LabHost host) {
            return host.exitOf(SHORT, "openssl x509 -checkend 0 -noout -in " + CERTIFICATE) != 0;
        }

        /** Whether a stranger is shown the masquerade site. It is set by address, so no server name is relayed. */
        private boolean served(LabHost host) {
            return host.tried(
                            SHORT,
                            "echo | openssl s_client -connect %s:443 -noservername 2>&1".formatted(host.address()))
                    .contains("CN = site.test");
        }

        private int live() {
            return TestMachines.asked(one, "routes").findPath("live").asInt();
        }

        private int voters() {
            return TestMachines.asked(one, "masters").at("/quorum/voters").asInt();
        }

        private String state(String node) {
            return TestMachines.asked(one, "nodes/" + node).at("/status/state").asString();
        }

        /** A machine with much to do may not answer the first time. */
        private String covey(LabHost host, String arguments) {
            StringBuilder output = new StringBuilder();
            until("covey " + arguments, () -> {
                output.append(machines.covey(host, arguments));
                return true;
            });
            return output.toString();
        }

        private LabHost host(String name, int number) {
            LabHost host = machines.host(name, number);
            host.setClock(Duration.ofDays(-40));
            return host;
        }

        private static void until(String what, Callable<Boolean> condition) {
            Awaitility.await(what)
                    .atMost(SOON)
                    .pollInterval(Duration.ofMillis(200))
                    .ignoreExceptions()
                    .until(condition);
        }
    }
}
