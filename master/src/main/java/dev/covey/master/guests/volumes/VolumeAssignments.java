package dev.covey.master.guests.volumes;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.instances.GuestItemBuilder;
import dev.covey.master.guests.instances.InstanceAssignments;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.dispatch.AssignmentSource;
import dev.covey.master.platform.dispatch.ObservedStatusRows;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.ItemStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Assigns volumes and their replicas to workers and parses the reports on them. */
public record VolumeAssignments(SecretUnsealer unsealer) implements AssignmentSource {

    @Override
    public Kind kind() {
        return GuestKinds.VOLUME;
    }

    @Override
    public List<PlacedItem> build(Resources resources, String id) {
        return resources
                .get(GuestKinds.VOLUME, id)
                .map(volume -> new GuestItemBuilder(resources, unsealer).volume(PlacedVolume.of(resources, volume)))
                .orElse(List.of());
    }

    @Override
    public List<String> itemKeys(Key key) {
        return List.of(key.toString(), GuestItemBuilder.REPLICA + key.id());
    }

    @Override
    public List<Key> affected(Resources resources, Key key) {
        Stream<Key> guest = resources.get(GuestKinds.VOLUME, key.id()).stream()
                .flatMap(volume -> PlacedVolume.of(resources, volume).users(resources).stream())
                .map(Resource::id)
                .flatMap(instance -> InstanceAssignments.withVolumes(resources, instance).stream());
        return Stream.concat(Stream.of(key), guest).toList();
    }

    @Override
    public List<ReportRows> reportRows() {
        return List.of(
                new ReportRows("volume/", ObservedVolume.PREFIX, VolumeAssignments::observed),
                new ReportRows(GuestItemBuilder.REPLICA, ObservedVolume.REPLICA_PREFIX, VolumeAssignments::observed));
    }

    private static ObservedVolume observed(String node, ItemStatus reported) {
        String why = ObservedNode.cut(reported.getWhy());
        return new ObservedVolume(
                node,
                ObservedNode.cut(reported.getCopy()),
                reported.getGeneration(),
                ObservedStatusRows.state(reported),
                why,
                reported.getOpen(),
                Optional.of(reported.getReplicatedMillis())
                        .filter(millis -> millis > 0)
                        .map(Instant::ofEpochMilli),
                Optional.of(reported.getRecentStart()).filter(start -> start != 0),
                Optional.of(reported.getVerifiedMillis())
                        .filter(millis -> millis > 0)
                        .map(Instant::ofEpochMilli),
                Optional.of(reported.getPoolTotalBytes())
                        .filter(total -> total > 0)
                        .map(total ->
                                new ObservedVolume.PoolSpace(Math.clamp(reported.getPoolUsedBytes(), 0, total), total)),
                usage(reported),
                Optional.of(List.copyOf(reported.getSnapshotsList()).stream()
                                .limit(VolumeSpec.MAX_SNAPSHOTS)
                                .map(ObservedNode::cut)
                                .toList())
                        .filter(ids -> !ids.isEmpty()));
    }

    private static Optional<ObservedVolume.Usage> usage(ItemStatus reported) {
        return Optional.of(reported)
                .filter(ItemStatus::hasUsedBytes)
                .map(_ -> new ObservedVolume.Usage(
                        Math.clamp(reported.getUsedBytes(), 0, VolumeSpec.MAX_BYTES),
                        Optional.of(Math.clamp(reported.getFreeBytes(), 0, VolumeSpec.MAX_BYTES))
                                .filter(_ -> reported.hasFreeBytes()),
                        Optional.of(Math.clamp(reported.getMaxBytes(), 0, VolumeSpec.MAX_BYTES))
                                .filter(_ -> reported.hasMaxBytes())));
    }
}
