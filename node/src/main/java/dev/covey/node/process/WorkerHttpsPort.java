package dev.covey.node.process;

import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.master.vpn.subscription.relay.ProfileCache;
import dev.covey.master.vpn.subscription.relay.SubscriptionRelay;
import dev.covey.pki.tls.HttpsTrustManager;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.runtime.task.TaskRunner;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTPS port of a node that is not a master. It uses the masters' server and limits, and serves the
 * {@link WorkerRoutes}. Start and close it from one thread.
 */
final class WorkerHttpsPort implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerHttpsPort.class);
    private static final String LOOPBACK = "127.0.0.1";
    private static final int MAX_COPIES = 20_000;
    private static final Duration REVOCATION_CHECK = Duration.ofSeconds(2);

    private final NodeContext context;
    private final AgentComponent agent;
    private final HttpsMasterChannel masters;
    private final List<EmbeddedHttpServer> servers = new ArrayList<>();

    /** Starts to listen. If the port is taken, the node logs that and runs without it. */
    WorkerHttpsPort(NodeContext node, MasterLinks links, AgentComponent agent) {
        this.context = node.with(node.node(), new TaskRunner("worker-https"));
        this.agent = agent;
        this.masters = new HttpsMasterChannel(context, links);
        var relay = new SubscriptionRelay(masters, cache(context));
        var certificates = new WorkerCertificates(context, masters);
        var routes = new WorkerRoutes(
                relay::answer, new WorkerHealthEndpoints(context, agent)::answer, new MasterReferral(masters));
        SSLContext tls = TlsContexts.context(
                new ReloadingKeyManager(context.store().member(), certificates.shown()),
                HttpsTrustManager.ofServers(context.store()::authorities, context.clock()));
        boolean listening = listen(context.node().listen(), tls, routes);
        if (!listening || !context.node().localEndpoint(port()).host().equals(LOOPBACK)) {
            listen(LOOPBACK, tls, routes);
        }
        context.tasks().every(REVOCATION_CHECK, relay::dropInvalidCopies);
        context.tasks().every(ReloadingTlsCertificate.POLL_INTERVAL, () -> certificates.refresh(this::warn));
    }

    /** Deletes the saved subscriptions. A master does not check them, so it must not keep them. */
    static void deleteCopies(NodeContext context) {
        cache(context).clear();
    }

    private static ProfileCache cache(NodeContext context) {
        Path directory = context.directory().agent().resolve("subscriptions");
        return new ProfileCache(directory, MAX_COPIES, context.clock(), context.ids()::secret);
    }

    private int port() {
        return context.node().ports().https();
    }

    private boolean listen(String host, SSLContext tls, WorkerRoutes routes) {
        try {
            var listen = new EmbeddedHttpServer.Listen(host, port(), Optional.of(tls), HttpLimits.PUBLIC);
            servers.add(EmbeddedHttpServer.start(listen, routes, context.clock(), context.tasks()));
            return true;
        } catch (UncheckedIOException e) {
            LOG.warn(
                    "Cannot serve subscriptions and /healthz on {}:{}: {}. Free the port and restart the" + " node.",
                    host,
                    port(),
                    e.getMessage());
            return false;
        }
    }

    private void warn(List<String> warnings) {
        agent.warn("subscriptions", warnings);
    }

    @Override
    public void close() {
        servers.forEach(EmbeddedHttpServer::close);
        masters.close();
        context.tasks().close();
        warn(List.of());
    }
}
