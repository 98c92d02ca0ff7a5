package dev.covey.master.platform.command;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.TokenScope;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Holds a planned command to the scope of its caller's token. The router knows only the endpoint, but an update may
 * create resources, as a CSV import does. So each resource that a plan creates or deletes needs that verb.
 */
final class ScopeGuard {

    /** Covey writes these itself, as records or parts of other work. */
    private static final Set<Kind> UNSCOPED =
            EnumSet.of(Kind.EVENT, Kind.AUDIT, Kind.OPERATION, Kind.SESSION, Kind.LOAD_BALANCER, Kind.SEGMENT);

    /** The resources that come and go with another, such as a virtual machine's root volume. */
    private static final Map<Kind, Set<Kind>> PARTS = Map.of(
            Kind.INSTANCE, EnumSet.of(Kind.VOLUME, Kind.DOMAIN),
            Kind.CLUSTER, EnumSet.of(Kind.INSTANCE, Kind.DOMAIN),
            Kind.NODE, EnumSet.of(Kind.INBOUND));

    private ScopeGuard() {}

    /** Throws a forbidden problem for the first change that the actor's scope does not cover. */
    static void check(CommandActor actor, Command command, StoreView before, List<RowMutation> changes) {
        if (actor.scope().equals(TokenScope.ALL)) {
            return;
        }
        for (RowMutation change : changes) {
            Optional<Kind> kind = Key.ofSpecRow(change.key()).map(Key::kind).filter(each -> !UNSCOPED.contains(each));
            boolean deletes = change instanceof RowMutation.Delete;
            if (kind.isPresent() && deletes == before.get(change.key()).isPresent()) {
                boolean isPart = PARTS.getOrDefault(command.kind(), Set.of()).contains(kind.get());
                actor.require(
                        deletes ? TokenScope.Verb.DELETE : TokenScope.Verb.CREATE,
                        (isPart ? command.kind() : kind.get()).plural());
            }
        }
    }
}
