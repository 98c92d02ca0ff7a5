package dev.covey.master.guests.placement;

import dev.covey.model.Key;
import dev.covey.model.PluralForms;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeGrowth;
import dev.covey.model.guests.storage.VolumeSpace;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Enlarges the disks of growing volumes long before they are full. A disk is sparse, so that takes no space; its worker
 * limits what is written to what the pools have. It has a single key.
 */
public final class VolumeGrowthController implements Controller {
    private static final int MAX_VOLUMES = 20;

    @Override
    public String name() {
        return "volume-growth";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(GuestKinds.VOLUME), Key.statusPrefix(GuestKinds.VOLUME), InstanceMigration.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.update(GuestKinds.VOLUME));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return List.of("all");
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        List<PlacedVolume> due = resources.list(GuestKinds.VOLUME).stream()
                .filter(volume -> volume.spec().grows())
                .map(volume -> PlacedVolume.of(resources, volume))
                .filter(volume -> VolumeGrowth.isDue(volume.spec().bytes(), dataBytes(volume)))
                .filter(volume -> mayChange(resources, volume))
                .limit(MAX_VOLUMES)
                .toList();
        if (due.isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        TransactionBuilder builder = context.newTransaction().expectUnchanged(InstanceMigration.PREFIX);
        due.forEach(volume -> builder.update(
                volume.resource(), volume.spec().withBytes(VolumeGrowth.diskBytesFor(dataBytes(volume)))));
        return ReconcilePlan.of(builder, PluralForms.count(due.size(), "volume"));
    }

    private static long dataBytes(PlacedVolume volume) {
        return volume.space().map(VolumeSpace::usedBytes).orElse(0L);
    }

    /** A copy that is under way has agreed on a size, and a restored cluster may not know the newest one. */
    private static boolean mayChange(Resources resources, PlacedVolume volume) {
        return volume.spec().filling().isEmpty()
                && !volume.spec().deleting()
                && !volume.spec().inTrash()
                && !volume.isUnverified(resources.view())
                && volume.users(resources).stream()
                        .allMatch(user -> InstanceMigration.active(resources.view(), user.id())
                                .isEmpty());
    }
}
