package dev.covey.node.member;

import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostPort;
import dev.covey.node.context.MasterLinks;
import dev.covey.node.context.NodeContext;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.program.BuildVersion;
import dev.covey.node.program.InstallDirectory;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.tls.ExpectedPeer;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.MemberTrustManager;
import dev.covey.pki.tls.PeerIdentity;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.tls.TrustEvents;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.task.CloseStack;
import dev.covey.store.EtcdStore;
import dev.covey.store.StoreConfig;
import dev.covey.store.etcd.RowCipher;
import dev.covey.store.peer.PeerDirectory;
import dev.covey.wire.link.ForwardedService;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Connects the database to a node's identity and network links. A witness runs only this and its agent. */
public final class StoreComponent implements MemberComponent {

    private final MasterLinks links;
    private final ListedMasters listed;
    private final ResourceCache cache = new ResourceCache();
    private final MembershipVerifier members;
    private final SSLContext tls;
    private final EtcdStore store;

    public StoreComponent(NodeContext context, MasterLinks links) {
        NodeFile node = context.node();
        this.links = links;
        if (!node.witness()) {
            MasterKeys _ = context.store().masterKeys(); // refuses to start without them
        }
        listed = new ListedMasters(context.directory().masters());
        members = new MembershipVerifier(() -> store().view(), this::isVouchedFor);
        tls = TlsContexts.context(
                ReloadingKeyManager.ofNode(context.store().member()),
                new MemberTrustManager(
                        context.store()::authorities,
                        new Peers(),
                        ExpectedPeer.any(),
                        TrustEvents.none(),
                        context.clock()));
        StoreConfig config = new StoreConfig(
                node.nodeId(),
                mode(node),
                new HostPort(node.listen(), node.ports().raft()),
                context.directory().store(),
                InstallDirectory.etcd(),
                new RowCipher(
                        () -> node.witness()
                                ? Optional.empty()
                                : Optional.of(context.store().masterKeys().sealKeys()),
                        context.ids()::secret),
                view -> new Resources(view, cache)
                        .get(CoreKinds.OWN_CLUSTER, node.clusterId())
                        .map(cluster -> cluster.spec().electionTimeout())
                        .orElse(OwnClusterSpec.DEFAULT_ELECTION_TIMEOUT));
        try (CloseStack stack = new CloseStack()) {
            store = stack.add(new EtcdStore(config, new Peers(), context.clock(), context.ids()));
            store.start();
            if (!node.witness()) {
                requireSupportedLevel();
            }
            EpochWatch.checkBeforeServing(context, store);
            stack.keep();
        }
        links.useReplica(Optional.of(() -> new Resources(store.view(), cache)));
    }

    /** An older program that somebody has installed by hand must not act on data that it cannot handle. */
    private void requireSupportedLevel() {
        cache.faults()
                .isolate(() -> FeatureLevel.of(store.view()))
                .flatMap(level -> level.refusal(BuildVersion.text()))
                .ifPresent(problem -> {
                    throw new ProblemException(problem);
                });
    }

    private StoreConfig.Mode mode(NodeFile node) {
        if (node.witness()) {
            return StoreConfig.Mode.WITNESS;
        }
        if (node.founder()) {
            return StoreConfig.Mode.FOUNDER;
        }
        boolean alone = listed.newerThan(0).stream().allMatch(node.nodeId()::equals);
        return alone ? StoreConfig.Mode.ONLY_MASTER : StoreConfig.Mode.MASTER;
    }

    private boolean isVouchedFor(String node) {
        return store.isMember(node) || listed.newerThan(store.view().revision()).contains(node);
    }

    private Optional<NodeSpec> spec(String node) {
        return new Resources(store.view(), cache).get(CoreKinds.NODE, node).map(Resource::spec);
    }

    private Optional<NodeSpec> dialled(String node) {
        return spec(node).map(spec -> spec.withLinks(links.linksOf(node, spec)));
    }

    /** Admits masters and witnesses to the members' port, and no worker. */
    private final class Peers implements PeerDirectory, MemberPolicy {
        @Override
        public Verdict evaluate(PeerIdentity peer) {
            return isRemoved(peer.name().id())
                    ? MemberPolicy.denied("node " + peer.name().id() + " is no master or witness")
                    : members.evaluate(peer);
        }

        @Override
        public boolean pins(PeerIdentity peer) {
            return members.pins(peer);
        }

        @Override
        public SSLContext tls() {
            return tls;
        }

        @Override
        public List<HostPort> addresses(String node) {
            return dialled(node).map(NodeSpec::peerAddresses).orElse(List.of());
        }

        @Override
        public HostPort route(String node, HostPort advertised) {
            return dialled(node)
                    .flatMap(spec -> spec.links().stream()
                            .filter(link -> link.address().equals(advertised.host()))
                            .findFirst()
                            .map(link -> links.host(node, link, spec.ports())))
                    .map(host -> new HostPort(host, advertised.port()))
                    .orElseGet(() -> links.route(node, advertised));
        }

        @Override
        public Optional<HostPort> proxy(String node) {
            return links.proxy(node, ForwardedService.GROUP);
        }

        @Override
        public boolean isRemoved(String node) {
            return spec(node).filter(NodeSpec::mayVote).isEmpty() && !isVouchedFor(node);
        }
    }

    @Override
    public EtcdStore store() {
        return store;
    }

    /** Returns the verifier of cluster membership. */
    public MembershipVerifier members() {
        return members;
    }

    @Override
    public void close() {
        links.useReplica(Optional.empty());
        store.close();
    }
}
