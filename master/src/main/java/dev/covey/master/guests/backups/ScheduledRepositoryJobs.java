package dev.covey.master.guests.backups;

import dev.covey.master.platform.operations.DueOperation;
import dev.covey.master.platform.operations.RecurringOperation;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Schedules backups of instances, and checks of their repositories. Keyed by the repository's name. */
public final class ScheduledRepositoryJobs implements RecurringOperation {

    @Override
    public String name() {
        return "instance-backups";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(GuestKinds.REPOSITORY), Key.statusPrefix(CoreKinds.NODE));
    }

    @Override
    public Collection<String> keys(StoreView view) {
        return view.list(Key.specPrefix(GuestKinds.REPOSITORY)).stream()
                .map(StoreRow::id)
                .toList();
    }

    @Override
    public Optional<Run> next(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        return context.resources()
                .get(GuestKinds.REPOSITORY, key)
                .map(BackupRepository::of)
                .filter(_ -> resources.stream(CoreKinds.NODE).noneMatch(ScheduledRepositoryJobs::isRestartingWorker))
                .filter(repository ->
                        repository.unfinished(resources, _ -> true).isEmpty())
                // If both are due at the same time, the backup goes first.
                .flatMap(repository -> Stream.of(RepositoryJob.Action.SAVE, RepositoryJob.Action.VERIFY)
                        .flatMap(action -> run(repository, action, resources).stream())
                        .reduce((save, verify) -> verify.at().isBefore(save.at()) ? verify : save));
    }

    /** A run would fail without the worker of the repository or of an instance, so it waits for the restart to end. */
    static boolean isRestartingWorker(Resource<NodeSpec, NodeStatus> node) {
        return node.spec().serves(NodePurpose.INSTANCES)
                && node.status().flatMap(NodeStatus::absence).isPresent();
    }

    private static Optional<Run> run(BackupRepository repository, RepositoryJob.Action action, Resources resources) {
        String name = repository.name();
        var operation = new DueOperation(
                action.type, name, new RepositoryJob.Parameters(name, List.of(), Optional.empty(), true));
        return repository.next(resources, action).map(at -> {
            String cause = "%s %s %s"
                    .formatted(name, at, repository.scheduled(resources, action).before());
            return new Run(at, operation, cause);
        });
    }
}
