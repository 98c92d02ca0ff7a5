package dev.covey.master.guests.backups;

import dev.covey.master.cluster.backups.BackupHistory;
import dev.covey.master.guests.archives.InstanceManifest;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.Destination;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.storage.RepositorySchedule;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.v1.RepositoryRequest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The REST endpoints that add, schedule and remove repositories for backups of instances. */
public record RepositoryEndpoints(
        CommandExecutor executor, KindEndpoints kinds, NodeRequestBroker broker, StoreSealer seals, IdGenerator ids) {
    static final String TAG = GuestKinds.REPOSITORY.plural();
    static final String ALL = ApiEndpoint.SELF + "/backup-repositories";
    static final String ONE = ALL + "/{repository}";

    private static final int MAX_REPOSITORIES = 32;
    private static final String UNFIT_PLACES = "/+(tmp|var/tmp|etc|dev|proc|sys|run)(/.*)?|.*/\\.\\.(/.*)?";

    /**
     * The request to add a repository. One that exists at this place is opened, not replaced.
     *
     * @param name Its name: up to 128 printable characters.
     * @param to A directory, or s3://BUCKET/PREFIX.
     * @param passphrase Encrypts the backups; at least 8 characters.
     * @param node The worker that has the directory, or through which the bucket is reached. No other worker gets the
     *     passphrase. Default: the only worker for instances.
     * @param shared Whether every worker for instances opens it, and so can read and delete all its backups. They must
     *     all have mounted a directory.
     * @param endpoint For a bucket: the URL of its service. Default: Amazon S3.
     * @param region For a bucket: its region.
     * @param accessKey For a bucket: the id of the access key.
     * @param secretKey For a bucket: the secret key.
     * @param labels Labels to set.
     */
    record AddRepositoryRequest(
            String name,
            @Destination String to,
            String passphrase,
            Optional<String> node,
            Optional<Boolean> shared,
            @Destination Optional<String> endpoint,
            Optional<String> region,
            Optional<String> accessKey,
            Optional<String> secretKey,
            Map<String, Optional<String>> labels) {

        AddRepositoryRequest {
            name = DisplayNames.normalized(name);
        }

        @Override
        public String toString() {
            return "AddRepositoryRequest[redacted]";
        }
    }

    /**
     * The request to change a schedule. Absent fields keep their value.
     *
     * @param everyHours 0 for on demand only.
     * @param verifyEveryHours Between checks, which read all data; 0 for on demand only.
     * @param instances Names or ids, with the projects that these belong to; empty for all instances and projects.
     * @param keepLast Keeps so many of each instance's and each project's newest backups.
     * @param keepHourly Keeps the last backup of so many hours that have one.
     * @param keepDaily Keeps the last backup of so many days that have one.
     * @param keepWeekly Keeps the last backup of so many weeks that have one.
     * @param keepMonthly Keeps the last backup of so many months that have one.
     * @param labels Labels to set; null removes one.
     */
    record ScheduleRepositoryRequest(
            Optional<Integer> everyHours,
            Optional<Integer> verifyEveryHours,
            Optional<List<String>> instances,
            Optional<Integer> keepLast,
            Optional<Integer> keepHourly,
            Optional<Integer> keepDaily,
            Optional<Integer> keepWeekly,
            Optional<Integer> keepMonthly,
            Map<String, Optional<String>> labels) {

        boolean setsSchedule() {
            return Stream.of(
                            everyHours,
                            verifyEveryHours,
                            instances,
                            keepLast,
                            keepHourly,
                            keepDaily,
                            keepWeekly,
                            keepMonthly)
                    .anyMatch(Optional::isPresent);
        }
    }

    /**
     * A repository for backups of instances.
     *
     * @param nodeName The only worker that uses it; empty if every worker does. It is active-master for a repository
     *     that the cluster's backup schedule has made.
     * @param secondary Whether commands use it only if they name it.
     * @param error Why the latest backup failed; empty if it did not.
     * @param verifyError Why the latest check failed; empty if it did not.
     */
    public record RepositoryView(
            @FlattenedFields ResourceHeader header,
            String to,
            String nodeName,
            RepositorySchedule schedule,
            @OmittedIfEmpty Optional<Instant> nextAt,
            boolean secondary,
            String error,
            String verifyError) {

        /** Returns the view of a repository, without its secrets. */
        public static RepositoryView of(Resource<?, ?> resource, RepositorySpec spec, ViewContext context) {
            var repository = new BackupRepository(resource.key(), resource.name(), spec);
            Resources resources = context.resources();
            return new RepositoryView(
                    ResourceHeader.of(resource, context),
                    spec.to(),
                    resources
                            .get(CoreKinds.NODE, spec.node())
                            .map(Resource::name)
                            .orElse(spec.node()),
                    repository.currentSchedule(resources),
                    repository
                            .next(resources, RepositoryJob.Action.SAVE)
                            .or(() -> repository
                                    .clusterSchedule(resources)
                                    .flatMap(_ -> BackupHistory.of(resources).next())),
                    RepositoryArchives.defaults(resources).stream()
                            .noneMatch(each -> each.id().equals(resource.id())),
                    repository.error(resources, RepositoryJob.Action.SAVE),
                    repository.error(resources, RepositoryJob.Action.VERIFY));
        }
    }

    /** Stores a repository that a worker has opened. */
    private record CreateRepository(BackupRepository repository, RepositorySchedule schedule, LabelPatch labels)
            implements Command {
        @Override
        public Kind kind() {
            return GuestKinds.REPOSITORY;
        }

        @Override
        public String verb() {
            return "create";
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            FieldChecks.maxCount(
                    "repositories",
                    context.resources().list(GuestKinds.REPOSITORY).size() + 1,
                    MAX_REPOSITORIES);
            context.resources()
                    .get(CoreKinds.NODE, repository.spec().node())
                    .ifPresent(node -> NodePurpose.INSTANCES.require("node", node));
            TransactionBuilder builder = context.newTransaction()
                    .expectUnchanged(Key.specPrefix(GuestKinds.REPOSITORY))
                    .create(
                            labels.of(ResourceMeta.first(repository.key().id(), repository.name(), context.now())),
                            repository.with(schedule, context.resources(), context.now()));
            return CommandPlan.of(builder, repository.key(), "name " + repository.name());
        }
    }

    /** Returns the endpoints. Creating is hand-written, because a worker opens the repository first. */
    public List<ApiEndpoint> endpoints() {
        return kinds.of(
                ResourceKind.of(GuestKinds.REPOSITORY, RepositoryView.class, RepositoryView::of)
                        .update(
                                "Changes a repository's schedule, retention and labels.",
                                ScheduleRepositoryRequest.class,
                                body -> (old, change) -> update(old, body, change))
                        .delete(
                                "Removes a repository from the cluster. Its backups stay where they are.",
                                RepositoryEndpoints::delete),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(
                                TAG,
                                "Creates a repository, or opens an existing one.",
                                AddRepositoryRequest.class,
                                RepositoryView.class),
                        this::add));
    }

    private ApiResponse add(ApiCall call) {
        var body = call.body(AddRepositoryRequest.class);
        Resources resources = executor.reader().local();
        BackupRepository repository = describe(resources, body);
        var command = new CreateRepository(repository, RepositorySchedule.DEFAULT, new LabelPatch(body.labels()));
        // Opening a repository creates it, so a dry run cannot check that.
        if (resources.named(GuestKinds.REPOSITORY, body.name()).isEmpty() && !call.isDryRun()) {
            CommandPlan _ = executor.dryRun(call, call.caller().actor(), command::plan);
            broker.ask(
                            repository.worker(resources),
                            repository.request(RepositoryRequest.newBuilder().setOpen(true), seals))
                    .close();
            if (body.shared().orElse(false) && repository.spec().bucket().isEmpty()) {
                requireShared(resources, repository);
            }
            if (!repository.backups(resources, broker, seals).isEmpty()) {
                command = new CreateRepository(repository, RepositorySchedule.KEEP_ALL, command.labels());
            }
        }
        return executor.create(call, command);
    }

    /** One more worker is enough to notice a directory that is only local. */
    private void requireShared(Resources resources, BackupRepository repository) {
        String first = repository.worker(resources);
        for (var other : repository
                .workers(resources)
                .filter(node -> !node.id().equals(first))
                .limit(1)
                .toList()) {
            try {
                broker.ask(
                                other.id(),
                                repository.request(
                                        RepositoryRequest.newBuilder().setList(true), seals))
                        .close();
            } catch (ProblemException e) {
                throw CommandPreconditions.conflict(
                        "not_shared",
                        "Every worker must mount %s, and '%s' cannot open the repository. %s"
                                .formatted(
                                        repository.spec().to(),
                                        other.name(),
                                        e.problem().message()));
            }
        }
    }

    private BackupRepository describe(Resources resources, AddRepositoryRequest body) {
        FieldChecks.name("name", body.name());
        BackupSchedule.checkDestination("to", body.to());
        FieldChecks.that(
                InstanceSpec.isText(body.to()) && !body.to().matches(UNFIT_PLACES),
                "to",
                "a directory that lasts, such as /mnt/backups",
                body.to());
        FieldChecks.require(
                body.passphrase().length() >= 8 && InstanceSpec.isText(body.passphrase()),
                "passphrase",
                "must have at least 8 characters.");
        Key key = new Key(GuestKinds.REPOSITORY, ids.id());
        String row = key.specRow();
        Optional<BackupSchedule.BucketAccess> bucket = Optional.empty();
        if (body.to().startsWith(BackupSchedule.BUCKET)) {
            FieldChecks.require(
                    body.accessKey().isPresent() && body.secretKey().isPresent(),
                    "accessKey and secretKey",
                    "are required for a bucket.");
            String region = body.region().orElse(BackupSchedule.DEFAULT_REGION);
            FieldChecks.require(
                    InstanceSpec.isText(region
                            + body.accessKey().orElseThrow()
                            + body.secretKey().orElseThrow()),
                    "secretKey",
                    "is too long or has invalid characters.");
            bucket = Optional.of(new BackupSchedule.BucketAccess(
                    body.endpoint().orElse(BackupSchedule.endpoint(region)),
                    region,
                    body.accessKey().orElseThrow(),
                    seals.seal(row, body.secretKey().orElseThrow())));
        }
        var spec = new RepositorySpec(
                body.to(),
                node(resources, body, bucket.isPresent()),
                seals.seal(row, body.passphrase()),
                bucket,
                RepositorySchedule.DEFAULT,
                Map.of(),
                Instant.EPOCH);
        return new BackupRepository(key, body.name(), spec);
    }

    private static String node(Resources resources, AddRepositoryRequest body, boolean bucket) {
        boolean shared = body.shared().orElse(false);
        if (body.node().isPresent()) {
            var node = resources.find(CoreKinds.NODE, body.node().orElseThrow());
            NodePurpose.INSTANCES.require("node", node);
            FieldChecks.require(!shared, "node", "cannot be set for a shared repository.");
            return node.id();
        }
        if (shared) {
            return "";
        }
        var workers = resources.list(CoreKinds.NODE).stream()
                .filter(node -> node.spec().serves(NodePurpose.INSTANCES))
                .toList();
        FieldChecks.require(
                workers.size() == 1,
                "node",
                bucket
                        ? "is required: name the worker that gets the passphrase (--on), unless every worker may read"
                                + " and delete all backups (--shared)."
                        : "is required: name the worker that has the directory (--on), unless all workers mount it"
                                + " (--shared).");
        return workers.getFirst().id();
    }

    private static CommandPlan update(
            Resource<RepositorySpec, NoStatus> old, ScheduleRepositoryRequest body, ResourceChange change) {
        // A change of labels must not restart the schedule.
        RepositorySpec spec =
                body.setsSchedule() ? scheduled(change.context(), BackupRepository.of(old), body) : old.spec();
        ResourceMeta meta = new LabelPatch(body.labels()).of(old.meta());
        if (!spec.equals(old.spec()) || !meta.equals(old.meta())) {
            change.builder().update(old, meta.next(), spec);
        }
        return change.plan("name " + old.name());
    }

    private static RepositorySpec scheduled(
            CommandContext context, BackupRepository repository, ScheduleRepositoryRequest body) {
        RepositorySchedule old = repository.currentSchedule(context.resources());
        if (repository.spec().isOfCluster()) {
            String advice = "belongs to the cluster's own schedule here. Change it with 'covey backup schedule'.";
            FieldChecks.require(body.everyHours().orElse(old.everyHours()) == old.everyHours(), "everyHours", advice);
            FieldChecks.require(body.instances().orElse(List.of()).isEmpty(), "instances", advice);
        }
        // A deleted instance may stay in the schedule, to be restored later.
        UnaryOperator<String> checked = each -> old.instances().contains(each)
                ? each
                : InstanceManifest.find(context.resources(), each).name();
        return repository.with(
                new RepositorySchedule(
                        body.everyHours().orElse(old.everyHours()),
                        body.verifyEveryHours().orElse(old.verifyEveryHours()),
                        body.instances()
                                .map(names -> names.stream().map(checked).toList())
                                .orElse(old.instances()),
                        body.keepLast().orElse(old.keepLast()),
                        body.keepHourly().orElse(old.keepHourly()),
                        body.keepDaily().orElse(old.keepDaily()),
                        body.keepWeekly().orElse(old.keepWeekly()),
                        body.keepMonthly().orElse(old.keepMonthly())),
                context.resources(),
                context.now());
    }

    private static CommandPlan delete(Resource<RepositorySpec, NoStatus> repository, ResourceChange change) {
        BackupRepository.of(repository)
                .unfinished(change.resources(), _ -> true)
                .ifPresent(operation -> {
                    throw CommandPreconditions.conflict(
                            "repository_busy",
                            "Repository '%s' is busy. Wait, or run 'covey operation cancel %s'."
                                    .formatted(repository.name(), operation.name()));
                });
        change.builder().delete(repository);
        return change.plan("name " + repository.name());
    }
}
