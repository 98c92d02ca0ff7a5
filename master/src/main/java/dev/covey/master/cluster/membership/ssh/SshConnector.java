package dev.covey.master.cluster.membership.ssh;

import dev.covey.master.cluster.membership.SshHostKey;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.client.session.ClientSession.ClientSessionEvent;
import org.apache.sshd.common.AttributeRepository;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.digest.BuiltinDigests;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.core.CoreModuleProperties;
import org.jspecify.annotations.Nullable;

/** Opens SSH connections. Safe from any thread; closing it closes all connections. */
public final class SshConnector implements AutoCloseable {

    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration LOGIN = Duration.ofSeconds(20);

    private static final AttributeRepository.AttributeKey<HostKey> HOST_KEY = new AttributeRepository.AttributeKey<>();

    /** The types of host keys, in OpenSSH's order of preference. */
    private static final List<String> KEY_TYPES = List.of("ed25519", "ecdsa", "rsa");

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
        client.addSessionListener(new SessionListener() {
            @Override
            public void sessionCreated(Session session) {
                String type = hostKeyOf((ClientSession) session).preferredType;
                session.setSignatureFactories(client.getSignatureFactories().stream()
                        .sorted(Comparator.comparing(
                                algorithm -> !algorithm.getName().contains(type)
                                        || algorithm.getName().contains("-cert-")))
                        .toList());
            }
        });
        client.start();
    }

    /** Returns a server's host key, without logging in. */
    public SshHostKey hostKey(SshTarget target) {
        HostKey hostKey = new HostKey(KEY_TYPES.getFirst(), null);
        try (ClientSession session = connect(target, hostKey)) {
            // OpenSSH blocks an address after a few attempts to log in, so this makes none.
            var _ = session.waitFor(EnumSet.of(ClientSessionEvent.WAIT_AUTH, ClientSessionEvent.CLOSED), LOGIN);
            if (hostKey.seen == null) {
                throw new IOException("the server has presented no host key");
            }
        } catch (IOException e) {
            if (hostKey.seen == null) {
                throw unreachable(target, e);
            }
        }
        return Objects.requireNonNull(hostKey.seen);
    }

    /** Logs in to a server that has a host key, of any type, with the expected fingerprint. */
    public SshSession login(SshTarget target, String expectedKey, SshCredentials credentials) {
        Set<SshHostKey> presented = new LinkedHashSet<>();
        for (String type : KEY_TYPES) {
            HostKey hostKey = new HostKey(type, expectedKey);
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
                SshHostKey seen = hostKey.seen;
                if (seen == null || seen.fingerprint().equals(expectedKey)) {
                    throw seen == null ? unreachable(target, e) : refused(target);
                }
                presented.add(seen);
            }
        }
        throw otherKey(target, expectedKey, presented.iterator().next());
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
        HostKey hostKey = hostKeyOf(session);
        String found = fingerprint(key);
        String algorithm = KeyUtils.getKeyType(key);
        hostKey.seen = new SshHostKey(
                KEY_TYPES.stream().filter(algorithm::contains).findFirst().orElse("dsa"), found);
        return hostKey.expected == null || hostKey.expected.equals(found);
    }

    private static HostKey hostKeyOf(ClientSession session) {
        return Objects.requireNonNull(session.getConnectionContext().getAttribute(HOST_KEY));
    }

    /** The expected and the presented host key of one connection. */
    private static final class HostKey {
        private final @Nullable String expected;
        private final String preferredType;
        private volatile @Nullable SshHostKey seen;

        HostKey(String preferredType, @Nullable String expected) {
            this.preferredType = preferredType;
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

    private static ProblemException otherKey(SshTarget target, String expected, SshHostKey found) {
        return new ProblemException(new Problem.Failed(
                "host_key_changed",
                "No host key at %s is %s. Its %s key is %s. It may be another machine: make"
                                .formatted(target.host(), expected, found.type(), found.fingerprint())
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
