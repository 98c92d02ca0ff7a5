package dev.covey.master.guests.instances;

import dev.covey.master.guests.instances.status.OwnDiskSearch;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.MemberRequest;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;

/**
 * Deletes an instance with its own disk. Other volumes are detached and stay. A member of an elastic cluster is only
 * marked: its controller drains and then deletes it.
 *
 * @param instance id or name
 */
public record DeleteInstance(String instance) implements Command {

    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var old = context.resources().find(GuestKinds.INSTANCE, instance);
        MemberRequests.requireAdminForNode(context.resources(), old.spec(), context.actor());
        TransactionBuilder builder = context.newTransaction();
        InstanceMigration.requireNone(context.resources(), old, builder);
        if (MemberRequests.cluster(context.resources(), old.spec()).isPresent()) {
            InstanceSpec marked = MemberRequests.requesting(old.spec(), MemberRequest.MemberAction.DELETE, context);
            return CommandPlan.of(builder.update(old, marked), old.key(), "name " + old.name());
        }
        builder.delete(old);
        builder.delete(InstanceMigration.PREFIX + old.id());
        context.resources().view().get(LastBackup.PREFIX + old.id()).ifPresent(row -> builder.delete(row.key()));
        context.resources()
                .view()
                .get(OwnDiskSearch.CHOICE_PREFIX + old.id())
                .ifPresent(row -> builder.delete(row.key()));
        for (VolumeMount mount :
                old.spec().onWorker().map(spec -> spec.options().volumes()).orElse(List.of())) {
            PlacedVolume volume = PlacedVolume.find(context.resources(), mount.volume());
            if (mount.isRoot()) {
                volume.delete(builder);
            } else {
                String other = volume.usersBeside(context.resources(), old.id()).stream()
                        .map(Resource::id)
                        .findFirst()
                        .orElse("");
                builder.update(volume.resource(), VolumeAttachments.detached(context.resources(), volume, other));
            }
        }
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }
}
