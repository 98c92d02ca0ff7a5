package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.api.Api.CreateClusterRequest;
import dev.covey.model.ShellWords;
import dev.covey.model.guests.ContainerPrivileges;
import dev.covey.model.guests.ContainerProcess;
import dev.covey.model.guests.HealthCommand;
import dev.covey.model.guests.storage.ImageReference;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates one service of a Compose file into an elastic cluster and its domains. Used once. */
final class ComposeService {
    private static final long USUAL_STARTUP_SECONDS = 120;

    /**
     * A manifest keeps the fields that it leaves out, but a key that is removed from a Compose file must lose its
     * effect.
     */
    private static final Map<String, Object> UNSET = Map.ofEntries(
            Map.entry(CreateClusterRequest.COMMAND, List.of()),
            Map.entry(CreateClusterRequest.ENTRYPOINT, List.of()),
            Map.entry(CreateClusterRequest.ENVIRONMENT, Map.of()),
            Map.entry(CreateClusterRequest.SECRETS, Map.of()),
            Map.entry(CreateClusterRequest.VOLUMES, List.of()),
            Map.entry(CreateClusterRequest.HOST_PORTS, List.of()),
            Map.entry(CreateClusterRequest.CAPABILITIES, List.of()),
            Map.entry(CreateClusterRequest.ULIMITS, List.of()),
            Map.entry(CreateClusterRequest.RUN_AS, ""),
            Map.entry(CreateClusterRequest.WORKING_DIRECTORY, ""),
            Map.entry(CreateClusterRequest.HEALTH_COMMAND, ""),
            Map.entry(CreateClusterRequest.RELEASE_COMMAND, ""),
            Map.entry(CreateClusterRequest.HEALTH_PATH, ""),
            Map.entry(CreateClusterRequest.CRON, ""),
            Map.entry(CreateClusterRequest.JOB, false),
            Map.entry(CreateClusterRequest.SHARED_MEMORY_BYTES, 0),
            Map.entry(CreateClusterRequest.PORT, 0));

    private final ComposeProject project;
    private final String cluster;
    private final ComposeValue definition;
    private final ComposeValue extension;
    private final ComposeMounts mounts;
    private final boolean job;
    private final Map<String, Object> fields = new LinkedHashMap<>();
    private final Set<String> aliases = new LinkedHashSet<>();

    /** Reads a service. It is a job if others wait for it to complete. */
    ComposeService(ComposeProject project, String name, ComposeValue definition, boolean completes) {
        this.project = project;
        this.cluster = project.qualified(name);
        this.definition = definition;
        this.extension = definition.get(ComposeProject.EXTENSION);
        this.mounts = new ComposeMounts(project, name, definition);
        aliases.add(name);
        definition.require(definition.get("image").isSet(), "needs an image, because Covey builds none.");
        this.job = completes
                || extension.get(CreateClusterRequest.JOB).isTrue()
                || extension.get(CreateClusterRequest.CRON).isSet();
        fields.put(CreateClusterRequest.JOB, job);
        definition.entries().forEach((key, value) -> {
            if (value.isSet() && !key.startsWith("x-")) {
                read(key, value);
            }
        });
        readEnvironment();
        fields.putAll(ComposePorts.fieldsOf(project, definition));
    }

    Stream<String> volumesSharedWith(ComposeService other) {
        return mounts.volumesSharedWith(other.mounts);
    }

    /** Adds its manifests to the project. The services that share volumes must be on one worker. */
    void declare(List<String> sharedVolumes) {
        // The other service could fill it first, and so hide what this one has in a VOLUME of its image.
        definition
                .get("volumes")
                .require(
                        !project.isStateful(cluster)
                                || sharedVolumes.stream().allMatch(volume -> project.exists("volume", volume)),
                        "has a new volume that is shared. Apply the file with that volume in this service alone first.");
        fields.put(CreateClusterRequest.BACKEND_NETWORK, project.name());
        fields.put(
                CreateClusterRequest.ALIASES,
                aliases.stream()
                        .map(alias -> alias.toLowerCase(Locale.ROOT))
                        .distinct()
                        .toList());
        fields.put(CreateClusterRequest.VOLUMES, mounts.volumes());
        if (!sharedVolumes.isEmpty()) {
            fields.put(CreateClusterRequest.TOGETHER, project.name());
        }
        Stream.of("kind", "name", CreateClusterRequest.VOLUMES, CreateClusterRequest.ENVIRONMENT)
                .map(extension::get)
                .filter(ComposeValue::isSet)
                .forEach(ComposeValue::unsupported);
        fields.putAll(extension.entries());
        fields.remove("domains");
        Map<String, Object> secrets = new LinkedHashMap<>(mounts.secrets());
        secrets.putAll(extension.get(CreateClusterRequest.SECRETS).entries());
        fields.put(CreateClusterRequest.SECRETS, secrets);
        fields.putIfAbsent(
                CreateClusterRequest.MAX_SIZE, fields.computeIfAbsent(CreateClusterRequest.MIN_SIZE, _ -> 1));
        // A service that had host ports or volumes scales again. Applying asks before that deletes its own disk.
        if (project.isStateful(cluster)
                && !definition.get("deploy").get("replicas").textOr("1").equals("1")) {
            fields.putIfAbsent(CreateClusterRequest.STATEFUL, false);
        }
        UNSET.forEach(project.exists("cluster", cluster) ? fields::putIfAbsent : fields::remove);
        project.declare("cluster", cluster, fields, definition);
        for (ComposeValue domain : extension.get("domains").items()) {
            Map<String, Object> own = new LinkedHashMap<>(domain.isMapping() ? domain.entries() : Map.of());
            own.put(Api.AddDomainRequest.CLUSTER, cluster);
            domain.require(
                    project.declare("domain", domain.orEntry("name").text(), own, domain),
                    "has a domain that is given twice.");
        }
    }

