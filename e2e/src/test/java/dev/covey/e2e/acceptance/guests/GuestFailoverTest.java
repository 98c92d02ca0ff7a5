package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.HeartbeatInstance;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A singleton virtual machine continues from its replica when its worker is lost, never twice. */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestFailoverTest {

    /** Writes down the time ten times a second while QEMU runs; all hosts share that clock. */
    private static final String OBSERVER =
            "bash -c 'while :; do pgrep -r R,S,D qemu-system >/dev/null && cut -d\" \" -f1"
                    + " /proc/uptime; sleep 0.1; done'";

    private static List<LabHost> workers = List.of();

    @RegisterExtension
    static final ClassCluster<GuestLab> CLUSTER = new ClassCluster<>(machines -> {
        GuestLab lab = new GuestLab(machines, true);
        workers = lab.workers("one");
        lab.covey("instance create db %s --class singleton --prefer one --port 8080:80".formatted(GuestLab.TINY));
        lab.awaitBoot("db");
        return lab;
    });

    @Test
    @Order(1)
    void aVolumeIsReplicatedToAnotherWorker() {
        GuestLab lab = CLUSTER.get();
        lab.exec("db", "echo first >/data/file");
        lab.covey("volume snapshot db-root early");
        assertThat(lab.refused("volume update db-root --replicate-to one")).contains("other than the volume's own");
        lab.covey("volume update db-root --replicate-to master --every 1h");
        VpnTestCluster.until(
                "the replica has data",
                () -> lab.api("volumes/db-root").at("/replication/dataFrom").isString());
        lab.covey("volume create extra --size 4M --on one");
        lab.covey("volume attach extra db");
        VpnTestCluster.until(
                "a volume without a replica is pointed out",
                () -> lab.covey("volume list").contains("cannot fail over"));
        lab.covey("volume update extra --replicate-to master --every 1h");
        lab.exec("db", "echo replicated >/data/file");
        // Two replications at once must not cancel each other's snapshots.
        lab.covey("volume replicate extra --no-wait");
        lab.covey("volume replicate db-root");
        lab.covey("volume replicate extra");
        lab.covey("volume verify db-root");
        lab.covey("volume detach extra");
        lab.covey("volume delete extra");
        lab.covey("trash empty extra --forever");
        VpnTestCluster.until(
                "the replica has the snapshot",
                () -> GuestLab.disks(lab.master).stream().anyMatch(name -> name.contains("@s")));
        lab.exec("db", "echo newest >/data/file; sync");
        assertThat(lab.covey("volume list")).containsPattern("master, [0-9]+ s old");
    }

    @Test
    @Order(2)
    void aGuestFailsOverToItsReplicaAndTheLostWorkersDataIsKept() {
        GuestLab lab = CLUSTER.get();
        LabHost one = workers.getFirst();
        double lost = HeartbeatInstance.now(lab.master);
        one.powerOff();
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(100))
                .until(() -> lab.workerOf("db").equals("master")
                        && lab.api("instances/db")
                                .at("/status/state")
                                .asString()
                                .equals("Running"));
        double started = HeartbeatInstance.now(lab.master);
        lab.master.run(Duration.ofMinutes(2), "until curl -sm 0.5 http://10.77.0.1:8080/; do sleep 0.1; done");
        System.out.printf(
                "power lost: started elsewhere after %.1f s, booted and serving after %.1f s%n",
                started - lost, HeartbeatInstance.now(lab.master) - lost);
        assertThat(lab.awaitExec("db", "cat /data/file")).isEqualTo("replicated");
        assertThat(lab.api("volumes/db-root").at("/status/failover/dataFrom").isString())
                .isTrue();

        assertThat(lab.covey("volume snapshots db-root")).contains("early");
        lab.covey("volume delete-snapshot db-root early --yes");

        lab.powerOn(one);

        VpnTestCluster.until(
                "replication has reversed", () -> lab.covey("volume list").matches("(?s).*one, [0-9]+ s old.*"));
        assertThat(GuestLab.qemuCount(one)).isZero();
        assertThat(one.run("grep -alx newest /var/lib/covey/guests/volumes/data/* || grep -al"
                        + " 'newest$' /var/lib/covey/guests/volumes/data/*-0"))
                .as("the last write")
                .isNotBlank();
        assertThat(lab.covey("volume list")).doesNotContain("before-failover");
        String kept = lab.restoreFromTrash("db-root-before-failover");
        VpnTestCluster.until(
                "it is a volume of its own",
                () -> lab.api("volumes/" + kept).at("/status/state").asString().equals("Ready"));
        lab.covey("volume delete " + kept);
        lab.covey("trash empty --forever");
    }

    @Test
    @Order(3)
    void theGuestMigratesBack() {
        GuestLab lab = CLUSTER.get();
        String boot = lab.exec("db", "echo back >/data/file; cat /proc/sys/kernel/random/boot_id");
        lab.covey("snapshot create db moved");
        lab.exec("db", "(for n in $(seq 200); do echo $n >>/data/count; sync; usleep 50000; done) >/dev/null 2>&1 &");
        List<String> copies = GuestLab.disks(lab.master);
        lab.covey("instance migrate db one");
        lab.covey("volume verify db-root");
        assertThat(GuestLab.disks(lab.master))
                .as("the old copy is the replica, with its snapshot")
                .isEqualTo(copies);
        assertThat(GuestLab.disks(workers.getFirst()))
                .filteredOn(name -> name.matches(".*-r[0-9]+@s.*"))
                .hasSize(1);
        VpnTestCluster.until(
                "replication has reversed again",
                () -> lab.covey("volume list").matches("(?s).*master, [0-9]+ s old.*"));
        assertThat(lab.exec("db", "cat /proc/sys/kernel/random/boot_id")).isEqualTo(boot);
        VpnTestCluster.until("the source has ended its process", () -> GuestLab.qemuCount(lab.master) == 0);
    }

    /** With its agent dead as well, only the watchdog can stop it. */
    @Test
    @Order(4)
    void aGuestIsFencedWhenItsWorkerIsCutOff() {
        GuestLab lab = CLUSTER.get();
        LabHost one = workers.getFirst();
        try (RunningProcess old = one.start("observer", OBSERVER);
                RunningProcess fresh = lab.master.start("observer", OBSERVER)) {
            VpnTestCluster.until("it is seen", () -> !old.output().isBlank());
            one.unplug();
            lab.killAgent(one);
            VpnTestCluster.until("it runs elsewhere", () -> lab.workerOf("db").equals("master"));
            assertThat(lab.awaitExec("db", "cat /data/file")).isEqualTo("back");
            double last = Double.parseDouble(old.output().lines().toList().getLast());
            double first = Double.parseDouble(fresh.output().lines().toList().getFirst());
            System.out.printf("cut off: the old one ended %.1f s before the new one started%n", first - last);
            assertThat(last).isLessThan(first);
        }
        lab.covey("instance delete db");
    }

    @Test
    @Order(5)
    void virtualMachinesScaleAsAnElasticCluster() {
        GuestLab lab = CLUSTER.get();
        lab.covey("flavor create small --memory 128M");
        lab.covey(
                "cluster create shop --image tiny --flavor small --min 2 --max 2 --port 8000" + " --instance-port 80");
        Set<String> names = new HashSet<>();
        VpnTestCluster.until(
                "both virtual machines answer behind the load balancer",
                () -> names.add(lab.master.run("curl -fsm 5 http://10.77.0.1:8000/")) && names.size() == 2);
        assertThat(names).allMatch(name -> name.startsWith("shop"));
    }
}
