package dev.covey.master.guests.backups;

import dev.covey.master.guests.archives.InstanceManifest;
import dev.covey.master.guests.instances.NodeRequestBroker;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.model.BackupSchedule;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.v1.RepositoryRequest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The REST endpoints that add, schedule and remove repositories for backups of instances. */
public record RepositoryEndpoints(CommandExecutor executor, NodeRequestBroker broker, StoreSealer seals) {
    static final String TAG = "backups";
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
     * @param node The worker that has the directory, or through which the bucket is reached.
     * @param shared Whether every worker has mounted the same directory.
     * @param endpoint For a bucket: the URL of its service. Default: Amazon S3.
     * @param region For a bucket: its region.
     * @param accessKey For a bucket: the id of the access key.
     * @param secretKey For a bucket: the secret key.
     */
    record AddRepositoryRequest(
            String name,
            String to,
            String passphrase,
            Optional<String> node,
            Optional<Boolean> shared,
            Optional<String> endpoint,
            Optional<String> region,
            Optional<String> accessKey,
            Optional<String> secretKey) {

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
     * @param instances Names or ids; empty for all.
     * @param keepLast Keeps so many of each instance's newest backups.
     * @param keepHourly Keeps the last backup of so many hours that have one.
     * @param keepDaily Keeps the last backup of so many days that have one.
     * @param keepWeekly Keeps the last backup of so many weeks that have one.
     * @param keepMonthly Keeps the last backup of so many months that have one.
     */
    record ScheduleRepositoryRequest(
            Optional<Integer> everyHours,
            Optional<Integer> verifyEveryHours,
            Optional<List<String>> instances,
            Optional<Integer> keepLast,
            Optional<Integer> keepHourly,
            Optional<Integer> keepDaily,
            Optional<Integer> keepWeekly,
            Optional<Integer> keepMonthly) {}

    /**
     * A repository for backups of instances.
     *
     * @param nodeName The only worker that uses it; empty if every worker does.
     * @param error Why the latest backup failed; empty if it did not.
     * @param verifyError Why the latest check failed; empty if it did not.
     */
    record RepositoryView(
            String name,
            String to,
            String nodeName,
            RepositorySchedule schedule,
            @OmittedIfEmpty Optional<Instant> nextAt,
            String error,
            String verifyError) {}

    /** Writes or deletes a repository's row, unless it changes first. */
    private record WriteRepository(String verb, String name, Function<CommandContext, Optional<BackupRepository>> next)
            implements Command {
        @Override
        public Kind kind() {
            return Kind.CLUSTER;
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            TransactionBuilder builder = context.newTransaction().expectUnchanged(BackupRepository.PREFIX);
            String row = BackupRepository.PREFIX + name;
            next.apply(context)
                    .ifPresentOrElse(value -> builder.put(row, Json.bytes(value)), () -> builder.delete(row));
            return CommandPlan.of(builder, context.resources().needOwnCluster().key(), "repository " + name);
        }
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        ALL,
                        AccessLevel.VIEWER,
                        EndpointDoc.lists(
                                TAG, "Lists the repositories for backups of instances.", RepositoryView.class),
                        this::list),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        EndpointDoc.creates(
                                TAG,
                                "Creates a repository, or opens an existing one.",
                                AddRepositoryRequest.class,
                                RepositoryView.class),
                        this::add),
                ApiEndpoint.writes(
                        RequestMethod.PATCH,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                TAG,
                                "Changes a repository's schedule and retention.",
                                ScheduleRepositoryRequest.class,
                                RepositoryView.class),
                        this::schedule),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(
                                TAG, "Removes a repository from the cluster. Its backups stay where they" + " are."),
                        this::remove));
    }

    private ApiResponse list(ApiCall call) {
        ReadResult result = executor.reading(call);
        StoreView view = result.resources().view();
        return result.mark(ApiResponse.json(new ResourceList<>(
                BackupRepository.all(view).stream()
                        .map(each -> view(result.resources(), each))
                        .toList(),
                view.revision())));
    }

    private static RepositoryView view(Resources resources, BackupRepository repository) {
        return new RepositoryView(
                repository.name(),
                repository.to(),
                resources.get(Type.NODE, repository.node()).map(Resource::name).orElse(repository.node()),
                repository.currentSchedule(resources),
                repository.next(resources, RepositoryJob.Action.SAVE),
                repository.error(resources, RepositoryJob.Action.SAVE),
                repository.error(resources, RepositoryJob.Action.VERIFY));
    }

    private ApiResponse respond(int status, ApiCall call, WriteRepository command) {
        CommandResult result = executor.execute(call, command);
        Resources resources = executor.reader().local();
        return CommandExecutor.withWriteHeaders(
                ApiResponse.json(status, view(resources, BackupRepository.find(resources, command.name()))),
                call,
                result);
    }

    private ApiResponse add(ApiCall call) {
        var body = call.body(AddRepositoryRequest.class);
        Resources resources = executor.reader().local();
        BackupRepository repository = describe(resources, body);
        // Opening a repository creates it, so a dry run cannot check that.
        if (BackupRepository.of(resources.view(), body.name()).isEmpty() && !call.isDryRun()) {
            requireNew(resources, repository);
            broker.ask(
                            repository.worker(resources),
                            repository.request(RepositoryRequest.newBuilder().setOpen(true), seals))
                    .close();
            if (body.shared().orElse(false) && repository.bucket().isEmpty()) {
                requireShared(resources, repository);
            }
        }
        return respond(201, call, new WriteRepository("add-repository", body.name(), context -> {
            requireNew(context.resources(), repository);
            return Optional.of(repository.with(RepositorySchedule.DEFAULT, context.resources(), context.now()));
        }));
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
                                        repository.to(),
                                        other.name(),
                                        e.problem().message()));
            }
        }
    }

    private static void requireNew(Resources resources, BackupRepository repository) {
        List<BackupRepository> all = BackupRepository.all(resources.view());
        FieldChecks.maxCount("repositories", all.size() + 1, MAX_REPOSITORIES);
        if (all.stream().anyMatch(other -> other.name().equals(repository.name()))) {
            throw CommandPreconditions.conflict(
                    "already_exists", "There is already a repository '%s'.".formatted(repository.name()));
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
        String row = BackupRepository.PREFIX + body.name();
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
        return new BackupRepository(
                body.name(),
                body.to(),
                node(resources, body, bucket.isPresent()),
                seals.seal(row, body.passphrase()),
                bucket,
                RepositorySchedule.DEFAULT,
                Map.of(),
                Instant.EPOCH);
    }

    private static String node(Resources resources, AddRepositoryRequest body, boolean bucket) {
        boolean shared = body.shared().orElse(false);
        if (body.node().isPresent()) {
            var node = resources.find(Type.NODE, body.node().orElseThrow());
            FieldChecks.that(node.spec().worker(), "node", "a worker", node.name());
            FieldChecks.require(!shared, "node", "cannot be set for a shared directory.");
            return node.id();
        }
        if (shared || bucket) {
            return "";
        }
        var workers = resources.list(Type.NODE).stream()
                .filter(node -> node.spec().worker())
                .toList();
        FieldChecks.require(
                workers.size() == 1,
                "node",
                "is required: name the worker that has the directory (--on), unless all workers mount it"
                        + " (--shared).");
        return workers.getFirst().id();
    }

    private ApiResponse schedule(ApiCall call) {
        var body = call.body(ScheduleRepositoryRequest.class);
        String name = call.variable("repository");
        return respond(
                200,
                call,
                new WriteRepository(
                        "schedule-repository", name, context -> Optional.of(scheduled(context, name, body))));
    }

    private static BackupRepository scheduled(CommandContext context, String name, ScheduleRepositoryRequest body) {
        BackupRepository repository = BackupRepository.find(context.resources(), name);
        RepositorySchedule old = repository.currentSchedule(context.resources());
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

    private ApiResponse remove(ApiCall call) {
        String name = call.variable("repository");
        return executor.finish(call, new WriteRepository("remove-repository", name, context -> {
            InstanceBackupEndpoints.requireIdle(context.resources(), name, _ -> true);
            return Optional.empty();
        }));
    }
}
