package dev.covey.master.guests.backups;

import dev.covey.master.cluster.workloads.WorkloadKind;
import dev.covey.master.cluster.workloads.WorkloadOutcomes;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import java.util.stream.Stream;

/** Describes how operations on a node, such as a drain, affect the backup repositories that only this node opens. */
public record RepositoryWorkload() implements WorkloadKind {
    private static final String WAITS = "Scheduled backups wait until the node is back.";

    @Override
    public String title() {
        return "Backup repository";
    }

    @Override
    public WorkloadOutcomes outcomes() {
        return new WorkloadOutcomes(
                WAITS,
                WAITS,
                "Stays in use.",
                "Can no longer be opened, and its scheduled backups fail. Remove it, and add it on another worker.",
                "Cannot be opened until the node returns. Its scheduled backups fail, and are tried every hour.",
                "Keeps all its backups, also the later ones.");
    }

    @Override
    public Stream<String> namesOn(Resources resources, String node) {
        return resources.stream(GuestKinds.REPOSITORY)
                .filter(repository -> repository.spec().node().equals(node))
                .map(Resource::name);
    }
}
