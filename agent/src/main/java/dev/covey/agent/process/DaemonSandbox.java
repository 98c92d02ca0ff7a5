package dev.covey.agent.process;

import java.util.stream.Stream;
import java.nio.file.Files;
import java.util.ArrayList;
import org.slf4j.LoggerFactory;
import java.nio.file.Path;
import dev.covey.runtime.process.DetachedCommand;
import java.io.InputStream;
import java.nio.file.StandardCopyOption;
import java.util.List;
import dev.covey.pki.Digest;
import org.slf4j.Logger;
import java.nio.file.attribute.PosixFilePermissions;
import java.io.IOException;
import java.nio.file.LinkOption;
import java.util.Objects;

/** Confines a daemon with the tools of util-linux. Only root can do that. */
final class DaemonSandbox {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonSandbox.class);

    // Ranges that https://systemd.io/UIDS-GIDS lists as unused. Containers have only the low one.
    private static final int HIGH_UIDS = 0x7000_0000;
    private static final int HIGH_UID_COUNT = 0x0ffe_0000;
    private static final int LOW_UIDS = 60_706;
    private static final int LOW_UID_COUNT = 478;

    private final Path directory;

    DaemonSandbox(Path directory) {
        this.directory = directory;
    }

    static boolean isAvailable() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** Like systemd's dynamic users, the user needs no entry in {@code /etc/passwd}. */
    private int uid() throws IOException {
        int hash = Integer.parseInt(Digest.hex(directory.toString()).substring(0, 7), 16);
        Path map = Path.of("/proc/self/uid_map");
        boolean allIds = !Files.exists(map) || Files.readString(map).contains("4294967295");
        return allIds ? HIGH_UIDS + hash % HIGH_UID_COUNT : LOW_UIDS + hash % LOW_UID_COUNT;
    }

    /** Gives the daemon access to its directory and returns the words that precede the program. */
    List<String> prepare(Path program) throws IOException {
        int uid = uid();
        Path run = directory.resolve("run");
        grantReading(directory, run, uid);
        Files.setAttribute(run, "unix:uid", uid);
        List<String> words = new ArrayList<>();
        String capabilities = "-all,+net_bind_service";
        if (DetachedCommand.works(List.of("unshare", "--mount"))) {
            words.addAll(List.of("unshare", "--mount", "/bin/sh", script().toString(), directory.toString(), program.toString()));
            words.addAll(List.of("setpriv", "--reuid=" + uid, "--regid=" + uid, "--clear-groups"));
        } else {
            // Without the new root, another user could not pass through the data directory.
            LOG.warn("mount namespaces are not available: {} runs as root without capabilities", program);
            Files.setAttribute(run, "unix:uid", 0);
            words.add("setpriv");
        }
        words.addAll(List.of("--no-new-privs", "--bounding-set=" + capabilities, "--inh-caps=" + capabilities, "--ambient-caps=" + capabilities));
        return words;
    }

    private static void grantReading(Path path, Path except, int gid) throws IOException {
        if (path.equals(except) || Files.isSymbolicLink(path)) {
            return;
        }
        boolean isDirectory = Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
        Files.setAttribute(path, "unix:gid", gid);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(isDirectory ? "rwxr-x---" : "rw-r-----"));
        if (isDirectory) {
            try (Stream<Path> children = Files.list(path)) {
                for (Path child : children.toList()) {
                    grantReading(child, except, gid);
                }
            }
        }
    }

    private Path script() throws IOException {
        Path script = directory.resolve("sandbox.sh");
        try (InputStream in = DaemonSandbox.class.getResourceAsStream("sandbox.sh")) {
            Files.copy(Objects.requireNonNull(in), script, StandardCopyOption.REPLACE_EXISTING);
        }
        return script;
    }
}
