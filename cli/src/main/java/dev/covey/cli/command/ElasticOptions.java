package dev.covey.cli.command;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** What an elastic cluster is made of; what is not given stays, or has its default. */
final class ElasticOptions {

    @Option(names = "--flavor", paramLabel = "FLAVOR", description = "What each instance gets.")
    @Nullable String flavor;

    @Option(names = "--min", paramLabel = "N", description = "At least so many instances (1).")
    @Nullable Integer least;

    @Option(names = "--max", paramLabel = "N", description = "At most so many (the same).")
    @Nullable Integer most;

    @Option(
            names = "--scale-out",
            paramLabel = "SHARE",
            description = "More instances above this share of their processors (0.7).")
    @Nullable Double growAbove;

    @Option(
            names = "--scale-in",
            paramLabel = "SHARE",
            description = "Fewer below this share (0.2).")
    @Nullable Double shrinkBelow;

    @Option(
            names = "--scale-by",
            paramLabel = "MEASURE",
            description =
                    "What makes them busy: cpu (default), requests:100 a second, or"
                            + " connections:500, if that is all that one can do.")
    @Nullable String scaleBy;

    @Option(
            names = "--schedule",
            paramLabel = "PERIOD",
            description =
                    "More at some times, such as 'mon-fri 08:00-18:00 6 Europe/Berlin'; '' for at"
                            + " none.")
    @Nullable List<String> schedules;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Where workers lead connections to them.")
    @Nullable Integer port;

    @Option(
            names = "--instance-port",
            paramLabel = "PORT",
            description = "Where each of them serves (the same).")
    @Nullable Integer instancePort;

    @Option(
            names = "--protocol",
            paramLabel = "http|tcp",
            description = "With http, each request is led by itself (default).")
    @Nullable String protocol;

    @Option(
            names = "--health-path",
            paramLabel = "PATH",
            description = "What a healthy one answers, such as /health.")
    @Nullable String healthPath;

    @Option(
            names = "--tls-port",
            paramLabel = "PORT",
            description = "Where workers serve the same by TLS, once there is a domain (443).")
    @Nullable Integer tlsPort;

    @Option(
            names = "--only-tls",
            negatable = true,
            description = "Send who comes without TLS to --tls-port.")
    @Nullable Boolean onlyTls;

    @Option(
            names = "--drain",
            paramLabel = "SECONDS",
            description =
                    "How long requests may take to finish before an instance or a load balancer"
                            + " stops (60).")
    @Nullable Integer drainSeconds;

    @Option(
            names = "--request-timeout",
            paramLabel = "SECONDS",
            description = "How long a client may take to send its HTTP request (10).")
    @Nullable Integer requestTimeoutSeconds;

    @Option(
            names = "--max-client-connections",
            paramLabel = "N",
            description = "How many connections one address may keep open; 0 for no limit (500).")
    @Nullable Integer maxConnectionsPerClient;

    @Option(
            names = "--trusted-proxy",
            paramLabel = "CIDR",
            description = "Keep X-Forwarded headers from this address or range; '' for none.")
    @Nullable List<String> trustedProxies;

    @Option(
            names = "--dns-name",
            paramLabel = "LABEL",
            description = "What it is called in the cluster's DNS zone (its name).")
    @Nullable String dnsName;

    @Option(
            names = "--bastion",
            negatable = true,
            description = "Make an instance with SSH that leads into --network.")
    @Nullable Boolean bastion;

    @Option(
            names = "--bastion-image",
            paramLabel = "IMAGE",
            description = "What that is made of; it has OpenSSH (as the others).")
    @Nullable String bastionImage;

    @Option(
            names = "--bastion-port",
            paramLabel = "PORT",
            description = "Where its worker leads to it (a free one).")
    @Nullable Integer bastionPort;

    @Option(
            names = "--vpn-route",
            paramLabel = "ROUTE",
            description = "Each is a worker of this cluster that carries an inbound in this route.")
    @Nullable String vpnRoute;

    @Option(
            names = "--masquerade",
            paramLabel = "HOST[:PORT]",
            description = "The site whose face these inbounds wear.")
    @Nullable String masquerade;

    @Option(names = "--zone", paramLabel = "ZONE", description = "Only on workers of this zone.")
    @Nullable String zone;

    @Mixin GivenOptions given = new GivenOptions();

    @Option(
            names = "--env",
            paramLabel = "NAME=VALUE",
            description = "A variable of their environment.")
    @Nullable Map<String, String> environment;

    @Option(
            names = "--surge",
            paramLabel = "N",
            description = "How many there may be beside the others while they are replaced (1).")
    @Nullable Integer surge;

    @Option(
            names = "--max-unavailable",
            paramLabel = "N",
            description = "How many may be missing during an update (0); needed with --surge 0.")
    @Nullable Integer maxUnavailable;

    @Option(
            names = "--rebalance",
            negatable = true,
            description = "Move instances to keep them spread over zones and workers (on).")
    @Nullable Boolean rebalance;

    @Option(
            names = "--min-ready",
            paramLabel = "SECONDS",
            description = "How long a new one must have answered before an old one goes (10).")
    @Nullable Integer readySeconds;

    /** The fields of the API, and some more. */
    ObjectNode body(@Nullable Object... more) {
        List<String> periods = withoutBlanks(schedules);
        List<String> proxies = withoutBlanks(trustedProxies);
        ObjectNode body = Api.body(more);
        body.setAll(
                Api.body(
                        "flavor", flavor,
                        "minSize", least,
                        "maxSize", most,
                        "scaleOutThreshold", growAbove,
                        "scaleInThreshold", shrinkBelow,
                        "scaleBy", scaleBy,
                        "schedules", periods,
                        "port", port,
                        "instancePort", instancePort,
                        "protocol", protocol,
                        "healthPath", healthPath,
                        "tlsPort", tlsPort,
                        "onlyTls", onlyTls,
                        "drainSeconds", drainSeconds,
                        "requestTimeoutSeconds", requestTimeoutSeconds,
                        "maxConnectionsPerClient", maxConnectionsPerClient,
                        "trustedProxies", proxies,
                        "dnsName", dnsName,
                        "createBastion", bastion,
                        "bastionImage", bastionImage,
                        "bastionPort", bastionPort,
                        "vpnRoute", vpnRoute,
                        "masquerade", masquerade,
                        "zone", zone,
                        "rebalance", rebalance,
                        "environment", environment));
        body.setAll(given.body());
        return body;
    }

    private static @Nullable List<String> withoutBlanks(@Nullable List<String> values) {
        return values == null ? null : values.stream().filter(s -> !s.isBlank()).toList();
    }

    /** How instances are replaced; nothing if nothing was said. */
    ObjectNode rollout(@Nullable String mode, @Nullable Integer canary) {
        return Api.body(
                "mode", mode,
                "maxSurge", surge,
                "maxUnavailable", maxUnavailable,
                "minReady", readySeconds,
                "canary", canary);
    }
}
