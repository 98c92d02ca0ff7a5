package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Three masters on two networks lose one of them, again and again; nobody is to notice. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class LinksTest {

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
        private final TwoLinkCluster cluster;
        private final LabHost one;
        private final RunningProcess work;

        Scenario(TestMachines machines) {
            this.machines = machines;
            cluster = new TwoLinkCluster(machines);
            one = cluster.one;
            cluster.join(cluster.host("two", 2), "master");
            cluster.join(cluster.host("three", 3), "master");
            work = cluster.join(cluster.host("work", 4), "worker");
            cluster.awaitThreeVotes();
        }

        void allLinksAreUp() {
            cluster.awaitBothLinks();
            System.out.println(machines.covey(one, "links"));
        }

        void losingThePreferredLinkCausesNoElectionAndDropsNoSession() {
            cluster.loseThePreferredLinkUnnoticed(work);
        }

        void aRepairedLinkIsUsedAgain() {
            assertThat(cluster.count(0, "reachable")).isZero();
            String down = "link0 is down, link1 is in use to reach 'one'";
            until("the link is reported", () -> machines.covey(one, "status").contains(down));
            String doctor = machines.tried(one, "doctor --quick");
            System.out.println(doctor);
            assertThat(doctor).containsOnlyOnce("link0 is down").doesNotContain("Allow TCP port");
            assertThat(machines.covey(one, "events --last 200")).contains(down);
            cluster.repairThePreferredLink();
            until("the warning ends", () -> !machines.covey(one, "status").contains("link0 is down"));
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(machines.covey(one, "events --last 200"))
                            .containsPattern("Resolved after .*: link0 is down"));
        }

        void aLinkCanBeRemovedWhileItIsUsed() {
            machines.covey(one, "node readdress one --link0 10.78.0.1");
            one.run("ip addr del 10.77.0.1/24 dev eth0");
            until("it is followed there", () -> machines.writes(one, "after"));
            until("nobody watches a single link", () -> cluster.count(0, "reachable") == 0);
            for (String master : List.of("one", "two", "three")) {
                until(
                        master + " is heard",
                        () -> machines.covey(one, "quorum show").contains(master));
            }
            assertThat(work.alive()).isTrue();
        }
    }
}
