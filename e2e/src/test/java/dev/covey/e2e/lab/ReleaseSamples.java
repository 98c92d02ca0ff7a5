package dev.covey.e2e.lab;

import dev.covey.master.platform.version.ReleaseVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The samples of one release, in a subfolder of {@code compatibility}. Immutable. */
public record ReleaseSamples(Path folder) {

    private static final Path ALL =
            Path.of(System.getProperty("covey.root", ".."), "compatibility").toAbsolutePath();

    /** The generated samples of this build. */
    public static final ReleaseSamples DEVELOPMENT = new ReleaseSamples(ALL.resolve("development"));

    /** Returns those of all releases, oldest first. */
    public static List<ReleaseSamples> released() {
        return list(ALL).stream()
                .filter(folder -> Files.exists(folder.resolve("commit")))
                .map(ReleaseSamples::new)
                .sorted(Comparator.comparing(ReleaseSamples::version))
                .toList();
    }

    /** Returns those of the newest release. */
    public static ReleaseSamples previous() {
        return released().getLast();
    }

    /** Returns the release's version. */
    public ReleaseVersion version() {
        return ReleaseVersion.parse(toString()).orElseThrow();
    }

    /** Returns the text of one of the files. */
    public String text(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the samples of each stored type as lines of JSON, by the type's name. */
    public SortedMap<String, List<String>> records() {
        SortedMap<String, List<String>> records = new TreeMap<>();
        text("records.txt")
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(parts -> records.computeIfAbsent(parts[0], _ -> new ArrayList<>())
                        .add(parts[1]));
        return records;
    }

    private static List<Path> list(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return String.valueOf(folder.getFileName());
    }
}
