package dev.covey.master.cluster.deletion;

import dev.covey.master.cluster.firewall.StoredFirewall;
import dev.covey.master.platform.api.PlanView;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Describes what deleting the cluster would do. It lists some resources of each kind, and counts all of them. */
final class ClusterDeletionPlanner {

    private static final int MAX_LISTED = 50;

    private ClusterDeletionPlanner() {}

    static PlanView plan(Resources resources, boolean force) {
        var nodes = resources.list(CoreKinds.NODE);
        var inbounds = resources.list(VpnKinds.INBOUND);
        var users = resources.stream(VpnKinds.USER).limit(MAX_LISTED).toList();
        var instances = resources.list(GuestKinds.INSTANCE);
        var inClouds = ClusterDeletionJob.cloudClusters(resources);
        List<Resource<?, ?>> removes = Stream.of(nodes, inbounds, users, instances, inClouds)
                .<Resource<?, ?>>flatMap(all -> all.stream().limit(MAX_LISTED))
                .toList();
        List<String> effects = new ArrayList<>();
        resources
                .needOwnCluster()
                .spec()
                .backups()
                .ifPresent(schedule ->
                        effects.add("A final backup is written to %s. You need its passphrase to restore the cluster."
                                .formatted(schedule.to())));
        if (!inClouds.isEmpty()) {
            effects.add(
                    "Clusters in OpenStack (%d) are deleted with their servers and disks.".formatted(inClouds.size()));
        }
        if (!users.isEmpty() || !inbounds.isEmpty()) {
            effects.add("Inbounds (%d) close, and users (%d) lose access."
                    .formatted(
                            inbounds.size(), resources.view().ids(VpnKinds.USER).size()));
        }
        if (!instances.isEmpty()) {
            effects.add(
                    "Instances (%d) stop. Containers keep their disks on the workers; the backup does not include them."
                            .formatted(instances.size()));
        }
        if (StoredFirewall.read(resources.view()).isEnabled()) {
            effects.add("The firewall is removed, so other services on the machines become reachable.");
        }
        effects.add(
                "Nodes (%d) stop Covey, unmount the configuration files and delete their certificates. The machines keep running, and so do linked clusters."
                        .formatted(nodes.size()));
        return PlanView.deletion(removes, effects).checkedBy(() -> StartClusterDeletion.check(resources, force));
    }
}
