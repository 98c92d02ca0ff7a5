package dev.covey.cli.project;

import dev.covey.cli.apply.ProjectFiles;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.output.CellFormatter;
import dev.covey.compose.ComposeBuild;
import dev.covey.compose.ComposeException;
import dev.covey.compose.ComposeSource;
import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The files of a project on this machine, and the archives that are made of them. For one thread, which must close it.
 */
final class LocalProject implements ComposeSource, AutoCloseable {

    private final Path first;
    private final Map<Path, String> named;
    private final ProjectFiles files;
    private final Map<String, String> environment;
    private final DeployTarget target;
    private final Map<String, Path> archives = new HashMap<>();
    private final Map<List<Object>, String> digests = new HashMap<>();
    private Optional<Path> scratch = Optional.empty();

    /**
     * Opens nothing yet.
     *
     * @param named the texts of the files that the user has named, by their absolute paths. The first one's directory
     *     is the project's
     */
    LocalProject(
            SequencedMap<Path, String> named,
            ProjectFiles files,
            Map<String, String> environment,
            DeployTarget target) {
        this.first = named.firstEntry().getKey();
        this.named = named;
        this.files = files;
        this.environment = environment;
        this.target = target;
    }

    @Override
    public Optional<String> variable(String name) {
        Optional<String> value = Optional.ofNullable(environment.get(name));
        value.ifPresent(_ -> files.noteVariable(name));
        return value;
    }

    @Override
    public PathType typeOf(Path path) {
        // What cannot be examined may exist, and must not be taken for an empty folder.
        if (Files.notExists(path)) {
            return PathType.MISSING;
        }
        if (!files.mayRead(first, path)) {
            return PathType.FORBIDDEN;
        }
        if (!Files.isDirectory(path)) {
            return PathType.FILE;
        }
        String[] entries = path.toFile().list();
        return entries != null && entries.length == 0 ? PathType.EMPTY_DIRECTORY : PathType.DIRECTORY;
    }

    @Override
    public Readers readersOf(Path file) {
        try {
            if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
                return Readers.ALL;
            }
            return Files.readAttributes(file, "unix:uid,gid")
                            .equals(Files.readAttributes(first.resolveSibling(""), "unix:uid,gid"))
                    ? Readers.AUTHOR
                    : Readers.ASSIGNED;
        } catch (IOException e) {
            return Readers.ALL; // reading it will fail with a better message
        }
    }

    @Override
    public Optional<String> text(Path file, int maxBytes) {
        if (named.containsKey(file)) {
            return Optional.of(named.get(file));
        }
        try (InputStream in = Files.newInputStream(permitted(file))) {
            return Optional.of(TextFile.decode(in, maxBytes));
        } catch (CharacterCodingException | TextFile.TooLargeException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private Path permitted(Path path) throws IOException {
        try {
            return files.permit(first, path);
        } catch (CliException e) {
            throw new ComposeException(String.valueOf(e.getMessage()));
        }
    }

    private static ComposeException unreadable(Path path, IOException cause) {
        String why = switch (cause) {
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case AccessDeniedException denied -> "you may not read " + denied.getFile();
            default -> cause.getMessage();
        };
        return new ComposeException("'%s' is not readable: %s.".formatted(path.getFileName(), why));
    }

    @Override
    public String archive(Path path, ArchiveUse use) {
        return digests.computeIfAbsent(List.of(path, use), _ -> {
            try {
                return pack(Files.notExists(path) ? newDirectory() : permitted(path), use);
            } catch (IOException e) {
                throw unreadable(path, e);
            }
        });
    }

    @Override
    public String archive(String text) {
        try {
            return pack(Files.writeString(newFile(), text), ArchiveUse.MOUNT);
        } catch (IOException e) {
            throw unreadable(first, e);
        }
    }

    private String pack(Path source, ArchiveUse use) throws IOException {
        Path file = newFile();
        String digest = FolderArchive.write(
                source,
                use,
                path -> !path.startsWith(file.resolveSibling("")) && readersOf(path) == Readers.ASSIGNED,
                file);
        archives.put(digest, file);
        return digest;
    }

    @Override
    public boolean hasVolume(String project, String key) {
        return target.hasVolume(project, key);
    }

    @Override
    public boolean isHostFolder(String project, Path path) {
        return target.isHostFolder(project, path);
    }

    /** Notes what a build reads outside the project, so that the plan lists it. The engine opens these files. */
    void noteInputs(ComposeBuild build) {
        for (String input : List.of(build.context(), build.dockerfile())) {
            try {
                if (input.startsWith("/") && files.mayRead(first, Path.of(input))) {
                    var _ = files.permit(first, Path.of(input));
                }
            } catch (IOException e) {
                throw new CliException(
                        ExitCode.USAGE,
                        CellFormatter.safe(
                                String.valueOf(unreadable(Path.of(input), e).getMessage())));
            }
        }
    }

    /** Returns the archives that were made, by their digests. */
    Map<String, Path> archives() {
        return archives;
    }

    /** Returns a new temporary file that only the user can read. */
    Path newFile() throws IOException {
        return Files.createTempFile(scratch(), "", ".tar");
    }

    /** Returns a new temporary directory that only the user can read. */
    Path newDirectory() throws IOException {
        return Files.createTempDirectory(scratch(), "empty");
    }

    /** Images and folders are too large for /tmp, which is often in memory. */
    private Path scratch() throws IOException {
        if (scratch.isEmpty()) {
            Path disk = Path.of(environment.getOrDefault("TMPDIR", "/var/tmp"));
            scratch = Optional.of(
                    Files.isWritable(disk)
                            ? Files.createTempDirectory(disk, "covey-project")
                            : Files.createTempDirectory("covey-project"));
        }
        return scratch.get();
    }

    @Override
    public void close() {
        try {
            if (scratch.isPresent()) {
                DurableFiles.deleteTree(scratch.get());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
