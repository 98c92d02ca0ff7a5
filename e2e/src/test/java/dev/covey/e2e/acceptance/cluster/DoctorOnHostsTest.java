package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.SharedCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.node.fixtures.ShellRunner;
import java.time.Duration;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The status commands run as processes on masters and a worker while things break. */
@Tag("acceptance")
@Tag("long")
@Tag("shared")
final class DoctorOnHostsTest {

    @Test
    void everyMachineNamesTheCauseAndTheNextCommand() {
        SharedCluster.borrow(cluster -> new Scenario(cluster).run());
    }

    private static final class Scenario {
        private final SharedCluster cluster;
        private final TestMachines machines;
        private final LabHost worker;

        Scenario(SharedCluster cluster) {
            this.cluster = cluster;
            this.machines = cluster.machines;
            this.worker = machines.host("work", 41);
        }

        void run() {
            String join = "join " + machines.value(cluster.one, "join-info");
            RunningProcess process = TestMachines.ready(worker, machines.start(worker, "node", join));
            assertThat(machines.covey(worker, join)).contains("as 'work' already");
            assertThat(awaitOutput(worker, "nodes -o json", "three", "Ready")).doesNotContain("keyPin", "labels");
            aCopyIsRefused();
            aPauseAndAFullDiskAreReported(process);
            faultsOfThePathAreNamed();
            mastersBehindFirewallsHaveNoLeader();
            aWorkerMovesAndIsCutOff();
            worker.powerOff();
            machines.covey(cluster.one, "node remove work --yes");
        }

        private void aCopyIsRefused() {
            LabHost copy = machines.host("copy", 42);
            ShellRunner.must(
                    "cp",
                    "-a",
                    worker.written("/var/lib/covey").toString(),
                    copy.path("/var/lib").toString());
            assertThat(machines.tried(copy, "leave --yes"))
                    .as("before its start")
                    .contains("would remove the original");
            RunningProcess process = machines.start(copy, "node", "server");
            until("the copy is told", () -> process.output().contains("--leave-current"));
            assertThat(awaitOutput(copy, "doctor --quick", "'work' already runs on another machine"))
                    .doesNotContain("readdress");
            assertThat(machines.tried(copy, "leave --yes")).contains("would remove the original");
            awaitEvent("A copy of the disk of node 'work' runs on 10.77.0.42");
            copy.powerOff();
        }

        private void aPauseAndAFullDiskAreReported(RunningProcess process) {
            process.signal("STOP");
            // Only the directory that the monitor measures is full; the database goes on.
            cluster.three.run("mount -t tmpfs -o size=1m full /var/lib/covey/agent");
            awaitEvent("Node 'three': The disk is full");
            awaitEvent("Node 'work' is lost");
            process.signal("CONT");
            awaitEvent("Node 'work': This machine paused for");
            awaitOutput(worker, "doctor --quick", "This machine paused for", "The disk of 'three' is full");
            cluster.three.run("umount -l /var/lib/covey/agent");
            awaitEvent(" s: Node 'three': The disk is full");
        }

        private void faultsOfThePathAreNamed() {
            assertThat(machines.tried(worker, "doctor --quick")).doesNotContain("MTU", "packet loss");
            // The first SYN to each port is lost.
            dropOnWorker(
                    "output", "tcp flags syn add @seen { ip daddr . tcp dport limit rate 1/hour burst 1 packets }");
            assertThat(machines.tried(worker, "doctor --quick"))
                    .doesNotContain("cannot reach", "cut off", "does not answer");
            dropOnWorker("input", "numgen random mod 100 < 3");
            awaitOutput(worker, "doctor --quick", "packet loss");
            dropOnWorker("input", "meta length > 1300");
            assertThat(awaitOutput(worker, "doctor --quick", "smaller MTU", "yes (3 of 3"))
                    .doesNotContain("frozen");
            worker.run("nft delete table inet t");
        }

        private void dropOnWorker(String hook, String match) {
            worker.run("""
                    nft -f - <<END
                    table inet t
                    delete table inet t
                    table inet t {
                        set seen { type ipv4_addr . inet_service; flags dynamic; }
                        chain c { type filter hook %s priority 0; ip daddr != 127.0.0.0/8 %s drop; }
                    }
                    END
                    """.formatted(hook, match));
        }

        private void mastersBehindFirewallsHaveNoLeader() {
            for (LabHost master : cluster.masters()) {
                master.run("nft 'add table inet t; add chain inet t in { type filter hook input"
                        + " priority 0; }; add rule inet t in iif != lo tcp dport 8445 drop'");
            }
            String quorum = "NO (3 of 3 voters run, but have no leader)";
            awaitOutput(worker, "status", quorum, "Unavailable");
            awaitOutput(cluster.two, "doctor --quick", quorum, "cannot reach 10.77.0.3:8445");
            cluster.masters().forEach(master -> master.run("nft delete table inet t"));
            until("the quorum is back", () -> machines.writes(cluster.one, "healed"));
        }

        private void aWorkerMovesAndIsCutOff() {
            worker.run("ip addr flush dev eth0 && ip addr add 10.77.0.43/24 dev eth0");
            awaitOutput(worker, "quorum show", "yes (", "node readdress work --link0 10.77.0.43");
            worker.unplug();
            awaitOutput(worker, "status", "unknown (no master answers", "this machine is cut off");
        }

        private String awaitOutput(LabHost host, String command, String... expected) {
            return Awaitility.await(command + " on " + host.name())
                    .atMost(Duration.ofMinutes(3))
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(
                            () -> host.tried(Duration.ofMinutes(2), machines.command(command)),
                            output -> Stream.of(expected).allMatch(output::contains));
        }

        private void awaitEvent(String text) {
            until(text, () -> machines.covey(cluster.one, "events --last 200").contains(text));
        }
    }
}
