package dev.covey.master.guests.backups;

import dev.covey.master.guests.placement.LostServers;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.LeaderClaim;
import java.util.Comparator;
import java.util.List;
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

    /** Returns the one that the schedule saves to at a destination, once it has had something to save. */
    static Optional<Resource<RepositorySpec, NoStatus>> at(Resources resources, BackupSchedule.BackupPlace place) {
        return all(resources)
                .filter(each -> each.spec().to().equals(placeIn(place.to(), each.id())))
                .findFirst();
    }

    /** Returns those that the schedule saves to, in the order of its destinations. */
    static Stream<Resource<RepositorySpec, NoStatus>> current(Resources resources) {
        return schedule(resources).stream()
                .flatMap(schedule -> schedule.places().stream())
                .flatMap(place -> at(resources, place).stream());
    }

    /**
     * Returns the one with the newest data: the first that the schedule saves to, or else the last that it made. The
     * first destination may have been lost, so one that the cluster was restored from goes before it.
     */
    static Optional<Resource<RepositorySpec, NoStatus>> preferred(Resources resources) {
        List<String> sources =
                LostServers.of(resources.view()).map(LostServers::repositories).orElse(List.of());
        return Stream.of(
                        current(resources).filter(each -> sources.contains(each.id())),
                        current(resources),
                        all(resources))
                .flatMap(some -> some)
                .findFirst();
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
