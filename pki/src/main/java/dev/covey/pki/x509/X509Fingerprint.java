package dev.covey.pki.x509;

import dev.covey.model.Sha256Digests;
import java.security.PublicKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;

/** SHA-256 of keys and certificates, as 64 lower-case hexadecimal digits. */
public final class X509Fingerprint {

    private static final int BRIEF = 20;

    private X509Fingerprint() {}

    /** Returns the fingerprint of a key's SubjectPublicKeyInfo. */
    public static String ofKey(PublicKey key) {
        return Sha256Digests.hex(key.getEncoded());
    }

    /** Returns the fingerprint of a certificate's DER encoding. */
    public static String of(X509Certificate certificate) {
        return Sha256Digests.hex(der(certificate));
    }

    /** Formats the first 80 bits of a fingerprint for visual comparison, such as {@code 3f2a 91c0 77de 05b4 e812}. */
    public static String brief(String pin) {
        return String.join(" ", pin.substring(0, BRIEF).split("(?<=\\G.{4})"));
    }

    /** A certificate's DER encoding. */
    public static byte[] der(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a parsed certificate has an encoding", e);
        }
    }
}
