package dev.covey.master.guests.migration;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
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
 * Moves an operation's migration to a phase: begins, commits or aborts it.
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
        Optional<InstanceMigration> copying = InstanceMigration.of(view, instance)
                .filter(migration -> migration.operation().equals(operation)
                        && migration.phase() == InstanceMigration.Phase.COPYING);
        if (phase == InstanceMigration.Phase.COPYING) {
            begin(context, found, builder).write(view, instance, builder);
        } else if (copying.isPresent()) {
            copying.get().in(phase, context.now(), "").write(view, instance, builder);
        }
        return CommandPlan.of(builder, found.key(), "name " + found.name());
    }

    private InstanceMigration begin(
            CommandContext context, Resource<WorkerInstanceSpec, InstanceStatus> found, TransactionBuilder builder) {
        Resources resources = context.resources();
        InstanceMigration.requireNone(resources, found, builder);
        String node = new MigrationChecks(resources, found).target(target);
        String status = found.key().statusRow();
        builder.expect(found.key().specRow(), found.revision())
                .expect(status, resources.view().get(status).orElseThrow().modRevision());
        long number = InstanceMigration.of(resources.view(), instance)
                        .map(InstanceMigration::number)
                        .orElse(0L)
                + 1;
        boolean ontoReplicas =
                new MigrationChecks(resources, found).usableReplicas().equals(Optional.of(node));
        Map<String, InstanceMigration.Copies> copies = new TreeMap<>();
        for (PlacedVolume volume : PlacedVolume.attachedTo(resources, found.spec())) {
            builder.expect(volume.resource().key().specRow(), volume.resource().revision());
            String copy = volume.location().copy();
            String other = ontoReplicas ? volume.replicaCopy() : "%s-m%d%.8s".formatted(volume.id(), number, operation);
            copies.put(volume.id(), new InstanceMigration.Copies(copy, volume.isShared() ? copy : other));
        }
        return new InstanceMigration(
                number,
                operation,
                found.status().orElseThrow().node(),
                node,
                copies,
                phase,
                context.now(),
                "",
                ontoReplicas);
    }
}
