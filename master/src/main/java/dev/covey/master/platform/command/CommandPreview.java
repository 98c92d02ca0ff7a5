package dev.covey.master.platform.command;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.PreparedTransaction;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The outcome of a command that was planned and checked, but not committed.
 *
 * @param after a copy of the store with the command applied, which nobody else sees
 * @param resources the resources whose specifications the command writes or deletes
 * @param effects the consequences that the command names, or its audit line if nothing else shows what it changes
 * @param destroys sentences about the data that it destroys
 */
public record CommandPreview(
        Resources before, Resources after, List<Key> resources, List<String> effects, List<String> destroys) {

    /** The kinds whose resources record a change, and are not part of it. */
    public static final Set<Kind> BOOKKEEPING = Set.of(CoreKinds.AUDIT, CoreKinds.EVENT, CoreKinds.SESSION);

    /** Plans a command and applies it to a copy. Throws the refusals that a real run would. */
    public static CommandPreview of(Command command, CommandContext context) {
        StoreView view = context.resources().view();
        CommandPlan plan = context.plan(command);
        List<RowMutation> changes = plan.builder().changes();
        // The shared cache must not learn rows of a revision that never exists.
        Resources after = new Resources(
                new KeySpaceView(view.keys().apply(PreparedTransaction.writes(view.keys(), changes))),
                new ResourceCache());
        List<String> effects = new ArrayList<>();
        List<Key> resources = changes.stream()
                .flatMap(change -> KindCatalog.keyOfSpecRow(change.key()).stream())
                .toList();
        if (!changes.isEmpty()
                && plan.effects().isEmpty()
                && resources.stream().allMatch(key -> BOOKKEEPING.contains(key.kind()))) {
            effects.add(command.action() + (plan.detail().isEmpty() ? "" : ": " + plan.detail()));
        }
        effects.addAll(plan.effects());
        if (!plan.last()) {
            effects.add("This is the first of several transactions.");
        }
        return new CommandPreview(
                context.resources(),
                after,
                resources,
                effects,
                context.dataLoss().losses(context.resources(), changes));
    }
}
