package dev.covey.node.agent;

import dev.covey.agent.platform.session.AgentCertificates;
import dev.covey.node.context.NodeContext;
import dev.covey.node.context.NodeKeyStore;
import dev.covey.pki.ca.SigningRequest;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.identity.RenewalSchedule;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.wire.CertificateMessages;
import dev.covey.wire.v1.HeldCertificates;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives the agent access to the node's certificates. Safe from any thread. */
final class AgentCertificateAdapter implements AgentCertificates {

    private final NodeContext context;
    private final BooleanSupplier needsMasterKeys;
    private volatile String replaced = "";
    private volatile @Nullable Schedule schedule;
    private volatile CachedMessage last = new CachedMessage(null, List.of(), HeldCertificates.getDefaultInstance());

    /** The cached message, which is read constantly and changes about once a day. */
    private record CachedMessage(
            @Nullable NodeIdentity identity, List<X509Certificate> console, HeldCertificates message) {}

    /** The period in which a certificate is not due. */
    private record Schedule(X509Certificate certificate, Instant from, Instant until) {}

    /**
     * The certificates of a node.
     *
     * @param needsMasterKeys whether this node is to be a master and lacks the current keys
     */
    AgentCertificateAdapter(NodeContext context, BooleanSupplier needsMasterKeys) {
        this.context = context;
        this.needsMasterKeys = needsMasterKeys;
    }

    private NodeKeyStore identity() {
        return context.store();
    }

    @Override
    public boolean renewalDue() {
        return isScheduled(identity().current().certificate()) || !identity().isFromIssuing() || mustReplaceKey();
    }

    /** The session asks at every step, and the schedule hashes the certificate. */
    private boolean isScheduled(X509Certificate certificate) {
        Schedule known = schedule;
        if (known == null || !known.certificate().equals(certificate)) {
            known = new Schedule(certificate, certificate.getNotBefore().toInstant(), RenewalSchedule.at(certificate));
            schedule = known;
        }
        Instant now = context.clock().instant();
        return (now.isBefore(known.from()) || !now.isBefore(known.until()))
                && RenewalSchedule.due(certificate, context.clock());
    }

    private boolean mustReplaceKey() {
        return !replaced.isEmpty() && replaced.equals(identity().current().key().pin());
    }

    @Override
    public boolean masterKeysDue() {
        return needsMasterKeys.getAsBoolean();
    }

    @Override
    public byte[] signingRequest() {
        return SigningRequest.create(
                mustReplaceKey() ? identity().nextKey() : identity().current().key());
    }

    @Override
    public void renewed(List<byte[]> chain, List<byte[]> authorities, Optional<byte[]> masterKeys) {
        identity().renewed(chain.stream().map(PemCodec::certificate).toList(), authorities(authorities));
        masterKeys.filter(_ -> masterKeysDue()).ifPresent(identity()::receiveMasterKeys);
    }

    @Override
    public void updateTrust(List<byte[]> authorities, String replacedKey) {
        replaced = replacedKey;
        if (!authorities.isEmpty()) {
            identity().trust(authorities(authorities));
        }
    }

    private static TrustBundle authorities(List<byte[]> all) {
        return new TrustBundle(all.stream().map(PemCodec::certificate).toList());
    }

    @Override
    public HeldCertificates held() {
        NodeIdentity now = identity().current();
        List<X509Certificate> console = identity().console();
        CachedMessage before = last;
        if (!now.equals(before.identity()) || !before.console().equals(console)) {
            before = new CachedMessage(now, console, message(now, console));
            last = before;
        }
        return before.message();
    }

    /** Only masters also report the CA certificates, which are the same on all nodes. */
    private static HeldCertificates message(NodeIdentity identity, List<X509Certificate> console) {
        List<X509Certificate> trusted = identity.authorities().certificates();
        List<byte[]> certificates = Stream.of(
                        List.of(identity.certificate()),
                        console,
                        console.isEmpty() ? List.<X509Certificate>of() : trusted)
                .flatMap(List::stream)
                .map(X509Fingerprint::der)
                .toList();
        return CertificateMessages.held(
                certificates, trusted.stream().map(X509Fingerprint::of).toList());
    }

    @Override
    public boolean verify(String heading, byte[] content, byte[] signature) {
        return identity().authorities().verify(heading, content, signature);
    }
}
