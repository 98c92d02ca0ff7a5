package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.output.CellFormatter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Translates what one service of a Compose file mounts. Directories become volumes, and files become secrets. */
final class ComposeMounts {
    private final ComposeProject project;
    private final String service;
    private final List<Map<String, Object>> volumes = new ArrayList<>();
    private final Set<String> volumeNames = new HashSet<>();
    private final Map<String, String> secrets = new LinkedHashMap<>();

    ComposeMounts(ComposeProject project, String service, ComposeValue definition) {
        this.project = project;
        this.service = service;
        definition.get("volumes").items().forEach(this::addMount);
        definition.get("secrets").items().forEach(use -> addSecret("secrets", "/run/secrets/", use));
        definition.get("configs").items().forEach(use -> addSecret("configs", "/", use));
    }

    /** Returns the cluster's field {@code volumes}. */
    List<Map<String, Object>> volumes() {
        return volumes;
    }

    /** Returns the names of secrets by their paths. */
    Map<String, String> secrets() {
        return secrets;
    }

    Stream<String> volumesSharedWith(ComposeMounts other) {
        return volumeNames.stream().filter(name -> !service.equals(other.service) && other.volumeNames.contains(name));
    }

    private void addMount(ComposeValue mount) {
        if (mount.isMapping()) {
            String type = mount.allowing("type", "source", "target", "read_only")
                    .get("type")
                    .textOr("volume");
            mount.get("type").require(type.matches("volume|bind"), "must be volume or bind.");
            add(
                    mount.get("source").text(),
                    type.equals("bind"),
                    mount.get("target").text(),
                    mount.get("read_only").isTrue(),
                    mount);
            return;
        }
        String[] parts = (mount.text().contains(":") ? mount.text() : ":" + mount.text()).split(":", 3);
        List<String> options = parts.length > 2 ? List.of(parts[2].split(",", -1)) : List.of();
        mount.require(
                List.of("ro", "rw", "z", "Z", "cached", "delegated").containsAll(options),
                "has an option that is not supported.");
        add(parts[0], parts[0].matches("[./~].*"), parts[1], options.contains("ro"), mount);
    }

    private void add(String source, boolean bind, String target, boolean readOnly, ComposeValue at) {
        String path = target.replaceFirst("/$", "");
        if (bind) {
            file(source, at)
                    .ifPresent(relative ->
                            secrets.put(path, declareSecret(relative, Map.of(ExternalValues.FROM_FILE, relative), at)));
            return;
        }
        String volume = source.isEmpty() ? anonymousVolume(path, at) : namedVolume(source, at);
        volumeNames.add(volume);
        volumes.add(new TreeMap<>(Map.of(
                Api.CreateClusterRequest.Volume.VOLUME,
                volume,
                Api.CreateClusterRequest.Volume.PATH,
                path,
                Api.CreateClusterRequest.Volume.READ_ONLY,
                readOnly)));
    }

    private String anonymousVolume(String path, ComposeValue at) {
        String volume = project.qualified(service + path);
        project.declareVolume(volume, Map.of(), at);
        return volume;
    }

    private String namedVolume(String local, ComposeValue use) {
        ComposeValue definition = project.definition("volumes", local, use).allowing("name", "external", "driver");
        definition
                .get("driver")
                .require(
                        definition.get("driver").text().matches("|local"),
                        "must be local. Choose a pool in x-covey instead.");
        boolean external = definition.get("external").isTrue();
        String volume = definition.get("name").textOr(external ? local : project.qualified(local));
        if (!external) {
            project.declareVolume(
                    volume, definition.get(ComposeProject.EXTENSION).entries(), definition);
        }
        return volume;
    }

    private void addSecret(String section, String directory, ComposeValue use) {
        String local = use.orEntry("source").text();
        String target =
                use.isMapping() ? use.allowing("source", "target").get("target").textOr(local) : local;
        String path = target.startsWith("/") ? target : directory + target;
        ComposeValue definition =
                project.definition(section, local, use).allowing("name", "external", "file", "environment");
        if (definition.get("external").isTrue()) {
            secrets.put(path, definition.get("name").textOr(local));
        } else if (definition.get("environment").isSet()) {
            ComposeValue variable = definition.get("environment");
            String value = variable.source().variables().get(variable.text()).orElse("");
            variable.require(!value.isEmpty(), "names a variable without a value.");
            secrets.put(path, declareSecret(section + ":" + local, project.hidden(value), definition));
        } else {
            file(definition.get("file").text(), definition.get("file"))
                    .ifPresent(relative -> secrets.put(
                            path, declareSecret(relative, Map.of(ExternalValues.FROM_FILE, relative), definition)));
        }
    }

    private String declareSecret(String local, Map<String, String> source, ComposeValue at) {
        project.declare("secret", project.qualified(local), Map.of(Api.CreateSecretRequest.VALUE, source), at);
        return project.qualified(local);
    }

    /** Returns a file's path within the project's directory. Any other path means something of the host. */
    private Optional<String> file(String source, ComposeValue at) {
        Path directory = project.path("");
        Optional<Path> file = at.attempt(() -> project.path(source))
                .filter(path -> !source.startsWith("/") && project.mayMount(path));
        at.require(
                file.isPresent(),
                "names the host path '%s'. Use a named volume, or a text file in the project's directory. A relative path outside it needs --read."
                        .formatted(CellFormatter.quoted(source)));
        return file.map(path -> directory.relativize(path).toString());
    }
}
