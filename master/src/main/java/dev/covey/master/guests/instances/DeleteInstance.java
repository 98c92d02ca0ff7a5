package dev.covey.master.guests.instances;

import dev.covey.master.guests.instances.status.OwnDiskSearch;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.MemberRequest;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Moves an instance to the trash, with its root and the volumes that Covey has given it. Other volumes are detached and
 * stay. A member of an elastic cluster is only marked: its controller drains and then deletes it.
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
        Resources resources = context.resources();
        var old = resources.find(GuestKinds.INSTANCE, instance);
        MemberRequests.requireAdminForNode(resources, old.spec(), context.actor());
        TransactionBuilder builder = context.newTransaction();
        InstanceMigration.requireNone(resources, old, builder);
        var onWorker = old.spec().onWorker().map(old::narrowedTo);
        if (MemberRequests.cluster(resources, old.spec()).isPresent()) {
            onWorker.ifPresent(member -> AutomaticMounts.requireMoved(resources, member));
            InstanceSpec marked = MemberRequests.requesting(old.spec(), MemberRequest.MemberAction.DELETE, context);
            return CommandPlan.of(builder.update(old, marked), old.key(), "name " + old.name());
        }
        builder.delete(old).delete(InstanceMigration.PREFIX + old.id());
        Stream.of(LastBackup.PREFIX, OwnDiskSearch.CHOICE_PREFIX)
                .flatMap(prefix -> resources.view().get(prefix + old.id()).stream())
                .forEach(row -> builder.delete(row.key()));
        // The run of a job, or what a deleted service has left, goes without an entry.
        Optional<TrashBin> bin = onWorker.filter(single -> single.spec().owner().isEmpty())
                .map(single -> open(context, builder, single));
        for (VolumeMount mount :
                old.spec().onWorker().map(spec -> spec.options().volumes()).orElse(List.of())) {
            PlacedVolume volume = PlacedVolume.find(resources, mount.volume());
            String other = volume.usersBeside(resources, old.id()).stream()
                    .map(Resource::id)
                    .findFirst()
                    .orElse("");
            VolumeSpec detached = VolumeAttachments.detached(resources, volume, other);
            if (bin.isPresent()
                    && (mount.isRoot() || mount.automatic())
                    && volume.mounters(resources).count() == 1) {
                TrashedVolumes.put(bin.get(), volume, detached);
            } else {
                builder.update(volume.resource(), detached);
            }
        }
        bin.ifPresent(TrashBin::close);
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }

    private static TrashBin open(
            CommandContext context, TransactionBuilder builder, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        Resources resources = context.resources();
        TrashBin bin = TrashBin.of(context, builder, instance, TrashSpec.TrashCause.DELETED);
        Stream.of(instance.key().specRow(), instance.key().statusRow(), LastBackup.PREFIX + instance.id())
                .forEach(bin::copy);
        TrashedLaunch.save(bin, instance.spec());
        TrashedLaunch.saveSharers(bin, resources, instance.spec(), Set.of(instance.id()));
        resources.list(ElasticKinds.DOMAIN).stream()
                .filter(domain -> domain.spec().cluster().equals(instance.id()))
                .forEach(domain -> bin.copy(domain.key().specRow()));
        TrashedRoots.hold(bin, resources, instance, "Keeping a deleted container in the trash");
        return bin;
    }
}
