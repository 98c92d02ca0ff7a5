package dev.covey.master.elastic.settings;

import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.instances.InstanceAccessInput;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.MergePatch;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.FieldChecks;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.ClientPolicy;
import dev.covey.model.elastic.CloudSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ElasticSpec.ListenerSpec;
import dev.covey.model.elastic.ElasticSpec.Rollout;
import dev.covey.model.elastic.LifecyclePolicy;
import dev.covey.model.elastic.ScalingPolicy;
import dev.covey.model.guests.CloudServerSpec;
import dev.covey.model.guests.ContainerPrivileges;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import tools.jackson.databind.node.ObjectNode;

/**
 * The user-facing settings of an elastic cluster, without secrets. An update is a merge patch (RFC 7396) of these
 * fields; a creation patches the defaults.
 *
 * @param cloud id or name of the cloud that it runs in; empty for the cluster's own workers
 * @param image id or name
 * @param flavor id or name
 * @param backendNetwork that its instances are in; empty for none, in a cloud for its usual one
 * @param keypair whose key can log in to them; of the cloud if it runs there
 * @param capabilities Linux capabilities that containers keep beyond the default
 * @param maxProcesses limit on the processes and threads of a container
 * @param command what each instance runs; empty for the image's command
 * @param zone only workers of this zone; empty for any
 * @param minSize the fewest instances
 * @param maxSize 0 for the same as {@code minSize}
 * @param scaleOutThreshold utilization, from 0 to 1, above which instances are added
 * @param scaleInThreshold utilization below which instances are removed
 * @param scaleBy cpu, or the capacity of one instance, such as requests:100 or connections:500
 * @param fixedSize a fixed instance count; 0 to autoscale
 * @param schedules minimum sizes by time, such as 'mon-fri 08:00-18:00 6 Europe/Berlin'
 * @param port that the load balancers listen on
 * @param instancePort 0 for the same as {@code port}
 * @param protocol http balances each request, tcp each connection
 * @param healthPath HTTP path for health checks; empty to only connect
 * @param tlsPort that serves TLS once the cluster has a domain
 * @param onlyTls whether plain HTTP is redirected to TLS
 * @param drainSeconds how long requests may take to finish before an instance or load balancer stops
 * @param requestTimeoutSeconds how long a client may take to send its HTTP request
 * @param maxConnectionsPerClient open connections from one address; 0 for no limit
 * @param trustedProxies addresses or ranges whose forwarded headers are kept
 * @param healthHost the Host header of health checks; empty for the cluster's first domain
 * @param healthStatus the statuses that pass a health check, such as 200-399,401
 * @param healthIntervalSeconds time between the checks of a healthy instance
 * @param healthTimeoutSeconds how long an instance may take to answer a check
 * @param stickySessions whether a cookie keeps each browser on one instance
 * @param proxyProtocol off, v1 or v2: the PROXY header that gives a tcp cluster the client's address
 * @param floatingAddress a free IPv4 address in the workers' subnet, which one load balancer holds; empty for none
 * @param dnsName a full name, or a label in Covey's or the cloud's DNS zone; empty for its name
 * @param createBastion whether its network gets an SSH bastion
 * @param bastionImage id or name; empty for that of the others
 * @param bastionPort the worker's port for the bastion; 0 for a free one
 * @param vpnRoute id or name of the route that its instances carry inbounds of; empty for none
 * @param masquerade the site that these inbounds look like
 * @param blockTorrents whether its inbounds block BitTorrent
 * @param responseTimeoutSeconds how long an instance may stay silent before or during an HTTP response
 * @param idleTimeoutSeconds how long a WebSocket or a TCP connection may stay without traffic
 * @param startupTimeoutSeconds how long an instance may take to become healthy; 0 for 120, in a cloud 600
 * @param unhealthyTimeoutSeconds how long it may then fail its checks before it is replaced; 0 for the same default
 * @param shutdownSeconds how long a drained instance has between SIGTERM and SIGKILL
 * @param releaseCommand runs once from each new version before its first instance starts; empty for none
 * @param releaseTimeoutSeconds how long the release command may take
 * @param rollout how instances are replaced after a change, unless a roll-out has settings of its own
 * @param rebalance whether instances move to stay spread over zones and workers
 */
