package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.ArchiveTransfer;
import dev.covey.master.guests.placement.NewestCopy;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationHistory;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.master.platform.requests.JobRequest;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.RepositorySchedule;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.RepositoryAccess;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.StoredBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A repository for backups of instances and projects: how workers open it, and what its operations say about it. */
record BackupRepository(Key key, String name, RepositorySpec spec) {

    static BackupRepository of(Resource<RepositorySpec, NoStatus> resource) {
        return new BackupRepository(resource.key(), resource.name(), resource.spec());
    }

    /** Finds one by its name or id, or throws a not-found problem. */
    static BackupRepository find(Resources resources, String name) {
        return of(resources.find(GuestKinds.REPOSITORY, name));
    }

    /** Returns its spec with another schedule, whose names mean the instances that have them now. */
    RepositorySpec with(RepositorySchedule other, Resources resources, Instant now) {
        Map<String, String> ids = new TreeMap<>();
        other.instances()
                .forEach(each ->
                        resources.named(GuestKinds.INSTANCE, each).ifPresent(found -> ids.put(each, found.id())));
        return spec.scheduled(other, ids, now);
    }

    /**
     * Returns the instance that a name in the schedule means: the same as before, or after its deletion one that was
     * restored or created under that name.
     */
    Optional<Resource<WorkerInstanceSpec, InstanceStatus>> instance(Resources resources, String scheduledName) {
        return resources
                .get(GuestKinds.WORKER_INSTANCE, spec.instanceIds().getOrDefault(scheduledName, ""))
                .or(() -> resources.named(GuestKinds.WORKER_INSTANCE, scheduledName));
    }

    /** Returns the schedule with the names that its instances have now. */
    RepositorySchedule currentSchedule(Resources resources) {
        RepositorySchedule named = spec.schedule()
                .naming(each -> instance(resources, each).map(Resource::name).orElse(each));
        return spec.isOfCluster()
                ? named.withEveryHours(clusterSchedule(resources)
                        .map(BackupSchedule::everyHours)
                        .orElse(0))
                : named;
    }

    /** Returns the cluster's own schedule, if that saves to this repository. */
    Optional<BackupSchedule> clusterSchedule(Resources resources) {
        return ClusterRepositories.schedule(resources)
                .filter(_ -> ClusterRepositories.current(resources)
                        .anyMatch(each -> each.key().equals(key)));
    }

    /** Returns what a worker needs to open it, with the secrets. */
    RepositoryAccess access(StoreSealer seals) {
        RepositoryAccess.Builder access = RepositoryAccess.newBuilder()
                .setLocation(spec.to())
                .setPassphrase(seals.open(key.specRow(), spec.passphrase()));
        spec.bucket()
                .ifPresent(s3 -> access.setLocation("s3:%s/%s"
                                .formatted(
                                        s3.endpoint().replaceFirst("/$", ""),
                                        spec.to().substring(BackupSchedule.BUCKET.length())))
                        .setRegion(s3.region())
                        .setAccessKey(s3.accessKey())
                        .setSecretKey(seals.open(key.specRow(), s3.secretKey())));
        return access.build();
    }

    /** Returns the request for an action on it. */
    NodeRequest.Builder request(RepositoryRequest.Builder action, StoreSealer seals) {
        return NodeRequest.newBuilder().setRepository(action.setRepository(access(seals)));
    }

    /** Has a worker carry out an action, once in a job, and waits for its end. */
    void ask(JobContext job, RepositoryRequest.Builder action, BackupServices services) throws InterruptedException {
        String step = "%s %.8s".formatted(action.getActionCase(), key.id());
        String worker = services.steps().once(job, step + " worker", () -> worker(job.resources()));
        services.broker()
                .start(job, step, worker, request(action, services.seals()))
                .awaitEnd();
    }

    /** Returns the id of a worker that can open it: a ready one, and one with instances if possible. */
    String worker(Resources resources) {
        if (spec.isOfCluster()) {
            return ClusterRepositories.activeMaster(resources)
                    .orElseThrow(() -> CommandPreconditions.conflict("no_worker", "No master is active."));
        }
        Set<String> busy = resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .flatMap(instance -> instance.status().stream())
                .map(InstanceStatus::node)
                .collect(Collectors.toSet());
        return workers(resources)
                .map(Resource::id)
                .max(Comparator.comparing(busy::contains))
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_worker", "No worker that can open '%s' is ready.".formatted(name)));
    }

