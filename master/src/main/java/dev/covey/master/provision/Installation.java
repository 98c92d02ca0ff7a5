package dev.covey.master.provision;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Installs Covey on one server and then runs the post-install action. Every step that changes the
 * server leaves behind how it is undone; when a later one fails, all are undone in reverse. Blocks;
 * for one thread, used once.
 */
final class Installation {

    /** The symlink to the installed version, matching the install script. */
    private static final String HOME = "/opt/covey";

    /** The path of the installed executable. */
    static final String PROGRAM = HOME + "/bin/covey";

    private static final String LINK = "/usr/local/bin/covey";
    private static final Duration SHORT = Duration.ofSeconds(30);
    private static final Duration LONG = Duration.ofMinutes(5);

    private final Order order;
    private final Progress progress;
    private final Purpose purpose;
    private final Deque<String> undo = new ArrayDeque<>();

    /** An installation that reports to {@code progress}. */
    Installation(Order order, Progress progress, Purpose purpose) {
        this.order = order;
        this.progress = progress;
        this.purpose = purpose;
    }

    /** Runs the installation and returns the id of the new node or cluster. */
    String run(Ssh ssh) {
        progress.started(Stage.CONNECT);
        try (Shell shell = ssh.login(order.server(), order.hostKey(), order.login())) {
            Root root = Root.find(shell, order.server(), order.login());
            progress.ended(Stage.CONNECT, "logged in as " + order.server());
            try {
                check(shell, root);
                String archive = upload(shell, root);
                install(root, archive);
                undo.push(PROGRAM + " uninstall --yes >/dev/null 2>&1");
                String id = purpose.fulfil(root);
                tidy(root, archive);
                return id;
            } catch (RuntimeException e) {
                rollBack(root);
                throw e;
            }
        }
    }

    /** Deletes the uploaded package. A failure is only logged, as the install has succeeded. */
    private void tidy(Root root, String archive) {
        try {
            if (!archive.isEmpty()) {
                root.run("rm -rf " + Root.quote(directoryOf(archive)), "", SHORT);
            }
        } catch (ProblemException e) {
            progress.log("the package is left in " + directoryOf(archive));
        }
    }

    private void check(Shell shell, Root root) {
        progress.started(Stage.CHECK);
        Facts facts = Facts.gather(root);
        progress.log(facts.toString());
        facts.check();
        purpose.check(root);
        Shell.Result clock = shell.run("date -u '+%F %T'", "", SHORT);
        progress.ended(Stage.CHECK, "its clock says " + clock.output().strip() + " UTC");
    }

    /**
     * Uploads the package and returns its remote path; empty if this version is already installed.
     */
    private String upload(Shell shell, Root root) {
        progress.started(Stage.UPLOAD);
        if (root.run("test -e " + folder() + "/.complete", "", SHORT).ok()) {
            progress.ended(Stage.UPLOAD, "the server has this version already");
            return "";
        }
        long size = sizeOfBundle();
        String directory =
                shell.run("mktemp -d /tmp/covey-install.XXXXXXXX", "", SHORT).output().strip();
        if (!directory.matches("/tmp/covey-install\\.[A-Za-z0-9]{8}")) {
            throw failed("install_failed", "Could not create a directory in /tmp on the server.");
        }
        undo.push("rm -rf " + Root.quote(directory));
        String archive = directory + "/covey.tar.gz";
        AtomicInteger tenths = new AtomicInteger();
        shell.send(
                order.bundle(),
                archive,
                sent -> {
                    int now = (int) (10 * sent / size);
                    if (now < 10 && tenths.getAndSet(now) != now) {
                        progress.log("sent %d of %d MiB".formatted(sent >> 20, size >> 20));
                    }
                });
        String check = "echo '%s  %s' | sha256sum -c --status".formatted(order.digest(), archive);
        root.must("verify the package checksum", check, "", LONG);
        progress.ended(Stage.UPLOAD, "uploaded and verified %d MiB".formatted(size >> 20));
        return archive;
    }

    /**
     * Returns this version's directory. Each version has its own, so a running one keeps its files.
     */
    private String folder() {
        return HOME + "-" + order.digest().substring(0, 16);
    }

    private long sizeOfBundle() {
        try {
            return Math.max(1, Files.size(order.bundle()));
        } catch (IOException e) {
            throw failed(
                    "package_missing",
                    "Expected the package of Covey at %s, but it cannot be read. Make it with"
                                    .formatted(order.bundle())
                            + " './dev package'.");
        }
    }

    private void install(Root root, String archive) {
        progress.started(Stage.INSTALL);
        if (!archive.isEmpty()) {
            String fresh = folder() + ".new";
            undo.push("rm -rf %s %s".formatted(fresh, folder()));
            root.must(
                    "unpack the package",
                    "rm -rf %1$s %3$s && mkdir -p %1$s && tar xzf %2$s -C %1$s --strip 1"
                            .formatted(fresh, Root.quote(archive), folder()),
                    "",
                    LONG);
            root.must("run Covey", fresh + "/bin/covey --version", "", SHORT);
            root.must(
                    "put the program in place",
                    "mv %s %s && touch %s/.complete".formatted(fresh, folder(), folder()),
                    "",
                    SHORT);
        }
        link(root);
        progress.ended(Stage.INSTALL, "Covey " + order.version() + " is in " + folder());
    }

    /**
     * Switches each of the two symlinks to this version atomically and registers their rollback.
     */
    private void link(Root root) {
        String before = root.run("readlink " + HOME, "", SHORT).output().strip();
        undo.push(
                before.isEmpty()
                        ? "rm -f %s %s".formatted(HOME, LINK)
                        : "ln -sfn %s %s".formatted(Root.quote(before), HOME));
        root.must(
                "link the program",
                "ln -sfn %1$s %2$s.new && mv -T %2$s.new %2$s && mkdir -p /usr/local/bin && ln -sfn"
                                .formatted(folder(), HOME)
                        + " %1$s/bin/covey %2$s.new && mv -T %2$s.new %2$s".formatted(HOME, LINK),
                "",
                SHORT);
    }

    private void rollBack(Root root) {
        progress.log("installation failed; undoing the changes to the server");
        while (!undo.isEmpty()) {
            String command = undo.pop();
            try {
                root.run(command, "", LONG);
            } catch (ProblemException e) {
                progress.log("could not be undone: " + command);
            }
        }
    }

    private static String directoryOf(String archive) {
        return archive.substring(0, archive.lastIndexOf('/'));
    }

    private static ProblemException failed(String code, String message) {
        return new ProblemException(new Problem.Failed(code, message));
    }
}