@MergePatch
public record ElasticClusterInput(
        String cloud,
        String image,
        String flavor,
        String backendNetwork,
        String keypair,
        List<String> capabilities,
        int maxProcesses,
        List<String> command,
        String zone,
        int minSize,
        int maxSize,
        double scaleOutThreshold,
        double scaleInThreshold,
        String scaleBy,
        int fixedSize,
        List<String> schedules,
        int port,
        int instancePort,
        String protocol,
        String healthPath,
        int tlsPort,
        boolean onlyTls,
        int drainSeconds,
        int requestTimeoutSeconds,
        int maxConnectionsPerClient,
        List<String> trustedProxies,
        String healthHost,
        String healthStatus,
        int healthIntervalSeconds,
        int healthTimeoutSeconds,
        boolean stickySessions,
        String proxyProtocol,
        String floatingAddress,
        String dnsName,
        boolean createBastion,
        String bastionImage,
        int bastionPort,
        String vpnRoute,
        String masquerade,
        boolean blockTorrents,
        int responseTimeoutSeconds,
        int idleTimeoutSeconds,
        int startupTimeoutSeconds,
        int unhealthyTimeoutSeconds,
        int shutdownSeconds,
        String releaseCommand,
        int releaseTimeoutSeconds,
        RolloutInput rollout,
        boolean rebalance) {

    /**
     * The rollout settings.
     *
     * @param mode lazy keeps existing instances; rolling replaces them
     * @param maxSurge extra instances during an update
     * @param minReady seconds that a new instance must be healthy before an old one stops
     * @param canary how many are replaced before the update pauses; 0 for all
     * @param maxUnavailable how many may be missing during an update
     */
    @MergePatch
    public record RolloutInput(String mode, int maxSurge, int minReady, int canary, int maxUnavailable) {

        static RolloutInput of(Rollout rollout) {
            return new RolloutInput(
                    EnumNames.of(rollout.mode()),
                    rollout.surge(),
                    rollout.readySeconds(),
                    rollout.canary(),
                    rollout.unavailable());
        }

        Rollout spec(boolean rebalance) {
            Rollout.Mode parsed = EnumNames.parse("rollout.mode", mode, Rollout.Mode.class);
            return new Rollout(parsed, maxSurge, minReady, canary, maxUnavailable, rebalance);
        }
    }

    /** The default time between SIGTERM and SIGKILL, as in Docker. */
    static final int SHUTDOWN_SECONDS = 10;

    /** The default settings. */
    public static final ElasticClusterInput DEFAULTS = new ElasticClusterInput(
            "",
            "",
            "",
            "",
            "",
            List.of(),
            ContainerPrivileges.DEFAULT.maxProcesses(),
            List.of(),
            "",
            1,
            0,
            0.7,
            0.2,
            "cpu",
            0,
            List.of(),
            0,
            0,
            "http",
            "",
            ListenerSpec.TLS,
            false,
            60,
            ClientPolicy.DEFAULT.requestTimeoutSeconds(),
            ClientPolicy.DEFAULT.maxConnectionsPerClient(),
            ClientPolicy.DEFAULT.trustedProxies(),
            BackendPolicy.DEFAULT.healthHost(),
            BackendPolicy.DEFAULT.healthStatus(),
            BackendPolicy.DEFAULT.healthIntervalSeconds(),
            BackendPolicy.DEFAULT.healthTimeoutSeconds(),
            BackendPolicy.DEFAULT.stickySessions(),
            EnumNames.of(BackendPolicy.DEFAULT.proxyProtocol()),
            "",
            "",
            false,
            "",
            0,
            "",
            "",
            false,
            ClientPolicy.DEFAULT.responseTimeoutSeconds(),
            ClientPolicy.DEFAULT.idleTimeoutSeconds(),
            0,
            0,
            SHUTDOWN_SECONDS,
            "",
            LifecyclePolicy.ON_WORKERS.releaseTimeoutSeconds(),
            new RolloutInput("lazy", 1, 10, 0, 0),
            true);

    /** Returns the settings of an existing cluster. */
    public static ElasticClusterInput of(ElasticSpec spec) {
        InstanceSpec member = spec.member();
        return new ElasticClusterInput(
                member.setting().cloud(),
                member.image(),
                member.flavor(),
                member.setting().network(),
                member.setting().keypair(),
                member.setting().privileges().capabilities(),
                member.setting().privileges().maxProcesses(),
                spec.vpn().isPresent()
                        ? List.of()
                        : member.onWorker().map(WorkerInstanceSpec::command).orElse(List.of()),
                member.onWorker().map(container -> container.placement().zone()).orElse(""),
                spec.scale().least(),
                spec.scale().most(),
                spec.scale().growAbove(),
                spec.scale().shrinkBelow(),
                spec.scale().scaleBy(),
                spec.scale().fixed(),
                spec.scale().periods(),
                spec.listener().port().orElse(0),
                spec.listener().inside().orElse(0),
                EnumNames.of(spec.listener().protocol()),
                spec.listener().healthPath(),
                spec.listener().tlsPort(),
                spec.listener().onlyTls(),
                spec.listener().drainSeconds(),
                spec.listener().clients().requestTimeoutSeconds(),
                spec.listener().clients().maxConnectionsPerClient(),
                spec.listener().clients().trustedProxies(),
                spec.listener().backend().healthHost(),
                spec.listener().backend().healthStatus(),
                spec.listener().backend().healthIntervalSeconds(),
                spec.listener().backend().healthTimeoutSeconds(),
                spec.listener().backend().stickySessions(),
                EnumNames.of(spec.listener().backend().proxyProtocol()),
                spec.listener().floatingAddress(),
                spec.dnsName(),
                spec.bastion().isPresent(),
                spec.bastion().map(ElasticSpec.Bastion::image).orElse(""),
                spec.bastion().map(bastion -> bastion.port().orElse(0)).orElse(0),
                spec.vpn().map(ElasticSpec.Vpn::route).orElse(""),
                spec.vpn().map(ElasticSpec.Vpn::masquerade).orElse(""),
                spec.vpn().map(ElasticSpec.Vpn::blockTorrents).orElse(false),
                spec.listener().clients().responseTimeoutSeconds(),
                spec.listener().clients().idleTimeoutSeconds(),
                spec.lifecycle().startupTimeoutSeconds(),
                spec.lifecycle().unhealthyTimeoutSeconds(),
                shutdownSecondsOf(spec),
                spec.lifecycle().releaseCommand(),
                spec.lifecycle().releaseTimeoutSeconds(),
                RolloutInput.of(spec.defaultRollout()),
                spec.rollout().rebalance());
    }

    public static int shutdownSecondsOf(ElasticSpec spec) {
        return spec.member()
                .onWorker()
                .map(each -> each.options().shutdownSeconds())
                .orElse(SHUTDOWN_SECONDS);
    }

    /** Applies a merge patch. Setting the rollout mode resets the canary count. */
    public ElasticClusterInput merged(ObjectNode patch) {
        ObjectNode merged = Json.tree(this);
        patch.forEachEntry((name, value) -> {
            if (!merged.has(name)) {
                throw HttpErrors.unknownName("field", name, merged.propertyNames());
            }
            if (value instanceof ObjectNode inner && merged.get(name) instanceof ObjectNode there) {
                if (inner.has("mode")) {
                    there.put("canary", 0);
                }
                there.setAll(inner);
            } else if (!value.isNull()) {
                merged.set(name, value);
            } else {
                merged.set(name, Json.tree(DEFAULTS).get(name));
            }
        });
        return Json.readStrict(merged, ElasticClusterInput.class);
    }

    /**
     * Converts the settings to a spec.
     *
     * @param before the previous spec, whose version is kept if the instance template is unchanged
     */
    public ElasticSpec spec(Resources resources, ElasticSecrets.SealedSecrets secrets, Optional<ElasticSpec> before) {
        InstanceSpec asked = cloud.isEmpty()
                ? withShutdownTimeout(onWorkers(resources, secrets))
                : inCloud(resources, secrets, before);
        // A new template gets the present values of its secrets, also of those that were rolled back.
        InstanceSpec member = before.map(ElasticSpec::member).equals(Optional.of(asked))
                ? asked
                : SecretBindings.current(resources, asked);
        int version = before.map(b -> b.version() + (b.member().equals(member) ? 0 : 1))
                .orElse(1);
        return new ElasticSpec(
                member,
                version,
                scale(),
                new ListenerSpec(
                        usedPort(),
                        instancePort == 0 ? usedPort() : OptionalInt.of(instancePort),
                        EnumNames.parse("protocol", protocol, ListenerSpec.Protocol.class),
                        healthPath,
                        tlsPort,
                        onlyTls,
                        drainSeconds,
                        clients(),
                        backend(),
                        floatingAddress),
                rollout.spec(rebalance),
                dnsName,
                bastion(resources, member),
                vpn(resources),
                lifecycle(),
                Optional.empty());
    }

    private LifecyclePolicy lifecycle() {
        LifecyclePolicy defaults = LifecyclePolicy.defaults(!cloud.isEmpty());
        return new LifecyclePolicy(
                startupTimeoutSeconds == 0 ? defaults.startupTimeoutSeconds() : startupTimeoutSeconds,
                unhealthyTimeoutSeconds == 0 ? defaults.unhealthyTimeoutSeconds() : unhealthyTimeoutSeconds,
                releaseCommand,
                releaseTimeoutSeconds);
    }

    private ClientPolicy clients() {
        ClientPolicy clients = new ClientPolicy(
                requestTimeoutSeconds,
                maxConnectionsPerClient,
                trustedProxies,
                responseTimeoutSeconds,
                idleTimeoutSeconds);
        FieldChecks.require(
                clients.equals(ClientPolicy.DEFAULT) || (cloud.isEmpty() && vpnRoute.isEmpty()),
                cloud.isEmpty() ? "vpnRoute" : "cloud",
                "cannot be combined with a request, response or idle timeout, a connection limit per client or trusted"
                        + " proxies, which apply to load balancers on workers.");
        return clients;
    }

    private BackendPolicy backend() {
        BackendPolicy backend = new BackendPolicy(
                healthHost,
                healthStatus,
                healthIntervalSeconds,
                healthTimeoutSeconds,
                stickySessions,
                EnumNames.parse("proxyProtocol", proxyProtocol, BackendPolicy.ProxyProtocol.class));
        boolean isDefault = backend.equals(BackendPolicy.DEFAULT) && floatingAddress.isEmpty();
        FieldChecks.require(
                isDefault || (cloud.isEmpty() && vpnRoute.isEmpty()),
                cloud.isEmpty() ? "vpnRoute" : "cloud",
                "cannot be combined with a floating address, sticky sessions, the PROXY protocol or health check"
                        + " settings other than the path, which apply to load balancers on workers.");
        return backend;
    }

    private Optional<ElasticSpec.Vpn> vpn(Resources resources) {
        if (vpnRoute.isEmpty()) {
            return Optional.empty();
        }
        FieldChecks.require(scaleBy.equals("cpu"), "scaleBy", "must be cpu for a cluster that serves a VPN route.");
        FieldChecks.require(command.isEmpty(), "command", "cannot be set for a cluster that serves a VPN route.");
        OutboundPolicy.checkField("masquerade", masquerade);
        OutboundPolicy.checkField("floatingAddress", floatingAddress);
        return Optional.of(
                new ElasticSpec.Vpn(resources.find(VpnKinds.ROUTE, vpnRoute).id(), masquerade, blockTorrents));
    }

    private Optional<ElasticSpec.Bastion> bastion(Resources resources, InstanceSpec member) {
        if (!createBastion) {
            return Optional.empty();
        }
        if (member.runsInCloud()) {
            FieldChecks.require(
                    !resources
                            .require(ElasticKinds.CLOUD, member.setting().cloud())
                            .spec()
                            .publicNetwork()
                            .isEmpty(),
                    "createBastion",
                    "cannot be used in a cloud that was added without a public network.");
        }
        String image = bastionImage.isEmpty()
                ? member.image()
                : member.runsInCloud()
                        ? bastionImage
                        : ImageChecks.requireComplete(resources, bastionImage).id();
        return Optional.of(
                new ElasticSpec.Bastion(image, bastionPort == 0 ? OptionalInt.empty() : OptionalInt.of(bastionPort)));
    }

    /** VPN clusters have no load balancer, so their port is a placeholder. */
    private OptionalInt usedPort() {
        return port == 0 && !vpnRoute.isEmpty() ? OptionalInt.empty() : OptionalInt.of(port);
    }

    /** Returns the scaling settings. */
    public ScalingPolicy scale() {
        return ScalingPolicy.of(
                minSize,
                maxSize == 0 ? minSize : maxSize,
                scaleOutThreshold,
                scaleInThreshold,
                scaleBy,
                fixedSize,
                schedules);
    }

    private InstanceSpec withShutdownTimeout(WorkerInstanceSpec member) {
        return member.with(member.options().withShutdownSeconds(shutdownSeconds));
    }

    private WorkerInstanceSpec onWorkers(Resources resources, ElasticSecrets.SealedSecrets secrets) {
        return new WorkerInstanceSpec(
                ImageChecks.requireComplete(resources, image).id(),
                resources.find(GuestKinds.FLAVOR, flavor).id(),
                true,
                vpnRoute.isEmpty() ? command : ElasticWorkerSetup.COMMAND,
                secrets.environment(),
                List.of(),
                new InstanceSpec.Placement("", zone, "", ""),
                InstanceClass.REPLICA,
                new InstanceAccessInput(backendNetwork, keypair, new ContainerPrivileges(capabilities, maxProcesses))
                        .setting(resources, secrets.userData())
                        .withSecrets(secrets.bindings()));
    }

    private InstanceSpec inCloud(
            Resources resources, ElasticSecrets.SealedSecrets secrets, Optional<ElasticSpec> before) {
        Resource<CloudSpec, NoStatus> where = resources.find(ElasticKinds.CLOUD, cloud);
        FieldChecks.require(command.isEmpty(), "command", "cannot be set in a cloud. Use user data instead.");
        FieldChecks.require(
                secrets.environment().isEmpty(), "environment", "cannot be set in a cloud. Use user data instead.");
        FieldChecks.require(
                secrets.bindings().isEmpty(), "secrets", "cannot be set in a cloud. Use user data instead.");
        FieldChecks.require(zone.isEmpty(), "zone", "cannot be set in a cloud.");
        FieldChecks.require(shutdownSeconds == SHUTDOWN_SECONDS, "shutdownSeconds", "cannot be set in a cloud.");
        FieldChecks.require(capabilities.isEmpty(), "capabilities", "cannot be set in a cloud.");
        FieldChecks.require(
                maxProcesses == ContainerPrivileges.DEFAULT.maxProcesses(),
                "maxProcesses",
                "cannot be set in a cloud.");
        FieldChecks.require(
                maxSize == 0 || maxSize == minSize || !scaleBy.startsWith("requests:"),
                "scaleBy",
                "must be cpu or connections:N in a cloud, whose load balancer does not count requests.");
        FieldChecks.require(
                vpnRoute.isEmpty() || secrets.userData().isEmpty(),
                "userData",
                "cannot be set for a cloud cluster that serves a VPN route.");
        return new CloudServerSpec(
                image,
                flavor,
                new LaunchSettings(
                        where.id(),
                        backendNetwork.isEmpty() ? where.spec().network() : backendNetwork,
                        "",
                        keypair,
                        secrets.userData(),
                        ContainerPrivileges.DEFAULT,
                        CpuReportingPolicy.choose(this, secrets.userData(), before)));
    }
}
