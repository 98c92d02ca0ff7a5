package dev.covey.cli.apply;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import dev.covey.compose.ComposeException;
import dev.covey.compose.YamlText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Parses YAML files into documents. It builds no objects from tags, and bounds size, depth and aliases. */
public final class ManifestReader {

    /** One parsed document, with the file that it came from. */
    record YamlDocument(Path file, Node root) {

        String place(Node node) {
            return YamlText.place(name(file), node.getStartMark());
        }
    }

    /** Holds the export of as many users as a cluster can store. */
    private static final int MAX_BYTES = 256 << 20;

    /** The size up to which a file is read that can only be a Compose file. */
    public static final int MAX_COMPOSE_BYTES = 16 << 20;

    private static final int MAX_FILES = 10_000;

    /** The trees of a large export would not fit into memory together, so each is built when it is used. */
    private final List<Map.Entry<Path, YamlText>> texts = new ArrayList<>();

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
        texts.forEach(file -> parsing(() -> file.getValue().documents(root -> {
            if (!isCompose(root)
                    || !composeFiles.containsKey(file.getKey().toAbsolutePath().normalize())) {
                documentsIn(root).forEach(node -> action.accept(new YamlDocument(file.getKey(), node)));
            }
            return true;
        })));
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
        var yaml = new YamlText(name(file), text);
        parsing(() -> yaml.checked().documents(root -> {
            if (isCompose(root)) {
                composeFiles.put(file.toAbsolutePath().normalize(), text);
            } else if (documentsIn(root).findAny().isPresent()) {
                texts.add(Map.entry(file, yaml));
                return false;
            }
            return true;
        }));
    }

    private static boolean isCompose(Node root) {
        List<String> keys = root instanceof MappingNode mapping
                ? mapping.getValue().stream()
                        .map(entry -> entry.getKeyNode() instanceof ScalarNode key ? key.getValue() : "")
                        .toList()
                : List.of();
        return (keys.contains("services") || keys.contains("include")) && !keys.contains("kind");
    }

    private static String name(Path file) {
        return isStandardInput(file) ? "standard input" : file.toString();
    }

    private static void parsing(Runnable parser) {
        try {
            parser.run();
        } catch (ComposeException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
    }

    private static CliException usage(String message) {
        return new CliException(ExitCode.USAGE, message);
    }
}
