package dev.covey.agent.platform.session;

import dev.covey.wire.v1.HeldCertificates;
import java.util.List;
import java.util.Optional;

/** Gives the agent's session access to the node's certificate and trusted CAs. Thread-safe. */
public interface AgentCertificates {

    /** Returns whether the certificate is due for renewal. */
    boolean renewalDue();

    /** Returns whether this node is to be a master and lacks the master keys, or has outdated ones. */
    boolean masterKeysDue();

    /** Returns a signing request for the node's key, as PKCS#10 in DER. */
    byte[] signingRequest();

    /**
     * Installs a renewed certificate for new connections. One that does not match this node is rejected with a
     * {@link dev.covey.model.ProblemException}.
     *
     * @param chain DER, the node's certificate first
     * @param authorities DER, the issuing CA first
     * @param masterKeys encrypted to this node's key, if it requested them
     */
    void renewed(List<byte[]> chain, List<byte[]> authorities, Optional<byte[]> masterKeys);

    /**
     * Applies the active master's trust settings. A certificate that does not match them becomes due for renewal.
     *
     * @param authorities DER, the issuing CA first; empty to keep the trusted CAs
     * @param replacedKey SHA-256 of a public key that must be replaced, hex; empty for none
     */
    void updateTrust(List<byte[]> authorities, String replacedKey);

    /** Returns this node's certificates and trusted CAs, for the active master. Called often. */
    HeldCertificates held();

    /** Returns whether one of the cluster's CAs signed the content under a heading. */
    boolean verify(String heading, byte[] content, byte[] signature);
}
