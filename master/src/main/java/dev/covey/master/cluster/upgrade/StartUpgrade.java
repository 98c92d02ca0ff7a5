package dev.covey.master.cluster.upgrade;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.Json;
import java.util.Optional;

/**
 * Starts an upgrade operation unless one is running.
 *
 * @param source becomes the default for later upgrades
 */
record StartUpgrade(String id, UpgradeTarget target, Optional<String> source) implements Command {
    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        new UpgradeState(context.resources()).requireIdle(id);
        CommandPlan plan = new StartOperation(
                        id, UpgradeJob.TYPE, "to " + target.version(), new UpgradeTarget.Parameters(target))
                .plan(context);
        plan.builder().expectUnchanged(Key.specPrefix(CoreKinds.OPERATION));
        source.ifPresent(text -> plan.builder().put(UpgradeState.SOURCE_ROW, Json.utf8(text)));
        return plan;
    }
}
