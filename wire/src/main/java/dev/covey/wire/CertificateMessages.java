package dev.covey.wire;

import com.google.protobuf.ByteString;
import dev.covey.wire.v1.HeldCertificates;
import dev.covey.wire.v1.Renewed;
import java.util.List;
import java.util.Optional;

/** Builds the protocol messages that carry certificates between masters and agents. */
public final class CertificateMessages {

    private CertificateMessages() {}

    /**
     * Builds the response to a renewal. Certificates are DER, with the node's and the issuing CA's first.
     *
     * @param masterKeys encrypted to the node's key, if it receives them
     */
    public static Renewed renewed(List<byte[]> chain, List<byte[]> authorities, Optional<byte[]> masterKeys) {
        Renewed.Builder renewed = Renewed.newBuilder();
        chain.forEach(c -> renewed.addChain(ByteString.copyFrom(c)));
        authorities.forEach(c -> renewed.addAuthorities(ByteString.copyFrom(c)));
        masterKeys.ifPresent(box -> renewed.setMasterKeys(ByteString.copyFrom(box)));
        return renewed.build();
    }

    /**
     * Builds a node's report of its certificates.
     *
     * @param certificates DER, the node's own first
     * @param trusted SHA-256 of the trusted CAs, hex, the issuing one first
     */
    public static HeldCertificates held(List<byte[]> certificates, List<String> trusted) {
        HeldCertificates.Builder held = HeldCertificates.newBuilder().addAllTrusted(trusted);
        certificates.forEach(c -> held.addCertificates(ByteString.copyFrom(c)));
        return held.build();
    }
}
