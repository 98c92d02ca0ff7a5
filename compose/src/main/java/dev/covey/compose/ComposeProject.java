package dev.covey.compose;

import dev.covey.compose.ComposeSource.PathType;
import dev.covey.model.ProblemException;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDependency;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.elastic.ProjectOrigin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Translates the Compose files of one project into its definition. */
public final class ComposeProject {

    private static final String COMPLETED = "service_completed_successfully";

    /** Hiding shorter values would garble messages and protect nothing. */
    private static final int MIN_HIDDEN_LENGTH = 4;

    /**
     * The result of reading a project.
     *
     * @param definition incomplete if there are errors
     * @param builds by the name of their service
     * @param errors sentences that each begin with a file and a line
     * @param warnings sentences about what differs from Docker
     * @param hiddenValues the values of the variables in the files, longest first. They may be passwords
     * @param origin the files, and the variables that they have asked for
     * @param unset the variables that have neither a value nor a default
     */
    public record Translation(
            String name,
            ProjectDefinition definition,
            Map<String, ComposeBuild> builds,
            List<String> errors,
            List<String> warnings,
            List<String> hiddenValues,
            ProjectOrigin origin,
            Set<String> unset) {

        /** Returns a text without the values of variables. */
        public String redacted(String text) {
            return hiddenValues.stream().reduce(text, (result, value) -> result.replace(value, "(hidden)"));
        }

        /** Omits the hidden values. */
        @Override
        public String toString() {
            return "Translation[" + name + "]";
        }
    }

    private final ComposeSource source;
    private final Path directory;
    private final ComposeLoader loader;
    private final ComposeFindings findings;
    private final Set<String> hiddenValues = new HashSet<>();
    private final Map<String, String> usedVariables = new HashMap<>();
    private final Set<String> unset = new TreeSet<>();
    private final String name;
    private final ComposeValue root;
    private final Map<String, ComposeValue> services;
    private final Set<Path> writableFolders = new TreeSet<>();
    private final Map<String, VolumeDefinition> volumes = new LinkedHashMap<>();
    private final PortOverrides overrides;
    private final Set<String> published = new HashSet<>();

