package dev.covey.runtime.resource;

import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.json.RowCodec;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.UnreadableRowException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Lets a command or a controller plan beside rows that are damaged, or older than a check. Used once, on one thread.
 *
 * <ul>
 *   <li>A list leaves out unreadable resources, and one of those may still use what seems unused. A plan that has read
 *       such a list may therefore delete no resource of another kind.
 *   <li>A resource may keep a value that a newer check refuses, but no plan may add one. Kubernetes calls this
 *       validation ratcheting.
 * </ul>
 */
public final class PlanningScope {

    private final Resources resources;
    private final Map<Kind, UnreadableRowException> leftOut = new LinkedHashMap<>();
    private boolean toleratedViolation;

    /** Starts to plan on a snapshot. */
    public PlanningScope(Resources snapshot) {
        this.resources = snapshot.onIncompleteList(leftOut::putIfAbsent);
    }

    /**
     * Makes a plan and checks its changes.
     *
     * @param planner must read only the resources that it is given
     * @throws UnreadableRowException if the plan must wait for the repair of a row
     * @throws ProblemException if it stores a new value that is invalid
     */
    public <P> P plan(Function<Resources, P> planner, Function<P, List<RowMutation>> changes) {
        P plan = FieldChecks.tolerating(this::tolerates, () -> planner.apply(resources));
        if (toleratedViolation || !leftOut.isEmpty()) {
            changes.apply(plan)
                    .forEach(change ->
                            KindCatalog.keyOfSpecRow(change.key()).ifPresent(key -> check(key.kind(), change)));
        }
        return plan;
    }

    /** Throws {@link UnreadableRowException} unless the plan may delete a resource of this kind. */
    public void checkDeletion(Kind kind) {
        leftOut.forEach((listed, fault) -> {
            if (listed != kind) {
                throw fault;
            }
        });
    }

    private boolean tolerates(Problem problem) {
        boolean stored = resources.faults().isStoredViolation(problem);
        toleratedViolation |= stored;
        return stored;
    }

    private void check(Kind kind, RowMutation change) {
        switch (change) {
            case RowMutation.Delete _ -> checkDeletion(kind);
            case RowMutation.Put put -> {
                List<Problem> added = new ArrayList<>();
                RowCodec.read(kind, put.value(), 0, added::add);
                if (!added.isEmpty()) {
                    resources
                            .view()
                            .get(put.key())
                            .ifPresent(old -> RowCodec.read(kind, old.value(), 0, added::remove));
                }
                if (!added.isEmpty()) {
                    throw new ProblemException(added.getFirst());
                }
            }
        }
    }
}
