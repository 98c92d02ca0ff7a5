package dev.covey.cli.apply;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.output.CellFormatter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Opens every file that a manifest or a Compose file names. A cloned project must not hand the user's own files to its
 * containers. So a file must lie in the directory of the manifest after all links are followed, unless the user has
 * allowed it. For one thread.
 */
public final class ProjectFiles {
    private final List<Path> allowed;
    private final SortedSet<String> readOutside = new TreeSet<>();
    private final SortedSet<String> namedVariables = new TreeSet<>();

    /** Takes the files and directories of {@code --read}. */
    public ProjectFiles(List<Path> allowed) {
        this.allowed = allowed.stream().flatMap(path -> real(path).stream()).toList();
    }

    private static Optional<Path> real(Path path) {
        try {
            return Optional.of(path.toRealPath());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static boolean isInProject(Path manifest, Path real) {
        return real(manifest.toAbsolutePath().resolveSibling("."))
                .filter(real::startsWith)
                .isPresent();
    }

    /** Returns whether a file exists and a manifest may read it. */
    public boolean mayRead(Path manifest, Path file) {
        return real(file)
                .filter(real -> isInProject(manifest, real) || allowed.stream().anyMatch(real::startsWith))
                .isPresent();
    }

    /**
     * Returns the real path of a file or a directory that a manifest names, and notes it if it is outside the project.
     *
     * @throws CliException if the manifest may not read it
     */
    public Path permit(Path manifest, Path file) throws IOException {
        Path real = file.toRealPath();
        String shown = CellFormatter.safe(real.toString());
        if (!mayRead(manifest, real)) {
            throw new CliException(
                    ExitCode.USAGE,
                    "'%s' is the file %s, outside the project's directory. If the project may have that file, allow it with --read."
                            .formatted(CellFormatter.quoted(file.toString()), shown));
        }
        if (!isInProject(manifest, real)) {
            readOutside.add(shown);
        } else if (!Files.isRegularFile(real) && !Files.isDirectory(real)) {
            throw new IOException("a pipe would block, and a device is no file of the project");
        }
        return real;
    }

    /**
     * Returns the text of a file for a manifest.
     *
     * @throws CliException if the manifest may not read it, or if it is no text of at most {@code maxBytes}
     */
    public String read(Path manifest, Path file, int maxBytes) {
        String name = CellFormatter.quoted(file.toString());
        try (InputStream in = Files.newInputStream(permit(manifest, file))) {
            return TextFile.decode(in, maxBytes);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "'%s' is not a readable text file of at most %d KiB.".formatted(name, maxBytes >> 10));
        }
    }

    /** Returns the real paths of the files outside their projects that were read so far. */
    List<String> readOutside() {
        return List.copyOf(readOutside);
    }

    /** Notes that a file has named a variable of the user's environment. A cloned project can name any of them. */
    public void noteVariable(String name) {
        namedVariables.add(CellFormatter.safe(name));
    }

    List<String> namedVariables() {
        return List.copyOf(namedVariables);
    }

    /** Returns a line for a plan about each file and variable from outside the projects. */
    public List<String> consents() {
        return Stream.concat(
                        readOutside.stream().map("! Reads a file outside the project: %s"::formatted),
                        namedVariables.stream().map("! Reads the environment variable %s"::formatted))
                .toList();
    }
}
