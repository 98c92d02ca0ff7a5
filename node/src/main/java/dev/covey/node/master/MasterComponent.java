package dev.covey.node.master;

import dev.covey.master.cluster.ApiDependencies;
import dev.covey.master.cluster.JobDependencies;
import dev.covey.master.cluster.MasterContext;
import dev.covey.master.cluster.ProductSet;
import dev.covey.master.cluster.addresses.ZoneServer;
import dev.covey.master.cluster.backups.BackupJob;
import dev.covey.master.cluster.certificates.AuthorityRotation;
import dev.covey.master.cluster.certificates.DatabaseKeyRotation;
import dev.covey.master.cluster.certificates.KeyRotation;
import dev.covey.master.cluster.certificates.NextKeys;
import dev.covey.master.cluster.certificates.RotationDependencies;
import dev.covey.master.cluster.certificates.SuccessorCaFactory;
import dev.covey.master.cluster.certificates.acme.AcmeOrderJob;
import dev.covey.master.cluster.compromise.CompromisedNodeJob;
import dev.covey.master.cluster.deletion.ClusterDeletionJob;
import dev.covey.master.cluster.exposure.ConsoleAccess;
import dev.covey.master.cluster.fleet.LinkCheckJob;
import dev.covey.master.cluster.fleet.RemoteClient;
import dev.covey.master.cluster.membership.join.JoinCommandFormatter;
import dev.covey.master.cluster.membership.masters.SwapJob;
import dev.covey.master.cluster.membership.ssh.RemoteBootstrapJob;
import dev.covey.master.cluster.packages.PrepareNodeJob;
import dev.covey.master.cluster.shutdown.ClusterShutdownJob;
import dev.covey.master.cluster.upgrade.NodeRebootClient;
import dev.covey.master.cluster.upgrade.NodeUpgradeClient;
import dev.covey.master.cluster.upgrade.RebootJob;
import dev.covey.master.cluster.upgrade.UpgradeJob;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.auth.LocalRoot;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.dispatch.MasterListBuilder;
import dev.covey.master.platform.forwarding.HttpsMasterForwarder;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.master.wiring.AllProducts;
import dev.covey.master.wiring.ControlPlane;
import dev.covey.master.wiring.MasterApi;
import dev.covey.master.wiring.StepScheduler;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.net.HostLiterals;
import dev.covey.node.bundle.PackageBuilder;
import dev.covey.node.contact.PendingAddresses;
import dev.covey.node.context.MasterLinks;
import dev.covey.node.context.NodeContext;
import dev.covey.node.context.NodeKeyStore;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.https.AcmeChallengeListener;
import dev.covey.node.https.ReloadingTlsCertificate;
import dev.covey.node.https.SelfSignedCertificate;
import dev.covey.node.imports.ImportProcess;
import dev.covey.node.member.MemberComponent;
import dev.covey.node.member.MembershipVerifier;
import dev.covey.node.member.StoreComponent;
import dev.covey.node.program.InstallDirectory;
import dev.covey.node.program.XrayLocator;
import dev.covey.node.upgrade.SignedReleases;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.password.PasswordHasher;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.tls.ExpectedPeer;
import dev.covey.pki.tls.MasterTrustManager;
import dev.covey.pki.tls.MemberTrustManager;
import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.ServerNameKeyManager;
import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.tls.TrustEvents;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.store.EtcdStore;
import dev.covey.wire.MastersList;
import dev.covey.wire.link.ForwardedService;
import dev.covey.wire.link.MultipathServer;
import dev.covey.wire.server.GrpcAgentServer;
import dev.covey.wire.v1.NodeRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Wires up and runs a master: database, control plane, agent port and API. */
public final class MasterComponent implements MemberComponent {

    private static final Duration PACK_AFTER = Duration.ofSeconds(30);

    /** Short, because a suspend or a clock change can expire the certificate suddenly. */
    private static final Duration RENEWAL_CHECK_INTERVAL = Duration.ofMinutes(1);

    /** Short, so that a new name or address is in the certificate before clients use it. */
    private static final Duration NAMES_CHECK_INTERVAL = Duration.ofSeconds(2);

    private static final Duration IMAGES_CHECK_INTERVAL = Duration.ofSeconds(5);

    private final NodeContext context;
    private final MasterLinks links;
    private final StoreComponent component;
    private final MasterKeyOperations keys;
    private final ResourceCache cache = new ResourceCache();
    private final ClusterMetrics metrics;
    private final ClusterTime time;
    private final ConsoleCertificate certificate;
    private final ReloadableCredentials server;
    private final Optional<ReloadingTlsCertificate> provided;
    private final IssuedCertificate issued;
    private final SelfSignedCertificate selfSigned;
    private final AcmeChallengeListener answers;
    private final ControlPlane control;
    private final NodeRequestBroker broker;
    private final GrpcAgentServer agents;
    private final MasterApi api;
    private final ProvisioningComponent provisioning;
    private final KernelHostAddresses addresses;
    private final ZoneServer zone;
    private final ImportProcess importer;
    private final ProductSet products;

