package dev.covey.master.cluster.certificates;

import dev.covey.wire.v1.Renewed;
import java.util.concurrent.CompletionStage;

/** Renews certificates of nodes. Safe for use by many threads; does not block. */
@FunctionalInterface
public interface NodeCertificateIssuer {
    /**
     * Issues a certificate for a node's pinned key, or for its new key during a rotation. A node that is becoming a
     * master can also request the master keys, encrypted to that key.
     *
     * @param signingRequest PKCS#10, DER
     * @param masterKeys whether the node requests the master keys
     * @return the chain; a {@link dev.covey.model.ProblemException} for a refusal
     */
    CompletionStage<Renewed> renew(String node, byte[] signingRequest, boolean masterKeys);

    /** Called when a node proves that it has switched to its new key. */
    default void replaced(String node) {}
}
