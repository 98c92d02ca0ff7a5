package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static dev.covey.e2e.lab.HostCondition.DUAL_STACK;
import static dev.covey.e2e.lab.HostCondition.IPV6_ONLY;
import static dev.covey.e2e.lab.HostCondition.NAT;
import static dev.covey.e2e.lab.HostCondition.SMALL_MTU;
import static dev.covey.e2e.lab.HostCondition.TENTH_OF_A_CORE;
import static dev.covey.e2e.lab.HostCondition.UNLISTED_HOST_NAME;
import static dev.covey.e2e.lab.HostCondition.VOLATILE_DISK;
import static dev.covey.e2e.lab.HostCondition.WRONG_CLOCK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnSubscriber;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three masters and a worker serve a user through a swap and a power cut, on imperfect servers. */
@Tag("acceptance")
@Tag("long")
final class ImperfectServersTest {

    @Test
    void aClusterWorksUnderAMixOfConditions() {
        TestMachines.play(machines -> new Scenario(
                        machines,
                        machines.host("one", 1, DUAL_STACK, VOLATILE_DISK, UNLISTED_HOST_NAME),
                        machines.host("two", 2, DUAL_STACK, NAT, VOLATILE_DISK, WRONG_CLOCK),
                        machines.host("three", 3, DUAL_STACK, SMALL_MTU, TENTH_OF_A_CORE),
                        machines.host("four", 4, IPV6_ONLY, VOLATILE_DISK, UNLISTED_HOST_NAME))
                .run());
    }

    @ParameterizedTest
    @EnumSource
    void aClusterWorksUnderEachConditionAlone(HostCondition condition) {
        // Masters that agree on a date are trusted, so most of them keep the right time.
        HostCondition[] majority = condition == WRONG_CLOCK ? new HostCondition[0] : new HostCondition[] {condition};
        TestMachines.play(machines -> new Scenario(
                        machines,
                        machines.host("one", 1, condition),
                        machines.host("two", 2, majority),
                        machines.host("three", 3, majority),
                        machines.host("four", 4, condition))
                .run());
    }

    private static final class Scenario {
        private static final long DOWNLOAD = 2_000_000;

        private final TestMachines machines;
        private final LabHost first;
        private final LabHost second;
        private final LabHost worker;
        private final List<LabHost> nodes;
        private final LabHost internet;
        private final LabHost client;

        Scenario(TestMachines machines, LabHost first, LabHost second, LabHost third, LabHost worker) {
            this.machines = machines;
            this.first = first;
            this.second = second;
            this.worker = worker;
            nodes = List.of(first, second, third, worker);
            internet = machines.host("internet", 20, DUAL_STACK);
            client = machines.host("client", 21, DUAL_STACK);
        }

        void run() {
            machines.startSite(internet, 443);
            machines.startWeb(internet);
            nodes.forEach(this::resolveSite);
            createAndJoin();
            String link = createUser();
            VpnSubscriber user = new VpnSubscriber(client, link, webServer());
            user.start(TestMachines.program("sing-box", "COVEY_SING_BOX"));
            until("the user downloads", () -> user.downloads(DOWNLOAD));
            assertThat(TestMachines.asked(first, "events").path("items"))
                    .isNotEmpty()
                    .filteredOn(event -> event.toString().contains("node_lost"))
                    .isEmpty();

            machines.swap(first, worker);
            assertThat(user.downloads(DOWNLOAD)).as("after the swap").isTrue();
            String refresh = "curl -fsk -A sing-box '%s'".formatted(link);
            until("the former master relays the link", () -> client.run(refresh).contains("vless"));

            cutThePower();
            until("the user downloads again", () -> user.downloads(DOWNLOAD));
            assertThat(client.run(refresh)).contains("vless");
            assertThat(TestMachines.asked(second, "users/anna")
                            .at("/status/state")
                            .asString())
                    .isEqualTo("active");
        }

        private void createAndJoin() {
            TestMachines.ready(first, start(first, "create lab --no-worker"));
            for (LabHost host : nodes.subList(1, nodes.size())) {
                String role = host == worker ? "worker" : "master";
                String string = machines.value(first, "join-info --role " + role);
                TestMachines.ready(host, start(host, "join " + string));
            }
            awaitHealthy(first);
        }

        /** Only a master outside the private network can tell a node its public address. */
        private RunningProcess start(LabHost host, String command) {
            String option = behindNat(host) && behindNat(first) ? " --public-address " + host.address() : "";
            return machines.start(host, "first", command + option);
        }

        private static boolean behindNat(LabHost host) {
            return !host.address().equals(host.privateAddress());
        }

        private String createUser() {
            machines.covey(first, "route create main");
            machines.covey(
                    first,
                    "inbound create in --node four --masquerade site.test --route main"
                            + " --allow-network %s --allow-network %s"
                                    .formatted(internet.address(), internet.ipv6Address()));
            machines.covey(first, "user create anna --expires 30d");
            until(
                    "the inbound is active",
                    () -> TestMachines.asked(first, "routes").findPath("live").asInt() == 1);
            return machines.value(first, "user link anna");
        }

        private String webServer() {
            return worker.address().contains(":") ? "[" + internet.ipv6Address() + "]" : internet.address();
        }

        private void cutThePower() {
            nodes.forEach(LabHost::powerOff);
            for (LabHost host : nodes) {
                host.boot();
                resolveSite(host);
                machines.start(host, "again", "server");
            }
            // Until its API is up, each command would be a process that competes with a slow node's start.
            awaitHealthy(second);
            until("the cluster accepts writes", () -> machines.writes(second, "after"));
        }

        private void awaitHealthy(LabHost master) {
            until(
                    "three masters vote",
                    () -> TestMachines.asked(master, "masters")
                                    .at("/quorum/reached")
                                    .asInt()
                            == 3);
            until(
                    "all nodes are ready, under their host names",
                    () -> nodes.stream()
                            .map(host -> TestMachines.asked(master, "nodes/" + host.name()))
                            .allMatch(
                                    node -> node.at("/status/state").asString().equals("Ready")));
        }

        /** Like most real sites, this one has addresses of both families. */
        private void resolveSite(LabHost host) {
            host.run("printf '%%s site.test\\n' %s %s >>/etc/hosts"
                    .formatted(internet.address(), internet.ipv6Address()));
        }
    }
}