    /** Starts all components; closes the started ones if a later one fails. */
    public static MasterComponent start(NodeContext context, MasterLinks links, Path home) {
        try (CloseStack stack = new CloseStack()) {
            MasterComponent part = new MasterComponent(context, links, home, stack);
            stack.keep();
            return part;
        } catch (IOException e) {
            throw new ProblemException(
                    new Problem.Failed("master_start", "Cannot start the master: %s.".formatted(e.getMessage())));
        }
    }

    private MasterComponent(NodeContext context, MasterLinks links, Path home, CloseStack stack) throws IOException {
        this.context = context;
        this.links = links;
        NodeFile node = context.node();
        NodeKeyStore keyStore = context.store();
        component = stack.add(new StoreComponent(context, links));
        EtcdStore store = component.store();
        time = new ClusterTime(context.clock());
        ClusterTimeKeeper timeKeeper = new ClusterTimeKeeper(context, store, time);
        keys = new MasterKeyOperations(
                context, store, new NextKeys(commands(), store.quorum(), context.ids(), context.tasks()));
        keys.chosen().refresh();
        certificate = new ConsoleCertificate(context, store, time::now);
        server = certificate.shown();
        provided = ReloadingTlsCertificate.of(node, server);
        issued = new IssuedCertificate(store, keys, server);
        selfSigned = new SelfSignedCertificate(context);
        StoreReader reader = new StoreReader(store, cache, context.clock());
        answers = stack.add(AcmeChallengeListener.ofMaster(context, reader));
        context.images().claim();
        metrics = new ClusterMetrics();
        provisioning = new ProvisioningComponent(
                new PackageBuilder(home, context.directory().root().resolve("package")),
                SignedReleases.ofMaster(context.directory(), context.clock()),
                context.clock());
        importer =
                new ImportProcess(home.resolve("bin/covey"), context.directory().root(), context.tasks());
        products = AllProducts.of(new RealityProbe(XrayLocator.find()), Optional.of(importer));
        addresses = new KernelHostAddresses(node.listen());
        zone = stack.add(
                new ZoneServer(store, node.nodeId(), context.tasks(), context.clock(), products.serviceNames()));
        new StoreInitializer(context, store).initializeOnce();
        String token = new BearerTokens(context.ids()::secret).api();
        broker = requestBroker(store);
        control = stack.add(new ControlPlane(masterContext(token), StepScheduler.threads(context.clock())));
        control.start();
        var at = new InetSocketAddress(node.listen(), node.ports().agents());
        agents = stack.add(new GrpcAgentServer(at, agentsTls(), control, broker, multipathServer(), context.clock()));
        // Written before the API starts, because the previous token is no longer valid.
        new LocalAccess(context).write(token);
        Optional<Path> socket = Optional.of(context.directory().apiSocket());
        api = stack.add(new MasterApi(
                apiPorts(token),
                listen(consoleAccess()::hidesFrom, _ -> Optional.empty()),
                certificates -> listen(_ -> true, certificates),
                socket));
        context.tasks().every(RENEWAL_CHECK_INTERVAL, keyStore::renewOwn);
        context.tasks().every(RivalWatch.INTERVAL, new RivalWatch(context, store, time::now));
        context.tasks().every(ClusterTimeKeeper.INTERVAL, timeKeeper::step);
        context.tasks().every(NAMES_CHECK_INTERVAL, this::follow);
        context.tasks().every(MembershipVerifier.POLL_INTERVAL, this::disconnectRemovedNodes);
        context.tasks().every(NAMES_CHECK_INTERVAL, zone::reconcile);
        context.tasks()
                .every(
                        NAMES_CHECK_INTERVAL,
                        new PendingAddressCommitter(
                                new PendingAddresses(context.directory()),
                                reader::fresh,
                                new LocalApiClient(context, token)));
        context.tasks().every(NAMES_CHECK_INTERVAL, answers::reconcile);
        context.tasks().every(IMAGES_CHECK_INTERVAL, () -> reader.fresh().ifPresent(context.images()::follow));
        if (!HostLiterals.isLoopback(node.links().getFirst().address())) {
            context.tasks().after(PACK_AFTER, provisioning::prepare);
        }
        provided.ifPresent(each -> context.tasks().every(ReloadingTlsCertificate.POLL_INTERVAL, each::reloadIfChanged));
        follow();
    }

