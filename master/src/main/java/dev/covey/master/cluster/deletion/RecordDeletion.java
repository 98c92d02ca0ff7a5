package dev.covey.master.cluster.deletion;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.cluster.ClusterTombstone;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;

/** Stores a deletion's progress, unless its operation was cancelled first. */
record RecordDeletion(String operation, ClusterTombstone tombstone, boolean committed) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return committed ? "delete" : "final-backup";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        if (resources.require(CoreKinds.OPERATION, operation).spec().cancelled()) {
            throw CommandPreconditions.conflict("cancelled", "The operation was cancelled.");
        }
        var record = new DeletionRecord(resources.view().incarnation(), operation, tombstone, committed);
        TransactionBuilder builder = context.newTransaction()
                .expectUnchanged(Key.specPrefix(CoreKinds.OPERATION))
                .put(DeletionRecord.ROW, record);
        return CommandPlan.of(builder, resources.needOwnCluster().key(), "operation " + operation);
    }
}
