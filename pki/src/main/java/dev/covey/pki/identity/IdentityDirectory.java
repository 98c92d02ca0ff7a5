package dev.covey.pki.identity;

import dev.covey.model.ProblemException;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.TrustBundle;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores a node's keys and certificates in its directory {@code pki}. The directory has mode 0700, and its files have
 * mode 0600. It holds {@code node.key}, {@code node.crt}, {@code authorities.crt} and {@code server.key}. It also holds
 * {@code node.key.next} while the key is being replaced, and {@code former-authorities.crt} after a CA was replaced.
 *
 * <p>Each file is replaced atomically, and a crash between two replacements leaves a consistent set of files. Only one
 * process may use a directory.
 */
public final class IdentityDirectory {

    private final Path key;
    private final Path nextKey;
    private final Path serverKey;
    private final Path certificate;
    private final Path authorities;
    private final Path formerAuthorities;

    /** Opens the directory, creating it if necessary. */
    public IdentityDirectory(Path directory) {
        SecretFile.ensurePrivateDirectory(directory);
        key = directory.resolve("node.key");
        nextKey = directory.resolve("node.key.next");
        serverKey = directory.resolve("server.key");
        certificate = directory.resolve("node.crt");
        authorities = directory.resolve("authorities.crt");
        formerAuthorities = directory.resolve("former-authorities.crt");
    }

    /** Returns the node's key, generating and storing it on first use. */
    public P256Key key() {
        return loadOrGenerate(key);
    }

    /** Returns the replacement key for a rotation, generating and storing it on first use. */
    public P256Key nextKey() {
        return loadOrGenerate(nextKey);
    }

    /** Returns the replacement key, if one exists. */
    public Optional<P256Key> pendingKey() {
        return stored(nextKey);
    }

    /**
     * Returns the HTTPS server key, generating and storing it on first use. It is never rotated, because commands that
     * users paste pin it.
     */
    public P256Key serverKey() {
        return loadOrGenerate(serverKey);
    }

    private P256Key loadOrGenerate(Path file) {
        return stored(file).orElseGet(() -> {
            P256Key made = P256Key.generate();
            SecretFile.write(file, made.pem());
            return made;
        });
    }

    /** Returns the identity, or empty if the node is in no cluster. Throws if it is corrupt. */
    public Optional<NodeIdentity> load() {
        return IdentityFile.read(certificate, PemCodec::certificates).map(chain -> {
            promoteNextKey(chain.getFirst());
            P256Key own = stored(key).orElseThrow(() -> missing(key));
            TrustBundle trusted =
                    IdentityFile.read(authorities, TrustBundle::parse).orElseThrow(() -> missing(authorities));
            return IdentityFile.parsed(certificate, () -> new NodeIdentity(own, chain, trusted));
        });
    }

    /** Returns the identity of a node that is in a cluster. Throws if it is missing or corrupt. */
    public NodeIdentity require() {
        return load().orElseThrow(() -> IdentityFile.missing("identity_missing", certificate));
    }

    /** Promotes the replacement key once the certificate matches it. */
    private void promoteNextKey(X509Certificate certificate) {
        stored(nextKey)
                .filter(next -> next.publicKey().equals(certificate.getPublicKey()))
                .ifPresent(next -> {
                    SecretFile.write(key, next.pem());
                    SecretFile.delete(nextKey);
                });
    }

    /** Stores the identity after joining or a renewal, which may be for the next key. */
    public void store(NodeIdentity identity) {
        String pin = identity.key().pin();
        if (!pin.equals(key().pin())
                && pendingKey().filter(k -> pin.equals(k.pin())).isEmpty()) {
            throw new IllegalArgumentException("the identity is for another key");
        }
        TrustBundle known = withFormer(load().map(NodeIdentity::authorities).orElse(identity.authorities()));
        List<X509Certificate> former = known.certificates().stream()
                .filter(each -> !identity.authorities().certificates().contains(each))
                .toList();
        if (!former.isEmpty()) {
            SecretFile.write(formerAuthorities, PemCodec.text(former));
        }
        // Trust both the old and the new CA while the certificate is replaced, so that it still
        // verifies after a crash between these steps.
        SecretFile.write(authorities, withOld(identity.authorities()).pem());
        SecretFile.write(certificate, PemCodec.text(identity.chain()));
        promoteNextKey(identity.certificate());
        SecretFile.write(authorities, identity.authorities().pem());
    }

    /** Adds the CAs that this node no longer trusts, newest first, as far as a bundle has room for them. */
    public TrustBundle withFormer(TrustBundle trusted) {
        List<X509Certificate> former = IdentityFile.readIfIntact(formerAuthorities, PemCodec::certificates)
                .orElse(List.of());
        return new TrustBundle(Stream.concat(trusted.certificates().stream(), former.stream())
                .distinct()
                .limit(TrustBundle.MAX_CERTIFICATES)
                .toList());
    }

    /** Deletes the certificate, keys and trust bundle after the node has left its cluster. */
    public void wipe() {
        SecretFile.delete(certificate);
        SecretFile.delete(key);
        SecretFile.delete(nextKey);
        SecretFile.delete(serverKey);
        SecretFile.delete(authorities);
        SecretFile.delete(formerAuthorities);
    }

    private TrustBundle withOld(TrustBundle next) {
        Optional<X509Certificate> signer =
                load().flatMap(old -> old.authorities().signerOf(old.certificate()));
        return signer.map(next::with).orElse(next);
    }

    /** Only the node's own key cannot be replaced. */
    private Optional<P256Key> stored(Path file) {
        return file.equals(key)
                ? IdentityFile.read(file, P256Key::readPem)
                : IdentityFile.readIfIntact(file, P256Key::readPem);
    }

    private static ProblemException missing(Path file) {
        return IdentityFile.missing("identity_incomplete", file);
    }
}
