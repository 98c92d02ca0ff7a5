package dev.covey.master.wiring;

import dev.covey.compose.ComposeBuild;
import dev.covey.compose.ComposeProject;
import dev.covey.model.ShellWords;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.guests.HealthCommand;
import dev.covey.model.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Describes a Compose project as texts by keys such as {@code web command}, in the same form for Covey and for
 * compose-go. The side of compose-go applies the differences that Covey makes on purpose. An empty value is left out.
 */
final class ComposeFacts {
    /** The values that both sides have as they are: compose-go's name, and Covey's. */
    private static final Map<String, String> PLAIN = Map.of(
            "user", "runAs",
            "working_dir", "workingDirectory",
            "hostname", "hostname",
            "stop_signal", "stopSignal",
            "init", "init",
            "read_only", "readOnlyRoot",
            "shm_size", "sharedMemoryBytes");

    private final Map<String, String> facts;
    private final String service;
    private final Path directory;

    private ComposeFacts(Map<String, String> facts, String service, Path directory) {
        this.facts = facts;
        this.service = service;
        this.directory = directory;
    }

    /** Describes Covey's reading. */
    static Map<String, String> ofCovey(ComposeProject.Translation project, Path directory) {
        Map<String, String> all = new TreeMap<>(Map.of("name", project.name()));
        for (ServiceDefinition service : project.definition().services()) {
            var facts = new ComposeFacts(all, service.name(), directory);
            facts.addSettings(service);
            facts.addConnections(service, project.definition());
            facts.addMounts(service);
            Optional.ofNullable(project.builds().get(service.name())).ifPresent(facts::addBuild);
        }
        return all;
    }

    /** Describes what tools/test/compose-reference has printed. */
    static Map<String, String> ofReference(JsonNode project, Path directory) {
        Map<String, String> all = new TreeMap<>(Map.of("name", text(project.path("name"))));
        ((ObjectNode) project.path("services"))
                .removeIf(service -> replicas(service).equals("0"));
        project.path("services").forEachEntry((name, service) -> {
            var facts = new ComposeFacts(all, name, directory);
            facts.addReferenceSettings(service, project);
            facts.addReferenceChecksAndLimits(service);
            facts.addReferenceConnections(service, project);
            facts.addReferenceMounts(service, project);
            facts.addReferenceBuild(referenceBuild(service, project));
        });
        return all;
    }

    private void put(String key, Object value) {
        String text =
                value instanceof JsonNode node ? (node.isContainer() ? Json.text(node) : text(node)) : value.toString();
        if (!text.matches("|0|false|\\[]")) {
            facts.put(service + " " + key, text);
        }
    }

    private static String text(JsonNode value) {
        return value.isNull() ? "" : value.asString("");
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(ComposeFacts::text).toList();
    }

    private void putVariables(String kind, JsonNode variables) {
        variables.forEachEntry((name, value) -> put(kind + " " + name, value.isNull() ? "" : Json.text(value)));
    }

    private void putImage(String image) {
        put(
                "image",
                image.isEmpty() ? "" : image.replaceFirst("^docker.io/", "").replaceFirst(":latest$", ""));
    }

    private void putPort(JsonNode address, JsonNode outside, JsonNode inside, String protocol) {
        put(
                "port %s:%d:%s/%s"
                        .formatted(
                                text(address).replaceFirst("^(0.0.0.0|::)$", ""),
                                outside.asInt(0),
                                text(inside),
                                protocol),
                true);
    }

    private void putMount(String target, Object source, boolean readOnly) {
        put("mount " + Path.of("/", target), source + (readOnly ? ", read-only" : ""));
    }

    private void addSettings(ServiceDefinition definition) {
        JsonNode settings = definition.settings();
        putImage(definition.image());
        PLAIN.forEach((key, field) -> put(key, settings.path(field)));
        putVariables("variable", settings.path("environment"));
        List.of(
                        "command",
                        "entrypoint",
                        "minSize",
                        "memoryBytes",
                        "cpuMillis",
                        "maxProcesses",
                        "healthCommandIntervalSeconds",
                        "healthCommandTimeoutSeconds",
                        "healthCommandRetries")
                .forEach(field -> put(field, settings.path(field)));
        String check = text(settings.path("healthCommand"));
        put(
                "check",
                check.equals(HealthCommand.NONE)
                        ? "none"
                        : Json.text(ShellWords.split(check).orElseThrow()));
    }

