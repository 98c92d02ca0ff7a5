package dev.covey.model.vpn;

import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.StoredCertificate;
import java.util.Optional;

/**
 * The certificate of an inbound with TLS.
 *
 * @param acme its issuer; absent if it was uploaded or is self-signed
 * @param certificate absent until one is issued; its key is sealed for the inbound's row
 * @param selfSigned whether apps must be given the certificate to trust it
 * @param issuedBy the ACME directory that the certificate came from; empty for none
 * @param challenge the thumbprint of the ACME account while an order is under way, otherwise empty
 */
public record InboundTls(
        Optional<AcmeSettings> acme,
        Optional<StoredCertificate> certificate,
        boolean selfSigned,
        String issuedBy,
        String challenge) {

    /** The type of the operation that obtains the certificate. */
    public static final String OPERATION = "inbound-certificate";

    /** Returns a copy for which the worker answers the challenges of this account; empty for none. */
    public InboundTls withChallengeAccount(String account) {
        return new InboundTls(acme, certificate, selfSigned, issuedBy, account);
    }
}
