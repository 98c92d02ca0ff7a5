package dev.covey.master.platform.operations;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.util.Map;
import java.util.TreeMap;

/** Stores the result of a job's step until the operation ends. */
record RecordStepResult(String operation, String step, String result) implements Command {
    @StoredAt(OperationEffect.PREFIX + "ID/steps")
    private record StepResults(Map<String, String> byStep) {}

    static Map<String, String> stored(StoreView view, String operation) {
        return view.get(OperationEffect.stepsRow(operation))
                .map(row -> row.decode(StepResults.class).byStep())
                .orElse(Map.of());
    }

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "step";
    }

    @Override
    public boolean isAudited() {
        return false;
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        StoreView view = context.resources().view();
        Map<String, String> all = new TreeMap<>(stored(view, operation));
        all.put(step, result);
        TransactionBuilder builder = context.newTransaction();
        // The controller deletes both rows when the operation ends.
        view.get(OperationEffect.row(operation))
                .ifPresent(running -> builder.expect(OperationEffect.row(operation), running.modRevision())
                        .put(OperationEffect.stepsRow(operation), new StepResults(all)));
        return CommandPlan.of(builder, new Key(CoreKinds.OPERATION, operation), step);
    }
}
