package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.apply.ManifestReader;
import dev.covey.cli.apply.ProjectFiles;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.PortForwarder;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.ListOptions;
import dev.covey.cli.command.LogOptions;
import dev.covey.cli.command.LogPrinter;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.command.TakeOverOption;
import dev.covey.cli.command.guests.ExecSession;
import dev.covey.cli.json.JsonSource;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.cli.project.ProjectDeployer;
import dev.covey.cli.project.ProjectReport;
import dev.covey.compose.PortOverrides;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey project} commands. */
@Command(name = "project", description = "Deploys and manages applications as a whole, from Compose files.")
public final class ProjectCommands {

    private static final String ALL = "projects";
    private static final String NAME = "The project's name.";
    private static final String SERVICE = "The service's name in the Compose file.";
    private static final String REPOSITORY =
            "Backup repository to use. Defaults to the only one that you have added, or else to the cluster's.";

    private final InstantSource clock;

    /** The options that say which files a project consists of. */
    static final class ComposeOptions {
        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                description =
                        "Compose file, or - for standard input. Repeatable; each overrides those before it. Defaults to compose.yaml and compose.override.yaml.")
        List<Path> files = new ArrayList<>();

        @Option(
                names = {"-p", "--name"},
                paramLabel = "NAME",
                description = "Name of the project. Defaults to the name in the file, or to that of its directory.")
        @Nullable
        String name;

        @Option(
                names = "--read",
                paramLabel = "PATH",
                description = "Let the project read this file or directory outside its own directory. Repeatable.")
        List<Path> readable = new ArrayList<>();

        @Option(names = "--build", description = "Build also the services that have both a build and an image to pull.")
        boolean build;

        @Option(
                names = "--profile",
                paramLabel = "NAME",
                description = "Deploy also the services of this profile. Repeatable. Defaults to COMPOSE_PROFILES.")
        List<String> profiles = new ArrayList<>();

        @Option(
                names = "--env-file",
                paramLabel = "FILE",
                description = "File with variables, instead of .env. Repeatable; each overrides those before it.")
        List<Path> envFiles = new ArrayList<>();

        @Option(
                names = "--port",
                paramLabel = "OLD=NEW",
                description =
                        "Publish on port NEW what the file publishes on OLD; 0 chooses a free port. Repeatable. Defaults to COVEY_PORTS.")
        List<String> ports = new ArrayList<>();

        /** Each of these options stands for a variable. */
        Map<String, String> environment() {
            Map<String, String> variables = new HashMap<>(System.getenv());
            if (!profiles.isEmpty()) {
                variables.put("COMPOSE_PROFILES", String.join(",", profiles));
            }
            if (!ports.isEmpty()) {
                variables.put(PortOverrides.VARIABLE, String.join(",", ports));
            }
            if (!envFiles.isEmpty()) {
                variables.put(
                        "COMPOSE_ENV_FILES",
                        envFiles.stream()
                                .map(file -> file.toAbsolutePath().toString())
                                .collect(Collectors.joining(",")));
            }
            return variables;
        }

