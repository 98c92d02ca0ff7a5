package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PrintedTable;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** Two of three masters die, and have something that the third has not; it goes on alone, and they come back. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public final class QuorumRecoveryTest {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Duration SHORT = Duration.ofSeconds(20);

    @RegisterExtension
    static final ClassCluster<Scenario> CLUSTER = new ClassCluster<>(Scenario::new);

    @Test
    @Order(1)
    void twoMastersDieWithAWriteThatTheThirdLacks() {
        CLUSTER.get().twoMastersDieWithAWriteThatTheThirdLacks();
    }

    @Test
    @Order(2)
    void aRestartedMasterWithoutQuorumSaysWhatToDo() {
        CLUSTER.get().aRestartedMasterWithoutQuorumSaysWhatToDo();
    }

    @Test
    @Order(3)
    void writesAreRefusedAndTheRecoveryPlanIsShown() {
        CLUSTER.get().writesAreRefusedAndTheRecoveryPlanIsShown();
    }

    @Test
    @Order(4)
    void theSurvivorRecoversAlone() {
        CLUSTER.get().theSurvivorRecoversAlone();
    }

    @Test
    @Order(5)
    void theWorkerAndTheSubscriptionKeepWorking() {
        CLUSTER.get().theWorkerAndTheSubscriptionKeepWorking();
    }

    @Test
    @Order(6)
    void theLostMastersAreRefusedAndListTheirLostWrites() {
        CLUSTER.get().theLostMastersAreRefusedAndListTheirLostWrites();
    }

    @Test
    @Order(7)
    void theLostMastersJoinAgain() {
        CLUSTER.get().theLostMastersJoinAgain();
    }

    /** The steps, in their order. */
    static final class Scenario {
        private final TestMachines machines;
        private final LabHost one;
        private final LabHost two;
        private final LabHost three;
        private final LabHost worker;
        private final RunningProcess work;
        private final String subscription;
        private final String oldString;
        private RunningProcess third;

        Scenario(TestMachines machines) {
            this.machines = machines;
            one = machines.host("one", 1);
            two = machines.host("two", 2);
            three = machines.host("three", 3);
            worker = machines.host("work", 4);
            RunningProcess _ = TestMachines.ready(one, machines.start(one, "first", "create lab --no-worker"));
            RunningProcess _ = join(two, "join", "master");
            third = join(three, "join", "master");
            work = join(worker, "join", "worker");
            until("three vote", () -> masters(one).at("/quorum/reached").asInt() == 3);
            machines.covey(one, "route create before");
            machines.covey(one, "user create anna --route before");
            String link = machines.value(one, "user link anna");
            subscription = link.substring(link.indexOf("/sub/"));
            oldString = machines.value(one, "join-info --role worker --uses 5");
            until(
                    "all know the user",
                    () -> TestMachines.asked(three, "users").toString().contains("anna"));
        }

        private RunningProcess join(LabHost host, String label, String role) {
            String string = machines.value(one, "join-info --role " + role);
            return joined(host, label, string);
        }

        private RunningProcess joined(LabHost host, String label, String string) {
            return TestMachines.ready(
                    host, machines.start(host, label, "join --node-name " + host.name() + " " + string));
        }

        private JsonNode masters(LabHost host) {
            return TestMachines.asked(host, "masters");
        }

        private int subscribed() {
            return three.exitOf(SHORT, "curl -fsk -m 10 https://127.0.0.1:8443" + subscription);
        }

        private String epoch() {
            return three.run("curl -fsk -m 10 https://127.0.0.1:8443/v1/epoch");
        }

        void twoMastersDieWithAWriteThatTheThirdLacks() {
            three.unplug();
            until("two of three write", () -> machines.writes(one, "theirs"));
            // Killed processes would not do: what they had sent would still arrive.
            one.powerOff();
            two.powerOff();
            three.plug();
        }

        /** The founder finds nobody: it says so to whoever asks, and waits. */
        void aRestartedMasterWithoutQuorumSaysWhatToDo() {
            three.unplug();
            one.boot();
            RunningProcess _ = machines.start(one, "alone", "server");
            until("it says what to do", () -> machines.tried(one, "status").contains("covey quorum recover"));
            one.powerOff();
            three.plug();
        }

        void writesAreRefusedAndTheRecoveryPlanIsShown() {
            until("nothing is written", () -> machines.exit(three, "route create not") == 6);
            assertThat(subscribed()).isZero();
            assertThat(machines.tried(three, "status")).contains("covey quorum recover");

            String plan = machines.tried(three, "quorum recover");
            PrintedTable.assertFilled(plan);
            System.out.println(plan);
            assertThat(plan)
                    .contains("is this one", "one", "two", "no: ", "goes on alone")
                    .contains(
                            "A new epoch begins",
                            "Can be lost: the changes after",
                            "Nothing was changed",
                            "recover --yes");
            assertThat(machines.exit(three, "quorum recover")).isZero();
            assertThat(epoch()).contains("\"incarnation\":1");
            assertThat(machines.tried(three, "quorum recover --yes")).contains("Stop it and try again");
            assertThat(machines.exit(three, "quorum recover --yes")).isEqualTo(4);
            assertThat(machines.exit(worker, "quorum recover --yes")).isEqualTo(4);
        }

        void theSurvivorRecoversAlone() {
            third.signal("TERM");
            assertThat(third.await(BOUND)).isNotNegative();
            String plan = machines.covey(three, "quorum recover");
            assertThat(plan).contains("goes on alone", "is left outside", "Nothing was changed");
            String done = machines.covey(three, "quorum recover --yes");
            System.out.println(done);
            assertThat(done).contains("a new epoch has begun with 'three' alone", "is kept in");
            assertThat(machines.tried(three, "quorum recover")).contains("Can be lost: nothing");
            long began = System.nanoTime();
            third = TestMachines.ready(three, machines.start(three, "recovered", "server"));
            until("it is written again", () -> machines.writes(three, "after"));
            System.out.printf(
                    "written %d ms after the survivor was started%n", (System.nanoTime() - began) / 1_000_000);
            assertThat(machines.covey(three, "quorum show"))
                    .contains("Recovered", "root@three, without")
                    .containsPattern("epoch \\w{10} started on three");
            assertThat(machines.covey(three, "route list")).contains("before", "after");
            assertThat(machines.tried(three, "quorum recover")).contains("a majority of them");
        }

        void theWorkerAndTheSubscriptionKeepWorking() {
            until("the worker is heard", () -> isHeard());
            assertThat(work.alive()).isTrue();
            assertThat(subscribed()).isZero();
            assertThat(machines.covey(three, "nodes -o json"))
                    .contains("\"three\"", "\"work\"")
                    .doesNotContain("\"one\"", "\"two\"");
            LabHost late = machines.host("late", 9);
            assertThat(machines.exit(late, "join " + oldString)).isNotZero();
            assertThat(machines.covey(three, "nodes")).doesNotContain("late");
        }

        private boolean isHeard() {
            JsonNode node = Json.readTree(Json.utf8(machines.covey(three, "node show work -o json")));
            return node.at("/status/state").asString("").equals("Ready")
                    && node.path("live").isObject();
        }

        /** Both at once: together they have a majority of the masters that they know. */
        void theLostMastersAreRefusedAndListTheirLostWrites() {
            List<LabHost> lost = List.of(one, two);
            lost.forEach(LabHost::boot);
            List<RunningProcess> back = lost.stream()
                    .map(host -> machines.start(host, "back", "server"))
                    .toList();
            for (RunningProcess each : back) {
                assertThat(each.await(BOUND)).isNotZero();
                assertThat(each.output())
                        .containsPattern("began epoch \\w{10} ")
                        .contains("quorum diverged");
                assertThat(each.output()).containsAnyOf("'three'", "10.77.0.3");
            }
            for (LabHost host : lost) {
                String only = machines.covey(host, "quorum diverged");
                System.out.println(only);
                PrintedTable.assertFilled(only);
                assertThat(only).contains("These changes exist only here", "created  route", "theirs", "root@");
                assertThat(only).doesNotContain("before", "anna");
                assertThat(machines.tried(host, "quorum recover")).containsPattern("in epoch \\w{10} already");
                assertThat(machines.tried(host, "doctor --quick")).contains("recovered without this master");
            }
            assertThat(machines.covey(three, "route list")).doesNotContain("theirs");
            assertThat(machines.exit(three, "quorum diverged")).isEqualTo(4);
        }

        void theLostMastersJoinAgain() {
            for (LabHost host : List.of(one, two)) {
                assertThat(machines.covey(host, "leave --yes")).contains("has left");
                assertThat(host.exitOf(SHORT, "test -e /var/lib/covey/node.json"))
                        .isNotZero();
                joined(host, "again", machines.value(three, "join-info --role master"));
            }
            until("three vote again", () -> masters(three).at("/quorum/reached").asInt() == 3);
            assertThat(third.alive()).isTrue();
            assertThat(work.alive()).isTrue();
            until("all know it", () -> machines.covey(one, "route list").contains("after"));
            assertThat(machines.tried(three, "quorum recover")).contains("a majority of them");
        }
    }
}
