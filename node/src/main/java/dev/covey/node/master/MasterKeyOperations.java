package dev.covey.node.master;

import dev.covey.master.cluster.MasterContext;
import dev.covey.master.cluster.certificates.NextKeys;
import dev.covey.master.cluster.certificates.NodeCertificateIssuer;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.ProblemException;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.node.context.NodeContext;
import dev.covey.node.context.NodeKeyStore;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.ca.SigningRequest;
import dev.covey.pki.seal.SecretSealer;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.CertificateMessages;
import dev.covey.wire.MastersList;
import dev.covey.wire.v1.Renewed;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The operations that need a master's private keys. Safe from any thread. */
final class MasterKeyOperations implements StoreSealer, NodeCertificateIssuer {

    private final Store store;
    private final Clock clock;
    private final IdGenerator ids;
    private final SecretSealer sealer;
    private final String cluster;
    private final IssuingCaSelector chosen;
    private final NextKeys nextKeys;

    /** Keys of a master; {@code nextKeys} lets nodes replace theirs. */
    MasterKeyOperations(NodeContext context, Store store, NextKeys nextKeys) {
        NodeKeyStore keyStore = context.store();
        this.nextKeys = nextKeys;
        this.cluster = context.node().clusterId();
        this.store = store;
        this.clock = context.clock();
        this.ids = context.ids();
        this.sealer = new SecretSealer(() -> keyStore.masterKeys().sealKeys(), ids::secret);
        this.chosen = new IssuingCaSelector(keyStore, store, this);
    }

    /** Returns the key operations that the control plane needs. */
    MasterContext.Secrets secrets() {
        return new MasterContext.Secrets(this, this, this::sign);
    }

    /** Signs the list of masters. */
    byte[] sign(byte[] content) {
        return authority().sign(MastersList.HEADING, content);
    }

    /** Returns the source of the issuing and trusted CAs. */
    IssuingCaSelector chosen() {
        return chosen;
    }

    CertificateAuthority authority() {
        return chosen.keys().authority();
    }

    @Override
    public SealedSecret seal(String row, String secret) {
        return sealer.seal(row, secret);
    }

    @Override
    public String open(String row, SealedSecret sealed) {
        return sealer.openText(row, sealed);
    }

    @Override
    public CompletionStage<Renewed> renew(String node, byte[] signingRequest, boolean masterKeys) {
        try {
            SigningRequest request = SigningRequest.read(signingRequest);
            var its = new Resources(store.view()).require(CoreKinds.NODE, node);
            String pin = X509Fingerprint.ofKey(request.key());
            return pin.equals(its.spec().keyPin())
                    ? CompletableFuture.completedStage(issue(node, request, masterKeys))
                    : nextKeys.accept(its, pin).thenApply(_ -> issue(node, request, masterKeys));
        } catch (ProblemException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    @Override
    public void replaced(String node) {
        nextKeys.replaced(node);
    }

    /** Call only with a key pinned for the node: a renewal never changes its identity. */
    private Renewed issue(String node, SigningRequest request, boolean masterKeys) {
        NodeSpec spec =
                new Resources(store.view()).require(CoreKinds.NODE, node).spec();
        CertificateTemplate order = CertificateTemplate.node(cluster, node, request.key(), Set.of(), Set.of());
        List<X509Certificate> chain = authority().issue(order, clock.instant(), ids::secret);
        Optional<byte[]> box =
                masterKeys && spec.master() ? Optional.of(chosen.keys().wrapFor(request.key())) : Optional.empty();
        return CertificateMessages.renewed(der(chain), der(chosen.authorities().certificates()), box);
    }

    private static List<byte[]> der(List<X509Certificate> certificates) {
        return certificates.stream().map(X509Fingerprint::der).toList();
    }
}
