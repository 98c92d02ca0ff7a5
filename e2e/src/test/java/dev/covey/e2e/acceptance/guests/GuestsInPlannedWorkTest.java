package dev.covey.e2e.acceptance.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.GuestLab;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A singleton that writes to a replicated volume goes through restarts, a shutdown, a failover and a restore, on hosts
 * with systemd and with the default lease.
 */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestsInPlannedWorkTest {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String PASSPHRASE = "COVEY_BACKUP_PASSPHRASE='a long passphrase' ";

    /** Notes each start, and then writes a line a second. */
    private static final String WRITER =
            "trap exit TERM; echo start >>/data/starts; while :; do echo line >>/data/lines; sleep 1; done";

    private static List<LabHost> workers = List.of();

    @RegisterExtension
    static final ClassCluster<GuestLab> CLUSTER = new ClassCluster<>(machines -> {
        GuestLab lab = GuestLab.masterUnderSystemd(machines);
        workers = lab.workers("one", "two");
        lab.covey("volume create data --size 300M --on one");
        lab.covey("instance create db --image web --memory 64M --class singleton --volume data:/data -- /bin/sh -c '%s'"
                .formatted(WRITER));
        lab.covey("volume update data --replicate-to two --every 1h");
        awaitReplicaOn(lab, "two");
        return lab;
    });

    private static void awaitReplicaOn(GuestLab lab, String worker) {
        VpnTestCluster.until(
                "the replica has data",
                () -> lab.covey("volume list").matches("(?s).*%s, [0-9]+ s old.*".formatted(worker)));
    }

    /** Asks the worker itself, which also works without an agent or a master. */
    private static long count(LabHost worker, String file) {
        return worker.run("podman exec $(podman ps -q) cat /data/%s 2>/dev/null".formatted(file))
                .lines()
                .count();
    }

    private static String state(GuestLab lab, String resource) {
        return lab.api(resource).at("/status/state").asString();
    }

    private static List<String> alarms(GuestLab lab) {
        return lab.api("events")
                .path("items")
                .valueStream()
                .filter(event -> event.path("severity").asString().equals("alarm"))
                .map(event -> event.path("text").asString())
                .toList();
    }

    @Test
    @Order(1)
    void aSingletonRunsOnWhileItsAgentAndTheOnlyMasterStayAwayForLongerThanItsLease() {
        GuestLab lab = CLUSTER.get();
        LabHost one = workers.getFirst();

        one.run(BOUND, "systemctl stop covey");
        assertThat(state(lab, "nodes/one")).isEqualTo("Restarting");
        lab.master.run(BOUND, "systemctl stop covey");
        long lines = count(one, "lines");
        VpnTestCluster.until("it has outlived its usual lease", () -> count(one, "lines") > lines + 25);
        lab.master.run(BOUND, "systemctl start covey");
        one.run(BOUND, "systemctl start covey");

        VpnTestCluster.until("the agent is back", () -> state(lab, "nodes/one").equals("Ready"));
        assertThat(count(one, "starts")).as(() -> lab.covey("events")).isOne();
        assertThat(alarms(lab)).isEmpty();
    }

    @Test
    @Order(2)
    void aShutdownMovesTheSingletonWithAllItsWrites() {
        GuestLab lab = CLUSTER.get();
        LabHost one = workers.getFirst();
        assertThat(one.run(
                        "systemd-run --quiet --scope --unit=libpod-1 systemctl show --property=Before libpod-1.scope"))
                .as("the order of a unit that Podman would create for a container")
                .contains("covey.service");
        VpnTestCluster.until("the replica is behind", () -> count(one, "lines") > 3);
        lab.exec("db", "echo last >/data/before-shutdown");
        long lines = count(one, "lines");

        one.shutDown();

        assertThat(state(lab, "nodes/one")).isEqualTo("Restarting");
        assertThat(lab.workerOf("db")).isEqualTo("two");
        assertThat(lab.awaitExec("db", "cat /data/before-shutdown")).isEqualTo("last");
        assertThat(count(workers.getLast(), "lines")).isGreaterThanOrEqualTo(lines);
        lab.powerOn(one);
        assertThat(alarms(lab)).isEmpty();
        assertThat(TestMachines.trash(lab.master))
                .as("no failover has left anything behind")
                .singleElement()
                .asString()
                .startsWith("db-before-migration-");
    }

    @Test
    @Order(3)
    void aFailoverBeyondTheLimitWaitsForAnAdministrator() {
        GuestLab lab = CLUSTER.get();
        lab.covey("volume update data --max-data-loss 0m");
        lab.covey("volume replicate data");
        awaitReplicaOn(lab, "one");
        assertThat(lab.refused("instance failover db --yes")).contains("does not wait because of an old replica");
        lab.covey("instance create notes --image web --memory 64M --node two -- /bin/sleep 10000");
        lab.master.run(BOUND, PASSPHRASE + lab.machines.command("backup schedule --to /root/backups --every 0h"));
        lab.covey("backup save");
        lab.exec("notes", "echo kept >/note");
        lab.covey("instance migrate notes one");
        VpnTestCluster.until(
                "its old container is deleted",
                () -> workers.getLast().run("podman ps -aq").lines().count() == 1);

        workers.getLast().powerOff();

        VpnTestCluster.until(
                "the volume is blocked", () -> state(lab, "volumes/data").equals("Blocked"));
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(alarms(lab)).anyMatch(text -> text.contains("'covey instance failover db --yes'")));
        VpnTestCluster.until(
                "it is fenced, and still waits",
                () -> lab.covey("instance show db").contains("lacks up to"));
        assertThat(lab.workerOf("db")).isEqualTo("two");
        lab.covey("instance failover db --yes");
        VpnTestCluster.until("it has failed over", () -> lab.workerOf("db").equals("one"));
        lab.awaitExec("db", "echo newest >/data/after-failover");
    }

    /** The backup and worker "two" both take that worker's copy for the current one. */
    @Test
    @Order(4)
    void aRestoredClusterUsesTheCopyFromAfterTheFailover() {
        GuestLab lab = CLUSTER.get();
        LabHost two = workers.getLast();
        lab.master.powerOff();
        lab.boot(two);
        two.run("systemctl start multi-user.target");
        lab.boot(lab.master);
        lab.master.run("rm -r /var/lib/covey");

        lab.master.run(BOUND, PASSPHRASE + lab.machines.command("backup restore /root/backups/*.backup --service"));

        VpnTestCluster.until(
                "it is on the worker with the newest copy",
                () -> lab.workerOf("db").equals("one"));
        assertThat(lab.awaitExec("db", "cat /data/after-failover")).isEqualTo("newest");
        assertThat(two.run("podman ps -q")).isBlank();
        String kept = lab.restoreFromTrash("data-before-restore-");
        assertThat(lab.covey("volume list")).containsPattern(kept + " .* two");
        awaitReplicaOn(lab, "two");
    }

    @Test
    @Order(5)
    void aContainerThatMigratedAfterTheBackupWaitsAndThenKeepsItsDisk() {
        GuestLab lab = CLUSTER.get();
        String command = "instance recover notes --from one";
        VpnTestCluster.until(
                "the status names the command", () -> lab.covey("status").contains(command));
        assertThat(state(lab, "instances/notes")).isEqualTo("Blocked");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(alarms(lab)).anyMatch(text -> text.startsWith("Instance 'notes' is blocked.")));

        lab.covey(command);

        assertThat(lab.awaitExec("notes", "cat /note")).isEqualTo("kept");
        assertThat(lab.workerOf("notes")).isEqualTo("one");
    }
}