    private ComposeProject(
            ComposeSource source, List<Path> files, Optional<String> chosenName, ComposeFindings findings) {
        this.source = source;
        this.findings = findings;
        this.directory = files.getFirst().resolveSibling("");
        this.loader = new ComposeLoader(source, directory);
        ComposeVariables variables = withEnvFiles(new ComposeVariables(source::variable, this::replaced));
        if (variables.get("COMPOSE_FILE").isPresent()) {
            findings.warn("COMPOSE_FILE", "The variable COMPOSE_FILE is ignored. Name its files with -f.");
        }
        Optional<String> given =
                chosenName.or(() -> variables.get("COMPOSE_PROJECT_NAME")).filter(text -> !text.isEmpty());
        // The files may use the project's name as a variable, so they are read once to find that name.
        var silent = new ComposeValue.FileScope(
                directory, new ComposeVariables(variables::get, (_, _) -> {}), new ComposeFindings());
        this.name = given.orElseGet(() -> new ComposeLoader(source, directory)
                        .load(files, silent, 0)
                        .get("name")
                        .textOr(String.valueOf(directory.getFileName())))
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9_-]", "");
        var named = new ComposeVariables(
                variable -> variable.equals("COMPOSE_PROJECT_NAME") ? Optional.of(name) : used(variables, variable),
                this::replaced);
        this.overrides =
                new PortOverrides(used(variables, PortOverrides.VARIABLE).orElse(""));
        this.root = loader.load(files, new ComposeValue.FileScope(directory, named, findings), 0)
                .allowing("version", "name", "services", "volumes", "networks", "secrets", "configs");
        this.services = activeServices(
                List.of(variables.get("COMPOSE_PROFILES").orElse("").strip().split(" *, *", -1)));
    }

    /**
     * Reads a project. It reports mistakes in its result, and throws nothing.
     *
     * @param files absolute paths, at least one. Each overrides those before it, and the first one's directory is the
     *     project's
     * @param name the project's name; empty for that in the files, or else that of their directory
     */
    public static Translation translate(ComposeSource source, List<Path> files, Optional<String> name) {
        ComposeFindings findings = new ComposeFindings();
        try {
            return new ComposeProject(source, files, name, findings).translate(files);
        } catch (ComposeException | ProblemException e) {
            findings.error(
                    "",
                    e instanceof ProblemException refusal
                            ? refusal.problem().message()
                            : String.valueOf(e.getMessage()));
            return new Translation(
                    "",
                    new ProjectDefinition(List.of(), List.of()),
                    Map.of(),
                    findings.errors(),
                    List.of(),
                    List.of(),
                    ProjectOrigin.of(List.of(), Map.of()),
                    Set.of());
        }
    }

    /** Each of the files in COMPOSE_ENV_FILES overrides those before it. They take the place of .env. */
    private ComposeVariables withEnvFiles(ComposeVariables environment) {
        String named = environment.get("COMPOSE_ENV_FILES").orElse("");
        if (named.isEmpty()) {
            return loader.withFile(environment, directory.resolve(".env"));
        }
        ComposeVariables variables = environment;
        for (String name : List.of(named.split(",", -1)).reversed()) {
            Path file = directory.resolve(name).normalize();
            variables = variables.withDefaults(variables.parse(file, loader.text(file, ComposeVariables.MAX_LENGTH)));
        }
        return variables;
    }

    private Optional<String> used(ComposeVariables variables, String variable) {
        Optional<String> value = variables.get(variable);
        value.ifPresent(text -> usedVariables.put(variable, text));
        return value;
    }

    private void replaced(String variable, Optional<String> value) {
        if (value.isEmpty()) {
            unset.add(variable);
        }
        value.ifPresentOrElse(
                hiddenValues::add,
                () -> findings.warn(
                        "$" + variable,
                        "The variable %s is not set, so it is empty. Set it in the environment or in .env."
                                .formatted(variable)));
    }

    private Map<String, ComposeValue> activeServices(List<String> profiles) {
        Map<String, ComposeValue> active =
                new LinkedHashMap<>(root.get("services").entries());
        active.values().removeIf(service -> {
            List<String> own = service.get("profiles").names();
            return !own.isEmpty() && !profiles.contains("*") && Collections.disjoint(own, profiles);
        });
        active.values()
                .removeIf(service -> ComposeService.replicas(service).text().equals("0"));
        return active;
    }

    private Translation translate(List<Path> files) {
        root.get("name").require(name.matches(ProjectDefinition.NAME), "must be up to 40 letters, digits, - and _.");
        root.get(ComposeExtension.KEY)
                .require(!root.get(ComposeExtension.KEY).isSet(), "belongs into a service or a volume.");
        if (services.isEmpty() || services.size() > ProjectDefinition.MAX_SERVICES) {
            root.get("services")
                    .refuse("must have 1 to %d services, not counting those of inactive profiles (--profile)."
                            .formatted(ProjectDefinition.MAX_SERVICES));
            services.clear();
        }
        services.values().stream()
                .flatMap(service -> ComposeMounts.entries(service).stream())
                .filter(entry -> !entry.readOnly() && !isHostFolder(entry))
                .flatMap(entry -> entry.path().stream())
                .filter(this::isFolder)
                .forEach(writableFolders::add);
        ComposeNetworks networks = new ComposeNetworks(name, root, services);
        List<ServiceDefinition> translated = new ArrayList<>();
        Map<String, ComposeBuild> builds = new ComposeBuilds(name, services, source).byService();
        services.forEach((service, definition) -> {
            boolean completes = services.values().stream()
                    .anyMatch(other -> other.get("depends_on")
                            .get(service)
                            .get("condition")
                            .text()
                            .equals(COMPLETED));
            definition
                    .get("depends_on")
                    .require(!needs(service, service, new HashSet<>()), "leads back to this service.");
            new ComposeService(this, service, definition)
                    .translate(networks, dependencies(definition), completes)
                    .ifPresent(translated::add);
        });
        overrides.mistakes().forEach(mistake -> findings.error(mistake, mistake));
        return new Translation(
                name,
                new ProjectDefinition(
                        findings.errors().isEmpty() ? translated : List.of(), List.copyOf(volumes.values())),
                builds,
                findings.errors(),
                findings.warnings(),
                hiddenValues.stream()
                        .filter(value -> value.length() >= MIN_HIDDEN_LENGTH && !value.equals(name))
                        .sorted(Comparator.comparingInt(String::length)
                                .reversed()
                                .thenComparing(Comparator.naturalOrder()))
                        .toList(),
                ProjectOrigin.of(
                        files.stream()
                                .map(file -> new ProjectOrigin.ComposeFile(
                                        String.valueOf(file.getFileName()),
                                        source.text(file, ComposeYaml.MAX_BYTES).orElse("")))
                                .toList(),
                        usedVariables),
                unset);
    }

    private boolean isFolder(Path path) {
        PathType type = source.typeOf(path);
        return !ComposeMounts.isOfHost(path, this)
                && (type == PathType.DIRECTORY
                        || type == PathType.EMPTY_DIRECTORY
                        || (type == PathType.MISSING && !ComposeMounts.looksLikeFile(path)));
    }

    private List<ServiceDependency> dependencies(ComposeValue service) {
        Map<String, ServiceDependency> all = new LinkedHashMap<>();
        for (ComposeValue link : service.get("links").items()) {
            String other = link.text().split(":", 2)[0];
            link.require(services.containsKey(other), "names '%s', which is no active service.".formatted(other));
            all.put(other, new ServiceDependency(other, false));
        }
        service.get("depends_on").entries().forEach((other, entry) -> {
            ComposeValue need = entry.ignoring("restart").allowing("condition", "required");
            String condition = need.get("condition").textOr("service_started");
            need.get("condition")
                    .require(
                            List.of("service_started", "service_healthy", COMPLETED)
                                    .contains(condition),
                            "must be service_started, service_healthy or " + COMPLETED + ".");
            boolean scaledToZero = ComposeService.replicas(root.get("services").get(other))
                    .text()
                    .equals("0");
            need.require(
                    services.containsKey(other)
                            || scaledToZero
                            || need.get("required").text().equals("false"),
                    "names '%s', which is no active service.".formatted(other));
            all.put(other, new ServiceDependency(other, !condition.equals("service_started")));
        });
        return all.values().stream()
                .filter(need -> services.containsKey(need.service()))
                .toList();
    }

    private boolean needs(String service, String wanted, Set<String> visited) {
        return visited.add(service)
                && dependencies(Objects.requireNonNull(services.get(service))).stream()
                        .anyMatch(need -> need.service().equals(wanted) || needs(need.service(), wanted, visited));
    }

    ComposeSource source() {
        return source;
    }

    Path directory() {
        return directory;
    }

    /** Returns the folders that any service mounts for writing. */
    Set<Path> writableFolders() {
        return writableFolders;
    }

    /**
     * Returns what messages call a folder. Within the project's directory, that stays the same when the directory
     * moves.
     */
    String keyOf(Path folder) {
        return folder.startsWith(directory) ? "./" + directory.relativize(folder) : folder.toString();
    }

    /** Returns whether a mount means a folder of a worker. One that the project has as a volume keeps that data. */
    boolean isHostFolder(ComposeMounts.MountEntry entry) {
        return entry.source().startsWith("/")
                && entry.path()
                        .filter(path -> source.isHostFolder(name, path) && !hasVolume(keyOf(path)))
                        .isPresent();
    }

    /** Returns the port that this deploy publishes in place of one in the file. */
    int publishedPort(int inFile) {
        return overrides.apply(inFile);
    }

    boolean hasVolume(String key) {
        return source.hasVolume(name, key);
    }

    /** Returns the text of a file, or throws. */
    String text(Path file, int maxBytes) {
        return loader.text(file, maxBytes);
    }

    /** Returns a text that becomes part of the project, or throws if the project is too large with it. */
    String counted(String text) {
        return loader.counted(text);
    }

    /** Keeps a text out of plans and messages, and returns it. */
    String hidden(String text) {
        hiddenValues.add(text);
        return text;
    }

    /** Returns the definition of a volume, a secret or a config that a service uses. */
    ComposeValue definition(String section, String local, ComposeValue use) {
        use.require(
                root.get(section).entries().containsKey(local),
                "names '%s', which is not among the file's %s.".formatted(local, section));
        return root.get(section).get(local);
    }

    /** Adds a volume, unless another service has. */
    void declare(VolumeDefinition volume) {
        volumes.putIfAbsent(volume.key(), volume);
    }

    /** Notes a published port, such as {@code 53/udp}, or a domain. Returns whether it is the first use. */
    boolean publish(String address) {
        return published.add(address);
    }
}
