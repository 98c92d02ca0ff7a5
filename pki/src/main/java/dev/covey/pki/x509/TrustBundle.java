package dev.covey.pki.x509;

import dev.covey.model.FieldChecks;
import dev.covey.model.Sha256Digests;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The CA certificates that a node trusts: one, or several during a CA rotation.
 *
 * @param certificates self-signed CA certificates, 1-8; the first is the current issuer
 */
public record TrustBundle(List<X509Certificate> certificates) {

    /** Maximum number of trusted CAs. */
    public static final int MAX_CERTIFICATES = 8;

    private static final int KEY_CERT_SIGN = 5;

    public TrustBundle {
        certificates = List.copyOf(certificates);
        FieldChecks.range("authorities", certificates.size(), 1, MAX_CERTIFICATES);
        for (X509Certificate each : certificates) {
            FieldChecks.require(isAuthority(each), "authorities", "must be self-signed certificate authorities.");
        }
    }

    /** Creates a bundle with a single CA. */
    public static TrustBundle of(X509Certificate certificate) {
        return new TrustBundle(List.of(certificate));
    }

    /** Reads what {@link #pem()} wrote. */
    public static TrustBundle parse(String pem) {
        return new TrustBundle(PemCodec.certificates(pem));
    }

    /** True for a self-signed certificate that may sign others. */
    public static boolean isAuthority(X509Certificate certificate) {
        return maySign(certificate) && signed(certificate, certificate);
    }

    private static boolean maySign(X509Certificate certificate) {
        boolean[] usage = certificate.getKeyUsage();
        return certificate.getBasicConstraints() >= 0 && usage != null && usage[KEY_CERT_SIGN];
    }

    /** Returns the issuing CA. */
    public X509Certificate current() {
        return certificates.getFirst();
    }

    /** Returns the id of the CAs' cluster; empty for external CAs. */
    public Optional<String> clusterId() {
        return PeerName.of(current()).map(PeerName::clusterId);
    }

    /** Returns the trusted CA that signed a certificate. Does not check validity dates. */
    public Optional<X509Certificate> signerOf(X509Certificate certificate) {
        return certificates.stream().filter(each -> signed(certificate, each)).findFirst();
    }

    /**
     * Returns the CA that signed the chain's leaf, if it is trusted directly or through cross-signed certificates in
     * the chain. This lets a node that missed CA rotations accept the new CA. Does not check validity dates.
     */
    public Optional<X509Certificate> signerOf(List<X509Certificate> chain) {
        X509Certificate first = chain.getFirst();
        Optional<X509Certificate> own = signerOf(first);
        if (own.isPresent()) {
            return own;
        }
        List<X509Certificate> others = new ArrayList<>(chain.stream()
                .skip(1)
                .limit(MAX_CERTIFICATES)
                .filter(TrustBundle::maySign)
                .toList());
        List<X509Certificate> trusted = new ArrayList<>(certificates);
        for (int i = 0; i < trusted.size(); i++) {
            X509Certificate by = trusted.get(i);
            List<X509Certificate> next =
                    others.stream().filter(o -> signed(o, by)).toList();
            others.removeAll(next);
            trusted.addAll(next);
        }
        return trusted.stream().filter(each -> signed(first, each)).findFirst();
    }

    /** Returns the CA with the given {@link X509Fingerprint}. */
    public Optional<X509Certificate> withDigest(String digest) {
        return certificates.stream()
                .filter(each -> Sha256Digests.constantTimeEquals(X509Fingerprint.of(each), digest))
                .findFirst();
    }

    /** Returns a copy that also trusts the given CA, without making it the issuer. */
    public TrustBundle with(X509Certificate another) {
        return certificates.contains(another)
                ? this
                : new TrustBundle(
                        Stream.concat(certificates.stream(), Stream.of(another)).toList());
    }

    /** Returns a copy with the given CA as the issuer. */
    public TrustBundle issuing(X509Certificate first) {
        Stream<X509Certificate> others = certificates.stream().filter(c -> !c.equals(first));
        return new TrustBundle(Stream.concat(Stream.of(first), others).toList());
    }

    /** Returns a copy without the given CA, which must not be the last one. */
    public TrustBundle without(X509Certificate one) {
        return new TrustBundle(certificates.stream().filter(c -> !c.equals(one)).toList());
    }

    /**
     * True if one of these authorities signed the content under this heading.
     *
     * @param heading what kind of content it is, such as {@code masters}
     */
    public boolean verify(String heading, byte[] content, byte[] signature) {
        byte[] message = message(heading, content);
        return certificates.stream().anyMatch(each -> verified(each.getPublicKey(), message, signature));
    }

    /**
     * The bytes that an authority signs for a heading and a content. They begin with a letter, so a signature of them
     * is never that of a certificate, which begins with a DER tag.
     */
    public static byte[] message(String heading, byte[] content) {
        byte[] head = ("covey signs " + heading + "\0").getBytes(StandardCharsets.UTF_8);
        byte[] message = new byte[head.length + content.length];
        System.arraycopy(head, 0, message, 0, head.length);
        System.arraycopy(content, 0, message, head.length, content.length);
        return message;
    }

    /** Returns all certificates as PEM. */
    public String pem() {
        return PemCodec.text(certificates);
    }

    private static boolean verified(PublicKey key, byte[] message, byte[] signature) {
        try {
            Signature verifier = Signature.getInstance("SHA256withECDSA");
            verifier.initVerify(key);
            verifier.update(message);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static boolean signed(X509Certificate certificate, X509Certificate by) {
        if (!certificate.getIssuerX500Principal().equals(by.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(by.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "Authorities" + certificates.stream().map(X509Fingerprint::of).toList();
    }
}
