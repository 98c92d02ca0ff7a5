package dev.covey.dist.node;

import dev.covey.pki.Sha256Digests;
import dev.covey.dist.bundle.Bundle;
import dev.covey.dist.directory.NodeFile;
import dev.covey.dist.preflight.OwnAddress;
import dev.covey.master.acme.DomainCertificateJob;
import dev.covey.master.acme.PublicCertificateJob;
import dev.covey.master.api.ApiDependencies;
import dev.covey.master.api.MasterApi;
import dev.covey.master.api.auth.LocalRoot;
import dev.covey.master.api.forward.HttpsMasterForwarder;
import dev.covey.master.api.read.StoreReader;
import dev.covey.master.api.resource.JoinCommandFormatter;
import dev.covey.master.api.resource.TlsProbe;
import dev.covey.master.api.server.HttpLimits;
import dev.covey.master.api.server.EmbeddedHttpServer;
import dev.covey.master.command.CommandRunner;
import dev.covey.master.control.operations.JobRegistry;
import dev.covey.master.control.operations.JobCommandRunner;
import dev.covey.master.crew.ElasticWorkerJoinJob;
import dev.covey.master.crew.ElasticWorkerLeaveJob;
import dev.covey.master.dispatch.MasterListBuilder;
import dev.covey.master.dns.ZoneServer;
import dev.covey.master.errand.NodeRequestBroker;
import dev.covey.master.errand.ImageReceiver;
import dev.covey.master.errand.ImagePullJob;
import dev.covey.master.errand.SnapshotJob;
import dev.covey.master.fleet.LinkCheckJob;
import dev.covey.master.fleet.RemoteClient;
import dev.covey.master.openstack.ServerSnapshotJob;
import dev.covey.master.provision.RemoteBootstrapJob;
import dev.covey.master.reign.ControlPlane;
import dev.covey.master.reign.StepScheduler;
import dev.covey.master.reign.MasterContext;
import dev.covey.master.rollout.RolloutJob;
import dev.covey.master.rotation.AuthorityRotation;
import dev.covey.master.rotation.SuccessorCaFactory;
import dev.covey.master.rotation.KeyRotation;
import dev.covey.master.rotation.NextKeys;
import dev.covey.master.rotation.RotationDependencies;
import dev.covey.master.swap.SwapJob;
import dev.covey.master.telemetry.ClusterMetrics;
import dev.covey.model.JoinStringSpec;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.password.PasswordHasher;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.tls.ExpectedPeer;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.MasterTrustManager;
import dev.covey.pki.tls.MemberTrustManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.tls.TrustEvents;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.store.EtcdStore;
import dev.covey.wire.MastersList;
import dev.covey.wire.link.ForwardedService;
import dev.covey.wire.link.MultipathServer;
import dev.covey.wire.server.GrpcAgentServer;
import dev.covey.wire.v1.Errand;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Wires up and runs a master: database, control plane, agent port and API. */
final class MasterPart implements MemberPart {

    private static final Duration PACK_AFTER = Duration.ofSeconds(30);

    /** Short, because a suspend or a clock change can expire the certificate suddenly. */
    private static final Duration RENEWAL_LOOK = Duration.ofMinutes(1);

    /** Short, so that a new name or address is in the certificate before clients use it. */
    private static final Duration NAMES_LOOK = Duration.ofSeconds(2);

    private static final Duration IMAGES_LOOK = Duration.ofSeconds(5);

    private final Surroundings around;
    private final Links links;
    private final StorePart storePart;
    private final Keys keys;
    private final ResourceCache cache = new ResourceCache();
    private final ClusterMetrics metrics;
    private final ClusterTime time;
    private final ConsoleCertificate certificate;
    private final ReloadableCredentials server;
    private final Optional<BoughtCertificate> bought;
    private final IssuedCertificate issued;
    private final AnswerPort answers;
    private final ControlPlane control;
    private final NodeRequestBroker broker;
    private final GrpcAgentServer agents;
    private final MasterApi api;
    private final Provisioning provisioning;
    private final OwnAddresses addresses;
    private final ZoneServer zone;

    /** Starts all components; closes the started ones if a later one fails. */
    static MasterPart start(Surroundings around, Links links, Path home) {
        try (Closing closing = new Closing()) {
            MasterPart part = new MasterPart(around, links, home, closing);
            closing.keep();
            return part;
        } catch (IOException e) {
            throw new ProblemException(
                    new Problem.Failed(
                            "master_start",
                            "Expected to start a master, but: %s.".formatted(e.getMessage())));
        }
    }

