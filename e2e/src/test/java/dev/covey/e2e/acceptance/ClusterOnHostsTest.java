package dev.covey.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.covey.e2e.lab.NamespaceLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** From one command to traffic, through the loss of masters and the reboot of a worker. */
@Tag("journey")
final class ClusterOnHostsTest {

    @Test
    @Tag("acceptance")
    void trafficFlowsThroughTheLossOfMastersAndTheRebootOfAWorker() {
        try (NamespaceLab lab = NamespaceLab.open()) {
            VpnTestCluster cluster = new VpnTestCluster(new TestMachines(lab));
            assertThatCode(new VpnScenario(cluster)::run).as(cluster::outputs).doesNotThrowAnyException();
        }
    }
}
