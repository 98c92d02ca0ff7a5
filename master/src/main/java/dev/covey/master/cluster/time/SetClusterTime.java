package dev.covey.master.cluster.time;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.store.RowMutation;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Records that an administrator has set cluster time.
 *
 * @param before the time until then
 * @param setting the row that tells the other masters
 */
record SetClusterTime(Instant before, RowMutation.Put setting) implements Command {
    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "set-time";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var cluster = context.resources().needOwnCluster().key();
        String change = "from %s to %s"
                .formatted(before.truncatedTo(ChronoUnit.SECONDS), context.now().truncatedTo(ChronoUnit.SECONDS));
        EventSpec event = new EventSpec(
                EventSpec.Severity.WARNING, "time_set", cluster.toString(), "Cluster time was set " + change + ".");
        return CommandPlan.of(
                context.newTransaction()
                        .put(setting)
                        .event(TimeOrderedIds.id(context.now(), context.ids()), context.now(), event),
                cluster,
                change);
    }
}