    private MasterPart(Surroundings around, Links links, Path home, Closing closing)
            throws IOException {
        this.around = around;
        this.links = links;
        NodeFile node = around.node();
        Identity identity = around.identity();
        storePart = closing.add(new StorePart(around, links));
        EtcdStore store = storePart.store();
        time = new ClusterTime(around.clock());
        keys =
                new Keys(
                        around,
                        store,
                        new NextKeys(commands(), store.quorum(), around.ids(), around.tasks()));
        keys.chosen().look();
        certificate = new ConsoleCertificate(around, store);
        server = certificate.shown();
        bought = BoughtCertificate.of(node, server);
        issued = new IssuedCertificate(store, keys, server);
        StoreReader reader = new StoreReader(store, cache, around.clock());
        answers = closing.add(new AnswerPort(around, reader));
        around.images().claim();
        metrics = new ClusterMetrics();
        provisioning =
                new Provisioning(
                        new Bundle(home, around.directory().root().resolve("package")),
                        around.clock());
        addresses = new OwnAddresses(node.listen());
        zone = closing.add(new ZoneServer(store, node.nodeId(), around.tasks(), around.clock()));
        new Founder(around, store).foundOnce();
        String token = new BearerTokens(around.ids()::secret).api();
        broker = new NodeRequestBroker(this::ask, around.tasks(), around.ids());
        control = closing.add(new ControlPlane(seat(token), StepScheduler.threads(around.clock())));
        control.start();
        var at = new InetSocketAddress(node.listen(), node.ports().agents());
        agents =
                closing.add(
                        new GrpcAgentServer(
                                at, agentsTls(), control, broker, taken(), around.clock()));
        // Written before the API starts, because the previous token is no longer valid.
        new LocalAccess(around).write(token);
        Optional<Path> socket = Optional.of(around.directory().apiSocket());
        api = closing.add(new MasterApi(apiPorts(token), listen(), socket));
        around.tasks().every(RENEWAL_LOOK, identity::renewOwn);
        around.tasks().every(NAMES_LOOK, this::follow);
        around.tasks().every(Members.LOOK, this::sendAway);
        around.tasks().every(NAMES_LOOK, zone::reconcile);
        around.tasks().every(NAMES_LOOK, answers::look);
        around.tasks().every(IMAGES_LOOK, () -> reader.fresh().ifPresent(around.images()::follow));
        if (!OwnAddress.isLoopback(node.links().getFirst().address())) {
            around.tasks().after(PACK_AFTER, provisioning::prepare);
        }
        bought.ifPresent(each -> around.tasks().every(BoughtCertificate.LOOK, each::look));
        follow();
    }

    private MasterContext seat(String token) {
        EtcdStore store = storePart.store();
        OwnApi own = new OwnApi(around, token);
        var receiver = new ImageReceiver(broker, new JobCommandRunner(commands()), around.images().blobs());
        return new MasterContext(
                around.node().nodeId(),
                new MasterContext.Storage(store, cache, store.quorum()),
                new MasterContext.Timing(around.clock(), time),
                around.ids(),
                keys.secrets(),
                metrics,
                new JobRegistry(
                        List.of(
                                provisioning.job(store, new JoinStrings(own)),
                                new RemoteBootstrapJob(provisioning.installer(), new NewClusters(own)),
                                SwapJob.swap(swaps()),
                                SwapJob.standIn(swaps()),
                                new KeyRotation(rotations()),
                                new AuthorityRotation(
                                        rotations(),
                                        new SuccessorCaFactory(
                                                keys::authority,
                                                keys,
                                                time::now,
                                                around.ids()::secret)),
                                new PublicCertificateJob(new JobCommandRunner(commands()), keys, around.clock()),
                                new DomainCertificateJob(new JobCommandRunner(commands()), keys, around.clock()),
                                new SnapshotJob(receiver),
                                new ImagePullJob(receiver, provisioning.vault()),
                                new ServerSnapshotJob(
                                        around.clock(), keys.secrets().unsealer(), TaskRunner::pause),
                                new RolloutJob(around.clock(), TaskRunner::pause),
                                new ElasticWorkerJoinJob(
                                        new JobCommandRunner(commands()),
                                        this::line,
                                        keys,
                                        around.ids()::secret,
                                        around.clock(),
                                        TaskRunner::pause),
                                new ElasticWorkerLeaveJob(new JobCommandRunner(commands())),
                                new LinkCheckJob(new RemoteClient(time::now, around.tasks()), keys),
                                new Saving(around, store, time::now).job(keys))),
                around.tasks(),
                addresses);
    }

    /** Returns the join command for an elastic worker. */
    private String line(Resources resources, String id, JoinStringSpec string, String secret) {
        JoinCommandFormatter formatter =
                new JoinCommandFormatter(
                        keys.chosen()::authorities, this::serverPin, around.node().nodeId());
        return formatter.line(resources, formatter.text(resources, id, string, secret));
    }

    /** Only called once the API has started, so the control plane exists. */
    private void ask(String node, Errand errand) {
        control.ask(node, errand);
    }

