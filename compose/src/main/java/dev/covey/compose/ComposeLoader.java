package dev.covey.compose;

import dev.covey.compose.ComposeValue.Entries;
import dev.covey.compose.ComposeValue.FileScope;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the files of a project into one document, with {@code include} and {@code extends} resolved. Used once. */
final class ComposeLoader {

    private static final int MAX_DEPTH = 8;
    private static final int MAX_FILES = 200;
    private static final List<String> SECTIONS = List.of("services", "volumes", "networks", "secrets", "configs");

    private final ComposeSource source;
    private final Path directory;
    private final ComposeYaml yaml = new ComposeYaml();
    private int files;

    /** Messages name files relative to the project's directory. */
    ComposeLoader(ComposeSource source, Path directory) {
        this.source = source;
        this.directory = directory;
    }

    /**
     * Returns variables with those of a file added, if it exists. Python projects often have a directory {@code .env}.
     */
    ComposeVariables withFile(ComposeVariables variables, Path file) {
        ComposeSource.PathType type = source.typeOf(file);
        return type == ComposeSource.PathType.FILE || type == ComposeSource.PathType.FORBIDDEN
                ? variables.withDefaults(variables.parse(file, text(file, ComposeVariables.MAX_LENGTH)))
                : variables;
    }

    /** Returns the text of a file, or throws. */
    String text(Path file, int maxBytes) {
        return counted(source.text(file, maxBytes)
                .orElseThrow(() -> new ComposeException("'%s' is not a text file of at most %d KiB."
                        .formatted(directory.relativize(file), maxBytes >> 10))));
    }

    /** Returns a text that becomes part of the project, or throws if the project is too large with it. */
    String counted(String text) {
        yaml.count(text);
        return text;
    }

    /** Returns one document for files of which each overrides those before it. */
    ComposeValue load(List<Path> paths, FileScope scope, int depth) {
        List<ComposeValue> documents = paths.stream()
                .flatMap(path -> read(path, scope, depth).stream())
                .toList();
        if (documents.isEmpty()) {
            throw new ComposeException("The Compose file is empty.");
        }
        // Each document is merged only once, because a merge uses up its !reset tags.
        ComposeValue all = documents.getFirst().with(new Entries(Map.of()));
        for (ComposeValue document : documents) {
            for (ComposeValue include : document.get("include").items()) {
                Optional<ComposeValue> included = include.attempt(() -> included(include, depth + 1));
                all = included.isPresent() ? ComposeMerge.merge(all, included.get()) : all;
            }
            all = ComposeMerge.merge(all, resolved(document, depth));
        }
        return all;
    }

    private List<ComposeValue> read(Path file, FileScope scope, int depth) {
        requireShallow(depth);
        if (++files > MAX_FILES) {
            throw new ComposeException("The project has more than %d files.".formatted(MAX_FILES));
        }
        // A file for 'covey apply' may have manifests too.
        List<ComposeValue> documents =
                yaml.parse(directory.relativize(file).toString(), text(file, ComposeYaml.MAX_BYTES), scope).stream()
                        .filter(document ->
                                document.isMapping() && !document.get("kind").isSet())
                        .toList();
        if (documents.stream()
                        .map(document -> document.get("name"))
                        .filter(ComposeValue::isSet)
                        .map(ComposeValue::text)
                        .distinct()
                        .count()
                > 1) {
            throw new ComposeException(
                    "'%s' has several projects. Give each a file of its own.".formatted(directory.relativize(file)));
        }
        return documents;
    }

    private static void requireShallow(int depth) {
        if (depth > MAX_DEPTH) {
            throw new ComposeException("It leads back to itself, or through more than %d others.".formatted(MAX_DEPTH));
        }
    }

    private ComposeValue resolved(ComposeValue document, int depth) {
        Map<String, ComposeValue> services =
                new LinkedHashMap<>(document.get("services").entries());
        services.replaceAll((_, service) ->
                service.attempt(() -> extended(document, service, depth)).orElse(service));
        Map<String, ComposeValue> entries = new LinkedHashMap<>(document.entries());
        entries.put("services", document.get("services").with(new Entries(services)));
        entries.remove("include");
        return document.with(new Entries(entries));
    }

    /** An included file has its own directory, and its own {@code .env} for the variables that are not set. */
    private ComposeValue included(ComposeValue include, int depth) {
        ComposeValue entry = (include.isMapping() ? include : include.under("path"))
                .allowing("path", "project_directory", "env_file");
        List<Path> paths = paths(entry.get("path"));
        if (paths.isEmpty()) {
            throw new ComposeException("It names no file.");
        }
        Path base = paths(entry.get("project_directory")).stream()
                .findFirst()
                .orElse(paths.getFirst().resolveSibling(""));
        ComposeVariables variables = include.scope().variables();
        for (Path file : entry.get("env_file").isSet()
                ? paths(entry.get("env_file")).reversed()
                : List.of(base.resolve(".env"))) {
            variables = withFile(variables, file);
        }
        Map<String, ComposeValue> sections = new LinkedHashMap<>(
                load(paths, new FileScope(base, variables, include.scope().findings()), depth)
                        .entries());
        sections.keySet().retainAll(SECTIONS);
        return include.with(new Entries(sections));
    }

    private static List<Path> paths(ComposeValue value) {
        return value.items().stream()
                .flatMap(item -> item.path(item.text()).stream())
                .toList();
    }

    private ComposeValue extended(ComposeValue document, ComposeValue service, int depth) {
        requireShallow(depth);
        ComposeValue link = service.get("extends");
        Map<String, ComposeValue> own =
                new LinkedHashMap<>(ComposeMerge.normalized(service).entries());
        own.remove("extends");
        if (!link.isSet()) {
            return service.with(new Entries(own));
        }
        ComposeValue home = (link.isMapping()
                        ? paths(link.allowing("file", "service").get("file"))
                        : List.<Path>of())
                .stream()
                        .flatMap(file -> read(
                                file,
                                new FileScope(
                                        file.resolveSibling(""),
                                        link.scope().variables(),
                                        link.scope().findings()),
                                depth)
                                .stream())
                        .findFirst()
                        .orElse(document);
        ComposeValue base = home.get("services").get(link.orEntry("service").text());
        link.require(base.isSet(), "names a service that does not exist.");
        ComposeValue inherited = extended(home, base, depth + 1);
        yaml.count(inherited);
        return service.with(
                ComposeMerge.merge(inherited, service.with(new Entries(own))).content());
    }
}