    private void read(String key, ComposeValue value) {
        switch (key) {
            case "image" -> set(CreateClusterRequest.IMAGE, value, ComposeService::reference);
            case "command" -> set(CreateClusterRequest.COMMAND, value, this::words);
            case "entrypoint" -> {
                value.require(
                        !value.words().isEmpty(), "cannot be empty. Name the program here instead of in 'command'.");
                set(CreateClusterRequest.ENTRYPOINT, value, this::words);
            }
            case "user" -> fields.put(CreateClusterRequest.RUN_AS, value);
            case "working_dir" -> fields.put(CreateClusterRequest.WORKING_DIRECTORY, value);
            case "shm_size" -> set(CreateClusterRequest.SHARED_MEMORY_BYTES, value, ComposeValue::bytes);
            case "ulimits" -> set(CreateClusterRequest.ULIMITS, value, ComposeService::ulimits);
            case "mem_limit" -> set(CreateClusterRequest.MEMORY_BYTES, value, ComposeValue::bytes);
            case "cpus" -> set(CreateClusterRequest.CPU_MILLIS, value, ComposeValue::thousandths);
            case "pids_limit" -> fields.put(CreateClusterRequest.MAX_PROCESSES, value);
            case "stop_grace_period" -> set(CreateClusterRequest.SHUTDOWN_SECONDS, value, ComposeValue::seconds);
            case "cap_add" ->
                value.attempt(() -> new ContainerPrivileges(value.names(), 1))
                        .ifPresent(valid -> fields.put(CreateClusterRequest.CAPABILITIES, valid.capabilities()));
            case "healthcheck" -> readHealthCheck(value);
            case "deploy" -> readDeploy(value);
            case "container_name", "hostname" -> aliases.add(value.text());
            case "networks" -> {
                if (value.isMapping()) {
                    value.entries()
                            .values()
                            .forEach(network -> aliases.addAll(
                                    network.allowing("aliases").get("aliases").names()));
                }
            }
            default -> checkOther(key, value);
        }
    }

    /** Accepts the keys that are read elsewhere, and those that ask for what Covey does anyway. */
    private void checkOther(String key, ComposeValue value) {
        switch (key) {
            case "environment",
                    "env_file",
                    "ports",
                    "expose",
                    "volumes",
                    "secrets",
                    "configs",
                    "depends_on",
                    "profiles",
                    "build" -> {}
            case "restart" ->
                value.require(
                        job || value.text().matches("always|unless-stopped|on-failure.*"),
                        "can be turned off only for a job; see x-covey in docs/compose.md.");
            case "links" ->
                value.require(
                        definition.get("depends_on").names().containsAll(value.names()),
                        "can only repeat the services of depends_on.");
            case "pull_policy" -> value.require(value.text().equals("always"), "must be always.");
            case "security_opt" ->
                value.require(
                        value.names().stream().allMatch(option -> option.matches("no-new-privileges([:=]true)?")),
                        "can have only no-new-privileges.");
            case "privileged", "init", "tty", "stdin_open", "read_only" -> {
                if (value.isTrue()) {
                    value.unsupported();
                }
            }
            default -> value.unsupported();
        }
    }

    private List<Object> words(ComposeValue command) {
        return command.words().stream().map(project::guarded).toList();
    }

    private void set(String field, ComposeValue value, Function<ComposeValue, Object> conversion) {
        if (value.isSet()) {
            fields.put(field, value.toNode(conversion.apply(value)));
        }
    }

