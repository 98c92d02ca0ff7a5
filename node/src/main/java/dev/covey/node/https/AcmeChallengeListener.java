package dev.covey.node.https;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.master.cluster.certificates.acme.AcmeAccount;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.master.platform.server.ListenerPolicy;
import dev.covey.node.context.NodeContext;
import dev.covey.node.preflight.PreflightChecks;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves ACME HTTP-01 challenges on port 80 (RFC 8555, 8.3). The port is open only while there is an ACME account to
 * answer challenges for, and serves nothing else. Safe from any thread.
 */
public final class AcmeChallengeListener implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AcmeChallengeListener.class);
    public static final int HTTP = 80;
    private static final List<String> PLACE = List.of(".well-known", "acme-challenge");
    private static final Pattern TOKEN = Pattern.compile("[\\w-]{1,256}");

    /** ACME services validate from several locations at once. */
    public static final HttpLimits BOUNDS =
            new HttpLimits(64, 8 * 1024, 8, Duration.ofSeconds(10), Duration.ofSeconds(10), Duration.ofSeconds(10));

    private final NodeContext context;
    private final Supplier<Optional<String>> thumbprint;
    private @Nullable EmbeddedHttpServer server;
    private boolean failing;

    private AcmeChallengeListener(NodeContext context, Supplier<Optional<String>> thumbprint) {
        this.context = context;
        this.thumbprint = thumbprint;
    }

    /** Answers as long as the masters' certificate comes from an ACME service. */
    public static AcmeChallengeListener ofMaster(NodeContext context, StoreReader reader) {
        return new AcmeChallengeListener(
                context,
                () -> reader.local()
                        .ownCluster()
                        .flatMap(cluster -> cluster.spec().acme())
                        .flatMap(_ -> AcmeAccount.of(reader.local().view()))
                        .map(AcmeAccount::thumbprint));
    }

    /** Answers while the certificate of one of this worker's inbounds is being ordered. */
    public static AcmeChallengeListener ofWorker(NodeContext context, DesiredState desired) {
        return new AcmeChallengeListener(
                context,
                () -> desired.withPrefix("inbound/").items().values().stream()
                        .map(item -> item.getInbound().getAcmeAccount())
                        .filter(account -> !account.isEmpty())
                        .findAny());
    }

    /** Opens or closes the port. */
    public synchronized void reconcile() {
        if (thumbprint.get().isEmpty()) {
            close();
        } else if (server == null) {
            open();
        }
    }

    private void open() {
        String listen = context.node().listen();
        if (PreflightChecks.free(listen, HTTP)) {
            server = EmbeddedHttpServer.start(
                    new EmbeddedHttpServer.Listen(
                            listen, HTTP, Optional.empty(), BOUNDS, ListenerPolicy.terse(List::of)),
                    request -> answer(request, thumbprint.get()),
                    context.clock(),
                    context.tasks());
            failing = false;
        } else if (!failing) {
            failing = true;
            LOG.warn("Cannot open port 80 for the ACME challenge: it is in use or this user may not open it. Stop"
                    + " the program that uses it, unless that is Covey.");
        }
    }

    /** Answers any challenge for the account with this thumbprint, and everything else with 404. */
    public static ApiResponse answer(ApiRequest request, Optional<String> thumbprint) {
        List<String> segments = request.target().segments();
        boolean asked = segments.size() == 3
                && segments.subList(0, 2).equals(PLACE)
                && TOKEN.matcher(segments.getLast()).matches();
        return thumbprint
                .filter(_ -> asked)
                .map(account -> text(200, segments.getLast() + "." + account))
                .orElseGet(() -> ApiResponse.bare(404));
    }

    private static ApiResponse text(int status, String text) {
        return ApiResponse.of(status, "text/plain", text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public synchronized void close() {
        EmbeddedHttpServer open = server;
        server = null;
        if (open != null) {
            open.close();
        }
    }
}
