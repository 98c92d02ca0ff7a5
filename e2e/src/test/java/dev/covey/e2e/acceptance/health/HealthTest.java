package dev.covey.e2e.acceptance.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.covey.e2e.acceptance.ClassCluster;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Breaks a cluster in many ways, and prints a table of what a probe, {@code covey status}, the webhook and the console
 * say about each. The browser's part is {@code console/e2e/real/health.spec.ts}.
 */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class HealthTest {
    @RegisterExtension
    static final ClassCluster<HealthLab> CLUSTER =
            new ClassCluster<>(HealthLab::new).withOutputs(lab -> lab.machines.tried(lab.one, "events"));

    private final HealthLab lab = CLUSTER.get();

    @Test
    @Order(1)
    void applications() {
        System.out.println(BreakageRound.HEADINGS);
        var applications = new ApplicationBreakages(lab, 8100);
        try {
            new BreakageRound(lab, applications.create()).run("applications");
            new BreakageRound(lab, List.of(applications.stoppedMachine())).run("machine");
        } finally {
            applications.delete();
        }
    }

    @Test
    @Order(2)
    void theVpnAndLoadBalancers() {
        var network = new NetworkBreakages(lab);
        try {
            new BreakageRound(lab, network.create()).run("network");
        } finally {
            network.delete();
        }
    }

    @Test
    @Order(3)
    void nodes() {
        Iterator<String> screenshots = List.of("three-faults", "nodes", "disks").iterator();
        assertAll(new NodeBreakages(lab)
                .create().stream().map(round -> () -> new BreakageRound(lab, round).run(screenshots.next())));
    }

    @Test
    @Order(4)
    void theConsoleShowsARollingUpdateAndADrainWithNowhereToGo() {
        lab.covey(
                "service create web --image app --flavor small --min 2 --port 8000 --instance-port 80 --health-path /health --min-ready 8 --drain 1 -- /serve web");
        lab.browse("rolling update", Map.of());
        lab.covey("service delete web --yes");
        lab.covey("node drain two");
        lab.covey("node drain three");
        lab.covey("instance create lonely --image app --flavor small --class replica -- /serve lonely");
        lab.browse("drain", Map.of());
        assertThat(lab.pager.messages()).as("messages about planned work").isEmpty();
    }

    @Test
    @Order(5)
    void theConsoleLeadsToAnUnreadableRow() {
        lab.covey("user create boris");
        DamagedRows.write(lab.one, "r/user/" + lab.api("users/boris").path("id").asString());
        lab.browse("unreadable row", Map.of());
    }

    @Test
    @Order(6)
    void aSearchOfLogsNamesTheWorkerThatItCouldNotAsk() {
        lab.four.unplug();
        assertThat(lab.one.run(lab.machines.command("instance logs guest --since 1h") + " 2>&1; echo exit $?"))
                .contains("Worker 'four' could not be asked", "exit 1");
    }
}
