package dev.covey.pki.ca;

import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.RandomSource;
import dev.covey.pki.wrap.KeyWrap;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.TrustBundle;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * The cluster's certificate authority (CA), which masters use to issue certificates. Immutable; {@code toString} omits
 * the key.
 */
public final class CertificateAuthority {

    /** The validity period of a CA certificate. */
    public static final Duration LIFE = Duration.ofDays(3652);

    /** How far certificates are backdated, for peers whose clocks are behind. */
    public static final Duration BACK_DATING = Duration.ofMinutes(10);

    /** The key-wrapping context of the CA key. */
    private static final String PURPOSE = "authority key";

    private final X509Certificate certificate;
    private final P256Key key;
    private final PeerName name;
    private final List<X509Certificate> crossCertificates;

    private CertificateAuthority(X509Certificate certificate, P256Key key, List<X509Certificate> vouchers) {
        this.certificate = certificate;
        this.key = key;
        this.crossCertificates = List.copyOf(vouchers);
        this.name = PeerName.of(certificate).orElseThrow(CertificateAuthority::mismatch);
    }

    /**
     * Creates a CA with a unique name, since rotation gives a cluster several over time.
     *
     * @param now cluster time
     */
    public static CertificateAuthority create(String clusterId, Instant now, RandomSource random) {
        P256Key key = P256Key.generate();
        String generation = HexFormat.of().formatHex(random.bytes(4));
        var name = new PeerName(clusterId, PeerName.Kind.AUTHORITY, generation);
        var form = new CertificateBuilder(serial(random), from(now), truncated(now.plus(LIFE)));
        return new CertificateAuthority(form.authority(name, key), key, List.of());
    }

    /** Returns the trusted CA that matches the private key. */
    public static CertificateAuthority of(TrustBundle known, P256Key key) {
        return known.certificates().stream()
                .filter(c -> c.getPublicKey().equals(key.publicKey()))
                .findFirst()
                .map(c -> new CertificateAuthority(c, key, List.of()))
                .orElseThrow(CertificateAuthority::mismatch);
    }

    /** Returns the CA certificate. */
    public X509Certificate certificate() {
        return certificate;
    }

    /** The cluster it belongs to. */
    public String clusterId() {
        return name.clusterId();
    }

    /**
     * Cross-signs this CA's successor, so that peers that trust only this CA accept it too.
     *
     * @param now cluster time
     */
    public X509Certificate crossSign(X509Certificate next, Instant now, RandomSource random) {
        Instant end = certificate.getNotAfter().toInstant();
        Instant its = next.getNotAfter().toInstant();
        var form = new CertificateBuilder(serial(random), from(now), its.isBefore(end) ? its : end);
        return form.crossCertificate(next, certificate, key);
    }

    /**
     * Returns a copy that appends cross-signed certificates to every chain it issues.
     *
     * @param all created by {@link #crossSign}, newest first
     */
    public CertificateAuthority withCrossCertificates(List<X509Certificate> all) {
        return new CertificateAuthority(certificate, key, all);
    }

    /**
     * Issues a certificate.
     *
     * @param now cluster time
     * @return the new certificate, the CA certificate and the cross-signed certificates, in this order
     */
    public List<X509Certificate> issue(CertificateTemplate order, Instant now, RandomSource random) {
        FieldChecks.that(
                order.name().clusterId().equals(clusterId()),
                "clusterId",
                "the id of this cluster",
                order.name().clusterId());
        Instant end = certificate.getNotAfter().toInstant();
        if (!now.isBefore(end)) {
            throw new ProblemException(new Problem.Conflict(
                    "authority_expired",
                    "Cannot issue a certificate: the cluster's CA expired on "
                            + end
                            + ". Rotate it with 'covey cert rotate'."));
        }
        Instant until = truncated(now.plus(order.life()));
        var form = new CertificateBuilder(serial(random), from(now), until.isBefore(end) ? until : end);
        List<X509Certificate> chain = new ArrayList<>();
        chain.add(form.leaf(order, certificate, key));
        chain.add(certificate);
        chain.addAll(crossCertificates);
        return List.copyOf(chain);
    }

    /** Signs content under a domain-separation heading, for {@link TrustBundle#verify}. */
    public byte[] sign(String heading, byte[] content) {
        try {
            Signature signer = Signature.getInstance("SHA256withECDSA");
            signer.initSign(key.privateKey());
            signer.update(TrustBundle.message(heading, content));
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has ECDSA", e);
        }
    }

    /** Returns the private key, encrypted to a node's public key. */
    public byte[] wrapFor(ECPublicKey node) {
        return KeyWrap.wrap(key.encoded(), node, PURPOSE);
    }

    /** Decrypts the output of {@link #wrapFor}; the CA must be in the trust bundle. */
    public static CertificateAuthority unwrap(byte[] box, P256Key node, TrustBundle known) {
        return of(known, P256Key.read(KeyWrap.unwrap(box, node, PURPOSE)));
    }

    /** The private key in PEM, for a backup that its caller encrypts. */
    public String keyPem() {
        return key.pem();
    }

    /** Reads what {@link #keyPem} wrote. */
    public static CertificateAuthority restore(String keyPem, String certificatesPem) {
        return of(new TrustBundle(PemCodec.certificates(certificatesPem)), P256Key.readPem(keyPem));
    }

    // A positive, random 127-bit number: RFC 5280 4.1.2.2 allows at most 20 bytes.
    private static BigInteger serial(RandomSource random) {
        return new BigInteger(1, random.bytes(16)).clearBit(127).setBit(126);
    }

    private static Instant from(Instant now) {
        return truncated(now.minus(BACK_DATING));
    }

    // X.509 dates have whole seconds.
    private static Instant truncated(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }

    private static ProblemException mismatch() {
        return new ProblemException(new Problem.Failed(
                "authority_mismatch",
                "The CA key matches no trusted CA certificate. Restore both from the same backup."));
    }

    @Override
    public String toString() {
        return "Authority[" + name + "]";
    }
}
