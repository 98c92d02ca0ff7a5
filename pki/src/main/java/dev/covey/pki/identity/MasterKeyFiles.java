package dev.covey.pki.identity;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.seal.SealKeys;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.wrap.KeyWrap;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.TrustBundle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Stores a master's CA key and sealing keys as {@code pki/ca.key} and {@code pki/seal.key}. Each is encrypted to the
 * node's key and has mode 0600.
 */
public final class MasterKeyFiles {

    private static final String LABEL = "COVEY WRAPPED KEY";
    private static final String UNREADABLE = "master_keys_unreadable";
    private static final String SEAL_PURPOSE = "seal keys";

    private final Path authority;
    private final Path seal;

    /** Opens the directory, creating it if necessary. */
    public MasterKeyFiles(Path directory) {
        SecretFile.ensurePrivateDirectory(directory);
        authority = directory.resolve("ca.key");
        seal = directory.resolve("seal.key");
    }

    /** Stores the keys so that only this node can open them. */
    public void store(MasterKeys keys, P256Key node) {
        byte[] sealKeys = keys.sealKeys().pem().getBytes(StandardCharsets.UTF_8);
        write(seal, KeyWrap.wrap(sealKeys, node.publicKey(), SEAL_PURPOSE));
        write(authority, keys.authority().wrapFor(node.publicKey()));
    }

    /** Loads the keys with a single node key; see {@link #load(List, Authorities)}. */
    public Optional<MasterKeys> load(P256Key node, TrustBundle known) {
        return load(List.of(node), known);
    }

    /**
     * Returns the keys, or empty if this node has none. Throws if they are corrupt.
     *
     * @param node the node's key and, during rotation, its replacement; each file may be encrypted to either
     * @param known must contain the CA certificate
     */
    public Optional<MasterKeys> load(List<P256Key> node, TrustBundle known) {
        Optional<byte[]> authorityBox = read(authority);
        Optional<byte[]> sealBox = read(seal);
        if (authorityBox.isEmpty()) {
            // Also happens if the first store() crashed after writing only the sealing keys.
            return Optional.empty();
        }
        byte[] sealed = sealBox.orElseThrow(() -> IdentityFile.missing(UNREADABLE, seal));
        byte[] sealKeys =
                IdentityFile.parsed(seal, () -> opened(node, key -> KeyWrap.unwrap(sealed, key, SEAL_PURPOSE)));
        return Optional.of(new MasterKeys(
                IdentityFile.parsed(
                        authority,
                        () -> opened(node, key -> CertificateAuthority.unwrap(authorityBox.get(), key, known))),
                SealKeys.parse(new String(sealKeys, StandardCharsets.UTF_8))));
    }

    private static <T> T opened(List<P256Key> keys, Function<P256Key, T> opening) {
        for (P256Key key : keys.subList(0, keys.size() - 1)) {
            try {
                return opening.apply(key);
            } catch (ProblemException e) {
                // Encrypted to the next one.
            }
        }
        return opening.apply(keys.getLast());
    }

    /** Returns the error for a master that has no keys. */
    public ProblemException missing() {
        return IdentityFile.missing("master_keys_missing", authority);
    }

    /** Deletes the keys when the node is no longer a master. */
    public void wipe() {
        SecretFile.delete(authority);
        SecretFile.delete(seal);
    }

    private static void write(Path file, byte[] box) {
        SecretFile.write(file, PemCodec.text(LABEL, box));
    }

    private static Optional<byte[]> read(Path file) {
        return IdentityFile.read(file, text -> {
            List<byte[]> blocks = PemCodec.blocks(text, LABEL);
            if (blocks.size() != 1) {
                throw new ProblemException(new Problem.Failed(UNREADABLE, "It holds no wrapped key."));
            }
            return blocks.getFirst();
        });
    }
}
