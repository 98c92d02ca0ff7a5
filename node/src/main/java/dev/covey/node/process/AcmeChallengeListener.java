package dev.covey.node.process;

import dev.covey.master.cluster.certificates.AcmeAccount;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.master.platform.server.ListenerPolicy;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.node.preflight.PreflightChecks;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves ACME HTTP-01 challenges on port 80 (RFC 8555, 8.3). It is open as long as the cluster's certificate comes from
 * one, and has nothing else. Safe from any thread.
 */
final class AcmeChallengeListener implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AcmeChallengeListener.class);
    static final int HTTP = 80;
    private static final List<String> PLACE = List.of(".well-known", "acme-challenge");
    private static final Pattern TOKEN = Pattern.compile("[\\w-]{1,256}");

    /** ACME services validate from several locations at once. */
    static final HttpLimits BOUNDS =
            new HttpLimits(64, 8 * 1024, 8, Duration.ofSeconds(10), Duration.ofSeconds(10), Duration.ofSeconds(10));

    private final NodeContext context;
    private final StoreReader reader;
    private @Nullable EmbeddedHttpServer server;
    private boolean failing;

    AcmeChallengeListener(NodeContext context, StoreReader reader) {
        this.context = context;
        this.reader = reader;
    }

    /** Opens or closes the port to match the cluster's ACME settings. */
    synchronized void reconcile() {
        boolean wanted = reader.local().list(Type.OWN_CLUSTER).stream()
                .map(Resource::spec)
                .anyMatch(cluster -> cluster.acme().isPresent());
        if (!wanted) {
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
                    request -> answer(request, thumbprint()),
                    context.clock(),
                    context.tasks());
            failing = false;
        } else if (!failing) {
            failing = true;
            LOG.error("Cannot open port 80 for the ACME challenge: it is in use or this user may not open it. Stop"
                    + " the program that uses it.");
        }
    }

    /** Answers any challenge for the account with this thumbprint, and everything else with 404. */
    static ApiResponse answer(ApiRequest request, Optional<String> thumbprint) {
        List<String> segments = request.target().segments();
        boolean asked = segments.size() == 3
                && segments.subList(0, 2).equals(PLACE)
                && TOKEN.matcher(segments.getLast()).matches();
        return thumbprint
                .filter(_ -> asked)
                .map(account -> text(200, segments.getLast() + "." + account))
                .orElseGet(() -> ApiResponse.bare(404));
    }

    private Optional<String> thumbprint() {
        return AcmeAccount.of(reader.local().view()).map(AcmeAccount::thumbprint);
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
