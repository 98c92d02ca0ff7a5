package dev.covey.dist.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import org.junit.jupiter.api.Test;
import static dev.covey.dist.acceptance.VpnTestCluster.until;
import static dev.covey.dist.lab.HostCondition.NAT;
import static dev.covey.dist.lab.HostCondition.DUAL_STACK;
import static dev.covey.dist.lab.HostCondition.IPV6_ONLY;
import static dev.covey.dist.lab.HostCondition.UNLISTED_HOST_NAME;
import dev.covey.dist.lab.LabHost;
import dev.covey.dist.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;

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
    void machinesWithOnlyIpv6OrNoAddressNeedNoOptions() {
        TestMachines.play(AddressesTest::withIpv6);
    }

    private static void behindNat(TestMachines machines) {
        LabHost one = machines.host("one", 1, NAT);
        LabHost two = machines.host("two", 2);
        LabHost three = machines.host("three", 3, NAT, UNLISTED_HOST_NAME);
        LabHost work = machines.host("work", 4, NAT);
        RunningProcess first =
                run(machines, one, "create lab --no-worker --public-address 10.77.0.1");
        run(machines, two, "join " + joinString(machines, one, "master"));
        assertThat(run(machines, three, "join " + joinString(machines, one, "master")).output())
                .contains("behind NAT: link0 advertises 10.77.0.3", "use 192.168.77.3");

        work.run("hostname Three.Example.org");
        work.run(
                "nft 'add table inet shut; add chain inet shut in { type filter hook input priority"
                    + " 0; }; add rule inet shut in iif eth0 tcp dport 8443-8445 drop'");
        assertThat(
                        run(
                                        machines,
                                        work,
                                        "join --link0 10.77.0.4 "
                                                + joinString(machines, one, "worker"))
                                .output())
                .contains("use 192.168.77.4", "as 'three-2'");
        assertThat(TestMachines.asked(one, "nodes/three").path("publicAddress").asString())
                .isEqualTo("10.77.0.3");

        for (LabHost host : List.of(two, work)) {
            String line = commandOf(machines.covey(one, "join-info -o json"));
            assertThat(
                            host.run(
                                    BOUND,
                                    line.substring(0, line.indexOf(" && echo covey"))
                                            + " && echo \"$covey\""))
                    .contains(
                            "https://" + (host.equals(two) ? one.address() : one.privateAddress()));
        }
        until("all three vote", () -> machines.tried(one, "quorum show").contains("3 of 3"));
        List.of(two, three)
                .forEach(host -> machines.covey(host, "route create via-" + host.name()));
        List.of(one, two, three, work).forEach(host -> awaitHealthy(machines, host));

        first.signal("KILL");
        until("the others go on", () -> machines.writes(two, "a") && machines.writes(three, "b"));
        until("the worker follows", () -> machines.tried(work, "doctor").contains("reports to 't"));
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
                        "'https://[2001:db8:77::1]:8443/install.sh'");

        run(machines, two, "join " + joinString(machines, one, "master"));
        until("it forwards", () -> machines.writes(two, "forwarded"));
        assertThat(commandOf(machines.covey(one, "join-info -o json"))).doesNotContain("127.0.0.1");
        run(machines, work, "join " + joinString(machines, one, "worker"));
        List.of(one, two, work).forEach(host -> awaitHealthy(machines, host));
        assertThat(machines.tried(two, "doctor")).contains("10.77.0.2 and 2001:db8:77::2");

        LabHost laptop = machines.host("laptop", 4);
        laptop.run("ip address flush dev eth0");
        assertThat(machines.tried(laptop, "create lab")).contains("has no network address");
        assertThat(run(machines, laptop, "up").output()).contains("so the node uses 127.0.0.1");
        assertThat(machines.tried(laptop, "doctor"))
                .containsPattern("address +warn +127.0.0.1 is loopback");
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
                .untilAsserted(
                        () ->
                                assertThat(machines.tried(host, "doctor"))
                                        .containsPattern("agent +ok")
                                        .containsPattern("address +ok")
                                        .doesNotContainPattern(
                                                "(?m)^(master \\S+|network|quorum)"
                                                    + " +(warn|bad|FAIL)"));
    }
}
