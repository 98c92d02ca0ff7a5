package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static dev.covey.e2e.lab.HostCondition.DUAL_STACK;
import static dev.covey.e2e.lab.HostCondition.IPV6_ONLY;
import static dev.covey.e2e.lab.HostCondition.NAT;
import static dev.covey.e2e.lab.HostCondition.UNLISTED_HOST_NAME;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.InProcessCli;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes find their addresses and names, and each other, on networks that are not flat IPv4. */
@Tag("acceptance")
@Tag("long")
final class AddressesTest {

    private static final Duration BOUND = Duration.ofMinutes(2);

    @Test
    void nodesInsideAndOutsideANatFormOneCluster() {
        TestMachines.play(AddressesTest::behindNat);
    }

    @Test
    void machinesWithOnlyIpv6NeedNoOptions() {
        TestMachines.play(AddressesTest::withIpv6);
    }

    @Test
    void aMachineWithoutAnAddressUsesLoopbackUntilItHasOne() {
        TestMachines.play(AddressesTest::offline);
    }

    @Test
    void mastersThatAllMovedAtOnceFormTheirClusterAgain() {
        TestMachines.play(AddressesTest::allMove);
    }

    private static void allMove(TestMachines machines) {
        LabHost one = machines.host("one", 1);
        LabHost two = machines.host("two", 2);
        LabHost three = machines.host("three", 3);
        LabHost work = machines.host("work", 4);
        RunningProcess first = run(machines, one, "create lab --no-worker");
        run(machines, two, "join " + joinString(machines, one, "master"));
        run(machines, three, "join " + joinString(machines, one, "witness"));
        RunningProcess worker = run(machines, work, "join " + joinString(machines, one, "worker"));
        until("all three vote", () -> machines.tried(one, "quorum show").contains("3 of 3"));

        // The first master is stopped and the others keep running. The masters exchange addresses.
        stop(one, first);
        move(one, "10.77.0.2");
        move(two, "10.77.0.1");
        move(three, "10.77.0.33");
        assertThat(machines.run(one, "node readdress none --link0 10.77.0.9").exit())
                .isEqualTo(3);
        assertThat(machines.covey(one, "node readdress one --link0 10.77.0.2"))
                .contains("recorded on this master", "'two' (10.77.0.2)", "'three' (10.77.0.3)");
        machines.covey(one, "node readdress two --link0 10.77.0.1");
        first = run(machines, one, "server");
        until("the masters have a quorum", () -> machines.writes(two, "moved"));
        machines.covey(two, "node readdress three --link0 10.77.0.33");
        until(
                "the addresses are saved",
                () -> one.run("ls /var/lib/covey/pending-addresses").isBlank());
        assertThat(TestMachines.asked(two, "nodes/one").path("publicAddress").asString())
                .isEqualTo("10.77.0.2");
        List.of(one, two, three).forEach(host -> awaitHealthy(machines, host));

        // All keep running, and only one master is told.
        move(one, "10.77.0.41");
        move(two, "10.77.0.42");
        move(three, "10.77.0.43");
        until("the doctor explains", () -> machines.tried(two, "doctor --quick").contains("It needs no quorum"));
        for (String change : List.of("one --link0 10.77.0.41", "two --link0 10.77.0.42", "three --link0 10.77.0.43")) {
            until("it is recorded", () -> two.exitOf(BOUND, machines.command("node readdress " + change)) == 0);
        }
        List.of(one, two, three).forEach(host -> awaitHealthy(machines, host));
        stop(work, worker);
        machines.covey(work, "reconnect 10.77.0.42");
        run(machines, work, "server");
        awaitHealthy(machines, work);
        first.signal("KILL");
        until("the witness votes", () -> machines.writes(two, "witnessed"));
    }

    private static void stop(LabHost host, RunningProcess node) {
        node.close();
        until("it has ended", () -> !host.run("ps -e -o args=").contains("covey.jar"));
        // A killed process loses its command line before its sockets and locks.
        until("its socket is closed", () -> !InProcessCli.isListening(host));
    }

    private static void move(LabHost host, String address) {
        host.run(
                "ip -4 address flush dev eth0 && ip address add %s/24 dev eth0 && ip route add default via 10.77.0.254 && ip neighbour flush all"
                        .formatted(address));
    }