    private MasterContext masterContext(String token) {
        EtcdStore store = component.store();
        var steps = new JobCommandRunner(commands());
        var joinCommand = new JoinCommandFormatter(
                keys.chosen()::authorities, this::serverPin, context.node().nodeId());
        NodeWorkloads workloads = products.workloads(metrics);
        var dependencies = new JobDependencies(
                steps,
                broker,
                keys,
                context.images().blobs(),
                provisioning.vault(),
                joinCommand,
                workloads,
                context.clock(),
                time::now,
                context.tasks());
        List<OperationJob> jobs = new ArrayList<>(coreJobs(new LocalApiClient(context, token), dependencies));
        jobs.addAll(products.jobs(dependencies));
        return new MasterContext(
                context.node().nodeId(),
                new MasterContext.Storage(store, cache, store.quorum()),
                new MasterContext.Timing(context.clock(), time),
                context.ids(),
                keys.secrets(),
                metrics,
                new JobRegistry(jobs),
                context.tasks(),
                addresses,
                products);
    }

    private List<OperationJob> coreJobs(LocalApiClient own, JobDependencies dependencies) {
        JobCommandRunner steps = dependencies.steps();
        NodeWorkloads workloads = dependencies.workloads();
        EtcdStore store = component.store();
        BackupJob backups = new BackupSource(context, store, time::now).job(keys, products.dataBackups(dependencies));
        return List.of(
                provisioning.job(store, new JoinStringIssuer(own)),
                new RemoteBootstrapJob(provisioning.installer(), new BootstrappedClusterLinker(own)),
                SwapJob.swap(swaps()),
                SwapJob.standIn(swaps()),
                new UpgradeJob(
                        new NodeUpgradeClient(broker),
                        provisioning.releases(),
                        store.quorum(),
                        context.clock(),
                        workloads),
                new RebootJob(
                        new NodeRebootClient(broker),
                        steps,
                        store.quorum(),
                        context.clock(),
                        TaskRunner::pause,
                        workloads),
                new KeyRotation(rotations()),
                new DatabaseKeyRotation(rotations(), new DatabaseKeys(context.store(), store), context.ids()::secret),
                new AuthorityRotation(
                        rotations(), new SuccessorCaFactory(keys::authority, keys, time::now, context.ids()::secret)),
                new AcmeOrderJob(
                        AcmeSettings.OPERATION,
                        job -> AcmeOrderJob.masters(job, time.now()),
                        steps,
                        keys,
                        context.clock()),
                new LinkCheckJob(new RemoteClient(time::now, context.tasks()), keys),
                new PrepareNodeJob(broker),
                new ClusterShutdownJob(broker),
                new CompromisedNodeJob(steps, workloads),
                backups,
                new ClusterDeletionJob(steps, backups, metrics, context.clock(), TaskRunner::pause, workloads));
    }

    private NodeRequestBroker requestBroker(Store store) {
        return new NodeRequestBroker(
                this::offer, context.tasks(), context.ids(), store::view, NodeRequestBroker.RECONNECT_TIMEOUT);
    }

    /** Only called once the API has started, so the control plane exists. */
    private void offer(String node, NodeRequest request, BooleanSupplier claim) {
        control.offer(node, request, claim);
    }

    private SwapJob.Dependencies swaps() {
        EtcdStore store = component.store();
        return new SwapJob.Dependencies(commands(), store.quorum(), metrics, context.clock(), TaskRunner::pause);
    }

    /** Creates the server that forwards connections from redundant network links to this node's ports. */
    private MultipathServer multipathServer() {
        NodeFile node = context.node();
        return new MultipathServer(
                Map.of(
                        ForwardedService.AGENTS, node.localEndpoint(node.ports().agents()),
                        ForwardedService.GROUP, node.localEndpoint(node.ports().raft()),
                        ForwardedService.API, node.localEndpoint(node.ports().https())),
                context.tasks(),
                context.ids().id());
    }

    private RotationDependencies rotations() {
        return new RotationDependencies(commands(), component.store().quorum(), context.clock(), TaskRunner::pause);
    }

    private CommandRunner commands() {
        return new CommandRunner(component.store(), time::now, context.ids(), cache);
    }

    private SSLContext agentsTls() {
        return TlsContexts.context(
                ReloadingKeyManager.ofNode(context.store().member()),
                new MemberTrustManager(
                        keys.chosen()::everTrusted,
                        component.members()::verifyAgent,
                        ExpectedPeer.any(),
                        TrustEvents.none(),
                        context.clock()));
    }

