package dev.covey.master.guests.trash;

import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Empties the oldest of what users have deleted when a disk that has it reaches its reserve. It never empties what a
 * failover has left behind, except after that worker was removed.
 */
public final class TrashSpaceController implements Controller {
    private static final String ALL = "all";

    /** A worker needs this long to erase the data and to report the room. */
    private static final Duration SETTLING = Duration.ofSeconds(45);

    private final List<String> leftRows;

    /** By worker, because its pools and its containers may be on one disk. */
    private final Map<String, Long> relievedAt = new HashMap<>();

    /** A pool of a worker. The pool {@code roots} stands for the disk of its containers. */
    private record Disk(String node, String pool) {}

    /** What an entry takes of a disk that lacks some bytes. */
    private record Share(Disk disk, long lackingBytes, String entry, long bytes) {}

    /** Creates a controller, given the prefixes of the rows that entries may leave. */
    public TrashSpaceController(List<String> leftRows) {
        this.leftRows = leftRows;
    }

    @Override
    public String name() {
        return "trash-space";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                ObservedVolume.PREFIX,
                ObservedVolume.REPLICA_PREFIX,
                ObservedRoot.PREFIX,
                Key.specPrefix(GuestKinds.VOLUME),
                Key.specPrefix(CoreKinds.NODE));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return TrashRows.outputs(leftRows);
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return List.of(ALL);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        TransactionBuilder builder = context.newTransaction();
        var lost = resources.list(GuestKinds.VOLUME).stream()
                .filter(volume ->
                        !resources.exists(CoreKinds.NODE, volume.spec().origin().node()))
                .flatMap(volume ->
                        volume.spec().trashed().flatMap(mark -> resources.get(CoreKinds.TRASH, mark.entry())).stream())
                .filter(entry -> !entry.spec().cause().isRequested())
                .findFirst();
        if (lost.isPresent()) {
            TrashRows.empty(builder, lost.get());
            return ReconcilePlan.of(builder, "its worker is gone");
        }
        relievedAt.values().removeIf(at -> context.nanos() - at >= SETTLING.toNanos());
        List<Share> shares = onFullDisks(resources)
                .filter(share -> !relievedAt.containsKey(share.disk().node()))
                .filter(share -> resources
                        .get(CoreKinds.TRASH, share.entry())
                        .filter(entry -> entry.spec().cause().isRequested())
                        .isPresent())
                .sorted(Comparator.comparing(Share::entry))
                .toList();
        if (!shares.isEmpty()) {
            relieve(
                    shares.stream()
                            .filter(share ->
                                    share.disk().equals(shares.getFirst().disk()))
                            .toList(),
                    builder,
                    context);
        }
        ReconcilePlan plan = ReconcilePlan.of(builder, "making room");
        return relievedAt.isEmpty() ? plan : plan.withRequeueAfter(Duration.ofSeconds(5));
    }

    private void relieve(List<Share> oldestFirst, TransactionBuilder builder, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        Disk disk = oldestFirst.getFirst().disk();
        long lacking = oldestFirst.getFirst().lackingBytes();
        Map<String, String> emptied = new LinkedHashMap<>();
        for (Share share : oldestFirst) {
            var entry = resources.require(CoreKinds.TRASH, share.entry());
            if (lacking > 0 && !emptied.containsKey(entry.id()) && TrashRows.fits(builder, entry.spec())) {
                TrashRows.empty(builder, entry);
                emptied.put(entry.id(), "%s '%s'".formatted(entry.spec().sort(), entry.name()));
            }
            lacking -= share.bytes();
        }
        relievedAt.put(disk.node(), context.nanos());
        context.event(
                builder,
                new EventSpec(
                        EventSpec.Severity.WARNING,
                        "trash_emptied",
                        new Key(CoreKinds.NODE, disk.node()).toString(),
                        "A disk of worker '%s' has reached its reserve, so Covey has emptied the oldest of its trash: %s."
                                .formatted(
                                        TrashedGuestData.nodeName(resources, disk.node()),
                                        DisplayNames.abbreviated(String.join(", ", emptied.values()), 500))));
    }

    private static Stream<Share> onFullDisks(Resources resources) {
        Stream<Share> roots = resources.view().list(ObservedRoot.PREFIX).stream()
                .flatMap(row -> Stream.of(row.decode(ObservedRoot.class))
                        .filter(ObservedRoot::diskFull)
                        .map(root -> new Share(
                                new Disk(root.node(), "roots"), DiskReserve.bytes(0), row.id(), root.bytes())));
        return Stream.concat(
                roots,
                resources.list(GuestKinds.VOLUME).stream()
                        .flatMap(volume -> shares(resources, PlacedVolume.of(resources, volume))));
    }

    private static Stream<Share> shares(Resources resources, PlacedVolume volume) {
        List<String> entries =
                volume.spec().trashed().map(VolumeSpec.Trashed::entry).stream().toList();
        List<String> all = Stream.concat(
                        entries.stream(), volume.snapshots().stream().flatMap(snapshot -> snapshot.trash().stream()))
                .toList();
        return all.isEmpty()
                ? Stream.empty()
                : Stream.concat(
                        volume.report(resources.view()).stream().flatMap(copy -> shares(volume, copy, all)),
                        volume.replicaReport(resources.view()).stream().flatMap(copy -> shares(volume, copy, entries)));
    }

    private static Stream<Share> shares(PlacedVolume volume, ObservedVolume copy, List<String> entries) {
        long lacking = copy.pool()
                .map(pool -> DiskReserve.lackingBytes(pool.totalBytes(), pool.totalBytes() - pool.usedBytes()))
                .orElse(0L);
        return entries.stream()
                .filter(_ -> lacking > 0)
                .map(entry -> new Share(
                        new Disk(copy.node(), volume.spec().pool()), lacking, entry, TrashedGuestData.usedBytes(copy)));
    }
}
