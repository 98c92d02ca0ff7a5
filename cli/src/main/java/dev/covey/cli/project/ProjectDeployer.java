package dev.covey.cli.project;

import dev.covey.cli.api.Api;
import dev.covey.cli.apply.ProjectFiles;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.compose.ComposeBuild;
import dev.covey.compose.ComposeProject;
import dev.covey.model.DisplayNames;
import dev.covey.model.elastic.ProjectDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plans and deploys one project. The constructor only reads. Methods throw {@link CliException}s. For one thread, which
 * must close it.
 */
public final class ProjectDeployer implements AutoCloseable {

    /** The files that Docker Compose looks for, in its order. */
    private static final List<String> USUAL_NAMES =
            List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

    /**
     * What a user has chosen.
     *
     * @param name the project's name; empty for that in the files
     * @param buildAll whether to build also the services that name an image to pull
     */
    public record DeployChoices(Optional<String> name, boolean buildAll, Map<String, String> environment) {
        @Override
        public String toString() {
            return "DeployChoices[redacted]";
        }
    }

    private record DeployBody(ProjectDefinition definition, String source, boolean takeOver) {}

    private final ApiClient client;
    private final OutputPrinter output;
    private final DeployTarget target;
    private final LocalProject local;
    private final ComposeProject.Translation project;
    private final String source;
    private final Map<String, ComposeBuild> builds = new LinkedHashMap<>();

    /** The digest of the image that each build has made. */
    private final Map<ComposeBuild, String> built = new HashMap<>();

    private final Api.ProjectPlan plan;

    /**
     * Reads the project and asks the cluster for its plan.
     *
     * @param texts of its Compose files, by their absolute paths. Each overrides those before it
     */
    public ProjectDeployer(
            SequencedMap<Path, String> texts,
            ProjectFiles files,
            DeployChoices choices,
            ApiClient client,
            OutputPrinter output) {
        this.client = client;
        this.output = output;
        this.source = source(texts.firstEntry().getKey());
        this.target = new DeployTarget(client);
        this.local = new LocalProject(texts, files, choices.environment(), target);
        try {
            this.project = ComposeProject.translate(local, List.copyOf(texts.keySet()), choices.name());
            requireNone(project.errors(), output);
            project.builds().values().forEach(local::noteInputs);
            builds.putAll(project.builds());
            builds.values().removeIf(build -> build.pullsFirst() && !choices.buildAll());
            List<String> warnings = new ArrayList<>(project.warnings());
            overrideOf(texts.firstEntry().getKey())
                    .filter(file -> !texts.containsKey(file))
                    .ifPresent(file -> warnings.add("%s is not read, as in Docker when files are named. Add it with -f."
                            .formatted(file.getFileName())));
            builds.keySet()
                    .forEach(service -> warnings.add(
                            "The image of '%s' is built on this machine first. It is a change only if the result is new."
                                    .formatted(service)));
            project.builds().keySet().stream()
                    .filter(service -> !builds.containsKey(service))
                    .forEach(service -> warnings.add(
                            "The image of '%s' is pulled, and built only if that fails. To build it at once, add --build."
                                    .formatted(service)));
            this.plan = ProjectReport.completed(
                    Api.ProjectPlan.of(client.post(path() + ":plan", body(false))), warnings, project::redacted);
        } catch (RuntimeException e) {
            local.close();
            throw e;
        }
    }

