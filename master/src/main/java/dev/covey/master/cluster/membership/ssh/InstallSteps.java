package dev.covey.master.cluster.membership.ssh;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Installs Covey on one server and then runs the post-install action. Every step that changes the server records how to
 * undo the change. If a later step fails, all changes are undone in reverse order. Blocks; for one thread, used once.
 */
final class InstallSteps {

    /** The symlink to the installed version, matching the install script. */
    private static final String HOME = "/opt/covey";

    /** The path of the installed executable. */
    static final String PROGRAM = HOME + "/bin/covey";

    private static final String LINK = "/usr/local/bin/covey";
    private static final Duration SHORT = Duration.ofSeconds(30);
    private static final Duration LONG = Duration.ofMinutes(5);

    private final InstallTarget target;
    private final InstallProgressListener progress;
    private final PostInstallAction action;
    private final Deque<String> undo = new ArrayDeque<>();

    /** An installation that reports to {@code progress}. */
    InstallSteps(InstallTarget target, InstallProgressListener progress, PostInstallAction action) {
        this.target = target;
        this.progress = progress;
        this.action = action;
    }

    /** Runs the installation and returns the id of the new node or cluster. */
    String run(SshConnector ssh) {
        progress.started(InstallStage.CONNECT);
        try (SshSession session = ssh.login(target.server(), target.hostKey(), target.credentials())) {
            RootShell root = RootShell.find(session, target.server(), target.credentials());
            progress.ended(InstallStage.CONNECT, "logged in as " + target.server());
            try {
                check(session, root);
                String archive = upload(session, root);
                install(root, archive);
                undo.push(PROGRAM + " uninstall --yes >/dev/null 2>&1");
                String id = action.execute(root);
                tidy(root, archive);
                return id;
            } catch (RuntimeException e) {
                rollBack(root);
                throw e;
            }
        }
    }

    /** Deletes the uploaded package. A failure is only logged, as the install has succeeded. */
    private void tidy(RootShell root, String archive) {
        try {
            if (!archive.isEmpty()) {
                root.run("rm -rf " + RootShell.quote(directoryOf(archive)), "", SHORT);
            }
        } catch (ProblemException e) {
            progress.log("the package is left in " + directoryOf(archive));
        }
    }

    private void check(SshSession session, RootShell root) {
        progress.started(InstallStage.CHECK);
        ServerFacts facts = ServerFacts.gather(root);
        progress.log(facts.toString());
        facts.check();
        action.check(root);
        SshSession.Result clock = session.run("date -u '+%F %T'", "", SHORT);
        progress.ended(InstallStage.CHECK, "its clock says " + clock.output().strip() + " UTC");
    }

    /** Uploads the package and returns its remote path; empty if this version is already installed. */
    private String upload(SshSession session, RootShell root) {
        progress.started(InstallStage.UPLOAD);
        if (root.run("test -e " + folder() + "/.complete", "", SHORT).ok()) {
            progress.ended(InstallStage.UPLOAD, "the server has this version already");
            return "";
        }
        long size = sizeOfBundle();
        String directory = session.run("mktemp -d /tmp/covey-install.XXXXXXXX", "", SHORT)
                .output()
                .strip();
        if (!directory.matches("/tmp/covey-install\\.[A-Za-z0-9]{8}")) {
            throw failed("install_failed", "Could not create a directory in /tmp on the server.");
        }
        undo.push("rm -rf " + RootShell.quote(directory));
        String archive = directory + "/covey.tar.gz";
        AtomicInteger tenths = new AtomicInteger();
        session.send(target.bundle(), archive, sent -> {
            int now = (int) (10 * sent / size);
            if (now < 10 && tenths.getAndSet(now) != now) {
                progress.log("sent %d of %d MiB".formatted(sent >> 20, size >> 20));
            }
        });
        String check = "echo '%s  %s' | sha256sum -c --status".formatted(target.digest(), archive);
        root.runChecked("verify the package checksum", check, "", LONG);
        progress.ended(InstallStage.UPLOAD, "uploaded and verified %d MiB".formatted(size >> 20));
        return archive;
    }

    /** Returns this version's directory. Each version has its own, so a running one keeps its files. */
    private String folder() {
        return HOME + "-" + target.digest().substring(0, 16);
    }

    private long sizeOfBundle() {
        try {
            return Math.max(1, Files.size(target.bundle()));
        } catch (IOException e) {
            throw failed(
                    "package_missing",
                    "Cannot read the package of Covey at %s. Make it with".formatted(target.bundle())
                            + " './dev package'.");
        }
    }

    private void install(RootShell root, String archive) {
        progress.started(InstallStage.INSTALL);
        if (!archive.isEmpty()) {
            String fresh = folder() + ".new";
            undo.push("rm -rf %s %s".formatted(fresh, folder()));
            root.runChecked(
                    "unpack the package",
                    "rm -rf %1$s %3$s && mkdir -p %1$s && tar xzf %2$s -C %1$s --strip 1"
                            .formatted(fresh, RootShell.quote(archive), folder()),
                    "",
                    LONG);
            root.runChecked("run Covey", fresh + "/bin/covey --version", "", SHORT);
            root.runChecked(
                    "put the program in place",
                    // The marker must not reach the disk before the program does.
                    ("mv %1$s %2$s && { sync -f %2$s || sync; } && touch %2$s/.complete"
                                    + " && sync %2$s/.complete %2$s")
                            .formatted(fresh, folder()),
                    "",
                    LONG);
        }
        link(root);
        progress.ended(InstallStage.INSTALL, "Covey " + target.version() + " is in " + folder());
    }

    /** Switches each of the two symlinks to this version atomically and registers their rollback. */
    private void link(RootShell root) {
        String before = root.run("readlink " + HOME, "", SHORT).output().strip();
        undo.push(
                before.isEmpty()
                        ? "rm -f %s %s".formatted(HOME, LINK)
                        : "ln -sfn %s %s".formatted(RootShell.quote(before), HOME));
        root.runChecked(
                "link the program",
                "ln -sfn %1$s %2$s.new && mv -T %2$s.new %2$s && mkdir -p /usr/local/bin && ln -sfn"
                                .formatted(folder(), HOME)
                        + " %1$s/bin/covey %2$s.new && mv -T %2$s.new %2$s".formatted(HOME, LINK)
                        + " && sync %s /usr/local/bin".formatted(directoryOf(HOME)),
                "",
                SHORT);
    }

    private void rollBack(RootShell root) {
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
