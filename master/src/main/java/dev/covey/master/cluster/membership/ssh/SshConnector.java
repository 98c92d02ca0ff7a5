package dev.covey.master.cluster.membership.ssh;

import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Objects;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.AttributeRepository;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.digest.BuiltinDigests;
import org.apache.sshd.core.CoreModuleProperties;
import org.jspecify.annotations.Nullable;

/** Opens SSH connections. Safe from any thread; closing it closes all connections. */
public final class SshConnector implements AutoCloseable {

    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration LOGIN = Duration.ofSeconds(20);

    private static final AttributeRepository.AttributeKey<HostKey> HOST_KEY = new AttributeRepository.AttributeKey<>();

    private final SshClient client;

    /** Starts the client. */
    public SshConnector() {
        client = SshClient.setUpDefaultClient();
        client.setHostConfigEntryResolver(org.apache.sshd.client.config.hosts.HostConfigEntryResolver.EMPTY);
        client.setKeyIdentityProvider(org.apache.sshd.common.keyprovider.KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        CoreModuleProperties.AUTH_TIMEOUT.set(client, LOGIN);
        CoreModuleProperties.HEARTBEAT_INTERVAL.set(client, Duration.ofSeconds(5));
        CoreModuleProperties.HEARTBEAT_NO_REPLY_MAX.set(client, 3);
        client.setServerKeyVerifier(SshConnector::verify);
        client.start();
    }

    /** Returns a server's host key fingerprint, such as {@code SHA256:…}, without logging in. */
    public String hostKey(SshTarget target) {
        HostKey hostKey = new HostKey(null);
        try (ClientSession session = connect(target, hostKey)) {
            session.auth().verify(LOGIN);
        } catch (IOException e) {
            // Logging in without credentials fails; the host key was presented before that.
            if (hostKey.seen == null) {
                throw unreachable(target, e);
            }
        }
        return Objects.requireNonNull(hostKey.seen);
    }

    /** Logs in to a server that presents the expected host key. */
    public SshSession login(SshTarget target, String expectedKey, SshCredentials credentials) {
        HostKey hostKey = new HostKey(expectedKey);
        ClientSession session = null;
        try {
            session = connect(target, hostKey);
            SshAuthentication.add(session, credentials);
            session.auth().verify(LOGIN);
            return new SshSession(session);
        } catch (IOException e) {
            if (session != null) {
                session.close(true);
            }
            String seen = hostKey.seen;
            if (seen == null) {
                throw unreachable(target, e);
            }
            throw seen.equals(expectedKey) ? refused(target) : otherKey(target, expectedKey, seen);
        }
    }

    private ClientSession connect(SshTarget target, HostKey hostKey) throws IOException {
        AttributeRepository context = AttributeRepository.ofKeyValuePair(HOST_KEY, hostKey);
        var server = new InetSocketAddress(
                OutboundPolicy.ADMINISTRATOR.resolve(target.host()).getFirst(), target.port());
        return client.connect(target.user(), server, context, null)
                .verify(CONNECT)
                .getSession();
    }

    /** Verifies the host key during key exchange, before any credentials are sent. */
    private static boolean verify(ClientSession session, SocketAddress from, PublicKey key) {
        HostKey hostKey = Objects.requireNonNull(session.getConnectionContext().getAttribute(HOST_KEY));
        String found = fingerprint(key);
        hostKey.seen = found;
        return hostKey.expected == null || hostKey.expected.equals(found);
    }

    /** The expected and the presented host key of one connection. */
    private static final class HostKey {
        private final @Nullable String expected;
        private volatile @Nullable String seen;

        HostKey(@Nullable String expected) {
            this.expected = expected;
        }
    }

    private static String fingerprint(PublicKey key) {
        return KeyUtils.getFingerPrint(BuiltinDigests.sha256, key);
    }

    private static ProblemException unreachable(SshTarget target, IOException e) {
        return new ProblemException(new Problem.Failed(
                "ssh_unreachable",
                "Cannot reach an SSH server at %s port %d: %s. Check address, port and"
                                .formatted(target.host(), target.port(), reason(e))
                        + " firewall."));
    }

    private static ProblemException refused(SshTarget target) {
        return new ProblemException(new Problem.Failed(
                "ssh_login_refused",
                "The server refused the login as %s. Check user, password or".formatted(target) + " key."));
    }

    private static ProblemException otherKey(SshTarget target, String expected, String found) {
        return new ProblemException(new Problem.Failed(
                "host_key_changed",
                "The host key at %2$s is %3$s, not %1$s. It may be another machine: make"
                                .formatted(expected, target.host(), found)
                        + " sure before you accept it."));
    }

    /** Returns the error message without library internals or control characters. */
    private static String reason(IOException e) {
        String message = e.getMessage();
        return message == null
                ? "the server closed the connection"
                : message.replaceAll(
                                "\\[ssh-connection]: |DefaultConnectFuture\\[\\S*]: |Failed" + " \\(\\w+\\) to \\w+: ",
                                "")
                        .replaceAll("\\s+", " ")
                        .replaceAll("\\p{Cntrl}", "?");
    }

    @Override
    public void close() {
        client.stop();
    }
}
