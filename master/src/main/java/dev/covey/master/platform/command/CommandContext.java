package dev.covey.master.platform.command;

import dev.covey.master.platform.capacity.CapacityGuard;
import dev.covey.master.platform.claims.ClaimGuard;
import dev.covey.master.platform.version.FeatureGuard;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.AuditSpec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.PlanningScope;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;

/**
 * Everything a command may read while it is planned: resources, time, an id source and the caller.
 *
 * @param resources at one revision
 * @param now cluster time
 */
public record CommandContext(
        Resources resources, Instant now, IdGenerator ids, CommandActor actor, DataLossGuard dataLoss) {
    /** Creates a context in which no change needs a confirmation. */
    public CommandContext(Resources resources, Instant now, IdGenerator ids, CommandActor actor) {
        this(resources, now, ids, actor, DataLossGuard.NONE);
    }

    /** Returns a new transaction builder on this context's view. */
    public TransactionBuilder newTransaction() {
        return new TransactionBuilder(resources.view());
    }

    /** Returns a copy that reads other resources. */
    public CommandContext with(Resources other) {
        return new CommandContext(other, now, ids, actor, dataLoss);
    }

    /**
     * Plans a command. Refuses it if it needs a higher feature level, exceeds its token's scope, takes a name, a port
     * or an address that is in use, does not fit into the store, or destroys data without a confirmation.
     */
    public CommandPlan plan(Command command) {
        if (command.isRepair()) {
            return command.plan(this);
        }
        PlanningScope scope = new PlanningScope(resources);
        CommandPlan plan = scope.plan(
                scoped -> with(scoped).planPart(command), made -> made.builder().changes());
        FeatureGuard.check(resources.view(), plan.builder().changes());
        ScopeGuard.check(actor, command, resources.view(), plan.builder().changes());
        ClaimGuard.check(resources, plan.builder(), actor.permission());
        // Some deletions first mark what they delete.
        if (command.verb().equals("delete")) {
            scope.checkDeletion(command.kind());
        } else {
            CapacityGuard.check(resources.view(), plan.builder().changes(), command.isEssential());
        }
        dataLoss.check(resources, plan.builder().changes());
        return plan;
    }

    /** Plans a part of another command, whose result is checked against the store's capacity as a whole. */
    public CommandPlan planPart(Command command) {
        CommandPlan plan = command.plan(this);
        plan.builder().claimedNames().forEach(name -> checkName(name.kind(), name.name()));
        return plan;
    }

    /** The store would report a taken name only as a conflict. */
    private void checkName(Kind kind, String name) {
        if (resources.view().get(Key.nameRow(kind, name)).isPresent()) {
            throw new ProblemException(new Problem.AlreadyExists(kind, name));
        }
        // Ids are looked up first, so commands with this name would act on the other resource.
        if (resources.view().get(new Key(kind, name).specRow()).isPresent()) {
            throw CommandPreconditions.conflict(
                    "name_is_an_id",
                    "'%s' is the id of an existing %s. Choose another name.".formatted(name, kind.word()));
        }
    }

    /** Adds the audit entry of a command to its plan. */
    public void audit(Command command, CommandPlan plan) {
        plan.builder()
                .audit(
                        TimeOrderedIds.id(now, ids) + AuditSpec.idSuffix(source(), command.action()),
                        now,
                        new AuditSpec(
                                actor.name(), command.action(), plan.subject().toString(), plan.detail()));
    }

    /** A token's holder can choose what follows "for" in its name, and an administrator can create tokens. */
    private String source() {
        return actor.owner().isEmpty() ? actor.name().split(" for ", 2)[0] : actor.owner();
    }

    /** Returns the metadata for a new resource. */
    public ResourceMeta newMeta(String name) {
        return ResourceMeta.first(ids.id(), name, now);
    }
}
