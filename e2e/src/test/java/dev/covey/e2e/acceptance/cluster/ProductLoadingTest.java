package dev.covey.e2e.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.SharedCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real worker loads the code of a product only once it has that product's purpose. */
@Tag("acceptance")
@Tag("shared")
final class ProductLoadingTest {
    private static final String CLASSES = "/root/classes.log";
    private static final Pattern PRODUCT =
            Pattern.compile("^dev\\.covey\\.agent\\.(vpn|guests|elastic)\\.\\S+", Pattern.MULTILINE);

    @Test
    void eachProductStartsWithItsPurposeAndNotBefore() {
        SharedCluster.borrow(cluster -> {
            TestMachines machines = cluster.machines;
            LabHost worker = machines.host("lean", 17);
            String join = "join " + machines.value(cluster.one, "join-info --purposes balancer");
            TestMachines.ready(worker, machines.startLoggingClasses(worker, CLASSES, join));
            assertThat(loaded(worker)).isNotEmpty().allMatch(name -> name.contains(".elastic."));

            machines.covey(cluster.one, "node update lean --purposes balancer,vpn");
            VpnTestCluster.until(
                    "the VPN has started", () -> loaded(worker).contains("dev.covey.agent.vpn.VpnReconciler"));
            assertThat(loaded(worker)).noneMatch(name -> name.contains(".guests."));

            machines.covey(cluster.one, "node update lean --purposes balancer,vpn,instances");
            VpnTestCluster.until(
                    "guests have started",
                    () -> loaded(worker).contains("dev.covey.agent.guests.instances.InstanceReconciler"));
            machines.covey(cluster.one, "node remove lean --yes");
        });
    }

    private static List<String> loaded(LabHost host) {
        return PRODUCT.matcher(host.run("grep ^dev.covey.agent " + CLASSES))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
