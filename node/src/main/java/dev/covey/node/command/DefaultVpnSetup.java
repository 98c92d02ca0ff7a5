package dev.covey.node.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.net.HostPort;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.preflight.PreflightChecks;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates the first route, inbound and user for {@code covey up}. A step is skipped if its resource already exists, so
 * that the setup can be repeated after a failure.
 */
final class DefaultVpnSetup {

    /** The name of the default route. */
    static final String ROUTE = "default";

    /** The name of the first user. */
    static final String USER = "first";

    private static final String API = "/v1/clusters/self";

    /** Well-known sites that are served all over the world. None is used without passing its check. */
    private static final List<String> SITES = List.of(
            "www.amd.com",
            "www.nvidia.com",
            "www.samsung.com",
            "www.oracle.com",
            "www.mozilla.org",
            "www.python.org",
            "www.asus.com",
            "dl.google.com");

    /** No further site is tried after this time. Behind a firewall, each takes seconds to fail. */
    private static final Duration SEARCH_TIME = Duration.ofSeconds(10);

    private static final int HTTPS = 443;

    private final ApiClient client;
    private final List<String> remarks = new ArrayList<>();

    DefaultVpnSetup(ApiClient client) {
        this.client = client;
    }

    /** Returns warnings for the user. */
    List<String> remarks() {
        return remarks;
    }

    /**
     * Creates the missing resources. A site that the user has chosen is used even if it fails its check. If all default
     * sites fail, as they do offline, the inbound uses Shadowsocks 2022, which needs neither a site nor a certificate.
     *
     * @return whether this call has created an inbound that should work
     */
    boolean create(NodeFile node, @Nullable String masquerade, @Nullable Integer port) {
        List<Api.Resource> routes = list("routes");
        if (routes.isEmpty()) {
            client.post(API + "/routes", new Api.CreateRouteRequest().name(ROUTE));
        }
        // The inbound then starts with its user.
        if (list("users").isEmpty()) {
            client.post(API + "/users", new Api.CreateUserRequest().name(USER));
        }
        String route = routes.isEmpty() ? ROUTE : routes.getFirst().name();
        return list("inbounds").isEmpty() && createInbound(node, masquerade, port, route);
    }

    private boolean createInbound(NodeFile node, @Nullable String masquerade, @Nullable Integer port, String route) {
        int usual = realityPort(node.listen(), node.ports());
        Api.CreateInboundRequest body = request(node, route).port(port == null ? usual : port);
        if (masquerade != null) {
            return createWithChosenSite(body.masquerade(masquerade));
        }
        if (!createWithDefaultSite(body, node.nodeId())) {
            // Shadowsocks cannot share a port, so it leaves 443 to Reality.
            createWithoutSite(node, port == null ? node.ports().inbound() : port, route);
        }
        return true;
    }

    private static Api.CreateInboundRequest request(NodeFile node, String route) {
        return new Api.CreateInboundRequest()
                .name("inbound-1")
                .node(node.nodeId())
                .route(route);
    }

    /** The inbound is a fallback, because a route would otherwise share its users between it and Reality. */
    private void createWithoutSite(NodeFile node, int port, String route) {
        int usual = realityPort(node.listen(), node.ports());
        int later = usual == port ? NodePorts.tunnels(node.ports()) + 1 : usual;
        client.post(
                API + "/inbounds",
                request(node, route).port(port).protocol("shadowsocks").fallback(true));
        remarks.add("No masquerade site is usable, so the link uses Shadowsocks: encrypted, but easier to block."
                + " Add Reality later: covey inbound create reality --node %s --port %d --route %s --masquerade HOST"
                        .formatted(ShellWords.quote(node.name()), later, ShellWords.quote(route)));
    }

    /** Returns whether the site has passed its check. */
    private boolean createWithChosenSite(Api.CreateInboundRequest body) {
        Optional<CliException> refused = tryToCreate(body);
        refused.ifPresent(refusal -> {
            // The API ends with advice about an option that this command does not have.
            String cause = String.valueOf(refusal.getMessage()).replaceFirst(" Choose another site.*", "");
            remarks.add("The masquerade site failed its check: %s The inbound is made, but".formatted(cause)
                    + " nobody can connect until the site works: the cluster will be"
                    + " Degraded. Choose another with 'covey inbound update inbound-1" + " --masquerade HOST'.");
            client.post(API + "/inbounds?force=true", body);
        });
        return refused.isEmpty();
    }

    /** The node's random id decides where the search starts, so that clusters look like different sites. */
    private boolean createWithDefaultSite(Api.CreateInboundRequest body, String nodeId) {
        List<String> sites = new ArrayList<>(SITES);
        Collections.rotate(sites, nodeId.hashCode());
        Clock clock = Clock.system();
        long start = clock.nanos();
        return sites.stream()
                .takeWhile(_ -> clock.since(start).compareTo(SEARCH_TIME) < 0)
                .anyMatch(site -> tryToCreate(body.masquerade(site)).isEmpty());
    }

    /** Returns the refusal if the site fails its check, and throws any other. */
    private Optional<CliException> tryToCreate(Api.CreateInboundRequest body) {
        try {
            client.post(API + "/inbounds", body);
            return Optional.empty();
        } catch (CliException refusal) {
            if (!refusal.code().startsWith("masquerade_")) {
                throw refusal;
            }
            return Optional.of(refusal);
        }
    }

    private List<Api.Resource> list(String what) {
        return Api.ResourceList.of(client.get(API + "/" + what)).items();
    }

    /** Validates the inbound options before anything is created. */
    static void check(@Nullable String masquerade, @Nullable Integer port) {
        if (masquerade != null) {
            HostPort.parse("--masquerade", masquerade, HTTPS);
        }
        if (port != null) {
            FieldChecks.port("--inbound-port", port);
        }
    }

    /**
     * Checks the inbound's port before anything is created. Without a chosen site the inbound may use Shadowsocks,
     * which also listens on UDP.
     *
     * @throws ProblemException if this process cannot open the port
     */
    static void checkPortIsFree(NodePlan plan, @Nullable String masquerade, @Nullable Integer chosen) {
        int usual = masquerade == null ? plan.ports().inbound() : realityPort(plan.listen(), plan.ports());
        int port = chosen == null ? usual : chosen;
        if (!PreflightChecks.free(plan.listen(), port)) {
            throw portInUse(port, "it is in use, or it needs root");
        }
        if (masquerade == null && !PreflightChecks.freeForUdp(plan.listen(), port)) {
            throw portInUse(port, "it is in use for UDP");
        }
    }

    private static ProblemException portInUse(int port, String cause) {
        return new ProblemException(new Problem.Conflict(
                "port_in_use",
                "Cannot open port %d for the inbound: %s. Choose another with --inbound-port.".formatted(port, cause)));
    }

    /** Returns 443 if it is free and the port base is the default, otherwise the base's inbound port. */
    private static int realityPort(String listen, NodePorts ports) {
        boolean usual = ports.equals(NodePorts.at(NodePorts.DEFAULT_BASE));
        return usual && PreflightChecks.free(listen, HTTPS) ? HTTPS : ports.inbound();
    }
}