    /** Returns the ready workers that should be able to open it. */
    Stream<Resource<NodeSpec, NodeStatus>> workers(Resources resources) {
        return resources.list(CoreKinds.NODE).stream()
                .filter(each -> each.spec().serves(NodePurpose.INSTANCES)
                        && (spec.node().isEmpty() || each.id().equals(spec.node())))
                .filter(each -> each.status()
                        .filter(status -> status.state() == NodeStatus.State.READY)
                        .isPresent());
    }

    /** Asks a worker for the backups, newest first. */
    List<StoredBackup> backups(Resources resources, NodeRequestBroker broker, StoreSealer seals) {
        try (var answer = broker.ask(
                worker(resources), request(RepositoryRequest.newBuilder().setList(true), seals))) {
            return answer.first().getArchive().getBackupsList();
        }
    }

    /** The same for a job, which may wait for longer than a call of the API. */
    List<StoredBackup> backups(JobContext job, BackupServices services) throws InterruptedException {
        try (JobRequest list = services.broker()
                .start(
                        job,
                        "list " + services.clock().nanos(),
                        worker(job.resources()),
                        request(RepositoryRequest.newBuilder().setList(true), services.seals()))) {
            return list.next().getArchive().getBackupsList();
        }
    }

    /** Returns the source that reads one backup. */
    ArchiveTransfer.End source(String worker, String backup, StoreSealer seals) {
        return new ArchiveTransfer.End(
                worker,
                ArchiveRequest.newBuilder()
                        .setBackup(ArchiveRequest.BackupSource.newBuilder()
                                .setRepository(access(seals))
                                .setId(backup))
                        .build());
    }

    /** The same for a worker that gets the data, which reads it itself if it can. */
    ArchiveTransfer.End sourceNear(Resources resources, String node, String backup, StoreSealer seals) {
        return source(
                spec.node().isEmpty() && !NewestCopy.isGone(resources, node) ? node : worker(resources), backup, seals);
    }

    /** Returns its operations of the types that match. */
    OperationHistory history(Resources resources, Predicate<Resource<OperationSpec, OperationStatus>> wanted) {
        return OperationHistory.of(
                resources,
                each -> name.equals(each.spec().parameters().get(RepositorySpec.PARAMETER)) && wanted.test(each));
    }

    /** Returns the newest matching operation that is using it, or waits for it. */
    Optional<Resource<OperationSpec, OperationStatus>> unfinished(
            Resources resources, Predicate<Resource<OperationSpec, OperationStatus>> wanted) {
        return history(resources, each -> wanted.test(each) && isUnfinished(each))
                .newest();
    }

    static boolean isUnfinished(Resource<OperationSpec, OperationStatus> operation) {
        return operation
                .status()
                .filter(status -> status.attempt() == operation.spec().attempt()
                        && status.state().ended())
                .isEmpty();
    }

    /** Returns the history of its scheduled backups or checks. */
    OperationHistory scheduled(Resources resources, RepositoryJob.Action action) {
        return history(
                resources,
                each -> each.spec().type().equals(action.type)
                        && OperationParameters.of(each.spec(), RepositoryJob.Parameters.class)
                                .scheduled());
    }

    /** Returns why the latest backup or check failed; empty if it did not. */
    String error(Resources resources, RepositoryJob.Action action) {
        return history(resources, each -> each.spec().type().equals(action.type))
                .failure()
                .orElse("");
    }

    /**
     * Returns when the next scheduled backup or check starts. A failed backup is repeated after an hour, and a failed
     * check, which reads all data, after a day.
     */
    Optional<Instant> next(Resources resources, RepositoryJob.Action action) {
        boolean check = action == RepositoryJob.Action.VERIFY;
        if (!check && spec.isOfCluster()) {
            return Optional.empty(); // each backup of the cluster starts one
        }
        Duration interval = Duration.ofHours(
                check ? spec.schedule().verifyEveryHours() : spec.schedule().everyHours());
        OperationHistory history = scheduled(resources, action);
        Instant due = history.newest()
                .filter(BackupRepository::succeeded)
                .map(last -> last.meta().createdAt().plus(interval))
                .orElse(spec.isOfCluster() ? spec.since().plus(interval) : spec.since());
        return history.next(spec.since(), due, Duration.ofHours(check ? 24 : 1)).filter(_ -> interval.isPositive());
    }

    private static boolean succeeded(Resource<OperationSpec, OperationStatus> operation) {
        return operation
                .status()
                .filter(status -> status.state() == OperationStatus.State.SUCCEEDED)
                .isPresent();
    }
}
