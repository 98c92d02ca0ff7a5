package dev.covey.master.platform.command;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a planned command that exceeds the scope of its caller's token. The router checks only the endpoint, but an
 * update may also create resources, as a CSV import does. The scope must therefore allow creating each resource that
 * the plan creates, and deleting each resource that it deletes.
 */
final class ScopeGuard {

    private ScopeGuard() {}

    /** Throws a forbidden problem for the first change that the actor's scope does not cover. */
    static void check(CommandActor actor, Command command, StoreView before, List<RowMutation> changes) {
        if (actor.scope().equals(TokenScope.ALL)) {
            return;
        }
        for (RowMutation change : changes) {
            Optional<Kind> kind =
                    KindCatalog.keyOfSpecRow(change.key()).map(Key::kind).filter(ScopeGuard::isScoped);
            boolean deletes = change instanceof RowMutation.Delete;
            if (kind.isPresent() && deletes == before.get(change.key()).isPresent()) {
                boolean isPart = kind.get().isPartOf(command.kind());
                actor.require(
                        deletes ? TokenScope.Verb.DELETE : TokenScope.Verb.CREATE,
                        (isPart ? command.kind() : kind.get()).plural());
            }
        }
    }

    /** Covey itself writes operations and the unnamed kinds, as the consequence of other writes. */
    private static boolean isScoped(Kind kind) {
        return kind.named() && kind != CoreKinds.OPERATION;
    }
}
