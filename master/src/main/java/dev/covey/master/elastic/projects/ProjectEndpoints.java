package dev.covey.master.elastic.projects;

import dev.covey.master.cluster.ApiBuilder;
import dev.covey.master.guests.backups.RepositoryArchives;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.BlobChunks;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.EndpointHandler;
import dev.covey.master.platform.api.ForwardingPolicy;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.PlanView;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandPreview;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpRoute;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.FieldChecks;
import dev.covey.model.NoStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectOrigin;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.wire.BackupOwners;
import dev.covey.wire.v1.StoredBackup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The REST endpoints of projects. Thread-safe. */
public record ProjectEndpoints(
        CommandExecutor executor, NodeRequestBroker broker, BlobStore blobs, StoreSealer seals, IdGenerator ids) {

    private static final String TAG = ElasticKinds.PROJECT.plural();
    private static final String ALL = ApiEndpoint.SELF + "/projects";
    private static final String ONE = ALL + "/{project}";
    private static final QueryParameter VOLUMES =
            QueryParameter.flag("volumes", "Also moves the project's volumes to the trash.");
    private static final QueryParameter REPOSITORY =
            QueryParameter.text("repository", "The backup repository. Default: the first that has such backups.");

    /**
     * The request to deploy a project. It has either a definition or the text of a Compose file.
     *
     * @param definition The whole desired state, as the command line derives it from Compose files.
     * @param compose A Compose file that needs no other files.
     * @param variables The text of that file's .env. A name without a value keeps the value of the last deploy.
     * @param source Where the files are, such as a host and a directory. A deploy from another source than the last one
     *     needs takeOver.
     * @param takeOver Agrees to the takeovers that the plan lists. It confirms no loss of data.
     */
    record DeployProjectRequest(
            Optional<ProjectDefinition> definition,
            Optional<String> compose,
            Optional<String> variables,
            String source,
            Optional<Boolean> takeOver) {
        @Override
        public String toString() {
            return "DeployProjectRequest[redacted]";
        }
    }

    /**
     * The request to roll back a project.
     *
     * @param version A kept version. Default: the one before the current version.
     */
    record RollBackProjectRequest(Optional<Integer> version) {}

    /**
     * The request to stop or restart a project.
     *
     * @param services The names of some of its services. Default: all.
     */
    record ControlProjectRequest(Optional<List<String>> services) {}

    /**
     * The request to back up a project.
     *
     * @param repository Default: the only one.
     */
    record BackUpProjectRequest(Optional<String> repository) {}

    /**
     * The request to restore a project from a backup.
     *
     * @param backup A backup's id, or a project's name for its newest backup. Default: the name in the path.
     * @param repository Default: the first that has such a backup.
     * @param inPlace Whether the project exists, and gets the backup's data and version. Its present data goes to the
     *     trash. From the backup of a project with another name, it gets only the data.
     * @param stopped Whether its services and jobs stay stopped.
     */
    record RestoreProjectRequest(
            Optional<String> backup,
            Optional<String> repository,
            Optional<Boolean> inPlace,
            Optional<Boolean> stopped) {}

    /** One backup of a project, which need not exist any longer. */
    record ProjectBackupView(String id, String project, Instant savedAt, long volumeBytes) {}

    /** Adds them to an API that has the endpoints of operations, instances and services. */
    public void addTo(ApiBuilder api) {
        api.add(api.kinds().perRequest(declare(), this::visibleTo));
        List<ApiEndpoint> own = Stream.of(deployEndpoints(), uploadEndpoints(), backupEndpoints())
                .flatMap(List::stream)
                .toList();
        api.add(own);
        api.add(new DeployedFiles(executor.reader(), seals).endpoint(ONE));
        api.add(write(
                RequestMethod.DELETE,
                ONE,
                new EndpointDoc(
                                TAG,
                                "Moves a project to the trash. Its volumes stay unless they are asked for.",
                                EndpointDoc.Payload.NONE,
                                202,
                                EndpointDoc.Payload.of(OperationView.class))
                        .with(VOLUMES)
                        .conditional()
                        .withOwnPlan(),
                this::delete));
        api.add(write(
                RequestMethod.POST,
                ONE + ":restore",
                starts("Restores a project from a backup, as a new project or in place.", RestoreProjectRequest.class),
                this::restore));
        own.forEach(endpoint -> api.admitProjectTokens(
                endpoint.route().method(),
                endpoint.route().template(),
                (call, project) -> call.variable("project").equals(project)));
        new ProjectTokens(executor.reader()).admit(api, ALL);
    }

    private List<ApiEndpoint> deployEndpoints() {
        return List.of(
                write(
                        RequestMethod.POST,
                        ONE + ":deploy",
                        starts(
                                        "Deploys a project as one version, and creates it if it is new.",
                                        DeployProjectRequest.class)
                                .withoutPlan()
                                .with(QueryParameter.DESTROY_DATA),
                        call -> executor.accept(call, deploy(call, new ArrayList<>()))),
                write(
                        RequestMethod.POST,
                        ONE + ":plan",
                        EndpointDoc.takes(
                                        TAG,
                                        "Returns what a deploy would change, and changes nothing.",
                                        DeployProjectRequest.class,
                                        ProjectPlanView.class)
                                .withoutPlan(),
                        this::plan),
                write(
                        RequestMethod.POST,
                        ONE + ":rollback",
                        starts(
                                        "Deploys an earlier version again, with its images, files and variables.",
                                        RollBackProjectRequest.class)
                                .withOwnPlan(),
                        this::rollBack),
                control(
                        ProjectControlJob.Action.STOP,
                        "Stops the services and jobs of a project, each before those that it needs."),
                control(
                        ProjectControlJob.Action.RESTART,
                        "Restarts the instances of a project's services, one at a time."),
                write(
                        RequestMethod.POST,
                        ONE + ":start",
                        new EndpointDoc(
                                        TAG,
                                        "Starts the stopped services and jobs of a project, in their order.",
                                        EndpointDoc.Payload.NONE,
                                        202,
                                        EndpointDoc.Payload.of(OperationView.class))
                                .withoutPlan(),
                        call -> executor.accept(
                                call,
                                new StartProjectDeploy(
                                        ids.id(),
                                        context ->
                                                StartProjectDeploy.starting(call.variable("project"), context, seals),
                                        true,
                                        seals))));
    }

    private ApiEndpoint control(ProjectControlJob.Action action, String summary) {
        return write(
                RequestMethod.POST,
                ONE + ":" + EnumNames.of(action),
                starts(summary, ControlProjectRequest.class).withoutPlan(),
                call -> executor.accept(
                        call,
                        ProjectControlJob.start(
                                action,
                                ids.id(),
                                call.variable("project"),
                                call.body(ControlProjectRequest.class)
                                        .services()
                                        .orElse(List.of()))));
    }

    private List<ApiEndpoint> uploadEndpoints() {
        ProjectUploads uploads = new ProjectUploads(executor, blobs);
        return List.of(
                new ApiEndpoint(
                        HttpRoute.of(RequestMethod.GET, ONE + "/inputs"),
                        AccessLevel.OPERATOR,
                        ForwardingPolicy.ACTIVE,
                        EndpointDoc.reads(
                                TAG,
                                "Returns what the cluster has for a deploy, so that it need not be sent.",
                                ProjectUploads.ProjectInputsView.class),
                        uploads::inputs),
                write(
                        RequestMethod.POST,
                        ONE + "/uploads",
                        EndpointDoc.takes(
                                        TAG,
                                        "Announces or completes the upload of an archive or a built image.",
                                        ProjectUploads.ProjectUploadRequest.class,
                                        ProjectUploads.ProjectUploadView.class)
                                .withoutPlan(),
                        uploads::announce),
                write(
                        RequestMethod.PUT,
                        ONE + "/uploads/{upload}/{file}",
                        new EndpointDoc(
                                        TAG,
                                        "Uploads up to 256 KiB of a file. An empty body returns the progress.",
                                        EndpointDoc.Payload.of("application/octet-stream"),
                                        200,
                                        EndpointDoc.Payload.of(ProjectUploads.ProjectUploadProgressView.class))
                                .with(BlobChunks.OFFSET)
                                .withoutPlan(),
                        uploads::receive));
    }

    private List<ApiEndpoint> backupEndpoints() {
        return List.of(
                write(
                        RequestMethod.POST,
                        ONE + "/backups",
                        starts(
                                "Backs up a project with its data, images, secrets and domains.",
                                BackUpProjectRequest.class),
                        this::backUp),
                new ApiEndpoint(
                        HttpRoute.of(RequestMethod.GET, ONE + "/backups"),
                        AccessLevel.VIEWER,
                        ForwardingPolicy.ACTIVE,
                        EndpointDoc.lists(
                                        TAG,
                                        "Lists the backups of projects with this name, newest first.",
                                        ProjectBackupView.class)
                                .with(REPOSITORY),
                        this::listBackups));
    }

    private static ResourceKind<ProjectSpec, NoStatus> declare() {
        return ResourceKind.of(ElasticKinds.PROJECT, ProjectView.class, ProjectView::of)
                .writtenBy(AccessLevel.OPERATOR);
    }

    private ResourceKind<ProjectSpec, NoStatus> visibleTo(ApiCall call) {
        String only = call.caller().actor().scope().project();
        return declare()
                .only(spec -> only.isEmpty()
                        || executor.reader()
                                .local()
                                .named(ElasticKinds.PROJECT, only)
                                .filter(project -> project.spec().network().equals(spec.network()))
                                .isPresent());
    }

    private static ApiEndpoint write(RequestMethod method, String path, EndpointDoc doc, EndpointHandler handler) {
        return ApiEndpoint.writes(method, path, AccessLevel.OPERATOR, doc, handler);
    }

    private static EndpointDoc starts(String summary, Class<?> request) {
        return new EndpointDoc(
                TAG, summary, EndpointDoc.Payload.of(request), 202, EndpointDoc.Payload.of(OperationView.class));
    }

    /** Returns the command for a request, and adds the warnings about a Compose file to a list. */
    private StartProjectDeploy deploy(ApiCall call, List<String> warnings) {
        var body = call.body(DeployProjectRequest.class);
        String name = call.variable("project");
        FieldChecks.require(
                body.definition().isPresent() != body.compose().isPresent(),
                "definition",
                "or compose is required, not both.");
        FieldChecks.require(!body.source().isEmpty(), "source", "cannot be empty.");
        ProjectDefinition definition = body.definition()
                .orElseGet(() -> new DeployedFiles(executor.reader(), seals)
                        .translate(
                                name,
                                body.compose().orElseThrow(),
                                body.variables().orElse(""),
                                warnings));
        ComposeSearch search =
                ComposeSearch.run(name, definition, executor.reader().local(), broker);
        warnings.addAll(search.notes());
        return new StartProjectDeploy(
                ids.id(),
                context -> search.applyTo(
                        StartProjectDeploy.deploying(
                                name,
                                body.source(),
                                definition.withOrigin(definition.origin().flatMap(ProjectOrigin::ifSmall)),
                                context),
                        context.resources()),
                body.takeOver().orElse(false),
                seals);
    }

    private ApiResponse plan(ApiCall call) {
        List<String> warnings = new ArrayList<>();
        StartProjectDeploy command = deploy(call, warnings);
        return ApiResponse.json(
                executor.dryRun(call, call.caller().actor(), command::preview).noting(warnings));
    }

    private ApiResponse rollBack(ApiCall call) {
        Optional<Integer> version = call.body(RollBackProjectRequest.class).version();
        var command = new StartProjectDeploy(
                ids.id(),
                context -> StartProjectDeploy.repeating(call.variable("project"), version, context, seals),
                true,
                seals);
        return call.isDryRun()
                ? ApiResponse.json(executor.dryRun(call, call.caller().actor(), command::preview))
                : executor.accept(call, command);
    }

    private ApiResponse start(ApiCall call, String verb, Function<CommandContext, CommandPlan> planner) {
        return executor.accept(call, new KindCommand(CoreKinds.OPERATION, "start", "project." + verb, planner));
    }

    private ApiResponse delete(ApiCall call) {
        boolean volumes = VOLUMES.isSet(call);
        if (call.isDryRun()) {
            return ApiResponse.json(executor.dryRun(call, call.caller().actor(), context -> {
                var project = context.resources().find(ElasticKinds.PROJECT, call.variable("project"));
                return PlanView.deletion(
                                List.of(project),
                                List.of("It goes to the trash with its services, jobs, domains and files."))
                        .destroying(CommandPreview.of(
                                        ProjectDeleteJob.trashing(
                                                new ProjectDeleteJob.Parameters(project.name(), project.id(), volumes)),
                                        context)
                                .destroys());
            }));
        }
        String operation = ids.id();
        return start(call, "delete", context -> {
            var project = context.resources().find(ElasticKinds.PROJECT, call.variable("project"));
            CommandPreconditions.revision(project, call.ifMatch());
            if (volumes) {
                context.actor().require(TokenScope.Verb.DELETE, GuestKinds.VOLUME.plural());
            }
            var asked = new ProjectDeleteJob.Parameters(project.name(), project.id(), volumes);
            context.dataLoss()
                    .check(
                            context.resources(),
                            ProjectDeleteJob.trashing(asked)
                                    .plan(context)
                                    .builder()
                                    .changes());
            return ProjectOperations.start(context, operation, ProjectDeleteJob.TYPE, project.name(), asked);
        });
    }

    private ApiResponse backUp(ApiCall call) {
        var repository = RepositoryArchives.find(
                executor.reader().local(), call.body(BackUpProjectRequest.class).repository(), broker, seals);
        String operation = ids.id();
        return start(call, "backup", context -> {
            var project = context.resources().find(ElasticKinds.PROJECT, call.variable("project"));
            context.actor().require(TokenScope.Verb.UPDATE, GuestKinds.REPOSITORY.plural());

            return ProjectOperations.start(
                    context,
                    operation,
                    ProjectBackupJob.TYPE,
                    project.name(),
                    new ProjectBackupJob.Parameters(project.name(), repository.name()));
        });
    }

    private RepositoryArchives.FoundBackups backups(Optional<String> repository, String nameOrId) {
        return RepositoryArchives.search(
                executor.reader().local(),
                repository,
                each -> BackupOwners.isOfProject(each)
                        && (each.getId().equals(nameOrId) || each.getName().equals(nameOrId)),
                broker,
                seals);
    }

    private ApiResponse listBackups(ApiCall call) {
        List<ProjectBackupView> all = backups(REPOSITORY.of(call), call.variable("project")).backups().stream()
                .map(backup -> new ProjectBackupView(
                        backup.getId(),
                        backup.getName(),
                        Instant.ofEpochMilli(backup.getSavedMillis()),
                        backup.getDiskBytes()))
                .toList();

        return ApiResponse.json(new ResourceList<>(
                ListHandler.select(call, all), executor.reader().local().view().revision()));
    }

    private ApiResponse restore(ApiCall call) {
        var body = call.body(RestoreProjectRequest.class);
        String name = call.variable("project");
        FieldChecks.that(
                name.matches(ProjectDefinition.NAME), "project", "up to 40 small letters, digits, - and _", name);
        String wanted = body.backup().orElse(name);
        var found = backups(body.repository(), wanted);
        RepositoryArchives repository = found.repository();
        StoredBackup backup =
                found.newest("There is no backup of a project with the name or the id '%s'.".formatted(wanted));

        String operation = ids.id();
        return start(call, "restore", context -> {
            context.actor().require(TokenScope.Verb.UPDATE, GuestKinds.REPOSITORY.plural());
            context.actor().require(TokenScope.Verb.CREATE, ElasticKinds.PROJECT.plural());
            boolean stopped = body.stopped().orElse(false);
            if (body.inPlace().orElse(false)) {
                boolean dataOnly = !backup.getName().equals(name);
                return ProjectInPlaceJob.start(
                        context,
                        operation,
                        new ProjectInPlaceJob.Parameters(name, repository.name(), backup.getId(), dataOnly, stopped));
            }
            if (stopped) {
                FeatureLevel.of(context.resources().view()).require(3, "A stopped project");
            }
            ProjectRestoreJob.requireFree(context.resources(), name);
            return ProjectOperations.start(
                    context,
                    operation,
                    ProjectRestoreJob.TYPE,
                    name,
                    new ProjectRestoreJob.Parameters(name, repository.name(), backup.getId(), body.stopped()));
        });
    }
}
