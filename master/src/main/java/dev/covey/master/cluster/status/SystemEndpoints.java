package dev.covey.master.cluster.status;

import dev.covey.master.cluster.monitoring.MasterMetricsExporter;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.metrics.MetricsPage;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.model.net.HostPort;
import dev.covey.pki.join.AccessTicket;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.store.LeadershipState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** HTTP endpoints for health checks, Prometheus metrics and installing Covey on new servers. */
public final class SystemEndpoints {

    private static final String TAG = "system";
    private static final String PACKAGES = "/package";
    private static final QueryParameter ACTIVE =
            QueryParameter.flag("active", "Answers 200 only on the active master.");

    private static final QueryParameter TICKET = QueryParameter.text(
            AccessTicket.PARAMETER, "From the command of 'covey join-info'. Needed outside the console's networks.");

    private static final String TEXT = "text/plain; charset=utf-8";

    private final StoreReader reader;
    private final LiveState live;
    private final MasterMetricsExporter exporter;
    private final PackageSource packages;
    private final Supplier<List<HostPort>> here;

    /**
     * Creates the endpoints.
     *
     * @param here this master's HTTPS addresses, the public one first
     */
    public SystemEndpoints(
            StoreReader reader,
            LiveState live,
            MasterMetricsExporter exporter,
            PackageSource packages,
            Supplier<List<HostPort>> here) {
        this.reader = reader;
        this.live = live;
        this.exporter = exporter;
        this.packages = packages;
        this.here = here;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        "/healthz",
                        AccessLevel.PUBLIC,
                        EndpointDoc.reads(TAG, "Reports whether this process is alive.", HealthView.class),
                        call -> ApiResponse.json(new HealthView("ok"))),
                ApiEndpoint.reads(
                        "/readyz",
                        AccessLevel.PUBLIC,
                        EndpointDoc.reads(
                                        TAG,
                                        "Reports whether this master is ready to serve requests.",
                                        ReadinessView.class)
                                .with(ACTIVE),
                        this::ready),
                ApiEndpoint.reads(
                        "/metrics",
                        AccessLevel.VIEWER,
                        EndpointDoc.reads(TokenScope.METRICS, "Returns metrics in Prometheus format.", TEXT),
                        call -> ApiResponse.of(200, MetricsPage.CONTENT_TYPE, exporter.scrape())),
                ApiEndpoint.reads(
                        "/install.sh",
                        AccessLevel.PUBLIC,
                        EndpointDoc.reads(TAG, "Returns the script that installs Covey on a new server.", TEXT)
                                .with(TICKET),
                        this::script),
                archive("amd64"),
                archive("arm64"));
    }

    private ApiEndpoint archive(String architecture) {
        return ApiEndpoint.reads(
                PACKAGES + "/covey-linux-" + architecture + ".tar.gz",
                AccessLevel.PUBLIC,
                EndpointDoc.reads(TAG, "Downloads the Covey package.", "application/gzip")
                        .with(TICKET),
                call -> send(packages.archive(architecture)));
    }

    /** 200 on a master that can read and forward writes; with {@code active} on the active one. */
    private ApiResponse ready(ApiCall call) {
        LeadershipState state = live.leadership().leadershipState();
        QuorumView view = live.quorum().view();
        boolean quorum = reader.fresh().isPresent();
        boolean ready = ACTIVE.isSet(call) ? quorum && state.isActive() : quorum;
        var body = new ReadinessView(
                state.isActive() ? "active" : "standby",
                view.leader().orElse(""),
                quorum,
                state.role().name().toLowerCase(Locale.ROOT));
        return ApiResponse.json(ready ? 200 : 503, body);
    }

    private ApiResponse script(ApiCall call) {
        // The caller may reach only the address that it used. The header itself is never echoed.
        List<HostPort> addresses = here.get();
        String asked = call.request().header("Host").orElse("");
        HostPort reached = addresses.stream()
                .filter(address -> address.toString().equals(asked))
                .findFirst()
                .orElse(addresses.getFirst());
        String query = TICKET.of(call)
                .filter(ticket -> ticket.matches("[0-9a-f]{1,64}"))
                .map(AccessTicket::query)
                .orElse("");
        String script = packages.installScript("https://" + reached + PACKAGES + query);
        return ApiResponse.of(200, TEXT, script.getBytes(StandardCharsets.UTF_8));
    }

    private static ApiResponse send(PackageSource.Archive archive) {
        try {
            long size = Files.size(archive.file());
            return ApiResponse.stream("application/gzip", out -> copy(archive, out))
                    .with("Content-Length", String.valueOf(size))
                    .with("ETag", "\"" + archive.sha256() + "\"");
        } catch (IOException e) {
            throw new ProblemException(
                    new Problem.Failed("package_missing", "Cannot read the Covey package. Check this master's disk."));
        }
    }

    private static void copy(PackageSource.Archive archive, OutputStream out) throws IOException {
        Files.copy(archive.file(), out);
    }

    /** The response of a live process. */
    record HealthView(String status) {}

    /** Whether this master can serve; its role is active or standby. */
    record ReadinessView(String role, String active, boolean quorum, String member) {}
}
