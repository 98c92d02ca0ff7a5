package dev.covey.master.guests.placement;

import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.FailoverSettings;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a singleton's volume may continue from its replica without an administrator. A failover must not do
 * more harm than the outage.
 *
 * @param writesEnded since when the singleton cannot have written to the volume
 */
public record FailoverCheck(Resources resources, PlacedVolume volume, Instant writesEnded) {

    /** Returns why the volume waits, with the command that ends the wait; empty if it may fail over. */
    public Optional<String> obstacle() {
        Optional<Duration> loss = dataFrom(resources, volume)
                .map(at -> Duration.between(at, writesEnded))
                .filter(Duration::isPositive);
        if (loss.isEmpty() || VolumeDecision.of(resources.view(), volume.id()).isPresent()) {
            return Optional.empty();
        }
        Optional<Resource<WorkerInstanceSpec, InstanceStatus>> instance =
                resources.get(GuestKinds.WORKER_INSTANCE, volume.spec().instance());
        String name = instance.map(Resource::name).orElse("");
        String lack = "The replica of volume '%s' lacks up to %d min of writes"
                .formatted(volume.name(), Math.ceilDiv(loss.get().toMillis(), 60_000));
        return reason(loss.get())
                .map(reason ->
                        "%s, and %s. Instance '%s' waits for its worker. To start it without these writes, run 'covey instance failover %s --yes'."
                                .formatted(lack, reason, name, ShellWords.quote(name)));
    }

    private Optional<String> reason(Duration loss) {
        Duration limit = volume.spec().replication().orElseThrow().maxLoss();
        if (loss.compareTo(limit) > 0) {
            return Optional.of("its limit is %d min".formatted(limit.toMinutes()));
        }
        if (SharingGroup.around(resources, volume)
                .filter(group -> hasSeveralMoments(resources, group))
                .isPresent()) {
            return Optional.of("the instance's other volumes are from another moment, which can corrupt a database");
        }
        return Optional.of("its worker may still be booting after a power failure, for which it gets %d min"
                        .formatted(FailoverSettings.COLD_START_WAIT.toMinutes()))
                .filter(_ -> isColdStart());
    }

    /** The replica's worker has just started, and the volume's own worker has not been heard since. */
    private boolean isColdStart() {
        Optional<Long> start = volume.replicaReport(resources.view()).flatMap(ObservedVolume::recentStart);
        return start.isPresent()
                && resources.exists(CoreKinds.NODE, volume.location().node())
                && VolumeContact.of(resources.view(), volume)
                        .filter(contact -> !contact.replicaStart().equals(start))
                        .isPresent();
    }

    /** Returns whether a failover would mix writable volumes of different ages. A shared volume is always current. */
    public static boolean hasSeveralMoments(Resources resources, SharingGroup group) {
        return group.members().stream()
                        .flatMap(member -> member.spec().options().volumes().stream())
                        .filter(mount -> !mount.readOnly())
                        .flatMap(mount -> resources.get(GuestKinds.VOLUME, mount.volume()).stream())
                        .map(each -> PlacedVolume.of(resources, each))
                        .flatMap(each -> each.isShared() ? Stream.of(Instant.MAX) : dataFrom(resources, each).stream())
                        .distinct()
                        .count()
                > 1;
    }

    private static Optional<Instant> dataFrom(Resources resources, PlacedVolume volume) {
        return volume.replica(resources.view()).flatMap(VolumeStatus.Replica::dataFrom);
    }
}