    /** Compose files mean Docker Hub by default, whatever registries a worker's engine would search. */
    private static String reference(ComposeValue image) {
        return image.attempt(() -> new ImageReference(image.text()))
                .map(found -> (found.registry().isPresent() ? "" : "docker.io/") + found.text())
                .orElse("");
    }

    private static List<String> ulimits(ComposeValue all) {
        List<String> limits = new ArrayList<>();
        all.entries()
                .forEach((name, limit) -> limits.add("%s=%s:%s"
                        .formatted(
                                name,
                                limit.orEntry("soft").text(),
                                limit.orEntry("hard").text())));
        var _ = all.attempt(() -> new ContainerProcess(List.of(), "", "", 0, limits));
        return limits;
    }

    private void readDeploy(ComposeValue deploy) {
        ComposeValue replicas = deploy.allowing("replicas", "resources").get("replicas");
        replicas.require(
                mounts.volumes().isEmpty() || replicas.textOr("1").equals("1"),
                "must be 1 for a service with volumes.");
        set(CreateClusterRequest.MIN_SIZE, replicas, ComposeValue::text);
        ComposeValue limits =
                deploy.get("resources").allowing("limits").get("limits").allowing("cpus", "memory", "pids");
        set(CreateClusterRequest.CPU_MILLIS, limits.get("cpus"), ComposeValue::thousandths);
        set(CreateClusterRequest.MEMORY_BYTES, limits.get("memory"), ComposeValue::bytes);
        set(CreateClusterRequest.MAX_PROCESSES, limits.get("pids"), ComposeValue::text);
    }

    private void readHealthCheck(ComposeValue check) {
        check.allowing("test", "interval", "timeout", "retries", "start_period", "start_interval", "disable");
        set(CreateClusterRequest.HEALTH_COMMAND, check.get("test"), test -> project.guarded(healthCommand(test)));
        set(CreateClusterRequest.HEALTH_COMMAND_INTERVAL_SECONDS, check.get("interval"), ComposeValue::seconds);
        set(CreateClusterRequest.HEALTH_COMMAND_TIMEOUT_SECONDS, check.get("timeout"), ComposeValue::seconds);
        set(CreateClusterRequest.HEALTH_COMMAND_RETRIES, check.get("retries"), ComposeValue::text);
        set(
                CreateClusterRequest.STARTUP_TIMEOUT_SECONDS,
                check.get("start_period"),
                period -> period.seconds() + USUAL_STARTUP_SECONDS);
        if (check.get("disable").isTrue()) {
            fields.put(CreateClusterRequest.HEALTH_COMMAND, HealthCommand.NONE);
        }
    }

    private static String healthCommand(ComposeValue test) {
        List<String> words = test.isList() ? test.names() : List.of("CMD-SHELL", test.text());
        String form = words.isEmpty() ? "" : words.getFirst();
        test.require(form.matches("NONE|CMD|CMD-SHELL"), "must begin with CMD, CMD-SHELL or NONE.");
        String arguments = words.stream().skip(1).map(ShellWords::quote).collect(Collectors.joining(" "));
        return switch (form) {
            case "CMD" -> arguments;
            case "CMD-SHELL" -> "/bin/sh -c " + arguments;
            default -> HealthCommand.NONE;
        };
    }

    private void readEnvironment() {
        ComposeVariables variables = definition.source().variables();
        Map<String, String> all = new TreeMap<>();
        for (ComposeValue entry : definition.get("env_file").items()) {
            boolean optional = entry.isMapping()
                    && entry.allowing("path", "required").get("required").text().equals("false");
            entry.attempt(() -> project.path(entry.orEntry("path").text()))
                    .filter(file -> !optional || Files.exists(file))
                    .flatMap(file -> entry.attempt(() -> variables.parse(file, project.variablesText(file))))
                    .ifPresent(all::putAll);
        }
        // A name without a value takes that of the command's own environment, if there is one.
        BiConsumer<String, Optional<String>> add = (name, value) -> value.or(() -> variables.get(name))
                .ifPresentOrElse(text -> all.put(name, text), () -> all.remove(name));
        ComposeValue environment = definition.get("environment");
        if (environment.isList()) {
            environment.names().stream()
                    .map(line -> line.split("=", 2))
                    .forEach(parts ->
                            add.accept(parts[0], Stream.of(parts).skip(1).findFirst()));
        } else {
            environment
                    .entries()
                    .forEach((name, value) -> add.accept(
                            name, Optional.of(value).filter(ComposeValue::isSet).map(ComposeValue::text)));
        }
        fields.put(CreateClusterRequest.ENVIRONMENT, all);
    }
}
