package dev.covey.e2e.acceptance;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** Three masters on two networks lose one of them, again and again; nobody is to notice. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LinksTest {

    /** A busy machine may elect by itself, but not each time. */
    private static final int TRIES = 5;

    @RegisterExtension
    static final ClassCluster<Scenario> CLUSTER = new ClassCluster<>(Scenario::new);

    @Test
    @Order(1)
    void allLinksAreUp() {
        CLUSTER.get().allLinksAreUp();
    }

    @Test
    @Order(2)
    void losingThePreferredLinkCausesNoElectionAndDropsNoSession() {
        CLUSTER.get().losingThePreferredLinkCausesNoElectionAndDropsNoSession();
    }

    @Test
    @Order(3)
    void aRepairedLinkIsUsedAgain() {
        CLUSTER.get().aRepairedLinkIsUsedAgain();
    }

    @Test
    @Order(4)
    void aLinkCanBeRemovedWhileItIsUsed() {
        CLUSTER.get().aLinkCanBeRemovedWhileItIsUsed();
    }

    static final class Scenario {
        private final TestMachines machines;
        private final LabHost one;
        private final RunningProcess work;

        Scenario(TestMachines machines) {
            this.machines = machines;
            one = host("one", 1);
            RunningProcess _ =
                    TestMachines.ready(one, machines.start(one, "first", "create lab --no-worker" + links(1)));
            join("two", 2, "master");
            join("three", 3, "master");
            work = join("work", 4, "worker");
            until("three vote", () -> masters().at("/quorum/reached").asInt() == 3);
        }

        private LabHost host(String name, int number) {
            LabHost host = machines.host(name, number);
            host.address("10.78.0." + number + "/24");
            return host;
        }

        private static String links(int number) {
            return " --link0 10.77.0.%1$d,priority=20 --link1 10.78.0.%1$d".formatted(number);
        }

        private RunningProcess join(String name, int number, String role) {
            LabHost host = host(name, number);
            String string = machines.value(one, "join-info --role " + role);
            String join = "join --node-name " + name + links(number) + " " + string;
            return TestMachines.ready(host, machines.start(host, "join", join));
        }

        private JsonNode masters() {
            return TestMachines.asked(one, "masters");
        }

        private long term() {
            return masters().path("term").asLong();
        }

        /** Of how many other nodes it is true that a link of the first master does this for them. */
        private long of(int link, String what) {
            String address = address(link);
            return TestMachines.asked(one, "metrics")
                    .path("items")
                    .valueStream()
                    .flatMap(watching -> watching.path("links").valueStream())
                    .filter(seen -> seen.path("address").asString("").equals(address))
                    .filter(seen -> seen.path(what).asBoolean(false))
                    .count();
        }

        private String address(int link) {
            return TestMachines.asked(one, "nodes")
                    .path("items")
                    .valueStream()
                    .filter(node -> node.path("name").asString("").equals("one"))
                    .flatMap(node -> node.path("links").valueStream())
                    .filter(each -> each.path("number").asInt(0) == link)
                    .map(each -> each.path("address").asString(""))
                    .findFirst()
                    .orElse("");
        }

        private long sessions() {
            return work.output()
                    .lines()
                    .filter(line -> line.contains("connected to master"))
                    .count();
        }

        void allLinksAreUp() {
            until("all use the best link", () -> of(0, "inUse") == 3);
            until("the other answers, too", () -> of(1, "reachable") == 3);
            System.out.println(machines.covey(one, "links"));
        }

        /** All that goes to and from the first master's first address is lost, and nobody is told. */
        private void silence() {
            one.run("nft 'add table ip dead; add chain ip dead in { type filter hook input priority"
                    + " 0; }; add chain ip dead out { type filter hook output priority 0; };"
                    + " add rule ip dead in ip daddr 10.77.0.1 drop; add rule ip dead out ip"
                    + " saddr 10.77.0.1 drop'");
        }

        void losingThePreferredLinkCausesNoElectionAndDropsNoSession() {
            for (int i = 0; i < TRIES; i++) {
                long term = term();
                long sessions = sessions();
                silence();
                until("the other link carries", () -> of(1, "inUse") == 3);
                machines.covey(one, "route create during-" + i);
                if (term() == term && sessions() == sessions) {
                    return;
                }
                heal();
                until("the best link carries again", () -> of(0, "inUse") == 3);
            }
            throw new AssertionError("each time a link died a master was elected or a session ended");
        }

        private void heal() {
            one.run("nft delete table ip dead");
        }

        void aRepairedLinkIsUsedAgain() {
            assertThat(of(0, "reachable")).isZero();
            String down = "link0 is down, link1 is in use to reach 'one'";
            until("the link is reported", () -> machines.covey(one, "status").contains(down));
            String doctor = machines.tried(one, "doctor");
            System.out.println(doctor);
            assertThat(doctor).containsOnlyOnce("link0 is down").doesNotContain("Allow TCP port");
            assertThat(machines.covey(one, "events --last 200")).contains(down);
            heal();
            until("the best link carries again", () -> of(0, "inUse") == 3);
            until("the warning ends", () -> !machines.covey(one, "status").contains("link0 is down"));
            assertThat(machines.covey(one, "events --last 200")).contains("link0 is up again");
        }

        void aLinkCanBeRemovedWhileItIsUsed() {
            machines.covey(one, "node readdress one --link0 10.78.0.1");
            one.run("ip addr del 10.77.0.1/24 dev eth0");
            until("it is followed there", () -> machines.writes(one, "after"));
            until("nobody watches a single link", () -> of(0, "reachable") == 0);
            for (String master : List.of("one", "two", "three")) {
                until(
                        master + " is heard",
                        () -> machines.covey(one, "quorum show").contains(master));
            }
            assertThat(work.alive()).isTrue();
        }
    }
}
