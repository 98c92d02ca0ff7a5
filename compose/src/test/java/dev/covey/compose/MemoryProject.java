package dev.covey.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.json.Json;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A project in /home/anna/shop whose files are in memory. It may read nothing outside that directory. */
final class MemoryProject implements ComposeSource {
    static final Path DIRECTORY = Path.of("/home/anna/shop");

    private final Map<Path, String> files = new TreeMap<>();
    private final Set<String> volumes = new HashSet<>();
    private final Map<String, String> environment = new TreeMap<>(Map.of("HOME", "/home/anna"));

    /** Sets a variable of the user's environment. */
    MemoryProject withVariable(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /** Adds a file, given its path relative to the project. */
    MemoryProject with(String path, String text) {
        files.put(DIRECTORY.resolve(path).normalize(), text);
        return this;
    }

    /** Lets an earlier deploy have created the volume with this key. */
    MemoryProject withVolume(String key) {
        volumes.add(key);
        return this;
    }

    /** Translates a compose.yaml, and the files that override it. */
    ComposeProject.Translation translate(String yaml, String... overrides) {
        with("compose.yaml", yaml);
        return ComposeProject.translate(
                this,
                Stream.concat(Stream.of("compose.yaml"), Stream.of(overrides))
                        .map(DIRECTORY::resolve)
                        .toList(),
                Optional.empty());
    }

    /** Translates a project without mistakes. */
    ComposeProject.Translation accepted(String yaml, String... overrides) {
        var project = translate(yaml, overrides);
        assertThat(project.errors()).isEmpty();
        return project;
    }

    /** Returns the only service of a project, given its keys besides the image. */
    ServiceDefinition service(String keys) {
        return accepted("services: {web: {image: a, %s}}".formatted(keys))
                .definition()
                .services()
                .getFirst();
    }

    @Override
    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name));
    }

    @Override
    public PathType typeOf(Path path) {
        if (files.keySet().stream().noneMatch(file -> file.startsWith(path))) {
            return PathType.MISSING;
        }
        if (!path.startsWith(DIRECTORY)) {
            return PathType.FORBIDDEN;
        }
        return files.containsKey(path) ? PathType.FILE : PathType.DIRECTORY;
    }

    @Override
    public Optional<String> text(Path file, int maxBytes) {
        if (typeOf(file) != PathType.FILE) {
            throw new ComposeException("It is " + typeOf(file));
        }
        return Optional.ofNullable(files.get(file)).filter(text -> Json.utf8(text).length <= maxBytes);
    }

    @Override
    public String archive(Path path, ArchiveUse use) {
        if (typeOf(path) == PathType.FORBIDDEN) {
            throw new ComposeException("It is " + typeOf(path));
        }
        return archive(use
                + files.entrySet().stream()
                        .filter(file -> file.getKey().startsWith(path))
                        .toList()
                        .toString());
    }

    @Override
    public String archive(String text) {
        return "%064x".formatted(text.hashCode());
    }

    @Override
    public boolean hasVolume(String project, String key) {
        return volumes.contains(key);
    }
}
