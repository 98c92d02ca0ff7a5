package dev.covey.master.cluster.deletion;

import dev.covey.master.cluster.firewall.StoredFirewall;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.ProblemException;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What deleting the cluster would do.
 *
 * @param removes The affected resources, at most 50 of each kind.
 * @param effects What happens to them, with complete counts.
 * @param refusal Why the deletion would be refused now.
 */
record ClusterDeletionPlanView(
        List<AffectedResource> removes,
        List<String> effects,
        @OmittedIfEmpty Optional<PlanRefusal> refusal) {

    private static final int MAX_LISTED = 50;

    /** A resource that stops or is deleted. */
    record AffectedResource(String kind, String id, String name) {}

    /** The error that the deletion would return. */
    record PlanRefusal(String code, String detail) {}

    static ClusterDeletionPlanView of(Resources resources, boolean force) {
        var nodes = resources.list(Type.NODE);
        var inbounds = resources.list(Type.INBOUND);
        var users = resources.list(Type.USER);
        var instances = resources.list(Type.INSTANCE);
        var inClouds = ClusterDeletionJob.cloudClusters(resources);
        List<AffectedResource> removes = Stream.of(nodes, inbounds, users, instances, inClouds)
                .flatMap(all -> all.stream().limit(MAX_LISTED))
                .map(each -> new AffectedResource(each.kind().word(), each.id(), each.name()))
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
            effects.add("Inbounds (%d) close, and users (%d) lose access.".formatted(inbounds.size(), users.size()));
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
        return new ClusterDeletionPlanView(removes, effects, refusal(resources, force));
    }

    private static Optional<PlanRefusal> refusal(Resources resources, boolean force) {
        try {
            StartClusterDeletion.check(resources, force);
            return Optional.empty();
        } catch (ProblemException e) {
            return Optional.of(new PlanRefusal(e.problem().code(), e.problem().message()));
        }
    }
}
