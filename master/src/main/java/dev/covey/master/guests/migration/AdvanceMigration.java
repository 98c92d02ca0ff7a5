package dev.covey.master.guests.migration;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Moves an operation's migration to a phase: begins, commits or aborts it. Each container that shares a volume with the
 * instance has a record of its own, and all of those change together.
 *
 * @param instance its id
 * @param operation its id
 * @param target id of the worker, for the beginning; empty to let the scheduler choose
 */
record AdvanceMigration(String instance, String operation, InstanceMigration.Phase phase, String target)
        implements Command {

    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public String verb() {
        return "migrate";
    }

    /** The operation's own entry records who asked for it. */
    @Override
    public boolean isAudited() {
        return false;
    }

    /** A drain must be able to finish. */
    @Override
    public boolean isEssential() {
        return true;
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        StoreView view = context.resources().view();
        var found = context.resources().require(GuestKinds.WORKER_INSTANCE, instance);
        TransactionBuilder builder = context.newTransaction();
        if (phase == InstanceMigration.Phase.COPYING) {
            begin(context, found, builder);
        } else {
            Map<String, InstanceMigration> copying = InstanceMigration.ofOperation(view, operation);
            boolean broken = copying.values().removeIf(each -> each.phase() != InstanceMigration.Phase.COPYING);
            InstanceMigration.Phase next = broken ? InstanceMigration.Phase.ABORTED : phase;
            copying.forEach((id, each) -> each.in(next, context.now(), "").write(view, id, builder));
        }
        return CommandPlan.of(builder, found.key(), "name " + found.name());
    }

    private void begin(
            CommandContext context, Resource<WorkerInstanceSpec, InstanceStatus> found, TransactionBuilder builder) {
        Resources resources = context.resources();
        StoreView view = resources.view();
        var checks = new MigrationChecks(resources, found);
        SharingGroup group = checks.group();
        group.members().forEach(member -> InstanceMigration.requireNone(resources, member, builder));
        String node = checks.target(target);
        // Each member's number must rise, and the copies are named after it.
        long number = 1
                + group.members().stream()
                        .flatMap(member -> InstanceMigration.of(view, member.id()).stream())
                        .mapToLong(InstanceMigration::number)
                        .max()
                        .orElse(0);
        boolean ontoReplicas = checks.usableReplicas().equals(Optional.of(node));
        Map<String, InstanceMigration.Copies> copies = new TreeMap<>();
        for (PlacedVolume volume : group.volumes()) {
            builder.expect(volume.resource().key().specRow(), volume.resource().revision());
            keepReplica(volume, node, builder);
            String copy = volume.location().copy();
            String other = ontoReplicas ? volume.replicaCopy() : "%s-m%d%.8s".formatted(volume.id(), number, operation);
            copies.put(volume.id(), new InstanceMigration.Copies(copy, volume.isShared() ? copy : other));
        }
        var migration = new InstanceMigration(
                number,
                operation,
                found.status().orElseThrow().node(),
                node,
                copies,
                phase,
                context.now(),
                "",
                ontoReplicas,
                Optional.of(group.leader().id()).filter(_ -> !group.isAlone()));
        for (var member : group.members()) {
            String status = member.key().statusRow();
            builder.expect(member.key().specRow(), member.revision())
                    .expect(status, view.get(status).orElseThrow().modRevision());
            migration.write(view, member.id(), builder);
        }
    }

    /**
     * After a move to the replica's worker, the settings name the volume's own worker. A move to a third one would then
     * give up the good replica, for a new one on the worker that is being left.
     */
    private static void keepReplica(PlacedVolume volume, String target, TransactionBuilder builder) {
        volume.replicaNode()
                .filter(node -> !node.equals(target))
                .flatMap(node -> volume.spec().replication().map(replication -> replication.to(node)))
                .map(replication -> volume.spec().withReplication(Optional.of(replication)))
                .filter(spec -> !spec.equals(volume.spec()))
                .ifPresent(spec -> builder.update(volume.resource(), spec));
    }
}
