package dev.covey.master.cluster.certificates;

import dev.covey.master.cluster.certificates.ClusterTrust.Anchor;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.pki.RandomSource;
import dev.covey.pki.ca.CertificateAuthority;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;

/**
 * Creates the next cluster CA for a rotation. The CA's private key is sealed for the masters and stored in the
 * database. All masters therefore get the key together, including the next active master.
 *
 * @param issuing the authority that issues now
 * @param time cluster time
 */
public record SuccessorCaFactory(
        Supplier<CertificateAuthority> issuing, StoreSealer seals, InstantSource time, RandomSource random) {

    /** Returns the trust state before any rotation. */
    ClusterTrust initialTrust() {
        return ClusterTrust.in(Anchor.bootstrap(issuing.get().certificate()));
    }

    /** Creates a new CA, cross-signed by the current one. */
    Anchor after(Anchor now) {
        CertificateAuthority old = issuing.get();
        Instant at = time.instant();
        CertificateAuthority next = CertificateAuthority.create(old.clusterId(), at, random);
        X509Certificate its = next.certificate();
        return now.next(its, seals.seal(ClusterTrust.ROW, next.keyPem()), old.crossSign(its, at, random));
    }
}
