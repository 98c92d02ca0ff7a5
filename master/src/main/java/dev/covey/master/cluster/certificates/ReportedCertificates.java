package dev.covey.master.cluster.certificates;

import com.google.protobuf.ByteString;
import dev.covey.master.cluster.certificates.ObservedCertificates.Item;
import dev.covey.model.ProblemException;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.wire.v1.HeldCertificates;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Parses the certificates that a node reports. The whole report is untrusted input. */
final class ReportedCertificates {

    /** The node certificate, two console certificates and the CAs. */
    private static final int MOST = 3 + TrustBundle.MAX_CERTIFICATES;

    private static final int LONGEST = 16 << 10;
    private static final int DIGEST = 64;

    private ReportedCertificates() {}

    /** Parses the report; empty unless the first certificate belongs to the node. */
    static Optional<ObservedCertificates> read(String node, String name, HeldCertificates held) {
        try {
            List<X509Certificate> all = held.getCertificatesList().stream()
                    .limit(MOST)
                    .filter(der -> der.size() <= LONGEST)
                    .map(ByteString::toByteArray)
                    .map(PemCodec::certificate)
                    .toList();
            boolean own = !all.isEmpty()
                    && PeerName.of(all.getFirst())
                            .filter(its -> its.kind() == PeerName.Kind.NODE)
                            .filter(its -> its.id().equals(node))
                            .isPresent();
            return own
                    ? Optional.of(new ObservedCertificates(
                            name,
                            all.stream().map(Item::of).toList(),
                            held.getTrustedList().stream()
                                    .limit(TrustBundle.MAX_CERTIFICATES)
                                    .filter(digest -> digest.length() == DIGEST)
                                    .toList()))
                    : Optional.empty();
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }
}
