package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;

/**
 * A certificate with its private key, as a part of a resource.
 *
 * @param chain in PEM, the server's own certificate first; at most 64 KiB
 * @param key in PEM; sealed for the resource's row
 */
public record StoredCertificate(String chain, SealedSecret key) {
    private static final int MAX_CHAIN = 64 * 1024;

    public StoredCertificate {
        FieldChecks.require(chain.length() <= MAX_CHAIN, "certificate", "must be at most 64 KiB.");
    }
}