    private static void behindNat(TestMachines machines) {
        LabHost one = machines.host("one", 1, NAT);
        LabHost two = machines.host("two", 2);
        LabHost three = machines.host("three", 3, NAT, UNLISTED_HOST_NAME);
        LabHost work = machines.host("work", 4, NAT);
        RunningProcess first = run(machines, one, "create lab --no-worker --public-address 10.77.0.1");
        run(machines, two, "join " + joinString(machines, one, "master"));
        assertThat(run(machines, three, "join " + joinString(machines, one, "master"))
                        .output())
                .contains("behind NAT: link0 advertises 10.77.0.3", "use 192.168.77.3");

        work.run("hostname Three.Example.org");
        work.run("nft 'add table inet shut; add chain inet shut in { type filter hook input priority"
                + " 0; }; add rule inet shut in iif eth0 tcp dport 8443-8445 drop'");
        assertThat(run(machines, work, "join --link0 10.77.0.4 " + joinString(machines, one, "worker"))
                        .output())
                .contains("use 192.168.77.4", "as 'three-2'");
        assertThat(TestMachines.asked(one, "nodes/three").path("publicAddress").asString())
                .isEqualTo("10.77.0.3");

        for (LabHost host : List.of(two, work)) {
            String line = commandOf(machines.covey(one, "join-info -o json"));
            assertThat(host.run(BOUND, line.substring(0, line.indexOf(" && echo covey")) + " && echo \"$covey\""))
                    .contains("https://" + (host.equals(two) ? one.address() : one.privateAddress()));
        }
        until("all three vote", () -> machines.tried(one, "quorum show").contains("3 of 3"));
        List.of(two, three).forEach(host -> machines.covey(host, "route create via-" + host.name()));
        List.of(one, two, three, work).forEach(host -> awaitHealthy(machines, host));

        LabHost far = machines.host("far", 5, NAT);
        assertThat(connect(machines, two, far, far.privateAddress())).contains("10.77.0.5", "192.168.77.5");
        assertThat(TestMachines.asked(one, "nodes/far").path("publicAddress").asString())
                .isEqualTo("10.77.0.5");

        // With another zone, the public address is tried first and fails.
        machines.covey(one, "node update far --zone other");
        until("it takes a volume", () -> machines.exit(one, "volume create data --size 4M --on three-2") == 0);
        until("it takes a replica", () -> machines.exit(one, "volume update data --replicate-to far --every 1h") == 0);
        until("it is replicated", () -> machines.covey(one, "volume list").matches("(?s).*far, [0-9]+ s old.*"));

        first.signal("KILL");
        until("the others go on", () -> machines.writes(two, "a") && machines.writes(three, "b"));
        until("the worker follows", () -> machines.tried(work, "doctor --quick").contains("reports to 't"));

        work.run("nft delete table inet shut");
        machines.covey(two, "master add three-2");
        until("the promoted worker forwards", () -> machines.writes(work, "promoted"));
    }

    private static void withIpv6(TestMachines machines) {
        LabHost one = machines.host("one", 1, IPV6_ONLY);
        LabHost two = machines.host("two", 2, DUAL_STACK);
        LabHost work = machines.host("work", 3, IPV6_ONLY);
        machines.startSite(one, 9443);
        RunningProcess up = run(machines, one, "up --masquerade 127.0.0.1:9443");
        until("the banner is complete", () -> up.output().contains("Ports to open"));
        assertThat(up.output())
                .contains(
                        "https://[2001:db8:77::1]:8443\n",
                        "@[2001:db8:77::1]:443",
                        "https://[2001:db8:77::1]:8443/sub/",
                        "'https://[2001:db8:77::1]:8443/install.sh?ticket=");

        run(machines, two, "join " + joinString(machines, one, "master"));
        until("it forwards", () -> machines.writes(two, "forwarded"));
        assertThat(commandOf(machines.covey(one, "join-info -o json"))).doesNotContain("127.0.0.1");
        assertThat(connect(machines, one, work, work.address())).contains("2001:db8:77::3");
        List.of(one, two, work).forEach(host -> awaitHealthy(machines, host));
        assertThat(machines.tried(two, "doctor --quick")).contains("10.77.0.2 and 2001:db8:77::2");
    }

    private static void offline(TestMachines machines) {
        LabHost laptop = machines.host("laptop", 4);
        laptop.run("ip address flush dev eth0");
        assertThat(machines.tried(laptop, "create lab")).contains("has no network address");
        RunningProcess offline = run(machines, laptop, "up");
        until("it is set up", () -> offline.output().contains("Ports to open"));
        assertThat(offline.output()).contains("so the node uses 127.0.0.1");
        assertThat(machines.tried(laptop, "doctor --quick")).containsPattern("address +warn +127.0.0.1 is loopback");

        // The only master gets an address while it is stopped.
        stop(laptop, offline);
        move(laptop, "10.77.0.4");
        machines.covey(laptop, "node readdress laptop --link0 10.77.0.4");
        run(machines, laptop, "server");
        awaitHealthy(machines, laptop);
        assertThat(machines.covey(laptop, "up")).contains("https://10.77.0.4:8443\n");
    }

    /** Adds a worker over SSH, and returns its links. */
    private static String connect(TestMachines machines, LabHost master, LabHost host, String address) {
        master.run("ssh-keygen -q -t ed25519 -N '' -f /root/key");
        machines.startSshd(host, master.run("cat /root/key.pub").strip());
        String key = host.run("ssh-keygen -lf /etc/covey-test/host_key.pub | cut -d' ' -f2")
                .strip();
        master.run(
                Duration.ofMinutes(5),
                machines.command("node connect root@%s --key /root/key --host-key %s".formatted(address, key)));
        return TestMachines.asked(master, "nodes/" + host.name()).path("links").toString();
    }

    private static RunningProcess run(TestMachines machines, LabHost host, String arguments) {
        return TestMachines.ready(host, machines.start(host, "node", arguments));
    }

    private static String joinString(TestMachines machines, LabHost master, String role) {
        return Json.readTree(Json.utf8(machines.value(master, "join-info -o json --role " + role)))
                .path("joinString")
                .asString();
    }

    private static String commandOf(String joinInfo) {
        return Json.readTree(Json.utf8(joinInfo)).path("command").asString();
    }

    private static void awaitHealthy(TestMachines machines, LabHost host) {
        Awaitility.await(host.name() + "'s doctor finds no fault with the network")
                .atMost(BOUND)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(machines.tried(host, "doctor --quick"))
                        .containsPattern("agent +ok")
                        .containsPattern("address +ok")
                        .doesNotContainPattern("(?m)^(master \\S+|network|quorum)" + " +(warn|bad|FAIL)"));
    }
}
