package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiField;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for creating or updating an elastic cluster; omitted ones are not sent. */
final class ElasticOptions {

    @Option(names = "--flavor", paramLabel = "FLAVOR", description = "Flavor (CPU, memory, disk) of each instance.")
    @Nullable
    String flavor;

    @ApiField("minSize")
    @Option(names = "--min", paramLabel = "N", description = "Minimum number of instances. Defaults to 1.")
    @Nullable
    Integer least;

    @ApiField("maxSize")
    @Option(names = "--max", paramLabel = "N", description = "Maximum number of instances. Defaults to --min.")
    @Nullable
    Integer most;

    @ApiField("scaleOutThreshold")
    @Option(
            names = "--scale-out",
            paramLabel = "SHARE",
            description = "Scale out above this utilization. Defaults to 0.7.")
    @Nullable
    Double growAbove;

    @ApiField("scaleInThreshold")
    @Option(
            names = "--scale-in",
            paramLabel = "SHARE",
            description = "Scale in below this utilization. Defaults to 0.2.")
    @Nullable
    Double shrinkBelow;

    @Option(
            names = "--scale-by",
            paramLabel = "MEASURE",
            description = "Scaling metric: cpu (default), or the capacity of one instance, such as"
                    + " requests:100 (per second) or connections:500.")
    @Nullable
    String scaleBy;

    @ApiField("schedules")
    @Option(
            names = "--schedule",
            paramLabel = "PERIOD",
            description = "Scheduled minimum size, such as 'mon-fri 08:00-18:00 6 Europe/Berlin'. ''"
                    + " clears all schedules.")
    @Nullable
    List<String> schedules;

    @Option(names = "--port", paramLabel = "PORT", description = "Port that the load balancers listen on.")
    @Nullable
    Integer port;

    @Option(
            names = "--instance-port",
            paramLabel = "PORT",
            description = "Port that each instance listens on. Defaults to --port.")
    @Nullable
    Integer instancePort;

    @Option(
            names = "--protocol",
            paramLabel = "http|tcp",
            description = "Balance each request (http, the default) or each connection (tcp).")
    @Nullable
    String protocol;

    @Option(names = "--health-path", paramLabel = "PATH", description = "HTTP path for health checks, such as /health.")
    @Nullable
    String healthPath;

    @Option(
            names = "--tls-port",
            paramLabel = "PORT",
            description = "TLS port, used once the cluster has a domain. Defaults to 443.")
    @Nullable
    Integer tlsPort;

    @Option(names = "--only-tls", negatable = true, description = "Redirect plain HTTP to --tls-port.")
    @Nullable
    Boolean onlyTls;

    @ApiField("drainSeconds")
    @Option(
            names = "--drain",
            paramLabel = "SECONDS",
            description = "How long requests may take to finish before an instance or a load balancer" + " stops (60).")
    @Nullable
    Integer drainSeconds;

    @ApiField("requestTimeoutSeconds")
    @Option(
            names = "--request-timeout",
            paramLabel = "SECONDS",
            description = "How long a client may take to send its HTTP request (10).")
    @Nullable
    Integer requestTimeoutSeconds;

    @ApiField("maxConnectionsPerClient")
    @Option(
            names = "--max-client-connections",
            paramLabel = "N",
            description = "How many connections one address may keep open; 0 for no limit (500).")
    @Nullable
    Integer maxConnectionsPerClient;

    @ApiField("trustedProxies")
    @Option(
            names = "--trusted-proxy",
            paramLabel = "CIDR",
            description = "Keep X-Forwarded headers from this address or range; '' for none.")
    @Nullable
    List<String> trustedProxies;

    @Option(
            names = "--health-host",
            paramLabel = "HOST",
            description = "Host header of health checks. Defaults to the cluster's first domain.")
    @Nullable
    String healthHost;

    @Option(
            names = "--health-status",
            paramLabel = "CODES",
            description = "Statuses that pass a health check, such as 200,401. Defaults to 200-399.")
    @Nullable
    String healthStatus;

    @ApiField("healthIntervalSeconds")
    @Option(
            names = "--health-interval",
            paramLabel = "SECONDS",
            description = "Time between health checks. Defaults to 1.")
    @Nullable
    Integer healthIntervalSeconds;

    @ApiField("healthTimeoutSeconds")
    @Option(
            names = "--health-timeout",
            paramLabel = "SECONDS",
            description = "How long a health check may take. Defaults to 5.")
    @Nullable
    Integer healthTimeoutSeconds;

    @ApiField("stickySessions")
    @Option(names = "--sticky", negatable = true, description = "Keep each browser on one instance, by a cookie.")
    @Nullable
    Boolean stickySessions;

    @Option(
            names = "--proxy-protocol",
            paramLabel = "off|v1|v2",
            description = "Send a tcp cluster's instances the client's address in a PROXY header.")
    @Nullable
    String proxyProtocol;

    @Option(
            names = "--floating-address",
            paramLabel = "IP",
            description = "Free address that one load balancer holds and another takes over; '' for none.")
    @Nullable
    String floatingAddress;