    private SwapJob.Dependencies swaps() {
        EtcdStore store = storePart.store();
        return new SwapJob.Dependencies(
                commands(), store.quorum(), metrics, around.clock(), TaskRunner::pause);
    }

    /** Creates the server that forwards multi-link connections to this node's ports. */
    private MultipathServer taken() {
        NodeFile node = around.node();
        return new MultipathServer(
                Map.of(
                        ForwardedService.AGENTS, node.within(node.ports().agents()),
                        ForwardedService.GROUP, node.within(node.ports().raft()),
                        ForwardedService.API, node.within(node.ports().https())),
                around.tasks(),
                around.ids().id());
    }

    private RotationDependencies rotations() {
        return new RotationDependencies(commands(), storePart.store().quorum(), around.clock(), TaskRunner::pause);
    }

    private CommandRunner commands() {
        return new CommandRunner(storePart.store(), time::now, around.ids(), cache);
    }

    private SSLContext agentsTls() {
        return TlsContexts.context(
                new ReloadingKeyManager(around.identity().member()),
                new MemberTrustManager(
                        keys.chosen()::everBelieved,
                        storePart.members()::judgeAgent,
                        ExpectedPeer.any(),
                        TrustEvents.none(),
                        around.clock()));
    }

    private EmbeddedHttpServer.Listen listen() {
        ReloadingKeyManager shown = new ReloadingKeyManager(server, open());
        MemberTrustManager trust =
                new MemberTrustManager(
                        around.identity()::authorities,
                        storePart.members(),
                        ExpectedPeer.any(),
                        TrustEvents.none(),
                        around.clock());
        return new EmbeddedHttpServer.Listen(
                around.node().listen(),
                around.node().ports().https(),
                Optional.of(TlsContexts.context(shown, trust)),
                HttpLimits.PUBLIC);
    }

    private ApiDependencies apiPorts(String token) {
        EtcdStore store = storePart.store();
        NodeFile node = around.node();
        return new ApiDependencies(
                node.nodeId(),
                new ApiDependencies.Machine(
                        around.clock(),
                        time::now,
                        around.ids(),
                        around.tasks(),
                        around.images().blobs()),
                new ApiDependencies.State(store, cache, store.quorum(), metrics),
                new ApiDependencies.Trust(
                        keys,
                        new PasswordHasher(around.ids()::secret),
                        keys.chosen()::keys,
                        keys.chosen()::authorities,
                        this::masters,
                        this::serverPin,
                        new LocalRoot(
                                token,
                                node.name(),
                                new InetSocketAddress(node.listen(), 0).getAddress())),
                new ApiDependencies.External(
                        provisioning,
                        provisioning,
                        new TlsProbe(),
                        reader ->
                                new HttpsMasterForwarder(
                                        reader,
                                        store.leadership(),
                                        node.nodeId(),
                                        (master, own) -> links.to(master, ForwardedService.API, own),
                                        forwardTls(),
                                        around.tasks()),
                        _ -> SecretFile.delete(around.directory().adminPassword()),
                        addresses,
                        broker,
                        zone::check));
    }

    private SSLContext forwardTls() {
        return TlsContexts.context(
                new ReloadingKeyManager(around.identity().member()),
                new MasterTrustManager(around.identity()::authorities, storePart.members()::isMaster));
    }

    private byte[] masters(Resources resources) {
        EtcdStore store = storePart.store();
        var leader = store.leadership().leadershipState().leader();
        var list = MasterListBuilder.signed(MasterListBuilder.of(resources, leader), keys::sign);
        return MastersList.text(list).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the certificate for clients that do not request the cluster's internal one. */
    private ReloadableCredentials open() {
        return bought.map(BoughtCertificate::shown).orElse(issued.shown());
    }

    private String serverPin() {
        byte[] key = open().current().certificate().getPublicKey().getEncoded();
        return Base64.getEncoder().encodeToString(Sha256Digests.sha256(key));
    }

    private void follow() {
        keys.chosen().look();
        if (certificate.look()) {
            bought.ifPresent(BoughtCertificate::look);
        }
        issued.look();
        around.identity()
                .consoleShows(
                        Stream.of(server, open())
                                .map(live -> live.current().certificate())
                                .distinct()
                                .toList());
    }

    private void sendAway() {
        agents.disconnectRemoved(storePart.members()::isGone);
        api.disconnectNodes(storePart.members()::isGone);
    }

    @Override
    public EtcdStore store() {
        return storePart.store();
    }

    @Override
    public void close() {
        around.identity().consoleShows(List.of());
        around.images().release();
        provisioning.stop();
        SecretFile.delete(around.directory().local());
        api.close();
        answers.close();
        zone.close();
        agents.close();
        control.close();
        storePart.close();
    }
}
