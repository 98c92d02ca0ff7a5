package dev.covey.master.guests.instances;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.platform.dispatch.AssignmentSource;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.ObservedStatusRows;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.ExitReport;
import dev.covey.wire.v1.ItemStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Assigns instances to their workers and parses the reports on them. */
public record InstanceAssignments(DispatchContext context) implements AssignmentSource {

    private static final int MAX_DETAILS = 16;

    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public List<String> watched() {
        return List.of(Key.specPrefix(kind()), Key.statusPrefix(kind()), FeatureLevel.ROW);
    }

    /** The feature level decides whether a worker waits for a container's automatic volumes. */
    @Override
    public void changed(Resources resources, List<String> rows) {
        if (rows.contains(FeatureLevel.ROW)) {
            context.assignments().reloadAll(resources, kind());
        }
    }

    @Override
    public List<PlacedItem> build(Resources resources, String id) {
        return resources
                .get(GuestKinds.WORKER_INSTANCE, id)
                .map(new GuestItemBuilder(resources, context.dependencies().unsealer())::instance)
                .orElse(List.of());
    }

    @Override
    public List<String> itemKeys(Key key) {
        return List.of(
                key.toString(),
                GuestItemBuilder.MIGRATION + key.id(),
                GuestItemBuilder.STANDBY + key.id(),
                GuestItemBuilder.SUPERSEDED + key.id());
    }

    /**
     * A worker that learns of a new image or a finished migration must know by then that the trash wants the old files.
     */
    @Override
    public List<Key> affected(Resources resources, Key key) {
        Stream<Key> entries = resources.get(GuestKinds.WORKER_INSTANCE, key.id()).stream()
                .flatMap(instance -> TrashRows.entriesWith(resources, instance.key()))
                .map(Resource::key);
        return Stream.concat(entries, withVolumes(resources, key.id()).stream()).toList();
    }

    /** Returns the keys of an instance and its volumes, which a worker must see change together. */
    public static List<Key> withVolumes(Resources resources, String id) {
        Stream<Key> volumes = resources.get(GuestKinds.WORKER_INSTANCE, id).stream()
                .flatMap(instance -> instance.spec().options().volumes().stream())
                .map(mount -> new Key(GuestKinds.VOLUME, mount.volume()));
        return Stream.concat(Stream.of(new Key(GuestKinds.INSTANCE, id)), volumes)
                .toList();
    }

    @Override
    public List<ReportRows> reportRows() {
        return List.of(new ReportRows("instance/", ObservedInstance.PREFIX, InstanceAssignments::observed));
    }

    private static ObservedInstance observed(String node, ItemStatus reported) {
        String why = ObservedNode.cut(reported.getWhy());
        var applied = new InstanceStatus.Applied(
                reported.getGeneration(),
                bounded(reported.getAfterRestartList()),
                bounded(reported.getAddressesList()));
        return new ObservedInstance(
                node,
                ObservedStatusRows.state(reported),
                why,
                Optional.of(applied),
                Optional.of(reported.getMigration().getNumber()).filter(number -> number > 0),
                Optional.of(reported.getExit()).flatMap(InstanceAssignments::exit),
                Optional.of(reported.getHealthy()).filter(_ -> reported.hasHealthy()),
                Optional.of(reported.getVersion()).filter(version -> version > 0),
                bounded(reported.getDeclaredPathsList()),
                bounded(reported.getImageVolumesList()),
                Optional.of(Math.clamp(reported.getDeclaredBytes(), 0, VolumeSpec.MAX_BYTES))
                        .filter(_ -> reported.hasDeclaredBytes()));
    }

    private static Optional<InstanceExit> exit(ExitReport reported) {
        return Stream.of(InstanceExit.ExitReason.values())
                .filter(reason -> reason.name().equals(reported.getReason()))
                .findFirst()
                .map(reason -> new InstanceExit(
                        Instant.ofEpochMilli(reported.getAtMillis()),
                        reason,
                        Optional.of(reported.getCode()).filter(_ -> reported.hasCode()),
                        ObservedNode.cut(reported.getMessage())));
    }

    private static List<String> bounded(List<String> texts) {
        return texts.stream().limit(MAX_DETAILS).map(ObservedNode::cut).toList();
    }
}
