package dev.covey.master.guests.backups;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.placement.LostServers;
import dev.covey.master.guests.placement.ObservedCopies;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.operations.DueOperation;
import dev.covey.master.platform.operations.OperationHistory;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.master.platform.operations.RecurringOperation;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Starts a {@link LostDataJob} after a restore of the cluster, and again for as long as something is missing. */
public final class LostDataRestores implements RecurringOperation {
    private static final Duration SHORTEST_PAUSE = Duration.ofMinutes(1);
    private static final Duration LONGEST_PAUSE = Duration.ofDays(1);

    @Override
    public String name() {
        return "lost-data";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(CoreKinds.NODE),
                Key.statusPrefix(CoreKinds.NODE),
                ObservedNode.PREFIX,
                ObservedCopies.PREFIX);
    }

    /** Returns whether the first attempt is still to come, or any is running. */
    static boolean isUnderWay(Resources resources) {
        return LostServers.of(resources.view())
                .filter(lost -> repositories(resources, lost).findAny().isPresent())
                .filter(lost -> OperationHistory.unfinished(resources, LostDataJob.TYPE)
                                .isPresent()
                        || (!lost.hasImages() && history(resources).newest().isEmpty()))
                .isPresent();
    }

    static Stream<BackupRepository> repositories(Resources resources, LostServers lost) {
        return lost.repositories().stream()
                .flatMap(id -> resources.get(GuestKinds.REPOSITORY, id).stream())
                .map(BackupRepository::of);
    }

    private static OperationHistory history(Resources resources) {
        return OperationHistory.of(
                resources,
                each -> each.spec().type().equals(LostDataJob.TYPE)
                        && parameters(each).incarnation() == resources.view().incarnation());
    }

    private static LostDataJob.Parameters parameters(Resource<OperationSpec, OperationStatus> operation) {
        return OperationParameters.of(operation.spec(), LostDataJob.Parameters.class);
    }

    @Override
    public Optional<Run> next(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        return LostServers.of(resources.view())
                .filter(_ ->
                        OperationHistory.unfinished(resources, LostDataJob.TYPE).isEmpty())
                .flatMap(lost -> next(resources, lost));
    }

    /** The pause between attempts that can get no further grows with the time since the restore. */
    private static Optional<Run> next(Resources resources, LostServers lost) {
        List<String> missing =
                LostGuest.all(resources).stream().map(LostGuest::id).toList();
        Optional<BackupRepository> repository = repositories(resources, lost).findFirst();
        if (repository.isEmpty() || (lost.hasImages() && missing.isEmpty())) {
            return Optional.empty();
        }
        WorkerInventory workers = new WorkerInventory(resources, _ -> false);
        List<String> offers = resources.stream(CoreKinds.NODE)
                .filter(node -> workers.isOpen(node.id()))
                .map(node -> "%s %d %s"
                        .formatted(
                                node.id(),
                                node.meta().generation(),
                                ObservedNode.of(resources.view(), node.id())
                                        .machines()
                                        .isPresent()))
                .toList();
        String situation = Sha256Digests.hex(missing + " " + offers).substring(0, 16);

        OperationHistory history = history(resources);
        Instant due = history.newest()
                .filter(last -> parameters(last).situation().equals(situation))
                .map(last -> last.meta().createdAt())
                .map(last -> last.plusSeconds(Math.clamp(
                        Duration.between(lost.notBefore(), last).toSeconds() / 2,
                        SHORTEST_PAUSE.toSeconds(),
                        LONGEST_PAUSE.toSeconds())))
                .orElse(lost.notBefore());
        String name = repository.get().name();
        var operation = new DueOperation(
                LostDataJob.TYPE, name, new LostDataJob.Parameters(name, lost.incarnation(), situation));
        return Optional.of(new Run(due, operation, lost.incarnation() + " " + history.before()));
    }
}