    private ConsoleAccess consoleAccess() {
        return new ConsoleAccess(
                () -> new Resources(store().view(), cache),
                context.node().nodeId(),
                time::now,
                products.firewallSources());
    }

    private EmbeddedHttpServer.Listen listen(
            Predicate<String> hiddenFrom, Function<String, Optional<TlsCredentials>> byName) {
        var strangers = new ReloadingKeyManager.Strangers(open(), selfSigned.shown(), hiddenFrom);
        ReloadingKeyManager shown = ReloadingKeyManager.ofHttpsPort(server, keys.chosen()::everTrusted, strangers);
        MemberTrustManager trust = new MemberTrustManager(
                context.store()::authorities,
                component.members(),
                ExpectedPeer.any(),
                TrustEvents.none(),
                context.clock());
        return new EmbeddedHttpServer.Listen(
                context.node().listen(),
                context.node().ports().https(),
                Optional.of(TlsContexts.context(
                        new ServerNameKeyManager(shown, byName),
                        trust.namingAsIssuer(() -> selfSigned.shown().current().certificate()))),
                HttpLimits.PUBLIC);
    }

    private ApiDependencies apiPorts(String token) {
        EtcdStore store = component.store();
        NodeFile node = context.node();
        return new ApiDependencies(
                node.nodeId(),
                new ApiDependencies.Machine(
                        context.clock(),
                        time::now,
                        time,
                        context.ids(),
                        context.tasks(),
                        context.images().blobs(),
                        InstallDirectory.documentation()),
                new ApiDependencies.State(store, cache, store.quorum(), metrics),
                new ApiDependencies.Trust(
                        keys,
                        new PasswordHasher(context.ids()::secret),
                        keys.chosen()::keys,
                        keys.chosen()::authorities,
                        this::masters,
                        this::serverPin,
                        new LocalRoot(token, node.name(), new InetSocketAddress(node.listen(), 0).getAddress())),
                new ApiDependencies.External(
                        provisioning,
                        provisioning,
                        reader -> new HttpsMasterForwarder(
                                reader,
                                store.leadership(),
                                master -> store.quorum()
                                        .view()
                                        .member(master)
                                        .filter(QuorumMember::isStalled)
                                        .isPresent(),
                                node.nodeId(),
                                (master, own) -> links.to(master, ForwardedService.API, own),
                                this::forwardingClient),
                        this::loggedIn,
                        addresses,
                        broker,
                        zone::check,
                        links::host),
                products);
    }

    private NodeHttpsClient forwardingClient(Duration connectTimeout) {
        SSLContext tls = TlsContexts.context(
                new ReloadingKeyManager(context.store().member()),
                new MasterTrustManager(context.store()::authorities, component.members()::isMaster));
        return new NodeHttpsClient(
                tls, ServerNames.ofCluster(context.store().authorities()), connectTimeout, context.tasks());
    }

    private byte[] masters(Resources resources) {
        EtcdStore store = component.store();
        var leader = store.leadership().leadershipState().leader();
        var list = MasterListBuilder.signed(MasterListBuilder.of(resources, leader), keys::sign);
        return MastersList.text(list).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the certificate for clients that do not request the cluster's internal one. */
    private ReloadableCredentials open() {
        return provided.map(ReloadingTlsCertificate::shown).orElse(issued.shown());
    }

    private String serverPin() {
        byte[] key = open().current().certificate().getPublicKey().getEncoded();
        return Base64.getEncoder().encodeToString(Sha256Digests.sha256(key));
    }

    private void follow() {
        keys.chosen().refresh();
        if (certificate.renewIfNeeded()) {
            provided.ifPresent(ReloadingTlsCertificate::reloadIfChanged);
        }
        issued.refresh();
        selfSigned.renewIfDue();
        context.store()
                .consoleShows(Stream.of(server, open())
                        .map(live -> live.current().certificate())
                        .distinct()
                        .toList());
    }

    private void disconnectRemovedNodes() {
        agents.disconnectRemoved(component.members()::isGone);
        api.disconnectNodes(component.members()::isGone);
    }

    @Override
    public EtcdStore store() {
        return component.store();
    }

    @Override
    public List<String> warnings() {
        return Stream.of(api.warnings(), context.images().warnings(), SignedReleases.warnings())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void close() {
        context.store().consoleShows(List.of());
        context.images().release();
        provisioning.stop();
        SecretFile.delete(context.directory().local());
        api.close();
        importer.close();
        answers.close();
        zone.close();
        agents.close();
        control.close();
        component.close();
    }

    /** The file with the first password has done its job once that account has logged in. */
    private void loggedIn(String admin) {
        if (admin.equals(InitialRows.ADMIN)) {
            SecretFile.delete(context.directory().adminPassword());
        }
    }
}
