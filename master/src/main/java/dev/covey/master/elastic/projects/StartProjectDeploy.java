package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.clusters.StartDeploy;
import dev.covey.master.elastic.control.ProjectVersion;
import dev.covey.master.elastic.control.ProjectVersion.DeployPhase;
import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.images.ImagePull;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.FileDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.json.Json;
import dev.covey.model.net.SiteAddress;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks a deploy or a rollback as its caller, and starts the operation that carries it out.
 *
 * @param operation id that the operation will have
 * @param order builds the request from the present state
 * @param takesOver whether the caller agrees to take a project or a volume from somebody else
 */
record StartProjectDeploy(
        String operation, Function<CommandContext, DeployOrder> order, boolean takesOver, StoreSealer seals)
        implements Command {

    /** The fields of settings that name something outside a project. */
    private static final List<String> REFERENCES = List.of(
            "login",
            "secrets",
            "keypair",
            "together",
            "dnsName",
            "floatingAddress",
            "createBastion",
            "bastionImage",
            "hostFolders",
            "externalNetworks",
            "image");

    /** Returns the request to deploy a definition. */
    static DeployOrder deploying(String name, String source, ProjectDefinition definition, CommandContext context) {
        FieldChecks.that(
                name.matches(ProjectDefinition.NAME), "project", "up to 40 small letters, digits, - and _", name);
        FieldChecks.text("source", source, 0, 1024);
        FieldChecks.require(
                !definition.services().isEmpty(),
                "services",
                "cannot be empty. To remove all services, delete the project.");
        Resources resources = context.resources();
        var project = resources.named(ElasticKinds.PROJECT, name);
        ProjectSpec owned = project.map(Resource::spec).orElse(ProjectSpec.EMPTY);
        Map<String, ImagePull> pulls = new TreeMap<>();
        Map<String, String> images = new TreeMap<>();
        for (ServiceDefinition service : definition.services()) {
            DeploySteps.about("Service '%s'".formatted(service.name()), () -> {
                if (!service.built().isEmpty()) {
                    ProjectUploads.find(resources, name, service.built())
                            .filter(image -> image.spec().complete())
                            .ifPresent(image -> images.put(service.name(), image.id()));
                } else if (StartDeploy.isNeededFor(service.image(), resources)) {
                    pulls.put(
                            service.name(),
                            ImagePull.ofReference(service.image(), login(service, owned, resources), context));
                } else {
                    images.put(
                            service.name(),
                            ImageChecks.requireComplete(resources, service.image())
                                    .id());
                }
            });
        }
        return new DeployOrder(
                project.map(Resource::id).orElseGet(context.ids()::id),
                name,
                source,
                context.actor().scope().project().isEmpty()
                        ? definition
                        : definition.mapServices(service -> withOwnNetworkNames(service, name, owned, resources)),
                pulls,
                images,
                Optional.empty());
    }

    /** A token for one project must not enter other projects' networks by giving its own the same name. */
    private static ServiceDefinition withOwnNetworkNames(
            ServiceDefinition service, String project, ProjectSpec owned, Resources resources) {
        Set<String> granted = owned.services().values().stream()
                .flatMap(id -> resources.get(ElasticKinds.ELASTIC_CLUSTER, id).stream())
                .flatMap(each -> each.spec().definition().access().networkNames().stream())
                .collect(Collectors.toSet());
        ObjectNode settings = service.settings().deepCopy();
        if (settings.get(ServiceRequest.NETWORK_NAMES) instanceof ArrayNode names) {
            names.removeIf(name ->
                    !granted.contains(name.asString("")) && !name.asString("").matches(project + "_[^_]+"));
        }
        return service.withSettings(settings);
    }

    private static String login(ServiceDefinition service, ProjectSpec owned, Resources resources) {
        return service.settings().has("login")
                ? service.settings().path("login").asString("")
                : resources
                        .get(ElasticKinds.ELASTIC_CLUSTER, owned.services().getOrDefault(service.name(), ""))
                        .flatMap(old -> StartDeploy.lastLogin(old.spec().definition(), service.image(), resources))
                        .orElse("");
    }

    /**
     * Returns the request to repeat a kept version, with its images.
     *
     * @param number empty for the last complete version before the newest one that the services have run
     */
    static DeployOrder repeating(String name, Optional<Integer> number, CommandContext context, StoreSealer seals) {
        var project = context.resources().find(ElasticKinds.PROJECT, name);
        List<ProjectVersion> versions = ProjectVersion.list(context.resources().view(), project.id());
        ProjectVersion version = versions.stream()
                .filter(each -> each.phase() != DeployPhase.ROLLED_BACK)
                .skip(number.isPresent() ? 0 : 1)
                .filter(each -> each.isDeployed() && number.orElse(each.number()) == each.number())
                .findFirst()
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_version",
                        number.map("The project keeps no version %d that was deployed."::formatted)
                                        .orElse("No earlier version was deployed.")
                                + " See 'covey project history %s'.".formatted(project.name())));
        return new DeployOrder(
                project.id(),
                project.name(),
                "",
                version.open(project.id(), seals),
                Map.of(),
                version.images(),
                Optional.of(version.number()));
    }

    /** Returns the request to run all services and jobs of the current version. */
    static DeployOrder starting(String name, CommandContext context, StoreSealer seals) {
        var project = context.resources().find(ElasticKinds.PROJECT, name);
        Optional<Integer> current =
                ProjectVersion.current(context.resources().view(), project.id()).map(ProjectVersion::number);
        DeployOrder order = repeating(name, current, context, seals);
        return order.withDefinition(ProjectDefinitions.withStopped(order.definition(), false));
    }

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public String action() {
        return "project.deploy";
    }

    /** Returns what the deploy would do, or throws its refusal. */
    ProjectPlanView preview(CommandContext context) {
        return check(order.apply(context), context).view();
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        DeployOrder asked = order.apply(context);
        ProjectOperations.requireIdle(context.resources(), asked.name(), operation);
        ProjectPlan plan = check(asked, context);
        if (!plan.uploads().isEmpty()) {
            throw CommandPreconditions.conflict(
                    "upload_missing",
                    "The project has no upload %.12s. Upload it first."
                            .formatted(plan.uploads().getFirst()));
        }
        ProjectPlanView view = plan.view();
        if (!takesOver && !view.takeovers().isEmpty()) {
            throw CommandPreconditions.conflict(
                    "takes_over", String.join(" ", view.takeovers()) + " To agree, repeat the request with takeOver.");
        }
        // It stops and reads what root has started on that worker.
        asked.takeover().ifPresent(_ -> context.actor().require(AccessRole.ADMIN));
        ProjectOperations.requireConfirmed(context, view.destroys());
        SealedSecret sealed = seals.seal(new Key(CoreKinds.OPERATION, operation).specRow(), Json.text(asked));
        return ProjectOperations.start(
                context,
                operation,
                ProjectDeployJob.TYPE,
                asked.name(),
                new ProjectDeployJob.Parameters(asked.name(), sealed));
    }

    private ProjectPlan check(DeployOrder asked, CommandContext context) {
        ProjectPlan plan = new ProjectPlan(asked, Map.of(), context, seals);
        if (!context.actor().scope().project().isEmpty() && asked.rollbackTo().isEmpty()) {
            Set<String> granted = plan.previous().stream()
                    .flatMap(old -> outsiders(old, asked, context.resources()))
                    .collect(Collectors.toSet());
            Stream.concat(
                            outsiders(asked.definition(), asked, context.resources()),
                            Stream.concat(
                                    Stream.of("a volume that it has not created")
                                            .filter(_ -> plan.takesVolumes()),
                                    Stream.of("the port of another service")
                                            .filter(_ -> !plan.takenPorts().isEmpty())))
                    .filter(name -> !granted.contains(name))
                    .findFirst()
                    .ifPresent(name -> {
                        throw new ProblemException(new Problem.Forbidden(
                                "token_scope",
                                "This token is limited to its project, and cannot begin to use %s. Deploy that change once with wider rights."
                                        .formatted(name)));
                    });
        }
        return plan;
    }

    /** Returns what a definition uses of the cluster beyond its project, in words. */
    private static Stream<String> outsiders(ProjectDefinition definition, DeployOrder order, Resources resources) {
        ProjectSpec owned = resources
                .get(ElasticKinds.PROJECT, order.id())
                .map(Resource::spec)
                .orElse(ProjectSpec.EMPTY);
        Stream<String> fields = Stream.concat(
                        definition.services().stream().map(ServiceDefinition::settings),
                        definition.volumes().stream().map(VolumeDefinition::settings))
                .flatMap(settings -> REFERENCES.stream()
                        .flatMap(field -> (settings.path(field).isObject()
                                        ? settings.path(field).valueStream()
                                        : Stream.of(settings.path(field)))
                                .filter(value -> !value.isMissingNode())
                                .map(value -> "%s %s".formatted(field, Json.text(value)))));
        Stream<String> services = definition.services().stream()
                .flatMap(service -> Stream.of(
                                Stream.of("image " + service.image())
                                        .filter(_ -> service.built().isEmpty()
                                                && !StartDeploy.isNeededFor(service.image(), resources)),
                                service.files().stream()
                                        .map(FileDefinition::secret)
                                        .filter(name -> !name.isEmpty())
                                        .map("secret %s"::formatted),
                                service.domains().stream()
                                        .filter(domain -> new SiteDirectory(resources)
                                                        .domainsAt(SiteAddress.parse(domain.name())
                                                                .host())
                                                        .stream()
                                                        .anyMatch(other -> !owned.services()
                                                                .containsValue(other.spec()
                                                                        .cluster())))
                                        .map(domain -> "domain " + domain.name()))
                        .flatMap(names -> names));
        return Stream.of(
                        fields,
                        services,
                        definition.volumes().stream()
                                .filter(VolumeDefinition::external)
                                .map(volume -> "volume " + volume.name()))
                .flatMap(names -> names);
    }
}
