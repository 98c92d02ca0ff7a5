package dev.covey.cli.apply;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Parses YAML files into documents. It builds no objects from tags, and bounds size, depth and aliases. */
public final class ManifestReader {

    /** One parsed document, with the file that it came from. */
    record YamlDocument(Path file, Node root) {

        String place(Node node) {
            return ManifestReader.place(file, node.getStartMark());
        }
    }

    /** Holds the export of as many users as a cluster can store. */
    private static final int MAX_BYTES = 256 << 20;

    /** The size up to which a file is read that can only be a Compose file. */
    public static final int MAX_COMPOSE_BYTES = 16 << 20;

    private static final LoadSettings SETTINGS = LoadSettings.builder()
            .setSchema(new CoreSchema())
            .setCodePointLimit(MAX_BYTES)
            .setMaxAliasesForCollections(1000)
            .build();

    private static final int MAX_FILES = 10_000;
    private static final int MAX_DEPTH = 16;

    /** The trees of a large export would not fit into memory together, so each is built when it is used. */
    private final List<Map.Entry<Path, String>> texts = new ArrayList<>();

    private final Map<Path, String> composeFiles = new LinkedHashMap<>();
    private final ProjectFiles projectFiles;

    /**
     * Reads files, the YAML files of directories, and for {@code -} the given stream.
     *
     * @param allowed the files and directories outside their own that the documents may name
     * @throws CliException if a file is unreadable or is not YAML, or if there is no document at all
     */
    public ManifestReader(List<Path> sources, List<Path> allowed, InputStream standardInput) {
        projectFiles = new ProjectFiles(allowed);
        for (Path source : sources) {
            for (Path file : files(source)) {
                // The user has named a source, but not the entries of a directory.
                add(
                        file,
                        file.equals(source)
                                ? text(file, standardInput, MAX_BYTES)
                                : projectFiles.read(file, file, MAX_BYTES));
            }
        }
        if (texts.isEmpty() && composeFiles.isEmpty()) {
            throw usage("The input has no YAML document.");
        }
    }

    /** Returns the texts of the Compose files among them, by their absolute paths. */
    public Map<Path, String> composeFiles() {
        return composeFiles;
    }

    /** Returns what opens the files that they name. */
    public ProjectFiles projectFiles() {
        return projectFiles;
    }

    /** Parses the documents other than Compose files, one after another. */
    void forEachDocument(Consumer<YamlDocument> action) {
        texts.forEach(text -> parse(text.getKey(), () -> {
            for (Node root : new Compose(SETTINGS).composeAllFromString(text.getValue())) {
                if (!isCompose(root)
                        || !composeFiles.containsKey(
                                text.getKey().toAbsolutePath().normalize())) {
                    documentsIn(root).forEach(node -> action.accept(new YamlDocument(text.getKey(), node)));
                }
            }
        }));
    }

    private static Stream<Node> documentsIn(Node root) {
        return (root instanceof SequenceNode list ? list.getValue().stream() : Stream.of(root))
                .filter(node -> !node.getTag().equals(Tag.NULL));
    }

    private static boolean isStandardInput(Path file) {
        return file.toString().equals("-");
    }

    private static List<Path> files(Path source) {
        if (isStandardInput(source) || !Files.isDirectory(source)) {
            return List.of(source);
        }
        try (Stream<Path> entries = Files.list(source)) {
            List<Path> files = entries.filter(
                            file -> String.valueOf(file.getFileName()).matches("[^.].*\\.ya?ml"))
                    .limit(MAX_FILES + 1L)
                    .sorted()
                    .toList();
            if (files.size() <= MAX_FILES) {
                return files;
            }
        } catch (IOException e) {
            // reported below, like a directory that is too large
        }
        throw usage("'%s' is not a readable directory of at most %d YAML files.".formatted(source, MAX_FILES));
    }

    /** Returns the text of a Compose file that the user has named, or for {@code -} that of the stream. */
    public static String text(Path file, InputStream standardInput) {
        return text(file, standardInput, MAX_COMPOSE_BYTES);
    }

    private static String text(Path file, InputStream standardInput, int maxBytes) {
        try {
            return isStandardInput(file) ? TextFile.decode(standardInput, maxBytes) : TextFile.read(file, maxBytes);
        } catch (IOException e) {
            throw TextFile.unreadable(file.toString(), e);
        }
    }

    /** The first document with content says whether a file is a Compose file. */
    private void add(Path file, String text) {
        parse(file, () -> {
            checkDepth(file, new Parse(SETTINGS).parseString(text));
            for (Node root : new Compose(SETTINGS).composeAllFromString(text)) {
                if (isCompose(root)) {
                    composeFiles.put(file.toAbsolutePath().normalize(), text);
                } else if (documentsIn(root).findAny().isPresent()) {
                    texts.add(Map.entry(file, text));
                    return;
                }
            }
        });
    }

    private static void parse(Path file, Runnable parser) {
        try {
            parser.run();
        } catch (MarkedYamlEngineException e) {
            // The exception's own message quotes the line, which may hold a secret.
            throw usage("%s: This is not valid YAML: %s.".formatted(place(file, e.getProblemMark()), e.getProblem()));
        } catch (YamlEngineException e) {
            throw usage("%s: This is not valid YAML: %s.".formatted(place(file, Optional.empty()), e.getMessage()));
        }
    }

    private static boolean isCompose(Node root) {
        List<String> keys = root instanceof MappingNode mapping
                ? mapping.getValue().stream()
                        .map(entry -> entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "")
                        .toList()
                : List.of();
        return (keys.contains("services") || keys.contains("include")) && !keys.contains("kind");
    }

    /** The parser does not recurse, but the composer does. It also never finishes a mapping that merges itself. */
    private static void checkDepth(Path file, Iterable<Event> events) {
        Deque<Optional<Anchor>> open = new ArrayDeque<>();
        for (Event event : events) {
            if (event instanceof CollectionStartEvent start) {
                open.push(start.getAnchor());
            } else if (event instanceof CollectionEndEvent) {
                open.pop();
            } else if (event instanceof AliasEvent alias && open.contains(alias.getAnchor())) {
                throw usage("%s: An alias cannot be a part of the value that it names."
                        .formatted(place(file, event.getStartMark())));
            }
            if (open.size() > MAX_DEPTH) {
                throw usage("%s: The document has more than %d levels of nesting."
                        .formatted(place(file, event.getStartMark()), MAX_DEPTH));
            }
        }
    }

    private static String place(Path file, Optional<Mark> mark) {
        return (isStandardInput(file) ? "standard input" : file.toString())
                + mark.map(at -> ":" + (at.getLine() + 1)).orElse("");
    }

    private static CliException usage(String message) {
        return new CliException(ExitCode.USAGE, message);
    }
}
