package dev.covey.master.cluster.deletion;

import dev.covey.master.cluster.firewall.StoredFirewall;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.api.PlanView;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Describes what deleting the cluster would do. It lists some resources of each kind, and counts all of them. */
final class ClusterDeletionPlanner {

    private static final int MAX_LISTED = 50;

    private ClusterDeletionPlanner() {}

    static PlanView plan(Resources resources, boolean force, NodeWorkloads workloads) {
        var nodes = resources.list(CoreKinds.NODE);
        List<Resource<?, ?>> removes = Stream.<Resource<?, ?>>concat(
                        nodes.stream().limit(MAX_LISTED),
                        workloads.ask(product -> product.deletedWithCluster(resources, MAX_LISTED)))
                .toList();
        List<String> effects = new ArrayList<>();
        resources
                .needOwnCluster()
                .spec()
                .backups()
                .ifPresent(schedule ->
                        effects.add("A final backup is written to %s. You need its passphrase to restore the cluster."
                                .formatted(schedule.to())));
        workloads
                .ask(product -> product.clusterDeletionEffects(resources).stream())
                .forEach(effects::add);
        if (StoredFirewall.read(resources.view()).isEnabled()) {
            effects.add("The firewall is removed, so other services on the machines become reachable.");
        }
        effects.add(
                "Nodes (%d) stop Covey, unmount the configuration files and delete their certificates. The machines keep running, and so do linked clusters."
                        .formatted(nodes.size()));
        return PlanView.deletion(removes, effects).checkedBy(() -> StartClusterDeletion.check(resources, force));
    }
}
