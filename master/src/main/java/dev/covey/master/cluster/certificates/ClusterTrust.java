package dev.covey.master.cluster.certificates;

import dev.covey.model.SealedSecret;
import dev.covey.model.StoredAt;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The CAs that the cluster trusts, in the row {@code a/authorities}. The row does not exist before the first CA
 * rotation. Until then, the cluster trusts only the CA that it was created with.
 *
 * @param issuing the CA that issues certificates
 * @param successor the CA that will issue next, and is already trusted
 * @param leaving the CA that issued before, and is still trusted
 * @param former the certificates (base64 of DER) of CAs that are no longer trusted, newest first. Together with the
 *     pinned keys, they identify nodes that were offline during a rotation.
 */
@StoredAt(ClusterTrust.ROW)
public record ClusterTrust(Anchor issuing, Optional<Anchor> successor, Optional<Anchor> leaving, List<String> former) {

    /** The key of the row. */
    public static final String ROW = "a/authorities";

    /** How many CA rotations an offline node may miss. */
    private static final int MAX_FORMER = 4;

    /**
     * One CA.
     *
     * @param certificate base64 of DER
     * @param key its private key in PEM; absent for the bootstrap CA, whose key is in a file on each master
     * @param vouchers cross-certificates from earlier CAs, newest first; base64 of DER
     */
    public record Anchor(String certificate, Optional<SealedSecret> key, List<String> vouchers) {

        /** Copies the list. */
        public Anchor {
            vouchers = List.copyOf(vouchers);
        }

        /** Returns the anchor of the bootstrap CA. */
        public static Anchor bootstrap(X509Certificate certificate) {
            return new Anchor(text(certificate), Optional.empty(), List.of());
        }

        /** Returns a successor that this CA has cross-signed. */
        public Anchor next(X509Certificate its, SealedSecret itsKey, X509Certificate crossCertificate) {
            return new Anchor(
                    text(its),
                    Optional.of(itsKey),
                    Stream.concat(Stream.of(text(crossCertificate)), vouchers.stream())
                            .limit(MAX_FORMER)
                            .toList());
        }

        /** Parses the CA certificate. */
        public X509Certificate read() {
            return ClusterTrust.read(certificate);
        }

        /** Parses the cross-certificates. */
        public List<X509Certificate> readVouchers() {
            return vouchers.stream().map(ClusterTrust::read).toList();
        }
    }

    /** Copies the list. */
    public ClusterTrust {
        former = List.copyOf(former);
    }

    /** Returns a state that trusts only this CA. */
    public static ClusterTrust in(Anchor issuing) {
        return new ClusterTrust(issuing, Optional.empty(), Optional.empty(), List.of());
    }

    /** Reads the trust state; empty if the CA was never rotated. */
    public static Optional<ClusterTrust> of(StoreView view) {
        return view.get(ROW).map(ClusterTrust::read);
    }

    /** Decodes the row. */
    public static ClusterTrust read(StoreRow row) {
        return row.decode(ClusterTrust.class);
    }

    /** Returns whether no rotation is in progress. */
    public boolean isSettled() {
        return successor.isEmpty() && leaving.isEmpty();
    }

    /** Returns a copy with this successor CA; empty for none. */
    public ClusterTrust with(Optional<Anchor> next) {
        return new ClusterTrust(issuing, next, leaving, former);
    }

    /** Returns a copy in which the successor issues and the old CA is still trusted. */
    public ClusterTrust succeeded() {
        return new ClusterTrust(successor.orElseThrow(), Optional.empty(), Optional.of(issuing), former);
    }

    /** Returns a copy that trusts only the issuing CA. */
    public ClusterTrust settled() {
        List<String> past = Stream.concat(leaving.stream().map(Anchor::certificate), former.stream())
                .limit(MAX_FORMER)
                .toList();
        return new ClusterTrust(issuing, Optional.empty(), Optional.empty(), past);
    }

    /** Returns the trusted CAs, the issuing one first. */
    public TrustBundle authorities() {
        return new TrustBundle(trusted().map(Anchor::read).toList());
    }

    /** Returns the trusted and the retired CAs. */
    public TrustBundle everTrusted() {
        return new TrustBundle(
                Stream.concat(trusted().map(Anchor::read), retired().stream()).toList());
    }

    /** Returns the retired CAs, newest first. */
    public List<X509Certificate> retired() {
        return former.stream().map(ClusterTrust::read).toList();
    }

    private Stream<Anchor> trusted() {
        return Stream.of(Optional.of(issuing), successor, leaving).flatMap(Optional::stream);
    }

    private static String text(X509Certificate certificate) {
        return Base64.getEncoder().encodeToString(X509Fingerprint.der(certificate));
    }

    private static X509Certificate read(String certificate) {
        return PemCodec.certificate(Base64.getDecoder().decode(certificate));
    }

    /** The change that writes it. */
    public RowMutation.Put put() {
        return new RowMutation.Put(ROW, this);
    }
}