    private void addReferenceSettings(JsonNode definition, JsonNode project) {
        putImage(text(definition.path("image")));
        PLAIN.keySet().forEach(key -> put(key, definition.path(key)));
        putVariables("variable", definition.path("environment"));
        put("command", definition.path("command"));
        boolean emptied = texts(project.path("emptyEntrypoints")).contains(service);
        put("entrypoint", emptied ? Json.text(List.of("env")) : definition.path("entrypoint"));
        put("minSize", replicas(definition));
    }

    private static String replicas(JsonNode service) {
        return service.path("scale").asString(service.at("/deploy/replicas").asString("1"));
    }

    private void addReferenceChecksAndLimits(JsonNode definition) {
        JsonNode limits = definition.at("/deploy/resources/limits");
        put("memoryBytes", limits.has("memory") ? limits.path("memory") : definition.path("mem_limit"));
        put(
                "cpuMillis",
                Math.round(1000
                        * limits.path("cpus").asDouble(definition.path("cpus").asDouble(0))));
        put("maxProcesses", limits.has("pids") ? limits.path("pids") : definition.path("pids_limit"));
        JsonNode check = definition.path("healthcheck");
        put("healthCommandIntervalSeconds", seconds(check.path("interval")));
        put("healthCommandTimeoutSeconds", seconds(check.path("timeout")));
        put("healthCommandRetries", check.path("retries"));
        List<String> test = texts(check.path("test"));
        Stream<String> shell = test.indexOf("CMD-SHELL") == 0 ? Stream.of("/bin/sh", "-c") : Stream.empty();
        boolean disabled = check.path("disable").asBoolean(false) || test.equals(List.of("NONE"));
        put(
                "check",
                disabled
                        ? "none"
                        : Json.text(Stream.concat(shell, test.stream().skip(1)).toList()));
    }

    /** Rounds up a duration as Go prints it. */
    private static long seconds(JsonNode duration) {
        String text = duration.asString("0s");
        return text.endsWith("ms")
                ? 1
                : Duration.parse("PT" + text).plusMillis(999).toSeconds();
    }

    private void addConnections(ServiceDefinition definition, ProjectDefinition project) {
        JsonNode settings = definition.settings();
        if (settings.has("instancePort")) {
            putPort(Json.object().path("none"), settings.path("port"), settings.path("instancePort"), "tcp");
        }
        settings.path("hostPorts")
                .forEach(port -> putPort(
                        port.path("address"), port.path("outside"), port.path("inside"), text(port.path("protocol"))));
        definition.dependsOn().forEach(need -> put("needs " + need.service(), need.healthy() ? "ready" : "started"));
        texts(settings.path("aliases")).forEach(alias -> put("alias " + alias, true));
        List<String> groups = texts(settings.path("networkGroups"));
        project.services()
                .forEach(other -> put(
                        "reaches " + other.name(),
                        groups.isEmpty()
                                || !Collections.disjoint(
                                        groups, texts(other.settings().path("networkGroups")))));
        put("internal", settings.path("internalOnly"));
    }

