package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.EchoConnection;
import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.e2e.lab.TestImages;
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

/** A migration is killed at each of its stages, on either side. The guest goes on, once. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class MigrationFaultsTest {

    private static final String IDENTITY =
            "cat /proc/sys/kernel/random/boot_id; dd if=/dev/sda bs=1M iflag=direct 2>/dev/null |" + " md5sum";

    private static final String DAMAGE =
            "bash -c 'for _ in {1..2400}; do for disk in /var/lib/covey/guests/volumes/data/*; do"
                    + " echo damage | dd of=$disk conv=notrunc,nocreat; done; sleep 0.05; done'";

    /** The stages, each with a rate at which a migration stays in it. */
    private enum MigrationStage {
        PREPARE(0, "1G"),
        DISKS(1, "100K"),
        MEMORY(2, "4M"),
        SWITCH(3, "12M");

        final int index;
        final String rate;

        MigrationStage(int index, String rate) {
            this.index = index;
            this.rate = rate;
        }
    }

    private enum MigrationFault {
        SOURCE_AGENT,
        TARGET_AGENT,
        TARGET_QEMU,
        CANCEL,
        MASTER,
        MASTER_PAUSED
    }

    @RegisterExtension
    private static final ClassCluster<MigratingGuest> CLUSTER = new ClassCluster<>(machines -> {
        GuestLab lab = new GuestLab(machines, false);
        return new MigratingGuest(lab, lab.workers("one", "two"));
    });

    @Test
    @Order(1)
    void theGuestSurvivesTheCrashOfEitherAgentAtEachStage() {
        for (MigrationStage stage : MigrationStage.values()) {
            CLUSTER.get().interrupt(stage, MigrationFault.SOURCE_AGENT);
            CLUSTER.get().interrupt(stage, MigrationFault.TARGET_AGENT);
        }
    }

    @Test
    @Order(2)
    void theGuestStaysOnTheSourceWhenTheTargetsQemuDies() {
        CLUSTER.get().interrupt(MigrationStage.DISKS, MigrationFault.TARGET_QEMU);
        CLUSTER.get().interrupt(MigrationStage.MEMORY, MigrationFault.TARGET_QEMU);
        CLUSTER.get().interrupt(MigrationStage.SWITCH, MigrationFault.TARGET_QEMU);
    }

    @Test
    @Order(3)
    void aCancelledMigrationLeavesTheGuestOnTheSource() {
        CLUSTER.get().interrupt(MigrationStage.DISKS, MigrationFault.CANCEL);
        CLUSTER.get().interrupt(MigrationStage.MEMORY, MigrationFault.CANCEL);
    }

    @Test
    @Order(4)
    void aMigrationContinuesAfterTheMasterRestarts() {
        CLUSTER.get().interrupt(MigrationStage.MEMORY, MigrationFault.MASTER);
    }

    @Test
    @Order(5)
    void aMigrationContinuesAfterTheMasterPauses() {
        CLUSTER.get().interrupt(MigrationStage.MEMORY, MigrationFault.MASTER_PAUSED);
    }

    @Test
    @Order(6)
    void aDamagedCopyFailsTheMigration() {
        CLUSTER.get().damageTheCopy();
    }

    @Test
    @Order(7)
    void aMigrationAfterTheFaultsLeavesOneProcessAndOneDisk() {
        CLUSTER.get().finish();
    }

    private static final class MigratingGuest {
        private final GuestLab lab;
        private final List<LabHost> workers;
        private final String identity;
        private final EchoConnection client;

        MigratingGuest(GuestLab lab, List<LabHost> workers) {
            this.lab = lab;
            this.workers = workers;
            lab.covey("image import live " + TestImages.path("tiny.iso"));
            lab.covey("instance create vm --image live --memory 128M --disk 4M --bridge vmbr0 --node" + " one");
            lab.awaitExec(
                    "vm",
                    "ip address replace 10.77.0.100/24 dev eth1 && ip link set eth1 up && netstat"
                            + " -ltn | grep -q :7");
            lab.exec("vm", "dd if=/dev/urandom of=/dev/sda bs=1M count=4 oflag=direct");
            identity = lab.exec("vm", IDENTITY);
            client = EchoConnection.open(lab.machines, lab.master, "", "10.77.0.100");
        }

        void interrupt(MigrationStage stage, MigrationFault fault) {
            LabHost source = workers.get(lab.workerOf("vm").equals("one") ? 0 : 1);
            LabHost target = workers.get(source.equals(workers.getFirst()) ? 1 : 0);
            String operation = reach(stage, target);
            List<String> copies = GuestLab.disks(target);
            switch (fault) {
                case SOURCE_AGENT -> lab.killAgent(source);
                case TARGET_AGENT -> lab.killAgent(target);
                case TARGET_QEMU -> target.run("pkill -9 qemu-system");
                case CANCEL -> lab.covey("operation cancel " + operation);
                case MASTER -> lab.killAgent(lab.master);
                case MASTER_PAUSED -> GuestLab.pause(lab.master);
            }
            if (stage != MigrationStage.SWITCH && fault != MigrationFault.SOURCE_AGENT) {
                client.awaitAnswers(); // before anything is repaired
            }
            target.run("nft delete table inet hold 2>/dev/null || :");
            switch (fault) {
                case SOURCE_AGENT -> lab.startAgent(source);
                case TARGET_AGENT -> lab.startAgent(target);
                case MASTER -> lab.startAgent(lab.master);
                case TARGET_QEMU, CANCEL, MASTER_PAUSED -> {}
            }
            VpnTestCluster.until(
                    "%s at %s: the migration has ended".formatted(fault, stage),
                    () -> !status(operation).path("state").asString().equals("Running")
                            && lab.api("instances/vm")
                                    .at("/guest/migration")
                                    .asString()
                                    .isEmpty());
            System.out.println("  " + status(operation).path("result").asString());
            boolean continues = fault == MigrationFault.MASTER || fault == MigrationFault.MASTER_PAUSED;
            if (continues) {
                // The name of a copy contains the number of its migration.
                assertThat(copies).as("it did not start over").containsAll(GuestLab.disks(target));
            }
            // After the switch only a target that has lost the guest gives it back.
            boolean moved = continues || (stage == MigrationStage.SWITCH && fault != MigrationFault.TARGET_QEMU);
            if (stage != MigrationStage.PREPARE || fault != MigrationFault.TARGET_AGENT) { // which may be back in time
                assertThat(lab.workerOf("vm")).as("%s at %s", fault, stage).isEqualTo((moved ? target : source).name());
            }
            client.awaitAnswers();
            assertThat(lab.awaitExec("vm", IDENTITY)).isEqualTo(identity);
            lab.awaitState("vm", "Running");
        }

        /** Starts a migration and returns its operation once it is held at a stage. */
        private String reach(MigrationStage stage, LabHost target) {
            if (stage == MigrationStage.PREPARE) {
                hold(target, "dport 8442");
            }
            String operation = Json.readTree(
                            Json.utf8(lab.covey("instance migrate vm %s --max-rate %s --no-wait -o json"
                                    .formatted(target.name(), stage.rate))))
                    .path("id")
                    .asString();
            awaitStage(operation, Math.min(stage.index, MigrationStage.MEMORY.index));
            VpnTestCluster.until(
                    "the workers know of it",
                    () -> !lab.api("instances/vm")
                            .at("/guest/migration")
                            .asString()
                            .isEmpty());
            if (stage == MigrationStage.PREPARE) {
                // A source that is killed before it has begun would carry out the request after its restart.
                VpnTestCluster.until(
                        "the source dials the target",
                        () -> target.run("nft list table inet hold").matches("(?s).*packets [1-9].*"));
            }
            if (stage == MigrationStage.SWITCH) {
                hold(target, "sport 8444"); // so that it does not learn that it owns the guest
                awaitStage(operation, stage.index);
            } else {
                assertThat(lab.refused("instance stop vm")).contains("it is migrating");
            }
            return operation;
        }

        /** Drops the incoming TCP packets that match. */
        private static void hold(LabHost host, String match) {
            host.run("nft 'table inet hold { chain held { type filter hook input priority 0; tcp %s counter drop; }; }'"
                    .formatted(match));
        }

        private void awaitStage(String operation, int stage) {
            await("stage " + stage)
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(100))
                    .failFast(() -> assertThat(status(operation).path("result").asString(""))
                            .isEmpty())
                    .until(() -> status(operation)
                            .path("stages")
                            .path(stage)
                            .path("state")
                            .asString("")
                            .equals("Running"));
        }

        private JsonNode status(String operation) {
            return lab.api("operations/" + operation).path("status");
        }

        /** The target's disk keeps returning other data than it was given. */
        void damageTheCopy() {
            String source = lab.workerOf("vm");
            LabHost target = workers.get(source.equals("one") ? 1 : 0);
            try (RunningProcess _ = target.start("damage", DAMAGE)) {
                assertThat(lab.refused("instance migrate vm --max-rate 3M " + target.name()))
                        .contains("checksum of the copy of volume 'vm-root' differs");
            }
            assertThat(lab.workerOf("vm")).isEqualTo(source);
            client.awaitAnswers();
            assertThat(lab.awaitExec("vm", IDENTITY)).isEqualTo(identity);
        }

        void finish() {
            LabHost target = workers.get(lab.workerOf("vm").equals("one") ? 1 : 0);
            lab.covey("instance migrate vm " + target.name());
            client.awaitAnswers();
            assertThat(lab.exec("vm", IDENTITY)).isEqualTo(identity);
            lab.covey("trash empty --forever");
            VpnTestCluster.until(
                    "one process and one disk are left",
                    () -> workers.stream().mapToInt(GuestLab::qemuCount).sum() == 1
                            && workers.stream()
                                            .mapToInt(
                                                    host -> GuestLab.disks(host).size())
                                            .sum()
                                    == 1);
        }
    }
}
