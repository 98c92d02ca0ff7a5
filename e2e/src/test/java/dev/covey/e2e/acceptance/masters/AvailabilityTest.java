package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.client.ExitCode;
import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/**
 * Two masters, a witness and a worker lose a link, swap a master, lose a master, and lose their quorum. Each step uses
 * what the previous one left, so that nodes start only five times. {@link LinksTest}, {@link MasterSwapTest},
 * {@link WitnessTest} and {@link QuorumRecoveryTest} have the details.
 */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class AvailabilityTest {

    private static final Duration BOUND = Duration.ofMinutes(2);

    @RegisterExtension
    static final ClassCluster<Scenario> CLUSTER = new ClassCluster<>(Scenario::new);

    @Test
    @Order(1)
    void losingThePreferredLinkCausesNoElectionAndDropsNoSession() {
        CLUSTER.get().loseALink();
    }

    @Test
    @Order(2)
    void aWorkerTakesThePlaceOfTheActiveMaster() {
        CLUSTER.get().swap();
    }

    @Test
    @Order(3)
    void theWitnessKeepsTheQuorumWhenAMasterIsLost() {
        CLUSTER.get().loseAMaster();
    }

    @Test
    @Order(4)
    void theLastMasterRecoversTheQuorumAloneAndKeepsItsWorker() {
        CLUSTER.get().loseTheQuorum();
    }

    static final class Scenario {
        private final TestMachines machines;
        private final TwoLinkCluster cluster;
        private final LabHost one;
        private final LabHost two;
        private final LabHost witness;
        private final LabHost spare;
        private final RunningProcess second;
        private final RunningProcess worker;

        Scenario(TestMachines machines) {
            this.machines = machines;
            cluster = new TwoLinkCluster(machines);
            one = cluster.one;
            two = cluster.host("two", 2);
            witness = cluster.host("third", 3);
            spare = cluster.host("spare", 4);
            second = cluster.join(two, "master");
            cluster.join(witness, "witness");
            worker = cluster.join(spare, "worker");
            cluster.awaitThreeVotes();
        }

        void loseALink() {
            cluster.awaitBothLinks();
            cluster.loseThePreferredLinkUnnoticed(worker);
            cluster.repairThePreferredLink();
        }

        void swap() {
            cluster.awaitThreeVotes();
            until("one is active", () -> {
                String _ = machines.tried(one, "master transfer one");
                return TestMachines.answer(one, "/readyz")
                        .path("role")
                        .asString()
                        .equals("active");
            });
            machines.swap(one, spare);
            until("the new master writes", () -> machines.writes(spare, "after-the-swap"));
            assertThat(machines.covey(spare, "route list")).contains("during-0");
        }

        void loseAMaster() {
            until("three vote again", () -> masters().at("/quorum/reached").asInt() == 3);
            assertThat(machines.covey(two, "status")).contains("2 masters, 1 witness");
            assertThat(machines.covey(two, "cert rotate --database")).contains("the database's key is now");
            theWitnessSeesNamesButNoContent();
            new RowForgery(machines, List.of(two, spare), witness).assertTheAlarmArrives();
            spare.powerOff();
            until("a master and the witness write", () -> machines.writes(two, "with-the-witness"));
        }

        /** A name is part of a row's key, which is not encrypted. Finding one shows that the row has arrived. */
        private void theWitnessSeesNamesButNoContent() {
            machines.covey(two, "user create named-in-a-key --note only-in-a-value");
            String search = "grep -rlE '%s' /var/lib/covey/store || true";
            until(
                    "the witness has the row",
                    () -> !witness.run(search.formatted("named-in-a-key")).isBlank());
            assertThat(witness.run(search.formatted("only-in-a-value|argon2|leastLoaded")))
                    .isBlank();
        }

        void loseTheQuorum() {
            witness.powerOff();
            until(
                    "nothing is written",
                    () -> machines.exit(two, "route create refused") == ExitCode.UNAVAILABLE.number());
            until("it says what to do", () -> machines.tried(two, "status").contains("covey quorum recover"));
            second.signal("TERM");
            assertThat(second.await(BOUND)).isNotNegative();
            assertThat(machines.covey(two, "quorum recover --yes")).contains("a new epoch has begun with 'two' alone");

            RunningProcess _ = TestMachines.ready(two, machines.start(two, "recovered", "server"));
            until("it is written again", () -> machines.writes(two, "recovered"));
            assertThat(machines.covey(two, "route list")).contains("during-0", "after-the-swap", "with-the-witness");
            assertThat(masters().at("/quorum/voters").asInt()).isEqualTo(1);
            until("the worker is heard", () -> {
                JsonNode node = TestMachines.asked(two, "nodes/one");
                return node.at("/status/state").asString("").equals("Ready")
                        && node.path("live").isObject();
            });
        }

        private JsonNode masters() {
            return TestMachines.asked(two, "masters");
        }
    }
}
