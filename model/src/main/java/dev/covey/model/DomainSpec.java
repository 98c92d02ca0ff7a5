package dev.covey.model;

import java.util.Optional;

/**
 * A domain under which an elastic cluster serves TLS. The resource's name is the DNS name.
 *
 * @param cluster id of the elastic cluster
 * @param acme the certificate's issuer; absent for an uploaded certificate
 * @param certificate absent until one is issued or uploaded
 */
public record DomainSpec(String cluster, Optional<AcmeSettings> acme, Optional<Certificate> certificate)
        implements ResourceSpec {

    /** The type of the operation that obtains the certificate. */
    public static final String OPERATION = "domain-certificate";

    private static final int MAX_CHAIN = 64 * 1024;

    /**
     * A certificate with its key.
     *
     * @param chain in PEM, the domain's own certificate first
     * @param key in PEM; sealed for the domain's row
     */
    public record Certificate(String chain, SealedSecret key) {
        public Certificate {
            FieldChecks.require(chain.length() <= MAX_CHAIN, "certificate", "must be at most 64 KiB.");
        }
    }

    public DomainSpec {
        FieldChecks.id("cluster", cluster);
    }

    /** Returns a copy with the given certificate. */
    public DomainSpec with(Certificate other) {
        return new DomainSpec(cluster, acme, Optional.of(other));
    }
}