    @Option(
            names = "--dns-name",
            paramLabel = "NAME",
            description = "Full DNS name, or a label in the DNS zone. Defaults to the elastic cluster's name.")
    @Nullable
    String dnsName;

    @ApiField("createBastion")
    @Option(names = "--bastion", negatable = true, description = "Create an SSH bastion for --network.")
    @Nullable
    Boolean bastion;

    @Option(
            names = "--bastion-image",
            paramLabel = "IMAGE",
            description = "Bastion image; it needs OpenSSH. Defaults to the cluster's image.")
    @Nullable
    String bastionImage;

    @Option(
            names = "--bastion-port",
            paramLabel = "PORT",
            description = "Worker port for the bastion. Defaults to a free port.")
    @Nullable
    Integer bastionPort;

    @Option(
            names = "--vpn-route",
            paramLabel = "ROUTE",
            description = "Make each instance a worker with an inbound in this route.")
    @Nullable
    String vpnRoute;

    @Option(names = "--masquerade", paramLabel = "HOST[:PORT]", description = "Site that these inbounds masquerade as.")
    @Nullable
    String masquerade;

    @Option(names = "--zone", paramLabel = "ZONE", description = "Run only on workers in this zone.")
    @Nullable
    String zone;

    @Mixin
    LaunchOptions given = new LaunchOptions();

    @ApiField("environment")
    @Option(names = "--env", paramLabel = "NAME=VALUE", description = "Environment variable for each instance.")
    @Nullable
    Map<String, String> environment;

    @Option(names = "--unset-env", paramLabel = "NAME", description = "Remove an environment variable.")
    List<String> unset = new ArrayList<>();

    @Mixin
    LifecycleOptions lifecycle = new LifecycleOptions();

    @ApiField("rollout.mode")
    @Option(
            names = "--rollout-mode",
            paramLabel = "lazy|rolling",
            description = "Whether 'cluster update' keeps running instances (lazy, the default) or replaces them.")
    @Nullable
    String defaultMode;

    @ApiField("rollout.maxSurge")
    @Option(
            names = "--surge",
            paramLabel = "N",
            description = "Extra instances allowed during an update. Defaults to 1.")
    @Nullable
    Integer surge;

    @ApiField("rollout.maxUnavailable")
    @Option(
            names = "--max-unavailable",
            paramLabel = "N",
            description = "How many may be missing during an update (0); needed with --surge 0.")
    @Nullable
    Integer maxUnavailable;

    @Option(
            names = "--rebalance",
            negatable = true,
            description = "Move instances to keep them spread over zones and workers (on).")
    @Nullable
    Boolean rebalance;

    @ApiField("rollout.minReady")
    @Option(
            names = "--min-ready",
            paramLabel = "SECONDS",
            description = "Seconds a new instance must be healthy before an old one stops. Defaults to" + " 10.")
    @Nullable
    Integer readySeconds;

    /** Builds a request body from these options and extra name-value pairs. */
    Api.UpdateClusterRequest body() {
        List<String> periods = withoutBlanks(schedules);
        List<String> proxies = withoutBlanks(trustedProxies);
        Api.UpdateClusterRequest body = new Api.UpdateClusterRequest()
                .flavor(flavor)
                .minSize(least)
                .maxSize(most)
                .scaleOutThreshold(growAbove)
                .scaleInThreshold(shrinkBelow)
                .scaleBy(scaleBy)
                .schedules(periods)
                .port(port)
                .instancePort(instancePort)
                .protocol(protocol)
                .healthPath(healthPath)
                .tlsPort(tlsPort)
                .onlyTls(onlyTls)
                .drainSeconds(drainSeconds)
                .requestTimeoutSeconds(requestTimeoutSeconds)
                .maxConnectionsPerClient(maxConnectionsPerClient)
                .trustedProxies(proxies)
                .healthHost(healthHost)
                .healthStatus(healthStatus)
                .healthIntervalSeconds(healthIntervalSeconds)
                .healthTimeoutSeconds(healthTimeoutSeconds)
                .stickySessions(stickySessions)
                .proxyProtocol(proxyProtocol)
                .floatingAddress(floatingAddress)
                .dnsName(dnsName)
                .createBastion(bastion)
                .bastionImage(bastionImage)
                .bastionPort(bastionPort)
                .vpnRoute(vpnRoute)
                .masquerade(masquerade)
                .zone(zone)
                .rebalance(rebalance)
                .environment(environment);
        unset.forEach(variable -> body.editEnvironment().putNull(variable));
        body.setAll(given.body());
        body.setAll(lifecycle.body());
        return body;
    }

    private static @Nullable List<String> withoutBlanks(@Nullable List<String> values) {
        return values == null ? null : values.stream().filter(s -> !s.isBlank()).toList();
    }

    /** Returns the rollout settings; empty if none was given. */
    Api.UpdateClusterRequest.Rollout rollout(@Nullable String mode, @Nullable Integer canary) {
        return new Api.UpdateClusterRequest.Rollout()
                .mode(mode == null ? defaultMode : mode)
                .maxSurge(surge)
                .maxUnavailable(maxUnavailable)
                .minReady(readySeconds)
                .canary(canary);
    }
}
