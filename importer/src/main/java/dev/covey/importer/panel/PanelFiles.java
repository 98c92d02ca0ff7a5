package dev.covey.importer.panel;

import dev.covey.importer.database.SourceErrors;
import dev.covey.model.DisplayNames;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds and reads the files of a panel, and records which. The panel's data is untrusted, so a path in it is followed
 * only into the panel's own directory, or to where the caller has allowed it. All methods throw
 * {@link ProblemException} for a file that is unreadable. For one thread.
 */
public final class PanelFiles {

    private static final int MAX_TEXT_BYTES = 8 << 20;
    private static final Pattern VARIABLE =
            Pattern.compile("(?m)^\\h*(?:export\\h+)?(\\w+)\\h*=\\h*(?:\"([^\"]*)\"|'([^']*)'|(.*))");

    private final Path path;
    private final Optional<Path> xrayConfig;
    private final Optional<Path> environment;
    private final List<Path> allowed;
    private final Set<Path> read = new LinkedHashSet<>();
    private final Set<String> withheld = new LinkedHashSet<>();

    /**
     * Reads nothing yet.
     *
     * @param path the database, or the directory that holds it
     * @param xrayConfig Marzban's Xray configuration, unless it lies beside the database
     * @param environment the panel's {@code .env}, unless it lies beside the database or where the panel installs it
     * @param allowed further files and directories that the panel's data may name
     */
    public PanelFiles(Path path, Optional<Path> xrayConfig, Optional<Path> environment, List<Path> allowed) {
        this.path = path;
        this.xrayConfig = xrayConfig;
        this.environment = environment;
        this.allowed = List.copyOf(allowed);
    }

    /** Returns the files at their usual places. */
    public static PanelFiles at(Path path) {
        return new PanelFiles(path, Optional.empty(), Optional.empty(), List.of());
    }

    /** Returns the real paths of all files that have been read. */
    public List<String> read() {
        return read.stream().map(Path::toString).toList();
    }

    /** Returns a note for each file that the panel's data names and that was not read, because it lies elsewhere. */
    public List<ImportNote> notes() {
        return withheld.stream()
                .map(name -> ImportNote.dropped(
                        "The panel names %s, which was not read. If it is the panel's own, supply it together with the database (--read)."
                                .formatted(DisplayNames.abbreviated(name, 200))))
                .toList();
    }

    Path database() {
        if (!Files.isDirectory(path)) {
            return existing(path);
        }
        try (Stream<Path> files = Files.list(path)) {
            List<Path> found = files.filter(file -> file.toString().matches(".*\\.(db|sqlite3?|sql|sql\\.gz)"))
                    .toList();
            if (found.size() != 1) {
                throw SourceErrors.unusable(
                        "There are %d databases (.db, .sqlite3, .sql, .sql.gz) among the files. Name one."
                                .formatted(found.size()));
            }
            return existing(found.getFirst());
        } catch (IOException e) {
            throw SourceErrors.unreadable(path, e);
        }
    }

    /** Returns the variables of {@code .env} that are not empty; none without the file. */
    Map<String, String> variables(String panel) {
        Path installed = Path.of("/opt", panel, ".env");
        String text = environment
                .map(this::text)
                .or(() -> Optional.of(installed)
                        .filter(file -> isInstalled(panel) && Files.isRegularFile(file))
                        .map(this::text))
                .or(() -> named(".env"))
                .or(() -> named("env.txt"))
                .or(() -> named("env"))
                .orElse("");
        Map<String, String> variables = new HashMap<>();
        for (Matcher line = VARIABLE.matcher(text); line.find(); ) {
            variables.put(
                    line.group(1),
                    line.group(4) == null
                            ? Objects.requireNonNullElse(line.group(2), line.group(3))
                            : line.group(4).replaceFirst("\\h#.*", "").strip());
        }
        variables.values().removeIf(String::isEmpty);
        return variables;
    }

    PanelXrayConfig xray(String panelPath) {
        String text = xrayConfig
                .map(this::text)
                .or(() -> beside(panelPath))
                .or(() -> beside("xray_config.json"))
                .or(() -> named(panelPath))
                .orElseThrow(
                        () -> SourceErrors.unusable(
                                "The panel's Xray configuration is missing. Supply xray_config.json together with the database (--xray-config)."));
        try {
            return new PanelXrayConfig(Json.readCommented(Json.utf8(text)));
        } catch (ProblemException e) {
            throw SourceErrors.damaged("the Xray configuration is no JSON");
        }
    }

    /** Returns the text of a file that the panel names: at that path if it may, or else beside the database. */
    public Optional<String> named(String panelPath) {
        boolean absolute = panelPath.startsWith("/");
        Optional<String> text =
                (absolute ? ifAllowed(panelPath) : Optional.<String>empty()).or(() -> beside(panelPath));
        if (text.isEmpty() && absolute) {
            withheld.add(panelPath);
        }
        return text;
    }

    private Optional<String> beside(String panelPath) {
        return ifAllowed(panelPath.substring(panelPath.lastIndexOf('/') + 1));
    }

    /** A symlink counts as its target, because it may have come in an archive with the database. */
    private Optional<String> ifAllowed(String name) {
        try {
            Path file = directory().resolve(name).toRealPath();
            Path own = directory().toRealPath();
            boolean isOwn = own.equals(file.getParent())
                    || (isInstalled(String.valueOf(own.getFileName())) && file.startsWith(own));
            return Optional.of(file)
                    .filter(_ -> Files.isRegularFile(file) && (isOwn || isAllowed(file)))
                    .map(this::text);
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    private boolean isAllowed(Path file) {
        for (Path each : allowed) {
            try {
                if (file.startsWith(each.toRealPath())) {
                    return true;
                }
            } catch (IOException e) {
                throw SourceErrors.unreadable(each, e);
            }
        }
        return false;
    }

    /** Returns whether the database is in the data directory of an installed panel, all of which is the panel's. */
    private boolean isInstalled(String panel) {
        return Stream.of(SourcePanel.values()).anyMatch(each -> each.word().equals(panel))
                && directory().equals(Path.of("/var/lib", panel));
    }

    private Path directory() {
        Path absolute = path.toAbsolutePath().normalize();
        return Files.isDirectory(absolute) ? absolute : Objects.requireNonNull(absolute.getParent());
    }

    private Path existing(Path file) {
        if (!Files.isRegularFile(file)) {
            throw SourceErrors.unusable("There is no regular file %s that this user can read.".formatted(file));
        }
        try {
            read.add(file.toRealPath());
        } catch (IOException e) {
            throw SourceErrors.unreadable(file, e);
        }
        return file;
    }

    private String text(Path file) {
        try (InputStream in = Files.newInputStream(existing(file))) {
            String text = new String(in.readNBytes(MAX_TEXT_BYTES), StandardCharsets.UTF_8);
            if (in.read() >= 0) {
                throw SourceErrors.unusable("%s is larger than 8 MiB, so it is no configuration.".formatted(file));
            }
            return text;
        } catch (IOException e) {
            throw SourceErrors.unreadable(file, e);
        }
    }
}
