package dev.covey.pki.tls;

import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * A TLS key manager that always presents the latest credentials. A server presents the cluster's certificate only to
 * clients that ask for one of its {@link ServerNames}. Thread-safe.
 */
public final class ReloadingKeyManager extends X509ExtendedKeyManager {

    private static final String CLUSTER = "cluster-";
    private static final String PUBLIC = "public-";
    private static final String DISGUISE = "disguise-";

    private final ReloadableCredentials cluster;
    private final Predicate<List<String>> asksForCluster;
    private final @Nullable Strangers strangers;

    /**
     * What an HTTPS port presents to clients that do not ask for the cluster's certificate.
     *
     * @param usual from any issuer; the cluster's own CA certificate is left out of its chain
     * @param disguise replaces the usual one if the cluster has issued that and must not be recognised
     * @param hiddenFrom gets a client's address as text, or an empty one if it is unknown; must not block
     */
    public record Strangers(
            ReloadableCredentials usual, ReloadableCredentials disguise, Predicate<String> hiddenFrom) {}

    /** Creates a key manager that presents the same credentials to everybody. */
    public ReloadingKeyManager(ReloadableCredentials credentials) {
        this(credentials, _ -> true, null);
    }

    private ReloadingKeyManager(
            ReloadableCredentials cluster, Predicate<List<String>> asksForCluster, @Nullable Strangers strangers) {
        this.cluster = cluster;
        this.asksForCluster = asksForCluster;
        this.strangers = strangers;
    }

    /**
     * Returns a node's key manager for other nodes. As a server, it refuses the handshakes of clients that do not ask
     * for the node's server name.
     */
    public static ReloadingKeyManager ofNode(ReloadableCredentials node) {
        String name = ServerNames.ofNode(
                PeerName.of(node.current().certificate()).orElseThrow().id());
        return new ReloadingKeyManager(node, names -> names.contains(name), null);
    }

    /**
     * Returns the key manager of an HTTPS port.
     *
     * @param cluster issued by the cluster's CA
     * @param authorities the CAs by which clients may ask for it
     */
    public static ReloadingKeyManager ofHttpsPort(
            ReloadableCredentials cluster, Supplier<TrustBundle> authorities, Strangers strangers) {
        return new ReloadingKeyManager(
                cluster,
                names -> !names.isEmpty()
                        && authorities.get().certificates().stream()
                                .map(ServerNames::ofCluster)
                                .anyMatch(names::contains),
                strangers);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String type, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return server(type, engine == null ? null : engine.getHandshakeSession());
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return server(type, socket instanceof SSLSocket tls ? tls.getHandshakeSession() : null);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] types, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return client(types);
    }

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return client(types);
    }

    @Override
    public String @Nullable [] getClientAliases(String type, Principal @Nullable [] issuers) {
        String alias = client(new String[] {type});
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public String @Nullable [] getServerAliases(String type, Principal @Nullable [] issuers) {
        String alias = server(type, null);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        TlsCredentials found = named(alias);
        if (found == null) {
            return null;
        }
        // The digest of the CA's certificate would tell an unauthenticated client the cluster's server name.
        return found.chain().stream()
                .filter(each -> !alias.startsWith(PUBLIC) || !isClusterRoot(each))
                .toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        TlsCredentials found = named(alias);
        return found == null ? null : found.key();
    }

    private @Nullable String server(String type, @Nullable SSLSession session) {
        if (asksForCluster.test(serverNames(session))) {
            return alias(CLUSTER, cluster, type);
        }
        if (strangers == null) {
            return null;
        }
        String client = session == null ? "" : Objects.requireNonNullElse(session.getPeerHost(), "");
        return PeerName.of(strangers.usual().current().certificate()).isPresent()
                        && strangers.hiddenFrom().test(client)
                ? alias(DISGUISE, strangers.disguise(), type)
                : alias(PUBLIC, strangers.usual(), type);
    }

    private static boolean isClusterRoot(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())
                && PeerName.of(certificate).isPresent();
    }

    private @Nullable String client(String[] types) {
        return Arrays.stream(types)
                .map(type -> alias(CLUSTER, cluster, type))
                .filter(alias -> alias != null)
                .findFirst()
                .orElse(null);
    }

    // Called once per key type; must return null for types that do not match the key.
    private static @Nullable String alias(String prefix, ReloadableCredentials live, String type) {
        long number = live.number();
        TlsCredentials found = live.named(number);
        if (found == null) {
            return null;
        }
        String own = found.key().getAlgorithm();
        return type.equals(own) || type.startsWith(own + "_") ? prefix + number : null;
    }

    private @Nullable TlsCredentials named(@Nullable String alias) {
        if (alias == null) {
            return null;
        }
        if (alias.startsWith(CLUSTER)) {
            return cluster.named(number(alias, CLUSTER));
        }
        if (strangers == null) {
            return null;
        }
        if (alias.startsWith(DISGUISE)) {
            return strangers.disguise().named(number(alias, DISGUISE));
        }
        return alias.startsWith(PUBLIC) ? strangers.usual().named(number(alias, PUBLIC)) : null;
    }

    private static long number(String alias, String prefix) {
        try {
            return Long.parseLong(alias.substring(prefix.length()));
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    static List<String> serverNames(@Nullable SSLSession session) {
        List<SNIServerName> names =
                session instanceof ExtendedSSLSession extended ? extended.getRequestedServerNames() : List.of();
        return names.stream()
                .flatMap(name -> name instanceof SNIHostName host ? Stream.of(host.getAsciiName()) : Stream.empty())
                .toList();
    }
}