    /** Returns the Compose file of a directory, and its override file if there is one. */
    public static List<Path> discover(Path directory) {
        Path file = USUAL_NAMES.stream()
                .map(directory::resolve)
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.USAGE, "There is no compose.yaml in this directory. Name a file with -f."));
        return Stream.concat(Stream.of(file), overrideOf(file).stream()).toList();
    }

    private static Optional<Path> overrideOf(Path file) {
        String name = String.valueOf(file.getFileName());
        return Stream.of("yaml", "yml")
                .filter(_ -> USUAL_NAMES.contains(name))
                .map(extension -> file.resolveSibling(name.replaceFirst("ya?ml$", "override." + extension)))
                .filter(Files::exists)
                .findFirst();
    }

    /**
     * Divides the Compose files that {@code covey apply} was given into projects. The files of one directory are one
     * project, unless they have different names for it.
     */
    public static List<SequencedMap<Path, String>> group(Map<Path, String> texts) {
        Map<List<String>, SequencedMap<Path, String>> projects = new LinkedHashMap<>();
        Map<String, String> lastNames = new HashMap<>();
        texts.keySet().stream()
                .sorted(Comparator.comparing(
                        file -> String.valueOf(file.getFileName()).contains(".override.")))
                .forEach(file -> {
                    String directory = file.resolveSibling("").toString();
                    String text = Objects.requireNonNull(texts.get(file));
                    String name = text.lines()
                            .filter(line -> line.startsWith("name:"))
                            .findFirst()
                            .orElse(lastNames.getOrDefault(directory, ""));
                    lastNames.put(directory, name);
                    projects.computeIfAbsent(List.of(directory, name), _ -> new LinkedHashMap<>())
                            .put(file, text);
                });
        return List.copyOf(projects.values());
    }

    private static String source(Path file) {
        try {
            Path host = Path.of("/proc/sys/kernel/hostname");
            Path real = file.resolveSibling("").toRealPath().resolve(String.valueOf(file.getFileName()));
            return DisplayNames.sanitized(
                            Files.exists(host) ? Files.readString(host).strip() : "") + ":"
                    + CellFormatter.safe(real.toString());
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, "The project's directory cannot be read: " + e.getMessage());
        }
    }

    private static void requireNone(List<String> errors, OutputPrinter output) {
        List<String> lines = errors.stream()
                .map(error -> CellFormatter.safe(error).replace('\n', '?'))
                .toList();
        if (lines.size() == 1) {
            throw new CliException(ExitCode.USAGE, lines.getFirst() + " Nothing was changed.");
        }
        if (!lines.isEmpty()) {
            lines.forEach(output::note);
            throw new CliException(ExitCode.USAGE, "Found %d errors. Nothing was changed.".formatted(lines.size()));
        }
    }

    private String path() {
        return ApiRequests.of("projects", project.name());
    }

    private DeployBody body(boolean takeOver) {
        return new DeployBody(
                project.definition()
                        .withOrigin(project.origin().ifSmall())
                        .mapServices(service -> builds.containsKey(service.name())
                                ? service.withBuilt(built.getOrDefault(
                                        builds.get(service.name()).withoutPull(), ProjectDefinition.UNBUILT))
                                : service),
                source,
                takeOver);
    }

    /** Returns what a deploy would change, without the values of variables. */
    public Api.ProjectPlan plan() {
        return plan;
    }

    /** Prints the plan, unless the output is for a program. */
    public void printPlan() {
        if (!output.isMachineReadable()) {
            output.lines(ProjectReport.lines(plan, true));
            plan.takeovers().forEach(takeover -> output.value("! Needs --take-over: " + CellFormatter.safe(takeover)));
            plan.destroys().forEach(loss -> output.value("! Needs a confirmation: " + CellFormatter.safe(loss)));
        }
    }

    /**
     * Builds, uploads and deploys. From then on the master goes on without this program.
     *
     * @param takeOver gets what would be taken from somebody else, and throws to refuse
     * @param confirm gets what would be lost for good, and throws to refuse
     * @param follow waits for the operation if the user wants that, and throws if it fails
     * @return the operation as it was started
     */
    public Api.Operation deploy(
            Consumer<List<String>> takeOver, Consumer<List<String>> confirm, Consumer<Api.Operation> follow) {
        ProjectReport.lines(plan, false).forEach(output::note);
        boolean takesOver = !plan.takeovers().isEmpty();
        if (takesOver) {
            takeOver.accept(plan.takeovers());
        }
        if (!plan.destroys().isEmpty()) {
            confirm.accept(plan.destroys());
        }
        var uploader = new ProjectUploader(client, path(), output);
        local.archives().forEach((digest, file) -> {
            if (plan.uploads().contains(digest)) {
                uploader.archive(digest, file);
            }
        });
        ApiClient asking = client.confirmingWith(losses -> {
            if (!plan.destroys().containsAll(losses)) {
                confirm.accept(losses);
            }
        });
        while (true) {
            buildAll(uploader);
            Api.Operation started = Api.Operation.of(asking.post(path() + ":deploy", body(takesOver)));
            try {
                follow.accept(started);
                return started;
            } catch (CliException e) {
                if (e.exit() != ExitCode.FAILED
                        || builds.size() == project.builds().size()
                        || !hasFailedToPull(started)) {
                    throw e;
                }
                // The Compose specification builds what it cannot pull.
                output.note(e.getMessage() + " The services with a 'build' are built instead.");
                builds.putAll(project.builds());
            }
        }
    }

    private boolean hasFailedToPull(Api.Operation started) {
        var stages = Api.Operation.of(client.get(ApiRequests.of("operations", started.id())))
                .status()
                .stages();
        return stages.getFirst().state().equals("Failed");
    }

    private void buildAll(ProjectUploader uploader) {
        if (!builds.isEmpty()) {
            ImageBuilder builder = new ImageBuilder(local, target.layers(project.name()));
            builds.forEach((service, build) -> built.computeIfAbsent(build.withoutPull(), _ -> {
                ImageUnpacker.BuiltImage image =
                        builder.build(project.name() + "-" + service, build, plan.architecture());
                uploader.image(service, image);
                return image.configuration().digest();
            }));
        }
    }

    @Override
    public void close() {
        local.close();
    }

    /**
     * Returns the full names of the services that a deploy has changed. A plan cannot know of a new image under an old
     * tag.
     */
    public Set<String> changedBy(Api.Operation deploy) {
        Api.Project now = Api.Project.of(client.get(path()));
        List<String> changed = now.versions().stream()
                .limit(1)
                .filter(version -> !Instant.parse(version.createdAt()).isBefore(Instant.parse(deploy.createdAt())))
                .flatMap(version -> version.changes().stream())
                .toList();
        return now.services().stream()
                .filter(service -> changed.contains(service.name()))
                .map(Api.Project.Service::resourceName)
                .collect(Collectors.toSet());
    }
}