    private void addReferenceConnections(JsonNode definition, JsonNode project) {
        JsonNode services = project.path("services");
        Collection<String> networks = networks(service, definition);
        boolean internal = networks.stream()
                .allMatch(name -> name.startsWith("none ")
                        || project.path("networks").path(name).path("internal").asBoolean(false));
        put("internal", internal);
        if (!internal) {
            definition
                    .path("ports")
                    .forEach(port -> putPort(
                            port.path("host_ip"),
                            port.path("published"),
                            port.path("target"),
                            text(port.path("protocol"))));
        }
        definition.path("depends_on").forEachEntry((other, need) -> {
            if (services.has(other)) {
                put("needs " + other, text(need.path("condition")).equals("service_started") ? "started" : "ready");
            }
        });
        List<String> aliases = new ArrayList<>(
                List.of(service, text(definition.path("container_name")), text(definition.path("hostname"))));
        definition.path("networks").forEach(network -> aliases.addAll(texts(network.path("aliases"))));
        services.forEachEntry((name, other) -> {
            put("reaches " + name, !Collections.disjoint(networks, networks(name, other)));
            texts(other.path("links")).stream()
                    .filter(link -> link.startsWith(service + ":"))
                    .forEach(link -> aliases.add(link.substring(service.length() + 1)));
        });
        aliases.forEach(alias -> put("alias " + alias.toLowerCase(Locale.ROOT), !alias.matches("|localhost")));
    }

    private static Collection<String> networks(String name, JsonNode service) {
        if (text(service.path("network_mode")).equals("none")) {
            return List.of("none " + name);
        }
        return service.has("networks") ? service.path("networks").propertyNames() : List.of("default");
    }

    private void addMounts(ServiceDefinition definition) {
        definition
                .volumes()
                .forEach(mount -> putMount(
                        mount.path(),
                        mount.volume().matches("[./].*")
                                ? directory.resolve(mount.volume()).normalize()
                                : mount.volume(),
                        mount.readOnly()));
        definition
                .files()
                .forEach(file ->
                        putMount(file.path(), directory.resolve(file.source()).normalize(), true));
        putTmpfs(definition.settings());
    }

    private void putTmpfs(JsonNode settings) {
        texts(settings.path("tmpfs")).forEach(mount -> putMount(mount.split(":", 2)[0], "tmpfs", false));
    }

    private void addReferenceMounts(JsonNode definition, JsonNode project) {
        for (JsonNode mount : definition.path("volumes")) {
            String source = text(mount.path("source"));
            String target = text(mount.path("target"));
            boolean readOnly = mount.path("read_only").asBoolean(false);
            switch (text(mount.path("type"))) {
                case "tmpfs" -> putMount(target, "tmpfs", false);
                case "volume" -> putMount(target, source.isEmpty() ? service + Path.of(target) : source, readOnly);
                default -> {
                    if (!source.matches("/etc/(localtime|timezone)")) {
                        putMount(target, Path.of(source).normalize(), readOnly || Files.isRegularFile(Path.of(source)));
                    }
                }
            }
        }
        putTmpfs(definition);
        Map.of("secrets", "/run/secrets", "configs", "/")
                .forEach((section, home) -> definition.path(section).forEach(use -> {
                    String name = text(use.path("source"));
                    JsonNode file = project.path(section).path(name);
                    String source = file.path("external").asBoolean(false)
                            ? name
                            : file.path("file").asString(section + ":" + name);
                    putMount(
                            Path.of(home)
                                    .resolve(use.path("target").asString(name))
                                    .toString(),
                            directory.resolve(source),
                            true);
                }));
    }

    private void addBuild(ComposeBuild build) {
        put("context", build.context());
        put(
                "dockerfile",
                Path.of(build.context()).resolve(build.dockerfile().isEmpty() ? "Dockerfile" : build.dockerfile()));
        put("stage", build.target());
        putVariables("argument", Json.tree(build.arguments()));
    }

    /** compose-go leaves it to the engine that a service runs the image which another one builds. */
    private static JsonNode referenceBuild(JsonNode service, JsonNode project) {
        Stream<JsonNode> sameImage = project.path("services")
                .valueStream()
                .filter(other -> service.has("image") && other.path("image").equals(service.path("image")));
        return Stream.concat(Stream.of(service), sameImage)
                .filter(each -> each.has("build"))
                .findFirst()
                .orElse(service)
                .path("build");
    }

    private void addReferenceBuild(JsonNode build) {
        if (build.has("context")) {
            put("context", build.path("context"));
            put(
                    "dockerfile",
                    Path.of(text(build.path("context")))
                            .resolve(build.path("dockerfile").asString("Dockerfile"))
                            .normalize());
            put("stage", build.path("target"));
            putVariables("argument", build.path("args"));
        }
    }
}
