package dev.covey.node.program;

import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds and removes a Covey installation made by the install script or over SSH. It has a folder per version, a symlink
 * to the newest and a symlink on the PATH. Checkouts and distribution packages are not covered. Not thread-safe.
 */
public final class InstalledProgram {

    private static final String MARK = ".complete";
    private static final Path ON_PATH = Path.of("/usr/local/bin/covey");

    private final Path folder;

    private InstalledProgram(Path folder) {
        this.folder = folder;
    }

    /**
     * Returns the installation at this path, if there is one.
     *
     * @param home the program's directory; may be a symlink
     */
    public static Optional<InstalledProgram> at(Path home) throws IOException {
        Path folder = home.toRealPath();
        return Files.exists(folder.resolve(MARK)) ? Optional.of(new InstalledProgram(folder)) : Optional.empty();
    }

    /** Returns true if another process runs from this installation. */
    public boolean runs() throws IOException {
        return runsFrom(folder);
    }

    /** Removes every version that nothing runs from, and the symlinks to them. */
    public void remove() throws IOException {
        List<String> links = Files.readAllLines(folder.resolve(MARK));
        Path newest = folder.resolveSibling("covey");
        removeLink(ON_PATH);
        for (String link : links) {
            removeLink(Path.of(link));
        }
        removeLink(newest);
        DurableFiles.delete(folder.resolveSibling("covey.previous"));
        for (Path version : versions()) {
            if (version.equals(folder) || !runsFrom(version)) {
                erase(version);
            }
        }
    }

    private List<Path> versions() throws IOException {
        try (Stream<Path> files = Files.list(folder.getParent())) {
            return files.filter(file -> name(file).startsWith("covey-"))
                    .filter(file -> Files.exists(file.resolve(MARK)))
                    .toList();
        }
    }

    private void removeLink(Path link) throws IOException {
        if (Files.isSymbolicLink(link) && link.toRealPath().startsWith(folder)) {
            DurableFiles.delete(link);
        }
    }

    private static boolean runsFrom(Path folder) throws IOException {
        String self = String.valueOf(ProcessHandle.current().pid());
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            return processes
                    // Skips /proc/self and other entries that are not process ids.
                    .filter(process -> name(process).matches("[0-9]+"))
                    .filter(process -> !name(process).equals(self))
                    .anyMatch(process -> runs(process, folder));
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static boolean runs(Path process, Path folder) {
        try {
            return Files.readString(process.resolve("cmdline")).startsWith(folder + "/runtime/");
        } catch (IOException e) {
            return false; // not a process, or it has exited
        }
    }

    private static void erase(Path folder) throws IOException {
        // The marker goes first, so that nobody takes the rest for a whole installation.
        DurableFiles.delete(folder.resolve(MARK));
        DurableFiles.deleteTree(folder);
    }
}
