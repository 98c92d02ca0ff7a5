package dev.covey.master.cluster.membership.ssh;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.time.Duration;

/** Runs commands as root over SSH, either directly or through sudo with or without a password. */
final class RootShell {

    private enum Escalation {
        DIRECT,
        SUDO,
        SUDO_WITH_PASSWORD
    }

    private final SshSession session;
    private final Escalation escalation;
    private final String password;

    private RootShell(SshSession session, Escalation escalation, String password) {
        this.session = session;
        this.escalation = escalation;
        this.password = password;
    }

    /** Detects how to become root; throws if the user cannot. */
    static RootShell find(SshSession session, SshTarget target, SshCredentials credentials) {
        Duration bound = Duration.ofSeconds(20);
        SshSession.Result id = session.run("id -u", "", bound);
        if (!id.ok()) {
            throw runsNoCommands(target, id);
        }
        if (last(id.output()).equals("0")) {
            return new RootShell(session, Escalation.DIRECT, "");
        }
        if (session.run("sudo -n true", "", bound).ok()) {
            return new RootShell(session, Escalation.SUDO, "");
        }
        if (credentials instanceof SshCredentials.Password password) {
            RootShell root = new RootShell(session, Escalation.SUDO_WITH_PASSWORD, password.value());
            if (root.run("true", "", bound).ok()) {
                return root;
            }
        }
        throw new ProblemException(new Problem.Failed(
                "not_root",
                "%s is not root and cannot use sudo. Log in as root or".formatted(target)
                        + " allow sudo for this user."));
    }

    /** Some providers, such as Hetzner, hand out a first password that has expired. OpenSSH then runs no command. */
    private static ProblemException runsNoCommands(SshTarget target, SshSession.Result refused) {
        String remedy = refused.errorLine().matches("(?i).*password.*(expired|change).*")
                ? "Log in once with ssh, set a new password, and use that."
                : "Check that this user has a shell.";
        return new ProblemException(new Problem.Failed(
                "ssh_no_commands",
                "%s lets Covey log in, but runs no command (%s). %s".formatted(target, refused.errorLine(), remedy)));
    }

    /** Runs a shell command as root with this on its standard input. */
    SshSession.Result run(String command, String input, Duration bound) {
        String quoted = "sh -c " + quote(command);
        return switch (escalation) {
            case DIRECT -> session.run(quoted, input, bound);
            case SUDO -> session.run("sudo -n " + quoted, input, bound);
            case SUDO_WITH_PASSWORD ->
                // Without -k, cached sudo credentials would leave the password on the
                // command's stdin.
                session.run("sudo -k -S -p '' " + quoted, password + "\n" + input, bound);
        };
    }

    /** Runs a command that must succeed. */
    String runChecked(String what, String command, String input, Duration bound) {
        SshSession.Result result = run(command, input, bound);
        if (!result.ok()) {
            throw new ProblemException(
                    new Problem.Failed("install_failed", "Cannot %s: %s".formatted(what, result.errorLine())));
        }
        return result.output();
    }

    /** Returns the last line of output, where Covey commands print the bare value. */
    static String last(String output) {
        String text = output.strip();
        return text.substring(text.lastIndexOf('\n') + 1).strip();
    }

    /** Quotes text as one POSIX shell word. */
    static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
