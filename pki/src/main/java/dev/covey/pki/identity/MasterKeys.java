package dev.covey.pki.identity;

import dev.covey.pki.RandomSource;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.seal.SealKeys;
import dev.covey.pki.wrap.KeyWrap;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.TrustBundle;
import java.nio.charset.StandardCharsets;
import java.security.interfaces.ECPublicKey;
import java.time.Instant;

/**
 * The secrets that only masters hold: the CA and the sealing keys. They are transferred only encrypted to another
 * master's key.
 */
public record MasterKeys(CertificateAuthority authority, SealKeys sealKeys) {

    private static final String PURPOSE = "master keys";

    /** Generates the keys of a new cluster. */
    public static MasterKeys generate(String clusterId, Instant now, RandomSource random) {
        return new MasterKeys(CertificateAuthority.create(clusterId, now, random), SealKeys.generate(random));
    }

    /** Returns the keys, encrypted to a node's public key. */
    public byte[] wrapFor(ECPublicKey node) {
        return KeyWrap.wrap(pem().getBytes(StandardCharsets.UTF_8), node, PURPOSE);
    }

    /** Decrypts the output of {@link #wrapFor}; the CA must be in the trust bundle. */
    public static MasterKeys unwrap(byte[] box, P256Key node, TrustBundle known) {
        String text = new String(KeyWrap.unwrap(box, node, PURPOSE), StandardCharsets.UTF_8);
        return parse(text, known);
    }

    /** The keys as text, for a backup that its caller encrypts. */
    public String pem() {
        return authority.keyPem() + sealKeys.pem();
    }

    /** Parses the output of {@link #pem}; the CA must be in the trust bundle. */
    public static MasterKeys parse(String text, TrustBundle known) {
        return new MasterKeys(CertificateAuthority.of(known, P256Key.readPem(text)), SealKeys.parse(text));
    }
}
