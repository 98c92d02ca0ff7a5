package dev.covey.e2e.acceptance;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;

import dev.covey.e2e.lab.LabHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The mailbox of an administrator, behind a real mail server on loopback of a host. */
public final class TestMailbox {

    /** Its address: a user that each Debian has. */
    public static final String ADDRESS = "mail@example.org";

    private static final Path SERVER = Path.of("/usr/sbin/smtpd");
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final Pattern CODE = Pattern.compile("(?m)^ {4}([0-9]{8})\\s*$");

    private final LabHost host;

    private TestMailbox(LabHost host) {
        this.host = host;
    }

    /** Starts the server, where OpenSMTPD is installed. */
    public static Optional<TestMailbox> on(LabHost host) {
        if (!Files.isExecutable(SERVER)) {
            return Optional.empty();
        }
        // It asks who its clients are before it greets them, and here nobody would answer.
        host.run("""
                printf 'lookup file\\nnameserver 127.0.0.1\\n' >/etc/resolv.conf
                mkdir -p /srv/mail && chown mail /srv/mail
                cat >/root/smtpd.conf <<'END'
                listen on 127.0.0.1
                action "keep" maildir "/srv/mail"
                match for any action "keep"
                END
                """);
        host.start("smtpd", SERVER + " -d -f /root/smtpd.conf");
        until("it listens", () -> host.exitOf(SHORT, "echo >/dev/tcp/127.0.0.1/25") == 0);
        return Optional.of(new TestMailbox(host));
    }

    /** Serves all letters as one text to the lab's other hosts, and returns its URL. */
    public String serve() {
        String script = "http.createServer((_, out) => child_process.exec(`cat /srv/mail/new/*`,"
                + " (_, letters) => out.end(letters))).listen(8025)";
        host.start("letters", "%s -e '%s'".formatted(TestMachines.program("node", "COVEY_NODE"), script));
        return "http://" + host.address() + ":8025";
    }

    /** The code in the letter about an operation; waits until it is there. */
    public String code(String operation) {
        until("the code of " + operation, () -> find(operation).isPresent());
        return find(operation).orElseThrow();
    }

    private Optional<String> find(String operation) {
        String letter = "grep -rlF '<code-%s@' /srv/mail/new | xargs -r cat".formatted(operation);
        return CODE.matcher(host.tried(SHORT, letter))
                .results()
                .map((MatchResult found) -> found.group(1))
                .findFirst();
    }
}
