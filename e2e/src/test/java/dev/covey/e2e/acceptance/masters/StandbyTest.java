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
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** A copy of the cluster elsewhere follows, takes the place of all masters, and gives it back. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public final class StandbyTest {

    private static final Duration BOUND = Duration.ofMinutes(2);

    @RegisterExtension
    static final ClassCluster<Scenario> CLUSTER = new ClassCluster<>(Scenario::new);

    @Test
    @Order(1)
    void anObserverFollowsAndNeverVotes() {
        CLUSTER.get().anObserverFollowsAndNeverVotes();
    }

    @Test
    @Order(2)
    void theObserverCatchesUpAfterAPartition() {
        CLUSTER.get().theObserverCatchesUpAfterAPartition();
    }

    @Test
    @Order(3)
    void theObserverTakesOverWhenTheMasterIsLost() {
        CLUSTER.get().theObserverTakesOverWhenTheMasterIsLost();
    }

    @Test
    @Order(4)
    void theOldMasterIsRefusedAndFollows() {
        CLUSTER.get().theOldMasterIsRefusedAndFollows();
    }

    @Test
    @Order(5)
    void theClusterFailsBackToTheOldMaster() {
        CLUSTER.get().theClusterFailsBackToTheOldMaster();
    }

    static final class Scenario {
        private final TestMachines machines;
        private final LabHost one;
        private final LabHost far;
        private final RunningProcess work;
        private RunningProcess observer;

        Scenario(TestMachines machines) {
            this.machines = machines;
            one = machines.host("one", 1);
            far = machines.host("far", 2);
            LabHost worker = machines.host("work", 3);
            RunningProcess _ = TestMachines.ready(one, machines.start(one, "first", "create lab --no-worker"));
            assertThat(machines.tried(far, "standby follow " + line(one, "worker")))
                    .contains("--role observer");
            observer = join(far, "standby follow --zone far", line(one, "observer"));
            work = join(worker, "join", line(one, "worker"));
        }

        private String line(LabHost master, String role) {
            return machines.value(master, "join-info --role " + role);
        }

        private RunningProcess join(LabHost host, String command, String string) {
            String all = "%s --node-name %s %s".formatted(command, host.name(), string);
            return TestMachines.ready(host, machines.start(host, "join", all));
        }

        private JsonNode observers(LabHost host) {
            return document(host, "standby status -o json").path("items");
        }

        private int votes(LabHost host) {
            return TestMachines.asked(host, "masters").at("/quorum/voters").asInt();
        }

        private boolean isUpToDate() {
            JsonNode all = observers(one);
            return all.size() == 1
                    && all.get(0).path("state").asString().equals("observer")
                    && all.get(0).path("lagEntries").asInt() == 0;
        }

        void anObserverFollowsAndNeverVotes() {
            until("it follows", this::isUpToDate);
            PrintedTable.assertFilled(machines.covey(one, "standby status"));
            machines.covey(one, "route create first");
            until("it has it", () -> machines.covey(far, "route list").contains("first"));
            machines.covey(far, "route create by-way-of-it");
            assertThat(votes(one)).isEqualTo(1);
            assertThat(machines.covey(one, "status")).doesNotContain("stands by without a vote");
        }

        void theObserverCatchesUpAfterAPartition() {
            far.unplug();
            machines.covey(one, "route create meanwhile");
            until("it writes nothing", () -> machines.exit(far, "route create not") == 6);
            far.plug();
            // A list proves nothing, because the observer may get it from the master.
            until("it catches up", this::isUpToDate);
        }

        void theObserverTakesOverWhenTheMasterIsLost() {
            one.powerOff();
            until("it is missed", () -> machines.exit(far, "route create neither") == 6);
            assertThat(machines.tried(far, "standby promote")).contains("goes on alone", "--yes");
            observer.signal("TERM");
            assertThat(observer.await(BOUND)).isNotNegative();
            assertThat(machines.covey(far, "standby promote --yes")).contains("a new epoch has begun");
            observer = TestMachines.ready(far, machines.start(far, "alone", "server"));
            until("it is written there", () -> machines.writes(far, "there"));
            until("the worker is there", () -> machines.covey(far, "nodes").contains("work"));
            assertThat(machines.covey(far, "route list")).contains("first", "meanwhile", "there");
            assertThat(observers(far)).isEmpty();
            assertThat(work.alive()).isTrue();
        }

        void theOldMasterIsRefusedAndFollows() {
            one.boot();
            RunningProcess back = machines.start(one, "back", "server");
            assertThat(back.await(BOUND)).isNotZero();
            assertThat(back.output()).containsPattern("began epoch \\w{10} ");
            machines.covey(one, "leave --yes");
            RunningProcess _ = join(one, "standby follow", line(far, "observer"));
            until("it follows", () -> observers(far).size() == 1);
        }

        void theClusterFailsBackToTheOldMaster() {
            String id = document(far, "master swap one -o json").path("id").asString();
            String show = "operation show " + id;
            until("it waits", () -> state(far, show).equals("AwaitingCode"));
            String code = machines.value(far, show + " --code");
            machines.covey(far, "operation confirm --no-wait " + id + " " + code);
            until("the lead goes back", () -> state(one, show).equals("Succeeded"));
            assertThat(machines.covey(one, "route list")).contains("first", "there");
            machines.covey(one, "route create back");
        }

        private JsonNode document(LabHost host, String command) {
            return Json.readTree(Json.utf8(machines.value(host, command)));
        }

        private String state(LabHost host, String show) {
            return document(host, show + " -o json").at("/status/state").asString("");
        }
    }
}
