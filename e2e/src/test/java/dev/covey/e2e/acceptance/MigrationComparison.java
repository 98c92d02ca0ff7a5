package dev.covey.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves a guest with its local disk there and back, with QEMU alone and then with Covey, while clients ask it 50 times
 * a second. Fails if a connection breaks. All figures are the longest of all migrations, in milliseconds.
 *
 * @param covey the figures of Covey's migrations
 * @param plainWait what a client on the same bridge waited for an answer, with QEMU alone
 */
public record MigrationComparison(Waits covey, long plainWait) {

    /**
     * How long Covey's migrations held the guest up.
     *
     * @param pause as the operation reports it
     * @param bridged what a client on the same bridge waited for an answer
     * @param routed the same in a private network
     */
    public record Waits(long pause, long bridged, long routed) {}

    /** Appends numbered lines, each synced to the disk, so that a lost write leaves a gap. */
    private static final String WRITER =
            "(n=0; while :; do n=$((n+1)); echo $n >>/data/lines; sync; sleep 0.5; done) >/dev/null" + " 2>&1 &";

    private static final String IN_CONTAINER = "nsenter -n -t $(podman inspect -f '{{.State.Pid}}' $(podman ps -q))";

    /** Runs the comparison on hosts of its own. */
    public static MigrationComparison run(int roundTrips) {
        List<MigrationComparison> result = new ArrayList<>();
        TestMachines.play(machines -> {
            GuestLab lab = new GuestLab(machines, true);
            List<LabHost> workers = lab.workers("one", "two");
            long plainWait = withQemuAlone(lab, workers, roundTrips);
            startGuests(lab);
            result.add(new MigrationComparison(withCovey(lab, workers, roundTrips), plainWait));
        });
        return result.getFirst();
    }

    /** Migrates the virtual machine of {@link #startGuests}, and leaves it running on the first worker. */
    public static Waits withCovey(GuestLab lab, List<LabHost> workers, int roundTrips) {
        String address = privateAddress(lab);
        try (EchoConnection bridged = EchoConnection.open(lab.machines, lab.master, "", "10.77.0.100");
                EchoConnection routed = EchoConnection.open(lab.machines, lab.master, IN_CONTAINER, address)) {
            long pause = 0;
            for (int move = 1; move <= 2 * roundTrips; move++) {
                String target = workers.get(move % 2).name();
                String result = lab.machines.value(lab.master, "instance migrate vm " + target);
                assertThat(lab.workerOf("vm")).isEqualTo(target);
                pause = Math.max(pause, Long.parseLong(result.replaceAll(".* at most ([0-9]+) ms.*", "$1")));
                System.err.println(result);
                bridged.awaitAnswers();
                routed.awaitAnswers();
            }
            return new Waits(pause, bridged.longestWaitMillis(), routed.longestWaitMillis());
        }
    }

    /** Starts the virtual machine "vm" on the worker "one", at 10.77.0.100, and a container in its network. */
    public static void startGuests(GuestLab lab) {
        lab.covey("network create back");
        lab.covey("instance create vm %s --network back --node one".formatted(GuestLab.TINY));
        lab.covey("instance create client --image web --network back --node master -- sleep 1d");
        lab.awaitBoot("vm");
        // A card that was added while it ran must be at the same address on the target.
        lab.covey("instance update vm --bridge vmbr0");
        lab.awaitExec("vm", "ip address replace 10.77.0.100/24 dev eth1 && ip link set eth1 up");
        lab.exec("vm", WRITER);
        lab.awaitExec("client", "busybox timeout 5 busybox wget -qO - http://%s/".formatted(privateAddress(lab)));
    }

    private static String privateAddress(GuestLab lab) {
        return lab.api("instances/vm").path("address").asString();
    }

    private static long withQemuAlone(GuestLab lab, List<LabHost> workers, int roundTrips) throws IOException {
        try (PlainQemuMigration plain = new PlainQemuMigration(workers.getFirst(), workers.getLast());
                EchoConnection client = EchoConnection.open(lab.machines, lab.master, "", PlainQemuMigration.ADDRESS)) {
            for (int move = 1; move <= 2 * roundTrips; move++) {
                plain.migrate();
                client.awaitAnswers();
            }
            return client.longestWaitMillis();
        }
    }
}
