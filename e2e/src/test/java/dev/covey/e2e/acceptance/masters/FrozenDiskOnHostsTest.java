package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The disks of the active master, a standby and a worker freeze, with their logs on them. */
@Tag("acceptance")
@Tag("long")
final class FrozenDiskOnHostsTest {

    @Test
    void theClusterKeepsWorkingAndReportsTheFrozenDisk() {
        TestMachines.play(machines -> {
            LabHost one = start(machines, "one", 1, "create lab");
            String master = "join " + machines.value(one, "join-info --role master");
            LabHost two = start(machines, "two", 2, master);
            LabHost three = start(machines, "three", 3, "join " + machines.value(one, "join-info --role master"));
            LabHost worker = start(machines, "work", 4, "join " + machines.value(one, "join-info"));
            until(
                    "three vote",
                    () -> TestMachines.asked(one, "masters")
                                    .at("/quorum/reached")
                                    .asInt()
                            == 3);

            freeze(machines, List.of(one, worker), two);
            boolean twoIsActive =
                    TestMachines.answer(two, "/readyz").path("role").asString().equals("active");
            freeze(machines, List.of(twoIsActive ? three : two), one);

            String events = machines.covey(one, "events --last 200");
            System.out.println(events);
            assertThat(events)
                    .contains("Node 'one' is slow. Its disk", "Node 'work' is slow. The disk")
                    .doesNotContain("is lost");
        });
    }

    private static LabHost start(TestMachines machines, String name, int number, String command) {
        LabHost host = machines.host(name, number, HostCondition.VOLATILE_DISK);
        RunningProcess _ = TestMachines.ready(
                host,
                host.start(
                        "node",
                        "env COVEY_LOG_FILE=/var/lib/covey/lost+found/covey.log "
                                + machines.command(command)
                                        .replace(BuiltProgram.environment(), BuiltProgram.nodeEnvironment())));
        return host;
    }

    private static void freeze(TestMachines machines, List<LabHost> frozen, LabHost other) {
        LabHost master = frozen.getFirst();
        frozen.forEach(LabHost::freezeDisk);
        long since = System.nanoTime();
        try {
            until("a write succeeds", () -> machines.writes(other, "without-" + master.name()));
            System.out.printf(
                    "%s frozen: a write succeeded after %d ms%n",
                    master.name(), (System.nanoTime() - since) / 1_000_000);
            for (LabHost host : frozen) {
                until(host.name() + " is slow", () -> slowness(other, host).contains("disk"));
            }
            TaskRunner.pause(Duration.ofSeconds(40));
            for (LabHost host : frozen) {
                assertThat(TestMachines.asked(other, "metrics").path("items"))
                        .as("heartbeats go on")
                        .hasSize(4);
                assertThat(slowness(other, host)).contains("disk");
            }
            System.out.println(other.tried(Duration.ofMinutes(1), machines.command("status")));
        } finally {
            frozen.forEach(LabHost::thawDisk);
        }
        since = System.nanoTime();
        until(master.name() + " is called ready", () -> !slowness(other, master).matches(".*(disk|database).*"));
        assertThat(TestMachines.answer(master, "/readyz").path("quorum").asBoolean())
                .isTrue();
        System.out.printf("%s thawed: ready after %d ms%n", master.name(), (System.nanoTime() - since) / 1_000_000);
    }

    private static String slowness(LabHost asked, LabHost host) {
        return TestMachines.asked(asked, "nodes")
                .path("items")
                .valueStream()
                .filter(node -> node.path("name").asString().equals(host.name()))
                .findFirst()
                .orElseThrow()
                .path("slow")
                .asString("");
    }
}
