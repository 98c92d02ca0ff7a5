package dev.covey.master.platform.command;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Creates the context in which a command is planned and turns its plan into a transaction. */
record CommandTransactionFactory(InstantSource time, IdGenerator ids, ResourceCache cache) {

    private static final String NAMES = "n/";

    CommandContext newContext(StoreView view, CommandActor actor) {
        return new CommandContext(new Resources(view, cache), time.instant(), ids, actor);
    }

    /** Rejects names that are taken. The store detects all other conflicts. */
    static void checkNames(StoreView view, TransactionBuilder builder) {
        for (CommitCondition condition : builder.conditions()) {
            if (condition instanceof CommitCondition.RowAt(String key, long at) && at == 0 && key.startsWith(NAMES)) {
                String[] parts = key.substring(NAMES.length()).split("/", 2);
                checkName(view, kind(parts[0]), parts[1]);
            }
        }
    }

    private static void checkName(StoreView view, Kind kind, String name) {
        if (view.get(Key.nameRow(kind, name)).isPresent()) {
            throw new ProblemException(new Problem.AlreadyExists(kind, name));
        }
        // Ids are looked up first, so commands with this name would act on the other resource.
        if (view.get(new Key(kind, name).specRow()).isPresent()) {
            throw CommandPreconditions.conflict(
                    "name_is_an_id",
                    "'%s' is the id of an existing %s. Choose another name.".formatted(name, kind.word()));
        }
    }

    private static Kind kind(String word) {
        return Arrays.stream(Kind.values())
                .filter(k -> k.word().equals(word))
                .findFirst()
                .orElseThrow();
    }

    /** Builds the transaction, adding the audit entry and the cluster time. */
    StoreTransaction transaction(CommandContext context, Command command, CommandPlan plan) {
        TransactionBuilder builder = plan.builder();
        String actor = context.actor().name();
        if (command.isAudited()) {
            context.audit(command, plan);
        }
        List<RowMutation> changes = new ArrayList<>(builder.changes());
        changes.add(ClusterTime.row(context.now()));
        return StoreTransaction.of(builder.conditions(), changes, actor, command.action());
    }
}
