package dev.covey.pki.tls;

import dev.covey.pki.identity.TlsCredentials;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** A server's key manager that presents other certificates for some server names. Thread-safe. */
public final class ServerNameKeyManager extends X509ExtendedKeyManager {
    private static final String PREFIX = "name-";

    private final X509ExtendedKeyManager usual;
    private final Function<String, Optional<TlsCredentials>> byName;

    /**
     * Creates a key manager for {@link SSLEngine}s.
     *
     * @param byName gets an empty name if the client sends none; must not block
     */
    public ServerNameKeyManager(X509ExtendedKeyManager usual, Function<String, Optional<TlsCredentials>> byName) {
        this.usual = usual;
        this.byName = byName;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String type, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        String name = ReloadingKeyManager.serverNames(engine == null ? null : engine.getHandshakeSession()).stream()
                .findFirst()
                .orElse("");
        Optional<String> algorithm = byName.apply(name).map(found -> found.key().getAlgorithm());
        if (algorithm.isEmpty()) {
            return usual.chooseEngineServerAlias(type, issuers, engine);
        }
        return type.equals(algorithm.get()) || type.startsWith(algorithm.get() + "_") ? PREFIX + name : null;
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        return named(alias)
                .map(found -> found.chain().toArray(X509Certificate[]::new))
                .orElseGet(() -> usual.getCertificateChain(alias));
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        return named(alias).map(TlsCredentials::key).orElseGet(() -> usual.getPrivateKey(alias));
    }

    private Optional<TlsCredentials> named(String alias) {
        return alias.startsWith(PREFIX) ? byName.apply(alias.substring(PREFIX.length())) : Optional.empty();
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return usual.chooseServerAlias(type, issuers, socket);
    }

    @Override
    public String @Nullable [] getServerAliases(String type, Principal @Nullable [] issuers) {
        return usual.getServerAliases(type, issuers);
    }

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return null;
    }

    @Override
    public String @Nullable [] getClientAliases(String type, Principal @Nullable [] issuers) {
        return null;
    }
}
