package dev.covey.master.guests.trash;

import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.DataLossRule;
import dev.covey.master.platform.trash.TrashView;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpace;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import java.util.stream.Stream;

/** Says where the data in the trash is, and how large. */
public final class TrashedGuestData {
    /** A worker that is removed takes the containers' files in its trash along. The rules of volumes cover the rest. */
    public static final DataLossRule LOST_ROOTS = new DataLossRule(CoreKinds.NODE, TrashedGuestData::lostRoots);

    private TrashedGuestData() {}

    /** Returns the data of an entry. A snapshot counts with the size of its volume, which is the most that it takes. */
    public static Stream<TrashView.TrashedDataView> describe(Resource<TrashSpec, NoStatus> entry, Resources resources) {
        return entry.spec().data().stream().flatMap(data -> switch (data.form()) {
            case ROOT ->
                Stream.of(new TrashView.TrashedDataView(
                        data.form(),
                        entry.name(),
                        nodeName(resources, data.node()),
                        ObservedRoot.of(resources.view(), entry.id())
                                .map(ObservedRoot::bytes)
                                .orElse(0L)));
            case VOLUME, SNAPSHOT ->
                resources.get(GuestKinds.VOLUME, data.id()).stream()
                        .map(found -> PlacedVolume.of(resources, found))
                        .map(volume -> new TrashView.TrashedDataView(
                                data.form(),
                                volume.spec()
                                        .trashed()
                                        .map(VolumeSpec.Trashed::name)
                                        .orElse(volume.name()),
                                nodeName(resources, volume.location().node()),
                                volume.usedBytes(resources.view())
                                        .or(() -> bytesOfOriginal(entry.spec(), resources))
                                        .orElse(0L)));
        });
    }

    /** A lost worker cannot measure the copy that a failover has left there, which is about as large as its volume. */
    private static Optional<Long> bytesOfOriginal(TrashSpec entry, Resources resources) {
        return resources
                .get(GuestKinds.VOLUME, entry.subjectId())
                .flatMap(volume -> PlacedVolume.of(resources, volume).space())
                .map(VolumeSpace::usedBytes);
    }

    static long usedBytes(ObservedVolume copy) {
        return copy.usage().map(ObservedVolume.Usage::usedBytes).orElse(0L);
    }

    static String nodeName(Resources resources, String node) {
        return resources.get(CoreKinds.NODE, node).map(Resource::name).orElse("");
    }

    private static Stream<String> lostRoots(String node, Resources before, Resources after) {
        return after.exists(CoreKinds.NODE, node)
                ? Stream.empty()
                : before.stream(CoreKinds.TRASH)
                        .filter(entry -> entry.spec().cause() != TrashSpec.TrashCause.MIGRATION)
                        .filter(entry -> entry.spec().data().stream()
                                .anyMatch(data -> data.node().equals(node)))
                        .map(entry -> "The files of container '%s' in the trash are lost with their worker."
                                .formatted(entry.name()));
    }
}
