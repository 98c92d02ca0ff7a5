package dev.covey.master.platform.command;

import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.PendingChanges;
import dev.covey.runtime.store.RequestId;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Commands that are committed in one transaction (group commit). Each command is planned on the result of the commands
 * before it. Only counter rows may be written twice, so every version of a resource has a revision of its own. For one
 * thread at a time.
 */
final class GroupCommit {

    /** Only a single command may be larger than these. */
    private static final int MAX_ROWS = StoreTransaction.MAX_CHANGES / 2;

    private static final int MAX_BYTES = StoreTransaction.MAX_BYTES / 4;

    private final StoreView view;
    private final PendingChanges pending;
    private final Resources resources;
    private final Instant now;
    private final IdGenerator ids;
    private final Map<CommandAttempt, CommandPlan> plans = new LinkedHashMap<>();
    private final Set<List<String>> requests = new HashSet<>();
    private long bytes;

    GroupCommit(StoreView view, ResourceCache cache, Instant now, IdGenerator ids) {
        this.view = view;
        this.pending = new PendingChanges(view);
        this.resources = new Resources(pending, cache);
        this.now = now;
        this.ids = ids;
    }

    /**
     * Plans a command, which then is part of the group, has ended, or must be offered to a later group.
     *
     * @return whether the group has room for more
     */
    boolean offer(CommandAttempt attempt) {
        if (attempt.isAlone() && !isEmpty()) {
            return false;
        }
        if (attempt.endIfRepeated(view)) {
            return true;
        }
        try {
            CommandContext context = new CommandContext(resources, now, ids, attempt.actor, attempt.dataLoss);
            CommandPlan plan = context.plan(attempt.command);
            if (!plan.builder().isEmpty()) {
                if (attempt.command.isAudited()) {
                    context.audit(attempt.command, plan);
                }
                return add(attempt, plan) && !attempt.isAlone();
            }
            return !attempt.isVerdictFinal(pending.changes().isEmpty()) || acceptUnchanged(attempt, plan);
        } catch (RuntimeException refusal) {
            if (attempt.isVerdictFinal(pending.changes().isEmpty())) {
                attempt.fail(refusal);
            }
            return true;
        }
    }

    /** Of a remote request that changes nothing, only the id is committed. */
    private boolean acceptUnchanged(CommandAttempt attempt, CommandPlan plan) {
        if (attempt.isRemote()) {
            return add(attempt, CommandPlan.of(plan.builder(), plan.subject(), plan.detail())) && !attempt.isAlone();
        }
        attempt.result.complete(
                new CommandResult(Optional.of(plan.subject()), view.revision(), Optional.empty(), false));
        return true;
    }

    private boolean add(CommandAttempt attempt, CommandPlan plan) {
        var conditions = plan.builder().conditions();
        List<RowMutation> changes = plan.builder().changes();
        RequestId id = attempt.requestId(view);
        bytes += changes.stream().mapToLong(RowMutation::size).sum();
        boolean fits = requests.add(List.of(id.caller(), id.id()))
                && bytes <= MAX_BYTES
                && pending.changes().size() + changes.size() <= MAX_ROWS
                && pending.conditions().size() + conditions.size() <= MAX_ROWS
                && changes.stream().noneMatch(this::overwrites)
                && pending.allows(conditions);
        if (fits || isEmpty()) {
            pending.add(conditions, changes);
            plans.put(attempt, plan);
        }
        return fits;
    }

    private boolean overwrites(RowMutation change) {
        return pending.writes(change.key()) && !change.key().startsWith(TransactionBuilder.COUNTERS);
    }

    boolean isEmpty() {
        return plans.isEmpty();
    }

    boolean contains(CommandAttempt attempt) {
        return plans.containsKey(attempt);
    }

    /** Returns the transaction of a group that is not empty, with the request ids and the cluster time. */
    StoreTransaction transaction() {
        List<RowMutation> changes = new ArrayList<>(pending.changes());
        changes.add(ClusterTime.row(now));
        Map<RequestId, String> subjects = new LinkedHashMap<>();
        plans.forEach((attempt, plan) -> {
            if (plan.last()) {
                subjects.put(attempt.requestId(view), plan.subject().toString());
            }
        });
        CommandAttempt first = plans.keySet().iterator().next();
        String reason = first.command.action() + (plans.size() == 1 ? "" : " and " + (plans.size() - 1) + " more");
        return new StoreTransaction(
                List.copyOf(pending.conditions()), changes, null, subjects, first.actor.name(), reason);
    }

    /** Tells each command the outcome of the transaction. */
    void conclude(CommitOutcome outcome) {
        plans.forEach((attempt, plan) -> attempt.conclude(plan, outcome, plans.size() > 1));
    }
}
