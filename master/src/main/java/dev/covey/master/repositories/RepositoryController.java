package dev.covey.master.repositories;

import dev.covey.master.platform.operations.DueOperation;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Starts the scheduled backups of instances, and the checks of their repositories. Keyed by the repository's name. */
public final class RepositoryController implements Controller {
    /** The parameter that marks an operation as scheduled. */
    static final String SCHEDULED = "scheduled";

    @Override
    public String name() {
        return "instance-backups";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(BackupRepository.PREFIX, Key.statusPrefix(Kind.OPERATION));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.creation(Kind.OPERATION));
    }

    @Override
    public Collection<String> keys(StoreView view) {
        return view.list(BackupRepository.PREFIX).stream().map(StoreRow::id).toList();
    }

    @Override
    public Collection<String> touched(RowChange change, StoreView view) {
        return keys(view);
    }

    @Override
    public ReconcilePlan reconcile(String name, ReconcileContext context) {
        Resources resources = new Resources(context.untrackedView());
        Optional<BackupRepository> repository = BackupRepository.of(context.view(), name)
                .filter(found -> found.unfinished(resources, _ -> true).isEmpty());
        Optional<NextRun> next = repository.flatMap(found -> nextRun(found, resources));
        if (next.isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        Instant at = next.get().at();
        if (at.isAfter(context.time())) {
            return ReconcilePlan.later(Duration.between(context.time(), at).plusMillis(1));
        }
        RepositoryJob.Action action = next.get().action();
        String cause = "%s %s %s"
                .formatted(
                        name,
                        at,
                        repository.orElseThrow().scheduled(resources, action).before());
        return ReconcilePlan.of(
                new DueOperation(action.type, name, Map.of(BackupRepository.PARAMETER, name, SCHEDULED, "true"))
                        .begin(context, cause),
                action.type + " is due");
    }

    private record NextRun(RepositoryJob.Action action, Instant at) {}

    /** If both are due at the same time, the backup goes first. */
    private static Optional<NextRun> nextRun(BackupRepository repository, Resources resources) {
        return Stream.of(RepositoryJob.Action.SAVE, RepositoryJob.Action.VERIFY)
                .flatMap(action -> repository.next(resources, action).map(at -> new NextRun(action, at)).stream())
                .min(Comparator.comparing(NextRun::at).thenComparing(NextRun::action));
    }
}
