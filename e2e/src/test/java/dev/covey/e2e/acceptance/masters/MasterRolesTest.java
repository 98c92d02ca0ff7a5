package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Workers become masters and masters workers while they run: with k3s and kubeadm that is a new installation, with
 * Proxmox VE every node votes forever.
 */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class MasterRolesTest {

    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final String DATA = "/var/lib/covey";

    /** Not the program that translates an inbound for it and ends. */
    private static final String CORE = "pgrep -f '[/]core/config.json'";

    private static final String PROBE = "curl -fsk -m 5 https://127.0.0.1:8443/readyz";

    @RegisterExtension
    static final ClassCluster<Scenario> CLUSTER = new ClassCluster<>(Scenario::new);

    @Test
    @Order(1)
    void nodesBecomeMastersAndWorkersAgainWhileTheyRun() {
        CLUSTER.get().changeRoles();
    }

    @Test
    @Order(2)
    void aChangeOfRoleSurvivesAKill() {
        CLUSTER.get().returnsThoughKilled();
    }

    @Test
    @Order(3)
    void aWorkerReplacesALostMaster() {
        CLUSTER.get().aWorkerStandsIn();
    }

    /** What happens to three machines. */
    static final class Scenario {
        private final TestMachines machines;
        private final LabHost one;
        private final LabHost two;
        private final LabHost three;

        Scenario(TestMachines machines) {
            this.machines = machines;
            one = machines.host("one", 1);
            two = machines.host("two", 2);
            three = machines.host("three", 3);
        }

        void changeRoles() {
            RunningProcess first = TestMachines.ready(one, machines.start(one, "first", "create lab"));
            RunningProcess second = joinAsWorker(two);
            joinAsWorker(three);
            until("both are ready", () -> nodes(one) == 3);
            machines.startSite(machines.host("site", 20), 443);
            machines.covey(one, "inbound create on-two --node two --masquerade 10.77.0.20:443 --port 443");
            until("its core runs", () -> core(two).matches("[0-9]+"));
            String core = core(two);
            assertThat(two.run(PROBE)).contains("\"role\":\"worker\"");

            assertThat(machines.covey(one, "master add two")).contains("It gets its vote once");
            assertThat(machines.covey(one, "master add three")).contains("is a master");
            until("three vote", () -> voters(one) == 3);
            assertThat(second.alive()).isTrue();
            assertThat(core(two)).as("the core goes on").isEqualTo(core);
            assertThat(two.run(PROBE)).contains("\"role\":\"standby\"");
            assertThat(machines.covey(two, "route create made-on-two")).contains("made-on-two");

            until(
                    "two leads", // on a busy machine the masters may elect another at once
                    () -> {
                        machines.covey(one, "master transfer two");
                        return two.exitOf(SHORT, PROBE + "?active=true") == 0;
                    });
            machines.covey(one, "master transfer one");

            first.signal("KILL");
            until("another leads", () -> machines.writes(two, "without-one"));
            TestMachines.ready(one, machines.start(one, "again", "server"));
            until("all three are back", () -> voters(two) == 3);

            refusesToSurviveLess();
            machines.covey(two, "master remove one --yes --force");
            until("one is a worker", () -> one.run(PROBE).contains("\"role\":\"worker\""));
            assertThat(one.run("ls %s/store".formatted(DATA))).isBlank();
            assertThat(one.exitOf(SHORT, "ls %s/pki/ca.key %1$s/pki/seal.key".formatted(DATA)))
                    .isNotZero();
            until("and is there as one", () -> nodes(two) == 3);
            until("of the two others one votes", () -> masters().contains("learner") && voters(two) == 1);
            assertThat(masters()).doesNotContain("one ");
        }

        /** It was marked for that; the lost master is a worker when it returns. */
        void aWorkerStandsIn() {
            LabHost four = machines.host("four", 4);
            joinAsWorker(four);
            machines.covey(two, "node update four --stand-in 10s");
            three.run("kill -9 $(cat %s/run/ready)".formatted(DATA));
            until("four votes in its place", () -> voters(two) == 3 && masters().contains("four "));
            until("three does not", () -> !masters().contains("three "));
            TestMachines.ready(three, machines.start(three, "returned", "server"));
            until("it works", () -> three.run(PROBE).contains("\"role\":\"worker\""));
        }

        private String masters() {
            return machines.covey(two, "masters");
        }

        private void refusesToSurviveLess() {
            until(
                    "the plan says what is lost", // who leads since a moment has not heard all yet
                    () -> machines.covey(two, "master remove one --plan").contains("may lose 0 more instead of 1"));
            until(
                    "it is refused", // on a busy machine the masters may be electing
                    () -> machines.tried(two, "master remove one --yes").contains("(--force)"));
        }

        /** The founder of old joins like any other, and finds its way whenever it is killed. */
        void returnsThoughKilled() {
            machines.covey(two, "master add one --no-wait");
            until("it has begun", () -> one.exitOf(SHORT, "ls %s/pki/ca.key".formatted(DATA)) == 0);
            one.run("kill -9 $(cat %s/run/ready)".formatted(DATA));
            TestMachines.ready(one, machines.start(one, "last", "server"));
            until("three vote again", () -> voters(two) == 3);
            assertThat(machines.covey(one, "route list")).contains("made-on-two", "without-one");
            machines.covey(two, "master transfer three");
            machines.covey(one, "route create at-the-end");
        }

        private RunningProcess joinAsWorker(LabHost host) {
            String string = machines.value(one, "join-info --role worker");
            return TestMachines.ready(
                    host, machines.start(host, "join", "join --node-name " + host.name() + " " + string));
        }

        private long nodes(LabHost host) {
            return TestMachines.asked(host, "nodes")
                    .path("items")
                    .valueStream()
                    .filter(n -> n.at("/status/state").asString("").equals("Ready"))
                    .count();
        }

        private long voters(LabHost host) {
            return TestMachines.asked(host, "masters").at("/quorum/reached").asLong();
        }

        /** The number of the core's process. */
        private static String core(LabHost host) {
            return host.run(CORE).strip();
        }
    }
}
