package dev.covey.master.platform.command;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.PendingChanges;
import dev.covey.runtime.store.RowMutation;
import java.util.ArrayList;
import java.util.List;

/**
 * Refuses a planned command that destroys data, unless its caller has confirmed that (decision 85). Immutable.
 *
 * @param confirmed whether the caller accepts the losses
 */
public record DataLossGuard(List<DataLossRule> rules, boolean confirmed) {
    /** For commands that Covey runs by itself, such as the steps of an operation that a caller has confirmed. */
    public static final DataLossGuard NONE = new DataLossGuard(List.of(), true);

    /** Returns what these changes destroy, in sentences; empty if they destroy nothing. */
    public List<String> losses(Resources before, List<RowMutation> changes) {
        List<String> losses = new ArrayList<>();
        for (DataLossRule rule : rules) {
            String prefix = rule.prefix();
            for (RowMutation change : changes) {
                if (change.key().startsWith(prefix)) {
                    rule.finder()
                            .losses(change.key().substring(prefix.length()), before, after(before, changes))
                            .forEach(losses::add);
                }
            }
        }
        return losses.stream().distinct().toList();
    }

    /** Throws {@link Problem.DestroysData} if these changes destroy data without a confirmation. */
    public void check(Resources before, List<RowMutation> changes) {
        List<String> losses = confirmed ? List.of() : losses(before, changes);
        if (!losses.isEmpty()) {
            throw new ProblemException(new Problem.DestroysData(losses));
        }
    }

    private static Resources after(Resources before, List<RowMutation> changes) {
        PendingChanges pending = new PendingChanges(before.view());
        pending.add(List.of(), changes);
        return before.at(pending);
    }
}
