package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.PendingChanges;
import dev.covey.runtime.store.RowMutation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Enforces the references that kinds declare with {@link ResourceKind#refersTo}: what a resource refers to exists, and
 * cannot be deleted. Thread-safe.
 *
 * @param kinds all declarations; a live view, because kinds are declared one after another
 */
record KindReferences(Collection<ResourceKind<?, ?>> kinds) {

    /** For a declaration that is used without the API, and so knows no other kind. */
    static final KindReferences NONE = new KindReferences(List.of());

    /** Returns a deletion that is refused while other resources refer to its target. */
    Command unlessInUse(Command deletion, Function<Resources, Resource<?, ?>> target) {
        return KindCommand.like(deletion, context -> {
            Resource<?, ?> old = target.apply(context.resources());
            List<ResourceKind<?, ?>> referring =
                    kinds.stream().filter(kind -> kind.mayReferTo(old.kind())).toList();
            List<Resource<?, ?>> all = referring.stream()
                    .<Resource<?, ?>>flatMap(kind -> kind.referringTo(old.key(), context.resources()))
                    .toList();
            List<String> users = all.stream()
                    .filter(user -> !user.spec().inTrash())
                    .map(Resource::name)
                    .sorted()
                    .toList();
            if (!users.isEmpty()) {
                String more = users.size() == 1 ? "" : " and %d more".formatted(users.size() - 1);
                throw CommandPreconditions.conflict(
                        "in_use",
                        "'%s' is in use by '%s'%s. Change or delete them first."
                                .formatted(old.name(), users.getFirst(), more));
            }
            if (!all.isEmpty()) {
                throw CommandPreconditions.conflict(
                        "in_use",
                        "'%s' has a %s that is in the trash. See 'covey trash list', and empty it first."
                                .formatted(old.name(), all.getFirst().noun()));
            }
            CommandPlan plan = deletion.plan(context);
            referring.forEach(kind -> plan.builder().expectUnchanged(Key.specPrefix(kind.kind())));
            return plan;
        });
    }

    /** Returns a write that is committed only if the targets of the references that it adds still exist. */
    Command requiringTargets(Command write) {
        return KindCommand.like(write, context -> {
            CommandPlan plan = write.plan(context);
            for (Key key : added(context.resources(), plan.builder().changes())) {
                Resource<?, ?> target = context.resources().require(key.kind().type(), key.id());
                plan.builder().expect(key.specRow(), target.revision());
            }
            return plan;
        });
    }

    private List<Key> added(Resources before, List<RowMutation> changes) {
        PendingChanges pending = new PendingChanges(before.view());
        pending.add(List.of(), changes);
        Resources after = before.at(pending);
        List<Key> added = new ArrayList<>();
        for (RowMutation change : changes) {
            if (!change.key().startsWith(Key.SPECS)) {
                continue;
            }
            for (ResourceKind<?, ?> kind : kinds) {
                String prefix = Key.specPrefix(kind.kind());
                if (change.key().startsWith(prefix)) {
                    String id = change.key().substring(prefix.length());
                    List<Key> old = kind.references(id, before);
                    kind.references(id, after).stream()
                            .filter(Predicate.not(old::contains))
                            .forEach(added::add);
                }
            }
        }
        return added;
    }
}
