package dev.covey.node.member;

import dev.covey.model.Epoch;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.node.contact.ExclusionCheck;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.contact.ReplicaPosition;
import dev.covey.node.context.NodeContext;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.Resources;
import dev.covey.store.EtcdStore;
import dev.covey.wire.RefusalCodes;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Polls the other masters to detect a recovery that has excluded this one. Excluded masters that come back together can
 * form a majority of the old membership. Without this check, they would never learn of the recovery.
 */
public final class EpochWatch implements Runnable {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private final NodeContext context;
    private final EtcdStore store;
    private final Consumer<Problem> end;

    private EpochWatch(NodeContext context, EtcdStore store, Consumer<Problem> end) {
        this.context = context;
        this.store = store;
        this.end = end;
    }

    /** Checks now and then periodically until the node stops. */
    public static void start(NodeContext context, EtcdStore store, Consumer<Problem> end) {
        context.tasks().every(POLL_INTERVAL, new EpochWatch(context, store, end));
    }

    /** The only voter needs nobody to accept writes, so it asks its learners before it serves. */
    static void checkBeforeServing(NodeContext context, EtcdStore store) {
        QuorumView group = store.quorum().view();
        if (group.members().size() > 1 && group.without(group.self()).voters().isEmpty()) {
            new EpochWatch(context, store, why -> {
                        throw new ProblemException(why);
                    })
                    .run();
        }
    }

    @Override
    public void run() {
        new ExclusionCheck(context.directory(), context.clock())
                .check(context.node().nodeId())
                .filter(recovery -> recovery.incarnation() > store.view().incarnation())
                .ifPresent(this::reportExclusion);
    }

    private void reportExclusion(ReplicaPosition.ForcedRecovery recovery) {
        end.accept(new Problem.Forbidden(RefusalCodes.LEFT_OUTSIDE, words(recovery, survivor(recovery.survivor()))));
    }

    private static String words(ReplicaPosition.ForcedRecovery recovery, String survivor) {
        return ("This master is no longer a member of the cluster: a recovery on master %s began epoch %s at %s"
                        + " without it. Nothing here was changed. 'covey quorum diverged' lists the changes that only this"
                        + " master has; then run 'covey leave --yes' and join again.")
                .formatted(
                        survivor,
                        Epoch.name(recovery.incarnation()),
                        recovery.at().truncatedTo(ChronoUnit.SECONDS));
    }

    /** Returns the survivor's name, or its address if the database is not loaded yet. */
    private String survivor(String node) {
        return new Resources(store.view())
                .get(CoreKinds.NODE, node)
                .map(known -> "'" + known.name() + "'")
                .or(() -> address(node))
                .orElse(node);
    }

    private Optional<String> address(String node) {
        return new KnownMasters(context.directory(), context.clock())
                .all().stream()
                        .filter(master -> master.id().equals(node))
                        .map(master -> master.https().host())
                        .findFirst();
    }
}
