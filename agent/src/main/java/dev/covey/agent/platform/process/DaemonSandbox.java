package dev.covey.agent.platform.process;

import dev.covey.model.Sha256Digests;
import dev.covey.model.disk.DurableFiles;
import dev.covey.runtime.process.DetachedCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Confines a daemon with the tools of util-linux. Only root can do that. */
final class DaemonSandbox {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonSandbox.class);

    // Ranges that https://systemd.io/UIDS-GIDS lists as unused. Containers have only the low one.
    private static final int HIGH_UIDS = 0x7000_0000;
    private static final int HIGH_UID_COUNT = 0x0ffe_0000;
    private static final int LOW_UIDS = 60_706;
    private static final int LOW_UID_COUNT = 478;

    private static final List<String> UNSHARE = List.of("unshare", "--mount");

    private final Path directory;
    private final List<String> setpriv;

    DaemonSandbox(Path directory, List<String> capabilities) {
        String only = "-all,+" + String.join(",+", capabilities);
        this.setpriv = List.of(
                "setpriv", "--no-new-privs", "--bounding-set=" + only, "--inh-caps=" + only, "--ambient-caps=" + only);
        this.directory = directory;
    }

    static boolean isAvailable() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** Like systemd's dynamic users, the user needs no entry in {@code /etc/passwd}. */
    private int uid() throws IOException {
        int hash = Integer.parseInt(Sha256Digests.hex(directory.toString()).substring(0, 7), 16);
        Path map = Path.of("/proc/self/uid_map");
        boolean allIds = !Files.exists(map) || Files.readString(map).contains("4294967295");
        return allIds ? HIGH_UIDS + hash % HIGH_UID_COUNT : LOW_UIDS + hash % LOW_UID_COUNT;
    }

    /** Returns the user that the daemon will run as; root where it cannot be confined. */
    int user() throws IOException {
        return DetachedCommand.works(join(UNSHARE, setpriv)) ? uid() : 0;
    }

    /** Gives the daemon access to its directory and returns the words that precede the program. */
    List<String> prepare(Path program) throws IOException {

        if (!DetachedCommand.works(join(UNSHARE, setpriv))) {
            // Typically a container. Another user could not pass through the data directory there.
            LOG.warn("unshare or setpriv does not work here: {} runs as root", program);
            giveFilesTo(0);
            return DetachedCommand.works(setpriv) ? setpriv : List.of();
        }
        int uid = uid();
        giveFilesTo(uid);
        List<String> newRoot = List.of("/bin/sh", script().toString(), directory.toString(), program.toString());
        List<String> newUser = List.of("--reuid=" + uid, "--regid=" + uid, "--clear-groups");
        return join(join(UNSHARE, newRoot), join(setpriv, newUser));
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** The read-only mount keeps the new owner from changing these files. */
    private void giveFilesTo(int uid) throws IOException {
        Path run = directory.resolve("run");
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) throws IOException {
                visitFile(path, attributes);
                // A running daemon could replace what is in there with symlinks.
                return path.equals(run) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) throws IOException {
                Files.setAttribute(path, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    private Path script() throws IOException {
        Path script = directory.resolve("sandbox.sh");
        try (InputStream in = DaemonSandbox.class.getResourceAsStream("sandbox.sh")) {
            DurableFiles.write(script, Objects.requireNonNull(in).readAllBytes());
        }
        return script;
    }
}
