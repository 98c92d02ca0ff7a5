package dev.covey.node.unjoined;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.node.bootstrap.NodeJoiner;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.preflight.PreflightChecks;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.tls.HttpsTrustManager;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Serves the join page over HTTPS with a temporary self-signed certificate. The server releases its port while the
 * ports of a joining master are checked. Safe from any thread.
 */
final class JoinPageServer implements NodeJoiner.PortHolder, AutoCloseable {

    private static final Duration LIFE = Duration.ofDays(397);
    private static final Duration MAX_RETURN = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Low limits, because only one operator is expected. */
    private static final HttpLimits BOUNDS =
            new HttpLimits(64, 8 * 1024, 8, Duration.ofSeconds(30), Duration.ofSeconds(10), Duration.ofSeconds(10));

    private final EmbeddedHttpServer.Listen listen;
    private final Clock clock;
    private final TaskRunner tasks;
    private final String fingerprint;
    private @Nullable Function<ApiRequest, ApiResponse> handler;
    private @Nullable EmbeddedHttpServer server;
    private boolean closed;
    private @Nullable Problem lost;

    JoinPageServer(NodePlan plan, Clock clock, TaskRunner tasks) {
        this.clock = clock;
        this.tasks = tasks;
        CertificateAuthority authority =
                CertificateAuthority.create("unjoined", clock.instant(), IdGenerator.secure()::secret);
        P256Key key = P256Key.generate();
        CertificateTemplate order =
                new CertificateTemplate(PeerName.server("unjoined", "page"), key.publicKey(), Set.of(), Set.of(), LIFE);
        TlsCredentials shown = new TlsCredentials(
                key.privateKey(),
                List.of(authority
                        .issue(order, clock.instant(), IdGenerator.secure()::secret)
                        .getFirst()));
        TrustBundle none = new TrustBundle(List.of(authority.certificate()));
        SSLContext tls = TlsContexts.context(
                new ReloadingKeyManager(new ReloadableCredentials(shown)),
                HttpsTrustManager.ofServers(() -> none, clock));
        this.fingerprint = X509Fingerprint.of(shown.certificate());
        this.listen = new EmbeddedHttpServer.Listen(plan.listen(), plan.ports().https(), Optional.of(tls), BOUNDS);
    }

    /** SHA-256 of the certificate as browsers show it. */
    String fingerprint() {
        return String.join(":", fingerprint.toUpperCase(java.util.Locale.ROOT).split("(?<=\\G..)"));
    }

    /** Starts listening; throws if the port is in use. */
    synchronized void open(Function<ApiRequest, ApiResponse> answers) {
        if (!PreflightChecks.free(listen.host(), listen.port())) {
            throw new ProblemException(taken());
        }
        handler = answers;
        server = EmbeddedHttpServer.start(listen, answers, clock, tasks);
    }

    @Override
    public synchronized void releasePorts() {
        EmbeddedHttpServer here = server;
        server = null;
        if (here != null) {
            here.close();
        }
    }

    @Override
    public synchronized void rebindPorts() {
        long since = clock.nanos();
        Function<ApiRequest, ApiResponse> answers = handler;
        while (!closed && server == null && answers != null) {
            try {
                open(answers);
            } catch (ProblemException e) {
                if (clock.since(since).compareTo(MAX_RETURN) > 0) {
                    lost = e.problem();
                    return;
                }
                TaskRunner.pause(PAUSE);
            }
        }
    }

    /** Throws if another process took the port while it was released. */
    synchronized void checkPortNotLost() {
        if (lost != null) {
            throw new ProblemException(lost);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        releasePorts();
    }

    private Problem taken() {
        return new Problem.Conflict(
                "port_taken",
                "Cannot open port %d for the join page: it is in use or this user may not open it. Stop the program that uses it, choose other ports with --port-base, or disable the page with --no-page."
                        .formatted(listen.port()));
    }
}
