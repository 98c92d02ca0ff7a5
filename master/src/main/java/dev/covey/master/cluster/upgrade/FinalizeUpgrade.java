package dev.covey.master.cluster.upgrade;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.MigrationMarker;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.TransactionBuilder;

/** Raises the feature level to this version's latest, provided that every node supports it. */
record FinalizeUpgrade() implements Command {
    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "finalize";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        UpgradeState state = new UpgradeState(context.resources().complete());
        FeatureLevel latest = FeatureLevel.latest();
        TransactionBuilder builder = context.newTransaction();
        if (state.level().number() < latest.number()) {
            state.requireIdle("");
            if (MigrationMarker.isPending(context.resources().view())) {
                throw MigrationMarker.refusal();
            }
            if (!state.outdated().isEmpty()) {
                throw CommandPreconditions.conflict(
                        "nodes_outdated",
                        "Some nodes do not run Covey %s or later yet. Upgrade or remove: %s."
                                .formatted(latest.minVersion(), String.join(", ", state.outdated())));
            }
            builder.expectUnchanged(Key.specPrefix(CoreKinds.NODE))
                    .expectUnchanged(ObservedNode.PREFIX)
                    .expectUnchanged(Key.specPrefix(CoreKinds.OPERATION));
            latest.addTo(builder);
        }
        return CommandPlan.of(builder, context.resources().needOwnCluster().key(), "feature level " + latest.number());
    }
}
