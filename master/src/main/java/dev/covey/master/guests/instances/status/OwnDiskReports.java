package dev.covey.master.guests.instances.status;

import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.wire.v1.FromAgent;
import java.util.List;
import java.util.Set;

/** Stores what workers report about the disks of an {@link OwnDiskSearch}. For the dispatcher's thread. */
public record OwnDiskReports(DispatchContext context) implements DispatchFeature {

    /** Far more than the instances of one worker. */
    private static final int MAX_DISKS = 2_000;

    @Override
    public void received(AgentSession session, FromAgent message) {
        Resources resources = context.resources();
        if (!message.hasReport() || resources.view().incarnation() == 1) {
            return;
        }
        var disks = new ObservedDisks(
                resources.view().incarnation(),
                inDoubt(resources, message.getReport().getFoundDisksList()),
                inDoubt(resources, message.getReport().getMissingDisksList()));
        String row = ObservedDisks.PREFIX + session.node();
        if (!disks.found().isEmpty() || !disks.missing().isEmpty()) {
            context.reports().write(new RowMutation.Put(row, disks));
        } else if (resources.view().get(row).isPresent()) {
            nodeDeleted(session.node());
        }
    }

    @Override
    public void nodeDeleted(String node) {
        if (context.resources().view().incarnation() != 1) {
            context.reports().write(new RowMutation.Delete(ObservedDisks.PREFIX + node));
        }
    }

    private static List<String> inDoubt(Resources resources, List<String> instances) {
        Set<String> known =
                Set.copyOf(instances.isEmpty() ? List.of() : resources.view().ids(GuestKinds.INSTANCE));
        return instances.stream()
                .limit(MAX_DISKS)
                .distinct()
                .filter(known::contains)
                .filter(id -> resources
                        .get(GuestKinds.WORKER_INSTANCE, id)
                        .filter(instance -> OwnDiskSearch.isInDoubt(resources, instance))
                        .isPresent())
                .toList();
    }
}
