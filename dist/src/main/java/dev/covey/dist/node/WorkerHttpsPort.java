package dev.covey.dist.node;

import dev.covey.master.api.server.HttpLimits;
import dev.covey.master.api.server.EmbeddedHttpServer;
import dev.covey.master.subscription.relay.ProfileCache;
import dev.covey.master.subscription.relay.SubscriptionRelay;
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
 * The HTTPS port of a node that is not a master. It uses the masters' server and limits, and serves
 * the {@link WorkerRoutes}. Start and close it from one thread.
 */
final class WorkerHttpsPort implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerHttpsPort.class);
    private static final String LOOPBACK = "127.0.0.1";
    private static final int MAX_COPIES = 20_000;
    private static final Duration REVOCATION_CHECK = Duration.ofSeconds(2);

    private final Surroundings around;
    private final AgentPart agent;
    private final HttpsMasterChannel masters;
    private final List<EmbeddedHttpServer> servers = new ArrayList<>();

    /** Starts to listen. If the port is taken, the node logs that and runs without it. */
    WorkerHttpsPort(Surroundings node, Links links, AgentPart agent) {
        this.around = node.with(node.node(), new TaskRunner("worker-https"));
        this.agent = agent;
        this.masters = new HttpsMasterChannel(around, links);
        var relay = new SubscriptionRelay(masters, cache(around));
        var certificates = new WorkerCertificates(around, masters);
        var routes = new WorkerRoutes(relay::answer, new Probes(around, agent)::answer);
        SSLContext tls =
                TlsContexts.context(
                        new ReloadingKeyManager(around.identity().member(), certificates.shown()),
                        HttpsTrustManager.ofServers(around.identity()::authorities, around.clock()));
        boolean listening = listen(around.node().listen(), tls, routes);
        if (!listening || !around.node().within(port()).host().equals(LOOPBACK)) {
            listen(LOOPBACK, tls, routes);
        }
        around.tasks().every(REVOCATION_CHECK, relay::dropInvalidCopies);
        around.tasks().every(BoughtCertificate.LOOK, () -> certificates.refresh(this::warn));
    }

    /** Deletes the saved subscriptions. A master does not check them, so it must not keep them. */
    static void deleteCopies(Surroundings around) {
        cache(around).clear();
    }

    private static ProfileCache cache(Surroundings around) {
        Path directory = around.directory().agent().resolve("subscriptions");
        return new ProfileCache(directory, MAX_COPIES, around.clock(), around.ids()::secret);
    }

    private int port() {
        return around.node().ports().https();
    }

    private boolean listen(String host, SSLContext tls, WorkerRoutes routes) {
        try {
            var listen = new EmbeddedHttpServer.Listen(host, port(), Optional.of(tls), HttpLimits.PUBLIC);
            servers.add(EmbeddedHttpServer.start(listen, routes, around.clock(), around.tasks()));
            return true;
        } catch (UncheckedIOException e) {
            LOG.warn(
                    "Expected to serve subscriptions and /healthz on {}:{}, but: {}. Free the port"
                            + " and restart the node.",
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
        around.tasks().close();
        warn(List.of());
    }
}