        SequencedMap<Path, String> texts() {
            List<Path> named = files.isEmpty() ? List.of(Path.of("")) : files;
            SequencedMap<Path, String> texts = new LinkedHashMap<>();
            for (Path file : named) {
                Path absolute = file.toAbsolutePath().normalize();
                if (Files.isDirectory(absolute)) {
                    // The user has named a directory, but not its entries, which may be symlinks.
                    ProjectDeployer.discover(absolute)
                            .forEach(found -> texts.put(
                                    found,
                                    new ProjectFiles(readable).read(found, found, ManifestReader.MAX_COMPOSE_BYTES)));
                } else {
                    texts.put(absolute, ManifestReader.text(file, System.in));
                }
            }
            return texts;
        }
    }

    /** Creates the commands with the clock used for timeouts. */
    public ProjectCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(
            name = "deploy",
            description = {
                "Deploys a Compose file as one version of its project.",
                "All images are pulled and all changes are checked first. If a service fails, all services return to the version before. Services that the file no longer has go to the trash, and named volumes stay."
            })
    void deploy(
            @Mixin GlobalOptions options,
            @Mixin ComposeOptions compose,
            @Mixin TakeOverOption takeOver,
            @Mixin OperationFollower follow,
            @Mixin ConfirmOption confirm,
            @Option(names = "--plan", description = "Show the differences and change nothing.") boolean plan) {
        ProjectFiles files = new ProjectFiles(Stream.concat(compose.readable.stream(), compose.envFiles.stream())
                .toList());
        var choices = new ProjectDeployer.DeployChoices(
                Optional.ofNullable(compose.name), compose.build, compose.environment());
        try (var deployer = new ProjectDeployer(compose.texts(), files, choices, options.client(), options.output())) {
            if (plan) {
                deployer.printPlan();
                files.consents()
                        .forEach(
                                options.output().isMachineReadable()
                                        ? options.output()::note
                                        : options.output()::value);
                options.output().done(deployer.plan(), "Nothing was changed.");
            } else {
                var _ = deployer.deploy(
                        takeovers -> takeOver.ask(options, takeovers),
                        losses -> confirm.askToDestroy(options, losses),
                        operation -> await(options, follow, operation));
            }
        }
    }

    private void await(GlobalOptions options, OperationFollower follow, JsonSource operation) {

        follow.await(options, operation, clock);
        if (follow.waitOptions.wait && !options.output().isMachineReadable()) {
            options.output().value(follow.result());
        }
    }

    @Command(name = "list", description = "Lists projects.")
    void list(@Mixin GlobalOptions options, @Mixin ListOptions selection) {
        TextTable<Api.Project> table = new TextTable<>(
                Api.Project::of,
                project -> new TableRow()
                        .text("NAME", project.name())
                        .text("STATE", project.state())
                        .text("VERSION", project.versionJson())
                        .text(
                                "SERVICES",
                                project.services().stream()
                                        .map(Api.Project.Service::name)
                                        .toList())
                        .text("WHY", project.why()));
        selection.print(options, ALL, table, "There are no projects. Deploy one with 'covey project deploy'.");
    }

    private static Api.Project get(GlobalOptions options, String name) {
        return Api.Project.of(options.client().get(ApiRequests.of(ALL, name)));
    }

    @Command(name = "show", description = "Shows a project's services and how its data is protected.")
    void show(@Mixin GlobalOptions options, @Parameters(paramLabel = "PROJECT", description = NAME) String name) {
        Api.Project project = get(options, name);
        OutputPrinter output = options.output();
        if (output.isMachineReadable()) {
            output.document(project);
            return;
        }
        output.value(CellFormatter.safe("Project '%s' is %s, at version %d. %s"
                .formatted(project.name(), project.state(), project.version(), project.why())
                .strip()));
        output.value("");
        output.list(
                project.json(),
                project.services().stream()
                        .map(service -> new TableRow()
                                .text("NAME", service.name())
                                .text("TYPE", service.type())
                                .text("STATE", service.state())
                                .text(
                                        "HEALTHY",
                                        service.type().equals("job")
                                                ? ""
                                                : "%d/%d".formatted(service.healthy(), service.size()))
                                .text("IMAGE", service.image())
                                .text("ADDRESSES", service.addresses())
                                .text("WHY", service.why()))
                        .toList(),
                "It has no services.");
        output.value("");
        output.list(
                project.json(),
                project.volumes().stream()
                        .map(volume -> new TableRow()
                                .text("VOLUME", volume.name())
                                .text("SIZE", volume.grows() ? "auto" : CellFormatter.capacity(volume.bytesJson()))
                                .text("USED", CellFormatter.capacity(volume.usedBytesJson()))
                                .text("MOUNTED BY", volume.services())
                                .text("WORKER", volume.nodeName())
                                .text("REPLICA", volume.replicaNodeName()))
                        .toList(),
                "It has no volumes.");
        output.value("");
        project.services().stream()
                .filter(service -> !service.protection().isEmpty())
                .forEach(service -> output.value(CellFormatter.safe(
                        "If the worker of '%s' is lost: %s".formatted(service.name(), service.protection()))));
        output.value("Last backup: " + (project.hasBackedUpAt() ? CellFormatter.time(project.backedUpAt()) : "never"));
    }

    @Command(name = "history", description = "Lists the kept versions of a project.")
    void history(@Mixin GlobalOptions options, @Parameters(paramLabel = "PROJECT", description = NAME) String name) {
        Api.Project project = get(options, name);
        options.output()
                .list(
                        OutputPrinter.items(project.versionsJson()),
                        project.versions().stream()
                                .map(version -> new TableRow()
                                        .text(
                                                "VERSION",
                                                version.number()
                                                        + (version.number() == project.version() ? " (current)" : ""))
                                        .time("CREATED", version.createdAt())
                                        .text("BY", version.actor())
                                        .text("STATE", version.phase())
                                        .text("CHANGES", version.changes())
                                        .text(
                                                "NOTE",
                                                version.hasRollbackTo()
                                                                && version.why().isEmpty()
                                                        ? "Repeats version " + version.rollbackTo()
                                                        : version.why()))
                                .toList(),
                        "It has no versions.");
    }

    @Command(name = "rollback", description = "Deploys an earlier version again, with its images, files and variables.")
    void rollback(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "PROJECT", description = NAME) String name,
            @Option(
                            names = "--to",
                            paramLabel = "VERSION",
                            description = "Version to return to. Defaults to the one before the current.")
                    @Nullable
                    Integer version,
            @Option(names = "--plan", description = "Show the differences and change nothing.") boolean plan) {
        String path = ApiRequests.of(ALL, name) + ":rollback";
        var body = new Api.RollBackProjectRequest().version(version);
        if (plan) {
            Api.ProjectPlan changes = Api.ProjectPlan.of(options.client().post(path + "?plan=true", body));
            if (!options.output().isMachineReadable()) {
                options.output().lines(ProjectReport.lines(changes, true));
                options.output().warnOfLosses(changes.destroys());
            }
            options.output().done(changes, "Nothing was changed.");
        } else {
            await(options, follow, confirm.client(options).post(path, body));
        }
    }

    @Command(name = "logs", description = "Prints the logs of a project's services and jobs.")
    int logs(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "PROJECT", description = NAME) String name,
            @Parameters(index = "1..*", paramLabel = "SERVICE", description = "Services to show. Defaults to all.")
                    @Nullable
                    List<String> wanted,
            @Mixin LogOptions asked) {
        List<Api.Project.Service> all =
                wanted == null ? List.of() : get(options, name).services();
        return new LogPrinter(options, asked, true)
                .print(
                        ApiRequests.of("projects", name),
                        wanted == null
                                ? Map.of()
                                : Map.of(
                                        "services",
                                        wanted.stream()
                                                .map(each -> service(all, each).name())
                                                .collect(Collectors.joining(","))));
    }

    private static Api.Project.Service service(List<Api.Project.Service> all, String name) {
        return all.stream()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.NOT_FOUND, "The project has no service '%s'.".formatted(CellFormatter.quoted(name))));
    }

    @Command(name = "backup", description = "Backs up a project with its data, images, secrets and domains.")
    void backup(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "PROJECT", description = NAME) String name,
            @Option(names = "--repository", paramLabel = "REPOSITORY", description = REPOSITORY) @Nullable
                    String repository) {
        await(
                options,
                follow,
                options.client()
                        .post(
                                ApiRequests.of(ALL, name) + "/backups",
                                new Api.BackUpProjectRequest().repository(repository)));
    }

    @Command(name = "backups", description = "Lists the backups of a project, which need not exist any longer.")
    void backups(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "PROJECT", description = NAME) String name,
            @Option(names = "--repository", paramLabel = "REPOSITORY", description = REPOSITORY) @Nullable
                    String repository) {
        TextTable<Api.ProjectBackup> table = new TextTable<>(
                Api.ProjectBackup::of,
                backup -> new TableRow()
                        .text("BACKUP", backup.id())
                        .time("SAVED", backup.savedAt())
                        .text("VOLUMES", CellFormatter.capacity(backup.volumeBytesJson())));
        options.output()
                .list(
                        options.client()
                                .get(ApiRequests.of(ALL, name) + "/backups"
                                        + ApiRequests.query("repository", repository)),
                        table,
                        "There are no backups of this project.");
    }

    @Command(name = "restore", description = "Restores a project from a backup, as a new project or in place.")
    void restore(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "NAME", description = "Name of the project that gets the backup.") String name,
            @Option(
                            names = "--in-place",
                            description =
                                    "Replace the data and the version of a project that exists. Its present data goes to the trash.")
                    @Nullable
                    Boolean inPlace,
            @Option(names = "--stopped", description = "Start no service and no job.") @Nullable Boolean stopped,
            @Option(
                            names = "--from",
                            paramLabel = "BACKUP",
                            description = "A backup's id, or a project's name for its newest backup. Defaults to NAME.")
                    @Nullable
                    String backup,
            @Option(names = "--repository", paramLabel = "REPOSITORY", description = REPOSITORY) @Nullable
                    String repository) {
        await(
                options,
                follow,
                options.client()
                        .post(
                                ApiRequests.of(ALL, name) + ":restore",
                                new Api.RestoreProjectRequest()
                                        .backup(backup)
                                        .repository(repository)
                                        .inPlace(inPlace)
                                        .stopped(stopped)));
    }

    @Command(name = "start", description = "Starts the stopped services and jobs of a project, in their order.")
    void start(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "PROJECT", description = NAME) String name) {
        await(options, follow, options.client().post(ApiRequests.of(ALL, name) + ":start", Map.of()));
    }

    @Command(name = "stop", description = "Stops the services and jobs of a project until it is started or deployed.")
    void stop(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(index = "0", paramLabel = "PROJECT", description = NAME) String name,
            @Parameters(index = "1..*", paramLabel = "SERVICE", description = "Services to stop. Defaults to all.")
                    @Nullable
                    List<String> services) {
        await(
                options,
                follow,
                options.client()
                        .post(ApiRequests.of(ALL, name) + ":stop", new Api.ControlProjectRequest().services(services)));
    }

    @Command(name = "restart", description = "Restarts the instances of a project's services, one at a time.")
    void restart(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(index = "0", paramLabel = "PROJECT", description = NAME) String name,
            @Parameters(index = "1..*", paramLabel = "SERVICE", description = "Services to restart. Defaults to all.")
                    @Nullable
                    List<String> services) {
        await(
                options,
                follow,
                options.client()
                        .post(
                                ApiRequests.of(ALL, name) + ":restart",
                                new Api.ControlProjectRequest().services(services)));
    }

    @Command(name = "exec", description = "Runs a command in a running instance of a project's service.")
    int exec(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "PROJECT", description = NAME) String name,
            @Parameters(index = "1", paramLabel = "SERVICE", description = SERVICE) String service,
            @Parameters(index = "2..*", paramLabel = "COMMAND", description = "Command to run. Defaults to /bin/sh.")
                    @Nullable
                    List<String> command) {
        return new ExecSession(options.client(), instanceOf(options.client(), name, service)).run(command);
    }

    @Command(name = "forward", description = "Forwards a port of this machine to a project's service.")
    void forward(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "PROJECT", description = NAME) String name,
            @Parameters(index = "1", paramLabel = "SERVICE", description = SERVICE) String service,
            @Parameters(index = "2", paramLabel = "[LOCAL:]PORT", description = PortForwarder.PORTS) String ports) {
        new PortForwarder(options.client(), client -> instanceOf(client, name, service), options.output()).run(ports);
    }

    /** Returns the API path of a service's newest running instance. */
    private static String instanceOf(ApiClient client, String project, String name) {
        Api.Project.Service service =
                service(Api.Project.of(client.get(ApiRequests.of(ALL, project))).services(), name);
        return ApiRequests.of(
                "instances",
                service.instances().stream()
                        .findFirst()
                        .orElseThrow(() -> new CliException(
                                ExitCode.CONFLICT,
                                CellFormatter.safe("'%s' has no running instance. %s"
                                        .formatted(name, service.why())
                                        .strip()))));
    }

    @Command(name = "delete", description = "Moves a project to the trash. Its volumes stay unless you ask.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "PROJECT", description = NAME) String name,
            @Option(names = "--volumes", description = "Move its volumes to the trash too.") boolean volumes) {

        await(
                options,
                follow,
                confirm.client(options).delete(ApiRequests.of(ALL, name) + (volumes ? "?volumes=true" : "")));
    }
}
