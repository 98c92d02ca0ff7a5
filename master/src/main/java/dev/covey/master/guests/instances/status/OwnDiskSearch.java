package dev.covey.master.guests.instances.status;

import dev.covey.master.guests.placement.LostServers;
import dev.covey.master.guests.placement.NewestCopy;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the own disks of instances after the cluster was restored. An instance may have migrated since the backup, and
 * its old worker would then start it with an empty disk. So no worker creates a disk for the instance until the search
 * has ended. An instance with a volume on its worker needs no search, because its disk migrates with that volume. Used
 * for one pass, by one thread.
 */
public final class OwnDiskSearch {

    private static final int MAX_NAMED = 4;

    /** The prefix of the rows that hold a {@link DiskChoice}, by the instance's id. */
    public static final String CHOICE_PREFIX = "e/disk-choice/";

    private final Resources resources;
    private final Map<String, ObservedDisks> reports;

    /**
     * The worker on which an administrator wants a blocked instance to continue.
     *
     * @param incarnation of the cluster in which it was chosen
     */
    @StoredAt(CHOICE_PREFIX)
    public record DiskChoice(String node, long incarnation) {}

    public OwnDiskSearch(Resources resources) {
        this.resources = resources;
        this.reports = ObservedDisks.all(resources.view());
    }

    /** Returns whether only an earlier incarnation of the cluster has known where the instance's disk is. */
    public static boolean isInDoubt(Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return applies(resources, instance.spec())
                && instance.status()
                        .filter(status -> !status.node().isEmpty())
                        .filter(status -> !status.diskConfirmedIn()
                                .equals(Optional.of(resources.view().incarnation())))
                        .isPresent();
    }

    private static boolean applies(Resources resources, WorkerInstanceSpec instance) {
        return resources.view().incarnation() != 1
                && instance.kind() != InstanceClass.REPLICA
                && instance.keepsData()
                && instance.options().rootVolume().isEmpty()
                && instance.options().volumes().stream()
                        .flatMap(mount -> resources.get(GuestKinds.VOLUME, mount.volume()).stream())
                        .allMatch(volume -> PlacedVolume.of(resources, volume).isShared());
    }

    /** Returns whether a worker has reported the instance's disk. */
    public boolean isOn(String instance, String node) {
        return reports.containsKey(node) && reports.get(node).found().contains(instance);
    }

    /**
     * Returns whether an instance's own disk is lost and no worker can have it, so that only a backup has its files.
     */
    public boolean isLost(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return isInDoubt(resources, instance)
                && choice(instance.id()).isEmpty()
                && reports.keySet().stream().noneMatch(node -> isOn(instance.id(), node))
                && LostServers.of(resources.view())
                        .filter(lost -> lost.includes(
                                resources, instance.status().orElseThrow().node()))
                        .filter(lost -> lost.survivors(resources).noneMatch(node -> NewestCopy.isGone(resources, node)))
                        .isPresent();
    }

    /** Returns the worker that an administrator has chosen. Any worker could claim a disk to be given its secrets. */
    public Optional<String> choice(String instance) {
        return resources
                .view()
                .get(CHOICE_PREFIX + instance)
                .map(row -> row.decode(DiskChoice.class))
                .filter(choice -> choice.incarnation() == resources.view().incarnation())
                .map(DiskChoice::node)
                .filter(node -> resources.get(CoreKinds.NODE, node).isPresent());
    }

    /** Returns why the instance is blocked, if its worker lacks the disk, or is gone while another worker has one. */
    Optional<String> whyBlocked(Resource<WorkerInstanceSpec, InstanceStatus> instance, String node) {
        if (isLost(instance)) {
            return Optional.of(
                    "Its files were lost with their server, and come back from their backup. See 'covey operations'.");
        }
        List<String> holders = reports.keySet().stream()
                .filter(other -> isOn(instance.id(), other))
                .map(this::name)
                .limit(MAX_NAMED)
                .toList();
        boolean missing =
                reports.containsKey(node) && reports.get(node).missing().contains(instance.id());
        if (isOn(instance.id(), node) || !(missing || (NewestCopy.isGone(resources, node) && !holders.isEmpty()))) {
            return Optional.empty();
        }
        String advice = switch (holders.size()) {
            case 0 -> "No other worker has reported it so far. To start with a new or outdated disk";
            case 1 -> "Worker '%s' has a disk of it. To continue there".formatted(holders.getFirst());
            default -> "These workers have a disk of it: %s. To choose one".formatted(String.join(", ", holders));
        };
        String from =
                holders.size() > 1 ? "WORKER" : holders.stream().findFirst().orElse(name(node));
        return Optional.of(
                "The cluster was restored, and worker '%s' %s. %s, run 'covey instance recover %s --from %s'."
                        .formatted(
                                name(node),
                                missing ? "no longer has its disk" : "does not respond",
                                advice,
                                ShellWords.quote(instance.name()),
                                ShellWords.quote(from)));
    }

    /**
     * Returns whether a worker that is not known to have the disk can still report it, as one that has just returned.
     */
    boolean awaitsReport(String instance, String node) {
        return !isOn(instance, node) && !NewestCopy.isGone(resources, node);
    }

    /** Records in the next status whether the search has ended, and deletes a choice that has been carried out. */
    InstanceStatus conclude(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus next, TransactionBuilder builder) {
        StoreView view = resources.view();
        if (!applies(resources, instance.spec()) || next.node().isEmpty()) {
            return next.confirmedIn(Optional.empty());
        }
        boolean ended = !isInDoubt(resources, instance)
                || !next.node().equals(instance.status().orElseThrow().node())
                || isOn(instance.id(), next.node())
                || choice(instance.id()).equals(Optional.of(next.node()));
        if (ended && view.get(CHOICE_PREFIX + instance.id()).isPresent()) {
            builder.delete(CHOICE_PREFIX + instance.id());
        }
        return next.confirmedIn(Optional.of(view.incarnation()).filter(_ -> ended));
    }

    private String name(String node) {
        return resources.get(CoreKinds.NODE, node).map(Resource::name).orElse(node);
    }
}
