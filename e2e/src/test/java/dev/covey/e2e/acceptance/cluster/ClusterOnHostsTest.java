package dev.covey.e2e.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.VpnTestCluster;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** From one command to traffic, through the loss of masters and the reboot of a worker. */
@Tag("acceptance")
@Tag("journey")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ClusterOnHostsTest {

    @RegisterExtension
    static final ClassCluster<VpnScenario> CLUSTER =
            new ClassCluster<>(machines -> new VpnScenario(new VpnTestCluster(machines)));

    @Test
    @Order(1)
    void trafficFlowsThroughTheLossOfMastersAndTheRebootOfAWorker() {
        VpnScenario scenario = CLUSTER.get();
        assertThatCode(scenario::survivesFailures).as(scenario::outputs).doesNotThrowAnyException();
    }

    @Test
    @Order(2)
    @Tag("e2e")
    void limitsLinksAndHistoryOutliveMasterSwaps() {
        VpnScenario scenario = CLUSTER.get();
        assertThatCode(scenario::keepsLimitsAndLinks).as(scenario::outputs).doesNotThrowAnyException();
    }
}
