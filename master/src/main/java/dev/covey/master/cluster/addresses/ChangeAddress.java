package dev.covey.master.cluster.addresses;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.StableAddress;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * Updates a cluster's stable addresses.
 *
 * @param cluster id
 * @param revision the expected revision, if any
 * @param change maps the old addresses to the new
 */
public record ChangeAddress(String cluster, OptionalLong revision, UnaryOperator<StableAddress> change)
        implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "address";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<OwnClusterSpec, ClusterStatus> old = context.resources().require(CoreKinds.OWN_CLUSTER, cluster);
        CommandPreconditions.revision(old, revision);
        StableAddress next = change.apply(old.spec().stableAddress());
        TransactionBuilder builder = context.newTransaction();
        if (!next.equals(old.spec().stableAddress())) {
            builder.update(old, old.spec().with(next));
        }
        String audited = next.hosts().isEmpty() ? "none" : String.join(", ", next.hosts());
        return CommandPlan.of(builder, old.key(), audited);
    }
}
