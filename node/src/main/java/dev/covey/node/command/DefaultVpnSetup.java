package dev.covey.node.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.model.FieldChecks;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.net.HostPort;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.preflight.PreflightChecks;
import java.util.ArrayList;
import java.util.List;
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
    private static final String DEFAULT_SITE = "www.microsoft.com";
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
     * Creates the missing resources. A site that the user has chosen is used even if it fails its check. If the default
     * site fails, as it does offline, the inbound is left out, because nobody could connect to it.
     */
    void create(NodeFile node, @Nullable String masquerade, int port) {
        List<Api.Resource> routes = list("routes");
        if (routes.isEmpty()) {
            client.post(API + "/routes", new Api.CreateRouteRequest().name(ROUTE));
        }
        if (list("inbounds").isEmpty()) {
            inbound(
                    node,
                    masquerade,
                    port,
                    routes.isEmpty() ? ROUTE : routes.getFirst().name());
        }
        if (list("users").isEmpty()) {
            client.post(API + "/users", new Api.CreateUserRequest().name(USER));
        }
    }

    private void inbound(NodeFile node, @Nullable String masquerade, int port, String route) {
        Api.CreateInboundRequest body = new Api.CreateInboundRequest()
                .name("inbound-1")
                .node(node.nodeId())
                .masquerade(masquerade == null ? DEFAULT_SITE : masquerade)
                .port(port)
                .route(route);
        try {
            client.post(API + "/inbounds", body);
        } catch (CliException exception) {
            if (masquerade == null && exception.code().startsWith("masquerade_")) {
                remarks.add("The VPN has no inbound yet: it needs a TLS 1.3 site to look like, and " + DEFAULT_SITE
                        + " is out of reach.");
                remarks.add("  Add one later:  covey inbound create inbound-1 --node %s --port %d --route %s"
                                .formatted(ShellWords.quote(node.name()), port, ShellWords.quote(route))
                        + " --masquerade HOST");
                remarks.add("  Try it offline: covey demo");
                return;
            }
            remarks.add("The masquerade site failed its check: %s The inbound is made, but"
                            .formatted(exception.getMessage())
                    + " nobody can connect until the site answers: the cluster will be"
                    + " Degraded. Choose another with 'covey inbound update inbound-1"
                    + " --masquerade HOST'.");
            client.post(API + "/inbounds?force=true", body);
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

    /** Returns 443 if it is free and the port base is the default, otherwise the base's inbound port. */
    static int port(String listen, NodePorts ports) {
        boolean usual = ports.equals(NodePorts.at(NodePorts.DEFAULT_BASE));
        return usual && PreflightChecks.free(listen, HTTPS) ? HTTPS : ports.inbound();
    }
}
