package dev.covey.master.repositories;

import dev.covey.master.archives.ArchiveTransfer;
import dev.covey.master.instances.NodeRequestBroker;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.OperationHistory;
import dev.covey.model.BackupSchedule;
import dev.covey.model.InstanceStatus;
import dev.covey.model.NodeStatus;
import dev.covey.model.OperationSpec;
import dev.covey.model.OperationStatus;
import dev.covey.model.Resource;
import dev.covey.model.SealedSecret;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.RepositoryAccess;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.StoredBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A place for backups of instances, in the row {@code backup-repository/NAME}.
 *
 * @param to a directory or {@code s3://BUCKET/PREFIX}
 * @param node id of the only worker that uses it; empty if every worker can
 * @param since when the schedule was last changed
 */
record BackupRepository(
        String name,
        String to,
        String node,
        SealedSecret passphrase,
        Optional<BackupSchedule.BucketAccess> bucket,
        RepositorySchedule schedule,
        Instant since) {
    static final String PREFIX = "backup-repository/";

    /** The parameter of operations that names their repository. */
    static final String PARAMETER = "repository";

    static List<BackupRepository> all(StoreView view) {
        return view.list(PREFIX).stream()
                .map(row -> Json.read(row.value(), BackupRepository.class))
                .toList();
    }

    static Optional<BackupRepository> of(StoreView view, String name) {
        return view.get(PREFIX + name).map(row -> Json.read(row.value(), BackupRepository.class));
    }

    static BackupRepository find(Resources resources, String name) {
        return of(resources.view(), name)
                .orElseThrow(
                        () ->
                                CommandPreconditions.conflict(
                                        "no_repository",
                                        "There is no backup repository '%s'.".formatted(name)));
    }

    BackupRepository with(RepositorySchedule other, Instant now) {
        return new BackupRepository(name, to, node, passphrase, bucket, other, now);
    }

    /** Returns what a worker needs to open it, with the secrets. */
    RepositoryAccess access(StoreSealer seals) {
        RepositoryAccess.Builder access =
                RepositoryAccess.newBuilder()
                        .setLocation(to)
                        .setPassphrase(seals.open(PREFIX + name, passphrase));
        bucket.ifPresent(
                s3 ->
                        access.setLocation(
                                        "s3:%s/%s"
                                                .formatted(
                                                        s3.endpoint().replaceFirst("/$", ""),
                                                        to.substring(
                                                                BackupSchedule.BUCKET.length())))
                                .setRegion(s3.region())
                                .setAccessKey(s3.accessKey())
                                .setSecretKey(seals.open(PREFIX + name, s3.secretKey())));
        return access.build();
    }

    /** Returns the request for an action on it. */
    NodeRequest.Builder request(RepositoryRequest.Builder action, StoreSealer seals) {
        return NodeRequest.newBuilder().setRepository(action.setRepository(access(seals)));
    }

    /**
     * Returns the id of a worker that can open it: a ready one, and one with instances if possible.
     */
    String worker(Resources resources) {
        Set<String> busy =
                resources.list(Type.WORKER_INSTANCE).stream()
                        .flatMap(instance -> instance.status().stream())
                        .map(InstanceStatus::node)
                        .collect(Collectors.toSet());
        return resources.list(Type.NODE).stream()
                .filter(each -> each.spec().worker() && (node.isEmpty() || each.id().equals(node)))
                .filter(
                        each ->
                                each.status()
                                        .filter(status -> status.state() == NodeStatus.State.READY)
                                        .isPresent())
                .map(Resource::id)
                .max(Comparator.comparing(busy::contains))
                .orElseThrow(
                        () ->
                                CommandPreconditions.conflict(
                                        "no_worker",
                                        "No worker that can open '%s' is ready.".formatted(name)));
    }

    /** Asks a worker for the backups, newest first. */
    List<StoredBackup> backups(Resources resources, NodeRequestBroker broker, StoreSealer seals) {
        try (var answer =
                broker.ask(
                        worker(resources),
                        request(RepositoryRequest.newBuilder().setList(true), seals))) {
            return answer.first().getArchive().getBackupsList();
        }
    }

    /** Returns the source that reads one backup. */
    ArchiveTransfer.End source(String worker, String backup, StoreSealer seals) {
        return new ArchiveTransfer.End(
                worker,
                ArchiveRequest.newBuilder()
                        .setBackup(
                                ArchiveRequest.BackupSource.newBuilder()
                                        .setRepository(access(seals))
                                        .setId(backup))
                        .build());
    }

    /** Returns its operations of the types that match. */
    OperationHistory history(
            Resources resources, Predicate<Resource<OperationSpec, OperationStatus>> wanted) {
        return OperationHistory.of(
                resources,
                each -> name.equals(each.spec().parameters().get(PARAMETER)) && wanted.test(each));
    }

    /** Returns the operation that is using it. restic deletes and checks only while it is alone. */
    Optional<Resource<OperationSpec, OperationStatus>> unfinished(
            Resources resources, Predicate<String> types) {
        return history(
                        resources,
                        each ->
                                types.test(each.spec().type())
                                        && each.status()
                                                .filter(
                                                        status ->
                                                                status.attempt()
                                                                                == each.spec()
                                                                                        .attempt()
                                                                        && status.state().ended())
                                                .isEmpty())
                .newest();
    }

    /** Returns the history of its scheduled backups. */
    OperationHistory scheduled(Resources resources) {
        return history(
                resources,
                each -> each.spec().parameters().containsKey(RepositoryController.SCHEDULED));
    }

    /** Returns when the next scheduled backup starts. A failed one is repeated after an hour. */
    Optional<Instant> next(Resources resources) {
        OperationHistory history = scheduled(resources);
        Instant due =
                history.newest()
                        .filter(
                                last ->
                                        last.status()
                                                .filter(
                                                        status ->
                                                                status.state()
                                                                        == OperationStatus.State
                                                                                .SUCCEEDED)
                                                .isPresent())
                        .map(
                                last ->
                                        last.meta()
                                                .createdAt()
                                                .plus(Duration.ofHours(schedule.everyHours())))
                        .orElse(since);
        return history.next(since, due, Duration.ofHours(1)).filter(_ -> schedule.everyHours() > 0);
    }
}
