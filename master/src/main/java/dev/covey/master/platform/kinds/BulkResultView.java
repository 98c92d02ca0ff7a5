package dev.covey.master.platform.kinds;

import dev.covey.master.platform.api.PlanView;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.cluster.OperationStatus;
import java.util.List;
import java.util.Optional;

/**
 * What a bulk request did, or in a dry run would do.
 *
 * @param failed The number of items whose outcome is neither 'changed' nor 'unchanged'.
 * @param waiting With background=true, the number of items that have no outcome yet, or that a dry run has not tried.
 * @param items One for each resource, in the order of the request. An operation lists only those that were refused,
 *     once it has ended, and at most 1,000 for each error code.
 * @param revision In a dry run, the revision that it has read.
 * @param operation What goes on in the background, if anything does.
 */
record BulkResultView(
        int changed,
        int unchanged,
        int failed,
        int waiting,
        List<Item> items,
        @OmittedIfEmpty Optional<Long> revision,
        @OmittedIfEmpty Optional<BulkOperationView> operation) {

    /**
     * The operation that makes a bulk change.
     *
     * @param result Its result, or why it has stopped; empty while it runs.
     */
    record BulkOperationView(String id, OperationStatus.State state, String result) {}

    /** How the write to one resource ended. */
    enum Outcome {
        CHANGED,
        UNCHANGED,
        REFUSED,
        UNKNOWN,
        SKIPPED
    }

    /**
     * The result for one resource.
     *
     * @param id Its id, if it is changed or unchanged.
     * @param outcome 'unknown' may have been written. 'skipped' was not tried, because time ran out or an earlier write
     *     failed; send it again.
     * @param problem Why it is refused or unknown.
     * @param fields In a dry run, what would change in a resource that exists and stays.
     * @param destroys Sentences about the data that the write destroys, if it does. It then needs destroyData=true.
     */
    record Item(
            String name,
            @OmittedIfEmpty Optional<String> id,
            Outcome outcome,
            @OmittedIfEmpty Optional<ProblemResponses.ProblemView> problem,
            @OmittedIfEmpty Optional<List<PlanView.FieldChange>> fields,
            @OmittedIfEmpty Optional<List<String>> destroys) {

        Item(String name, Optional<String> id, Outcome outcome, Optional<ProblemResponses.ProblemView> problem) {
            this(name, id, outcome, problem, Optional.empty(), Optional.empty());
        }

        Item changing(List<PlanView.FieldChange> changes) {
            return new Item(name, id, outcome, problem, Optional.of(changes), destroys);
        }

        Item destroying(List<String> losses) {
            return losses.isEmpty() ? this : new Item(name, id, outcome, problem, fields, Optional.of(losses));
        }

        static Item done(String name, Key key, boolean changed) {
            return new Item(
                    name, Optional.of(key.id()), changed ? Outcome.CHANGED : Outcome.UNCHANGED, Optional.empty());
        }

        static Item failed(String name, Problem problem) {
            Outcome outcome = problem instanceof Problem.Unknown ? Outcome.UNKNOWN : Outcome.REFUSED;
            return new Item(name, Optional.empty(), outcome, Optional.of(ProblemResponses.view(problem)))
                    .destroying(problem instanceof Problem.DestroysData(List<String> losses) ? losses : List.of());
        }

        static Item repeated(String name) {
            Problem problem = new Problem.Conflict(
                    "request_repeated",
                    "An earlier request with this id has handled the item, and its result was not kept. Read the resource.");
            return new Item(name, Optional.empty(), Outcome.UNKNOWN, Optional.of(ProblemResponses.view(problem)));
        }

        static Item skipped(String name) {
            return new Item(name, Optional.empty(), Outcome.SKIPPED, Optional.empty());
        }
    }

    static BulkResultView of(List<Item> items, int waiting, Optional<Long> revision) {
        int changed = count(items, Outcome.CHANGED);
        int unchanged = count(items, Outcome.UNCHANGED);
        return new BulkResultView(
                changed, unchanged, items.size() - changed - unchanged, waiting, items, revision, Optional.empty());
    }

    private static int count(List<Item> items, Outcome outcome) {
        return (int) items.stream().filter(item -> item.outcome() == outcome).count();
    }
}
