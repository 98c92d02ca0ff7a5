package dev.covey.master.api.system;

import dev.covey.model.HostPort;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reader;
import dev.covey.master.api.shape.Live;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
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
    private static final String TEXT = "text/plain; charset=utf-8";

    private final Reader reader;
    private final Live live;
    private final Gauges gauges;
    private final PackageSource packages;
    private final Supplier<HostPort> here;

    /**
     * Creates the endpoints.
     *
     * @param here this master's public HTTPS address
     */
    public SystemEndpoints(
            Reader reader,
            Live live,
            Gauges gauges,
            PackageSource packages,
            Supplier<HostPort> here) {
        this.reader = reader;
        this.live = live;
        this.gauges = gauges;
        this.packages = packages;
        this.here = here;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        "/healthz",
                        Access.PUBLIC,
                        Doc.reads(TAG, "Reports whether this process is alive.", HealthView.class),
                        call -> Response.json(new HealthView("ok"))),
                Endpoint.reads(
                        "/readyz",
                        Access.PUBLIC,
                        Doc.reads(
                                TAG,
                                "Reports whether this master is ready to serve requests.",
                                ReadinessView.class),
                        this::ready),
                Endpoint.reads(
                        "/metrics",
                        Access.NEARBY,
                        Doc.reads(TAG, "Returns metrics in Prometheus format.", TEXT),
                        call ->
                                Response.of(
                                        200,
                                        Gauges.TYPE,
                                        gauges.text().getBytes(StandardCharsets.UTF_8))),
                Endpoint.reads(
                        "/install.sh",
                        Access.PUBLIC,
                        Doc.reads(
                                TAG,
                                "Returns the script that installs Covey on a new server.",
                                TEXT),
                        this::script),
                archive("amd64"),
                archive("arm64"));
    }

    private Endpoint archive(String architecture) {
        return Endpoint.reads(
                PACKAGES + "/covey-linux-" + architecture + ".tar.gz",
                Access.PUBLIC,
                Doc.reads(TAG, "Downloads the Covey package.", "application/gzip"),
                call -> send(packages.archive(architecture)));
    }

    /** 200 on a master that can read and forward writes; with {@code active} on the active one. */
    private Response ready(Call call) {
        LeadershipState state = live.leadership().leadershipState();
        QuorumView view = live.quorum().view();
        boolean quorum = reader.fresh().isPresent();
        boolean ready =
                call.request().target().flag("active") ? quorum && state.isActive() : quorum;
        var body =
                new ReadinessView(
                        state.isActive() ? "active" : "standby",
                        view.leader().orElse(""),
                        quorum,
                        state.role().name().toLowerCase(Locale.ROOT));
        return Response.json(ready ? 200 : 503, body);
    }

    private Response script(Call call) {
        String script = packages.installScript("https://" + here.get() + PACKAGES);
        return Response.of(200, TEXT, script.getBytes(StandardCharsets.UTF_8));
    }

    private static Response send(PackageSource.Archive archive) {
        try {
            long size = Files.size(archive.file());
            return Response.stream("application/gzip", out -> copy(archive, out))
                    .with("Content-Length", String.valueOf(size))
                    .with("ETag", "\"" + archive.sha256() + "\"");
        } catch (IOException e) {
            throw new ProblemException(
                    new Problem.Failed(
                            "package_missing",
                            "Expected the Covey package, but it cannot be read. Check this master's"
                                    + " disk."));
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
