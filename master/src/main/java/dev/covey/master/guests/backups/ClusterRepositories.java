package dev.covey.master.guests.backups;

import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.LeaderClaim;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the repositories that the cluster's own backup schedule has made. Each is a directory {@code data-ID} at a
 * destination of that schedule. A new destination or passphrase begins a new one, and the earlier ones stay readable.
 */
final class ClusterRepositories {
    private ClusterRepositories() {}

    /** Returns the cluster's schedule, if that saves data. */
    static Optional<BackupSchedule> schedule(Resources resources) {
        return resources
                .ownCluster()
                .flatMap(cluster -> cluster.spec().backups())
                .filter(schedule -> schedule.selection().enabled());
    }

    /** Returns all of them, newest first. */
    static Stream<Resource<RepositorySpec, NoStatus>> all(Resources resources) {
        return resources.stream(GuestKinds.REPOSITORY)
                .filter(each -> each.spec().isOfCluster())
                .sorted(Comparator.comparing((Resource<RepositorySpec, NoStatus> each) ->
                                each.meta().createdAt())
                        .reversed());
    }

    /** Returns the one that the schedule saves to, once it has had something to save. */
    static Optional<Resource<RepositorySpec, NoStatus>> current(Resources resources) {
        return schedule(resources)
                .flatMap(schedule -> all(resources)
                        .filter(each -> each.spec().to().equals(placeIn(schedule.to(), each.id())))
                        .findFirst());
    }

    /** Returns where the repository with an id is, at a destination. */
    static String placeIn(String destination, String id) {
        return "%s/data-%.8s".formatted(destination.replaceFirst("/+$", ""), id);
    }

    /** Returns the id of the node that opens them. */
    static Optional<String> activeMaster(Resources resources) {
        return LeaderClaim.of(resources.view().keys()).map(LeaderClaim::node);
    }
}
