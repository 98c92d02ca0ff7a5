package dev.covey.e2e.acceptance.vpn;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.NamespaceLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real apps use every way in, a chain and each split mode, on a master and two workers. */
final class VpnServiceTest {

    @Test
    @Tag("acceptance")
    void usersAreServedCountedAndCutOnEveryProtocol() {
        try (NamespaceLab lab = NamespaceLab.open()) {
            VpnTestCluster cluster = new VpnTestCluster(new TestMachines(lab));
            cluster.up();
            cluster.joinWorkers();
            assertThatCode(() -> VpnServiceChapter.run(cluster))
                    .as(cluster::outputs)
                    .doesNotThrowAnyException();
        }
    }
}
