package dev.covey.master.cluster.certificates;

import dev.covey.master.cluster.certificates.ObservedCertificates.Item;
import dev.covey.master.platform.auth.KeyChange;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Nodes that hold what the cluster tells them to, a step each time that somebody waits. */
final class FakeNodes {

    static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    final SeededIdGenerator ids = new SeededIdGenerator(3);
    final CertificateAuthority founding = CertificateAuthority.create("c1", NOW, ids::secret);
    private final TreeMap<String, P256Key> keys = new TreeMap<>();
    final List<String> history = new ArrayList<>();
    private final EngineFixture bench;

    FakeNodes(EngineFixture bench, String... names) {
        this.bench = bench;
        bench.seed.cluster("c1");
        for (String name : names) {
            bench.seed.node(name, NodeRole.WORKER);
            is(name, NodeStatus.State.READY);
            keys.put(name, P256Key.generate());
            String pin = key(name).pin();
            bench.seed.change(CoreKinds.NODE, name, spec -> spec.withKeyPin(pin));
        }
        act();
    }

    void is(String node, NodeStatus.State state) {
        bench.seed.status(CoreKinds.NODE, node, new NodeStatus(state, Instant.EPOCH, "", "0.1.0", List.of()));
    }

    CommandRunner commands() {
        return new CommandRunner(bench.store, bench.clock, ids, new ResourceCache());
    }

    /** The authority that issues now. */
    CertificateAuthority issuing() {
        return ClusterTrust.of(bench.store.view())
                .filter(trust -> trust.issuing().key().isPresent())
                .map(trust -> CertificateAuthority.restore(
                        ResourceSeeder.open(trust.issuing().key().orElseThrow()),
                        TrustBundle.of(trust.issuing().read()).pem()))
                .orElse(founding);
    }

    /** Each node does what it is told. */
    void act() {
        TrustBundle trusted = ClusterTrust.of(bench.store.view())
                .map(ClusterTrust::authorities)
                .orElseGet(() -> TrustBundle.of(founding.certificate()));
        String step = trusted.certificates().size() + " " + X509Fingerprint.of(trusted.current());
        if (history.isEmpty() || !history.getLast().equals(step)) {
            history.add(step);
        }
        for (String node : keys.keySet()) {
            boolean ready = bench.resources()
                    .require(CoreKinds.NODE, node)
                    .status()
                    .filter(s -> s.state() == NodeStatus.State.READY)
                    .isPresent();
            if (ready) {
                replaceKey(node);
                show(node, trusted);
            }
        }
    }

    private void replaceKey(String node) {
        if (KeyChange.of(bench.store.view(), node)
                .filter(c -> c.next().isEmpty())
                .isPresent()) {
            keys.put(node, P256Key.generate());
            run(new AcceptKey(node, key(node).pin()));
        }
    }

    /** The newest key of a node. */
    P256Key key(String node) {
        return Objects.requireNonNull(keys.get(node));
    }

    private void show(String node, TrustBundle trusted) {
        CertificateTemplate order =
                CertificateTemplate.node("c1", node, key(node).publicKey(), Set.of(), Set.of());
        Item own = Item.of(issuing().issue(order, NOW, ids::secret).getFirst());
        List<String> digests =
                trusted.certificates().stream().map(X509Fingerprint::of).toList();
        TransactionBuilder builder = new TransactionBuilder(bench.store.view());
        builder.put(ObservedCertificates.row(node), Json.bytes(new ObservedCertificates(node, List.of(own), digests)));
        bench.seed.commit(builder);
        if (KeyChange.of(bench.store.view(), node).isPresent()) {
            run(new CompleteKeyRotation(node));
        }
    }

    private void run(Command command) {
        String id = ids.id();
        CommandActor actor = new CommandActor("covey", AccessRole.ADMIN);
        commands()
                .run(actor, new IdempotencyKey(id, id.getBytes(StandardCharsets.UTF_8)), command)
                .toCompletableFuture()
                .join();
    }
}
