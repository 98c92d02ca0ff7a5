package dev.covey.node.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.model.disk.DurableFiles;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.service.SystemService;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The versions of Covey on this machine, in the install script's layout: a folder {@code covey-DIGEST} for each
 * version, the symlink {@code covey} to the version in use, and {@code covey.previous}. A node that runs from a
 * checkout or a Debian package moves to this layout at its first upgrade.
 *
 * @param running the real path of the installation that the node runs from
 */
record InstalledVersions(Path running) {
    private static final String COMPLETE = ".complete";
    private static final String JAR = "/lib/covey.jar";
    private static final Path DEFAULT_PREFIX = Path.of("/opt");
    private static final long MIN_FREE_MEGABYTES = 1000;

    /** Returns the versions of a node's process, or of the default symlink if it does not run. */
    static InstalledVersions of(Optional<String> process) throws IOException {
        Path home = process.flatMap(
                        pid -> arguments(pid).filter(word -> word.endsWith(JAR)).findFirst())
                .map(jar -> Path.of(jar.substring(0, jar.length() - JAR.length())))
                .orElse(DEFAULT_PREFIX.resolve("covey"));
        if (!Files.isDirectory(home)) {
            throw UpgradePrograms.refused(
                    "No node is running, and its program is not in %s. Start the node first.".formatted(home));
        }
        return new InstalledVersions(home.toRealPath());
    }

    private static Stream<String> arguments(String pid) {
        try {
            return Stream.of(new String(Files.readAllBytes(Path.of("/proc", pid, "cmdline")), UTF_8).split("\0"));
        } catch (IOException e) {
            return Stream.empty(); // it has exited
        }
    }

    /** Returns the version of an installation; empty if there is none. */
    static String versionOf(Path home) {
        try (JarFile jar = new JarFile(home + JAR)) {
            return Optional.ofNullable(jar.getManifest())
                    .map(manifest -> manifest.getMainAttributes().getValue("Implementation-Version"))
                    .orElse("")
                    .replace("-SNAPSHOT", "");
        } catch (IOException e) {
            return "";
        }
    }

    Path prefix() {
        return Files.exists(running.resolve(COMPLETE)) ? Objects.requireNonNull(running.getParent()) : DEFAULT_PREFIX;
    }

    Path current() {
        return prefix().resolve("covey");
    }

    Path previous() {
        return prefix().resolve("covey.previous");
    }

    Path folder(String digest) {
        SignedReleases.requireDigest(digest);
        return prefix().resolve("covey-" + digest.substring(0, 16));
    }

    boolean has(String digest) {
        return Files.exists(folder(digest).resolve(COMPLETE));
    }

    /** Returns why the node cannot change its version. */
    Optional<String> obstacle(DataDirectory directory) {
        if (!SystemService.of(running, directory.root()).installed()) {
            return Optional.of("It does not run as a service of its own. Start it with 'covey up --service'.");
        }
        if (Files.isDirectory(current(), LinkOption.NOFOLLOW_LINKS)) {
            return Optional.of("%s must be a symlink. Move that directory, and run 'covey up --service' from it."
                    .formatted(current()));
        }
        return Files.isWritable(prefix())
                ? Optional.empty()
                : Optional.of("It cannot write to %s. Run it as root.".formatted(prefix()));
    }

    static void requireSpace(Path directory) {
        long free = directory.toFile().getUsableSpace() >> 20;
        if (free < MIN_FREE_MEGABYTES) {
            throw UpgradePrograms.refused("Not enough disk space: the upgrade needs %d MB under %s, and %d MB are free."
                    .formatted(MIN_FREE_MEGABYTES, directory, free));
        }
    }

    /** Unpacks a verified tarball or Debian package, and checks that its program runs here. */
    void unpack(Path file, String digest, String version) throws IOException {
        requireSpace(prefix());
        try (InputStream script = Objects.requireNonNull(InstalledVersions.class.getResourceAsStream("unpack.sh"))) {
            // Nodes that share a machine take turns. BusyBox's flock has no --close.
            UpgradePrograms.run(
                    "sh",
                    "-c",
                    "exec 9<\"$0\" && flock 9 && \"$@\" 9<&-; exit",
                    prefix(),
                    "sh",
                    "-c",
                    new String(script.readAllBytes(), UTF_8),
                    "unpack",
                    file,
                    folder(digest),
                    version,
                    running);
        }
    }

    /** Points the symlink to the version in use, and the command on the PATH, at an installation. */
    void activate(Path home) throws IOException {
        DurableFiles.symlink(current(), home);
        Path command = Path.of("/usr/local/bin/covey");
        if (prefix().equals(DEFAULT_PREFIX) && !Files.exists(command) && Files.isWritable(command.getParent())) {
            DurableFiles.symlink(command, current().resolve("bin/covey"));
        }
    }

    /** Deletes the other versions, except those that a process such as the VPN core runs from. */
    void pruneExcept(Path kept) throws IOException {
        List<String> inUse = ProcessHandle.allProcesses()
                .flatMap(process -> arguments(Long.toString(process.pid())))
                .toList();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(prefix().toRealPath(), "covey-*")) {
            for (Path folder : folders) {
                boolean needed = folder.equals(kept)
                        || folder.equals(running)
                        || inUse.stream().anyMatch(word -> word.startsWith(folder + "/"));
                if (!needed && DurableFiles.delete(folder.resolve(COMPLETE))) {
                    DurableFiles.deleteTree(folder);
                }
            }
        }
    }
}
