package dev.covey.dist.node;

import dev.covey.dist.contact.KnownMasters;
import dev.covey.dist.contact.Parted;
import dev.covey.dist.contact.Reach;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Type;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.Resources;
import dev.covey.store.EtcdStore;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Polls the other masters to detect a recovery that has excluded this one. Masters that were left
 * outside and come back together have a majority of what they know, so nobody else would tell them.
 */
final class EpochWatch implements Runnable {

    private static final Duration LOOK = Duration.ofSeconds(10);

    private final Surroundings around;
    private final EtcdStore store;
    private final Consumer<Problem> end;

    private EpochWatch(Surroundings around, EtcdStore store, Consumer<Problem> end) {
        this.around = around;
        this.store = store;
        this.end = end;
    }

    /** Checks now and then periodically until the node stops. */
    static void start(Surroundings around, EtcdStore store, Consumer<Problem> end) {
        around.tasks().every(LOOK, new EpochWatch(around, store, end));
    }

    /** The only voter needs nobody to accept writes, so it asks its learners before it serves. */
    static void checkBeforeServing(Surroundings around, EtcdStore store) {
        QuorumView group = store.quorum().view();
        if (group.members().size() > 1 && group.without(group.self()).voters().isEmpty()) {
            new EpochWatch(
                            around,
                            store,
                            why -> {
                                throw new ProblemException(why);
                            })
                    .run();
        }
    }

    @Override
    public void run() {
        new Parted(around.directory(), around.clock())
                .look(around.node().nodeId())
                .filter(parting -> parting.incarnation() > store.view().incarnation())
                .ifPresent(this::tell);
    }

    private void tell(Reach.Parting parting) {
        end.accept(
                new Problem.Forbidden(
                        "left_outside", words(parting, survivor(parting.survivor()))));
    }

    private static String words(Reach.Parting parting, String survivor) {
        return ("Expected to be a member of this cluster, but a recovery on master %s began epoch"
                        + " %d at %s without this one. Nothing here was changed. 'covey quorum"
                        + " diverged' lists the changes that only this master has; then run 'covey"
                        + " leave --yes' and join again.")
                .formatted(
                        survivor,
                        parting.incarnation(),
                        parting.at().truncatedTo(ChronoUnit.SECONDS));
    }

    /** Returns the survivor's name, or its address if the database is not loaded yet. */
    private String survivor(String node) {
        return new Resources(store.view())
                .get(Type.NODE, node)
                .map(known -> "'" + known.name() + "'")
                .or(() -> address(node))
                .orElse(node);
    }

    private Optional<String> address(String node) {
        return new KnownMasters(around.directory(), around.clock())
                .all().stream()
                        .filter(master -> master.id().equals(node))
                        .map(master -> master.https().host())
                        .findFirst();
    }
}
