package dev.covey.node.worker;

import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.master.platform.server.ListenerPolicy;
import dev.covey.master.platform.server.ListenerSet;
import dev.covey.master.vpn.subscription.ImportedUrlListeners;
import dev.covey.master.vpn.subscription.ImportedUrlTable;
import dev.covey.master.vpn.subscription.SubscriptionRoute;
import dev.covey.master.vpn.subscription.relay.ProfileCache;
import dev.covey.master.vpn.subscription.relay.SubscriptionRelay;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostPort;
import dev.covey.node.agent.AgentComponent;
import dev.covey.node.context.MasterLinks;
import dev.covey.node.context.NodeContext;
import dev.covey.node.https.ReloadingTlsCertificate;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.tls.HttpsTrustManager;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.ServerNameKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.SubscriptionsItem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * The HTTPS ports of a node that is not a master, with the masters' server and limits. It serves the
 * {@link WorkerRoutes} to clients on this machine. It serves other clients only if a subscription URL can point to this
 * node. That is the case if the node has been a master, or if a published URL has the node's address. Start and close
 * it from one thread.
 */
public final class WorkerHttpsPort implements AutoCloseable {

    private static final String LOOPBACK = "127.0.0.1";
    private static final int MAX_COPIES = 20_000;
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    private final NodeContext context;
    private final AgentComponent agent;
    private final HttpsMasterChannel masters;
    private final boolean formerMaster;
    private final ListenerSet listeners;
    private final ImportedUrlListeners importedUrls;
    private volatile List<CidrBlock> proxies = List.of();
    private volatile List<String> warnings = List.of();

    /** Starts to listen. If a port is taken, the node runs without it and tries again. */
    public WorkerHttpsPort(NodeContext node, MasterLinks links, AgentComponent agent) {
        this.context = node.with(node.node(), new TaskRunner("worker-https"));
        this.agent = agent;
        this.masters = new HttpsMasterChannel(context, links);
        var relay = new SubscriptionRelay(masters, cache(context));
        var certificates = new WorkerCertificates(context, masters);
        var subscriptions = new SubscriptionRoute(
                () -> agent.subscriptions().getPathsList(), new ImportedUrlTable(context.clock()), relay::answer);
        var routes = new WorkerRoutes(
                subscriptions, new WorkerHealthEndpoints(context, agent)::answer, new MasterReferral(masters));
        SSLContext tls = TlsContexts.context(
                new ServerNameKeyManager(
                        ReloadingKeyManager.ofHttpsPort(
                                context.store().member(),
                                context.store()::everTrusted,
                                new ReloadingKeyManager.Strangers(
                                        certificates.shown(), certificates.shown(), _ -> false)),
                        subscriptions.importedUrls()::certificate),
                HttpsTrustManager.ofServers(context.store()::authorities, context.clock()));
        ListenerPolicy policy = ListenerPolicy.terse(() -> proxies);
        this.formerMaster = Files.exists(formerMasterFile(context));
        this.listeners = new ListenerSet(
                at -> EmbeddedHttpServer.start(
                        new EmbeddedHttpServer.Listen(
                                at.host(), at.port(), Optional.of(tls), HttpLimits.PUBLIC, policy),
                        at.port() == port() ? routes : subscriptions::onOwnPort,
                        context.clock(),
                        context.tasks()),
                context.clock());
        this.importedUrls = new ImportedUrlListeners(
                () -> agent.subscriptions().getPanelsList(),
                subscriptions,
                new EmbeddedHttpServer.Listen(context.node().listen(), 0, Optional.of(tls), HttpLimits.PUBLIC, policy),
                context.clock(),
                context.tasks());
        reconcile();
        context.tasks().every(CHECK_INTERVAL, this::reconcile);
        context.tasks().every(CHECK_INTERVAL, relay::dropInvalidCopies);
        context.tasks().every(ReloadingTlsCertificate.POLL_INTERVAL, () -> certificates.refresh(this::warn));
    }

    /** Deletes the saved subscriptions. A master does not check them, so it must not keep them. */
    public static void deleteCopies(NodeContext context) {
        cache(context).clear();
    }

    /** Records for good that users may have subscription URLs that name this node. */
    public static void markFormerMaster(NodeContext context) {
        SecretFile.write(formerMasterFile(context), "Subscription links may name this node.\n");
    }

    private static Path formerMasterFile(NodeContext context) {
        return context.directory().agent().resolve("former-master");
    }

    private static ProfileCache cache(NodeContext context) {
        Path directory = context.directory().agent().resolve("subscriptions");
        return new ProfileCache(directory, MAX_COPIES, context.clock(), context.ids()::secret);
    }

    private int port() {
        return context.node().ports().https();
    }

    private void reconcile() {
        SubscriptionsItem assigned = agent.subscriptions();
        proxies = ExposureSettings.blocks(assigned.getTrustedProxiesList());
        boolean named = formerMaster || assigned.getOnHttpsPort();
        List<HostPort> forUsers = IntStream.of(named ? port() : 0, assigned.getOwnPort())
                .filter(port -> port != 0)
                .mapToObj(port -> new HostPort(context.node().listen(), port))
                .toList();
        Set<HostPort> wanted = new HashSet<>(forUsers);
        if (!named || !context.node().localEndpoint(port()).host().equals(LOOPBACK)) {
            wanted.add(new HostPort(LOOPBACK, port()));
        }
        importedUrls.reconcile();
        listeners.reconcile(wanted);
        warnings = forUsers.stream()
                .flatMap(address -> listeners.warning(address).stream())
                .toList();
    }

    /** Returns warnings about the ports of subscription URLs that are not open. */
    public List<String> warnings() {
        return Stream.concat(warnings.stream(), importedUrls.warnings().stream())
                .toList();
    }

    private void warn(List<String> warnings) {
        agent.warn("subscriptions", warnings);
    }

    @Override
    public void close() {
        listeners.close();
        importedUrls.close();
        masters.close();
        context.tasks().close();
        warn(List.of());
    }
}
