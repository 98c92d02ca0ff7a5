package dev.covey.dist.acceptance;

import java.io.IOException;
import dev.covey.dist.lab.LabHost;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;

/** A virtual machine moves there and back with its local disk while clients talk to it. */
@Tag("acceptance")
final class LiveMigrationTest {

    private static final int ROUND_TRIPS = 10;

    /** Appends numbered lines, each synced to the disk, so that a lost write leaves a gap. */
    private static final String WRITER = "(n=0; while :; do n=$((n+1)); echo $n >>/data/lines; sync; sleep 0.2; done) >/dev/null 2>&1 &";

    private static final String LINES_ON_DISK = "sync; echo 3 >/proc/sys/vm/drop_caches; awk '$1 != NR { exit 1 } END { print NR }' /data/lines";

    @Test
    void noConnectionBreaksAndNoWriteIsLost() {
        TestMachines.play(machines -> {
            GuestLab lab = new GuestLab(machines, true);
            List<LabHost> workers = lab.workers("one", "two");
            prepare(lab);
            movesThereAndBack(lab, workers);
            plainQemuDoesTheSame(lab, workers);
            isRefusedBeforehand(lab, workers.getFirst());
            leavesADrainedWorker(lab);
            movesWhileStoppedWithItsSnapshot(lab, workers);
        });
    }

    private static void prepare(GuestLab lab) {
        lab.covey("network create back");
        lab.covey("instance create vm %s --network back --bridge vmbr0 --node one".formatted(GuestLab.TINY));
        lab.covey("instance create client --image web --network back --node master -- sleep 1d");
        lab.awaitBoot("vm");
        // What was added while it ran must be at the same addresses on the target.
        lab.covey("instance update vm --cpu 2 --memory 256M");
        lab.awaitExec("vm", "ip address replace 10.77.0.100/24 dev eth1 && ip link set eth1 up");
        lab.exec("vm", WRITER);
    }

    private static void movesThereAndBack(GuestLab lab, List<LabHost> workers) {
        String address = lab.api("instances/vm").path("address").asString();
        lab.awaitExec("client", "echo hello | busybox nc -w 2 %s 7 | busybox grep hello".formatted(address));
        String inContainer = "nsenter -n -t $(podman inspect -f '{{.State.Pid}}' $(podman ps -q))";
        try (EchoConnection bridged = EchoConnection.open(lab.machines, lab.master, "", "10.77.0.100"); EchoConnection routed = EchoConnection.open(lab.machines, lab.master, inContainer, address)) {
            long longest = 0;
            for (int move = 1; move <= 2 * ROUND_TRIPS; move++) {
                String target = workers.get(move % 2).name();
                String result = lab.machines.value(lab.master, "instance migrate vm " + target);
                assertThat(lab.workerOf("vm")).isEqualTo(target);
                longest = Math.max(longest, Long.parseLong(result.replaceAll(".* at most ([0-9]+) ms.*", "$1")));
                System.out.println(result);
                bridged.awaitAnswers();
                routed.awaitAnswers();
            }
            System.out.printf("Covey, %d migrations: longest pause %d ms; longest wait on a bridge %d ms (%d answers), in a private network %d ms (%d answers)%n", 2 * ROUND_TRIPS, longest, bridged.longestWaitMillis(), bridged.answers(), routed.longestWaitMillis(), routed.answers());
        }
        assertThat(Integer.parseInt(lab.exec("vm", LINES_ON_DISK))).isGreaterThan(ROUND_TRIPS);
    }

    private static void plainQemuDoesTheSame(GuestLab lab, List<LabHost> workers) throws IOException {
        try (PlainQemuMigration plain = new PlainQemuMigration(workers.getFirst(), workers.getLast()); EchoConnection client = EchoConnection.open(lab.machines, lab.master, "", PlainQemuMigration.ADDRESS)) {
            for (int move = 1; move <= 2 * ROUND_TRIPS; move++) {
                plain.migrate();
                client.awaitAnswers();
            }
            System.out.printf("QMP alone, %d migrations: longest wait on a bridge %d ms (%d answers)%n", 2 * ROUND_TRIPS, client.longestWaitMillis(), client.answers());
        }
    }

    private static void isRefusedBeforehand(GuestLab lab, LabHost source) {
        assertThat(lab.refused("instance migrate vm one")).contains("is on 'one' already");
        source.run("ip link add special type bridge");
        VpnTestCluster.until("it gets a card in a bridge of its own", () -> lab.machines.exit(lab.master, "instance update vm --bridge vmbr0 --bridge special") == 0);
        assertThat(lab.refused("instance migrate vm two")).contains("worker 'two' does not fit", "special");
        lab.covey("instance update vm --bridge vmbr0 --node=");
        VpnTestCluster.until("the card is gone", () -> lab.api("instances/vm").at("/status/applied/afterRestart").isEmpty());
    }

    private static void leavesADrainedWorker(GuestLab lab) {
        lab.exec("vm", "echo early >/data/snapshot");
        lab.covey("volume snapshot vm-root early");
        lab.exec("vm", "echo late >/data/snapshot");
        try (EchoConnection client = EchoConnection.open(lab.machines, lab.master, "", "10.77.0.100")) {
            lab.covey("node drain one");
            VpnTestCluster.until("it has left", () -> !lab.workerOf("vm").equals("one") && lab.api("instances/vm").at("/guest/migration").asString().isEmpty());
            client.awaitAnswers();
        }
        lab.covey("node resume one");
    }

    private static void movesWhileStoppedWithItsSnapshot(GuestLab lab, List<LabHost> workers) {
        lab.covey("instance stop vm");
        assertThat(lab.covey("instance migrate vm one")).contains("checksums match");
        lab.covey("volume rollback vm-root early --yes");
        lab.covey("instance start vm");
        lab.awaitBoot("vm");
        assertThat(lab.exec("vm", "cat /data/snapshot")).isEqualTo("early");
        VpnTestCluster.until("no copy is left elsewhere", () -> Stream.of(lab.master, workers.getLast()).allMatch(host -> GuestLab.disks(host).isEmpty() && GuestLab.qemuCount(host) == 0) && GuestLab.disks(workers.getFirst()).size() == 2);
    }
}
