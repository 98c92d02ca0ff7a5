package dev.covey.importer.panel;

import dev.covey.importer.database.SourceErrors;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds and reads the files of a panel. All methods throw {@link ProblemException} for one that is unreadable.
 *
 * @param path the database, or the directory that holds it
 * @param xrayConfig Marzban's Xray configuration, unless it lies beside the database
 * @param environment the panel's {@code .env}, unless it lies beside the database or where the panel installs it
 * @param confined whether to open only files beside the database, whatever paths the panel's data names
 */
public record PanelFiles(Path path, Optional<Path> xrayConfig, Optional<Path> environment, boolean confined) {
    private static final int MAX_TEXT_BYTES = 8 << 20;
    private static final Pattern VARIABLE =
            Pattern.compile("(?m)^\\h*(?:export\\h+)?(\\w+)\\h*=\\h*(?:\"([^\"]*)\"|'([^']*)'|(.*))");

    /** Returns the files at their usual places. */
    public static PanelFiles at(Path path) {
        return new PanelFiles(path, Optional.empty(), Optional.empty(), false);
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
        boolean installed = directory().equals(Path.of("/var/lib", panel));
        String text = environment
                .map(PanelFiles::text)
                .or(() -> named(installed ? "/opt/" + panel + "/.env" : ".env"))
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
                .map(PanelFiles::text)
                .or(() -> beside(panelPath))
                .or(() -> beside("xray_config.json"))
                .or(() -> named(panelPath))
                .orElseThrow(() -> SourceErrors.unusable(
                        "The panel's Xray configuration is missing. Put xray_config.json beside the database."));
        try {
            return new PanelXrayConfig(Json.readCommented(Json.utf8(text)));
        } catch (ProblemException e) {
            throw SourceErrors.damaged("the Xray configuration is no JSON");
        }
    }

    /** Returns the text of a file that the panel names: at that path, or else under its name beside the database. */
    public Optional<String> named(String panelPath) {
        return !confined && panelPath.startsWith("/")
                ? ifPresent(panelPath).or(() -> beside(panelPath))
                : beside(panelPath);
    }

    private Optional<String> beside(String panelPath) {
        return ifPresent(panelPath.substring(panelPath.lastIndexOf('/') + 1));
    }

    private Optional<String> ifPresent(String name) {
        try {
            return Optional.of(directory().resolve(name))
                    .filter(Files::isRegularFile)
                    .map(PanelFiles::text);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    private Path directory() {
        Path absolute = path.toAbsolutePath().normalize();
        return Files.isDirectory(absolute) ? absolute : Objects.requireNonNull(absolute.getParent());
    }

    private static Path existing(Path file) {
        if (!Files.isRegularFile(file)) {
            throw SourceErrors.unusable("There is no regular file %s that this user can read.".formatted(file));
        }
        return file;
    }

    private static String text(Path file) {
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
