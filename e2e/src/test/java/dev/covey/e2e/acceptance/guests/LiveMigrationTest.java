package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.EchoConnection;
import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.MigrationComparison;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A virtual machine moves there and back with its local disk while clients talk to it. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LiveMigrationTest {

    private static final String LINES_ON_DISK =
            "sync; echo 3 >/proc/sys/vm/drop_caches; awk '$1 != NR { exit 1 } END { print NR }'" + " /data/lines";

    private static List<LabHost> workers = List.of();

    @RegisterExtension
    static final ClassCluster<GuestLab> CLUSTER = new ClassCluster<>(machines -> {
        GuestLab lab = new GuestLab(machines, true);
        workers = lab.workers("one", "two");
        MigrationComparison.startGuests(lab);
        return lab;
    });

    @Test
    @Order(1)
    void noConnectionBreaksAndNoWriteIsLost() {
        migrateThereAndBack(2);
    }

    @Test
    @Order(2)
    @Tag("long")
    void noConnectionBreaksAndNoWriteIsLostInTwentyMigrations() {
        migrateThereAndBack(10);
    }

    private static void migrateThereAndBack(int roundTrips) {
        GuestLab lab = CLUSTER.get();
        System.out.println(MigrationComparison.withCovey(lab, workers, roundTrips));
        assertThat(Integer.parseInt(lab.exec("vm", LINES_ON_DISK))).isGreaterThan(roundTrips);
    }

    @Test
    @Order(3)
    void anImpossibleMigrationIsRefusedBeforeItStarts() {
        GuestLab lab = CLUSTER.get();
        LabHost source = workers.getFirst();
        assertThat(lab.refused("instance migrate vm one")).contains("is on 'one' already");
        source.run("ip link add special type bridge");
        VpnTestCluster.until(
                "it gets a card in a bridge of its own",
                () -> lab.machines.exit(lab.master, "instance update vm --bridge vmbr0 --bridge special") == 0);
        assertThat(lab.refused("instance migrate vm two")).contains("worker 'two' does not fit", "special");
        lab.covey("instance update vm --bridge vmbr0 --node=");
        VpnTestCluster.until(
                "the card is gone",
                () -> lab.api("instances/vm").at("/status/applied/afterRestart").isEmpty());
    }

    @Test
    @Order(4)
    void aGuestLeavesADrainedWorker() {
        GuestLab lab = CLUSTER.get();
        lab.exec("vm", "echo early >/data/snapshot");
        lab.covey("volume snapshot vm-root early");
        lab.exec("vm", "echo late >/data/snapshot");
        try (EchoConnection client = EchoConnection.open(lab.machines, lab.master, "", "10.77.0.100")) {
            lab.covey("node drain one");
            VpnTestCluster.until(
                    "it has left",
                    () -> !lab.workerOf("vm").equals("one")
                            && lab.api("instances/vm")
                                    .at("/guest/migration")
                                    .asString()
                                    .isEmpty());
            client.awaitAnswers();
        }
        lab.covey("node resume one");
    }

    @Test
    @Order(5)
    void aStoppedGuestMovesWithItsSnapshot() {
        GuestLab lab = CLUSTER.get();
        lab.covey("instance stop vm");
        assertThat(lab.covey("instance migrate vm one")).contains("checksums match");
        lab.covey("volume rollback vm-root early --yes");
        lab.covey("instance start vm");
        lab.awaitBoot("vm");
        assertThat(lab.exec("vm", "cat /data/snapshot")).isEqualTo("early");
        lab.covey("trash empty --forever");
        VpnTestCluster.until(
                "no copy is left elsewhere",
                () -> Stream.of(lab.master, workers.getLast())
                                .allMatch(host -> GuestLab.disks(host).isEmpty() && GuestLab.qemuCount(host) == 0)
                        && GuestLab.disks(workers.getFirst()).size() == 2);
    }
}
