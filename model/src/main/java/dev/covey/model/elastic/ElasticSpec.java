package dev.covey.model.elastic;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.ResourceLookup;
import dev.covey.model.SealedSecret;
import dev.covey.model.Setting;
import dev.covey.model.SinceLevel;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostPort;
import dev.covey.model.net.VirtualIp;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The configuration of an elastic cluster: identical instances behind one address, scaled with their load.
 *
 * @param member the instance template. It has no ports, which are allocated per instance, and its environment is sealed
 *     for the cluster's row
 * @param version the template version, from 1; incremented whenever {@code member} or the instances' port changes
 * @param scale the scaling policy
 * @param listener the load balancer's listener
 * @param rollout how instances are updated to this version of the template
 * @param dnsName a full name, or a label in the cluster's DNS zone; empty to use the elastic cluster's name
 * @param bastion the SSH bastion for the instances' network, if any
 * @param vpn present if the instances join as VPN workers, in which case there is no load balancer
 * @param lifecycle the instances' deadlines and the release command
 * @param savedRollout the cluster's own roll-out settings, while {@code rollout} holds those of a single roll-out
 * @param rebalance whether healthy instances are replaced to restore an even spread
 * @param rollbackTo the earlier version that this one repeats, if a user has rolled back. No release command runs then
 * @param jobs whether it is a job, and when that runs
 * @param aliases further host names in its network
 * @param access what its instances may reach from their network
 * @param stopped whether it runs nothing
 */
@Copyable
public record ElasticSpec(
        InstanceSpec member,
        int version,
        ScalingPolicy scale,
        ListenerSpec listener,
        RolloutPolicy rollout,
        String dnsName,
        Optional<Bastion> bastion,
        Optional<Vpn> vpn,
        LifecyclePolicy lifecycle,
        Optional<RolloutPolicy> savedRollout,
        boolean rebalance,
        Optional<Integer> rollbackTo,
        @Setting(byDefault = "{}") JobPolicy jobs,
        @Setting(byDefault = "[]") List<String> aliases,
        @Setting(byDefault = "{}") NetworkAccess access,
        @SinceLevel(3) @Setting(byDefault = "false") boolean stopped)
        implements ElasticSpecBuilder.With {

    /**
     * The settings of the inbounds that elastic workers serve.
     *
     * @param route id of the inbounds' route
     */
    public record Vpn(String route, String masquerade, boolean blockTorrents) {
        public Vpn {
            FieldChecks.id("vpnRoute", route);
            FieldChecks.parses(() -> HostPort.parse("masquerade", masquerade, 443));
        }
    }

    /**
     * An instance with SSH, and nothing else, that is reached from outside.
     *
     * @param image id, or what the cloud calls it
     * @param port on its worker; empty for a free one. In a cloud it is 22
     * @param identity what it keeps when it moves to another worker; absent in a cloud
     */
    public record Bastion(String image, OptionalInt port, Optional<BastionIdentity> identity) {

        /** The SSH port inside the bastion. */
        public static final int SSH = 22;

        public Bastion {
            port.ifPresent(number -> FieldChecks.port("bastionPort", number));
        }
    }

    /**
     * How SSH clients know a bastion.
     *
     * @param port the one that was asked for, or else the free one that it got
     * @param hostKey a private key in PEM, sealed for the cluster's row
     */
    public record BastionIdentity(int port, SealedSecret hostKey) {}

    private static final int MAX_ALIASES = 8;

    /** The pattern of one DNS label. */
    public static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    /** Returns the label that the DNS name has in a zone; none if the name is empty or not directly below the zone. */
    public Optional<String> labelIn(String zone) {
        String suffix = "." + zone.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        String label = dnsName.endsWith(suffix) ? dnsName.substring(0, dnsName.length() - suffix.length()) : dnsName;
        return Optional.of(label).filter(each -> each.matches(LABEL));
    }

    /** Creates a spec without a custom DNS name, bastion or VPN settings. */
    public ElasticSpec(
            InstanceSpec member, int version, ScalingPolicy policy, ListenerSpec spec, RolloutPolicy rollout) {
        this(
                member,
                version,
                policy,
                spec,
                rollout,
                "",
                Optional.empty(),
                Optional.empty(),
                LifecyclePolicy.DEFAULT,
                Optional.empty(),
                true,
                Optional.empty(),
                JobPolicy.NONE,
                List.of(),
                NetworkAccess.OPEN,
                false);
    }

    public ElasticSpec {
        lifecycle = lifecycle.resolved(member.runsInCloud());
        FieldChecks.range("version", version, 1, Integer.MAX_VALUE);
        FieldChecks.that(
                dnsName.isEmpty() || (dnsName.length() <= 253 && dnsName.matches(LABEL + "(\\." + LABEL + ")*")),
                "dnsName",
                "a name in lower case, such as shop or shop.example.org",
                dnsName);
        FieldChecks.require(
                bastion.isEmpty() || !member.setting().keypair().isEmpty(),
                "keypair",
                "is required to log in to the bastion.");
        FieldChecks.require(
                bastion.isEmpty() || !member.setting().network().isEmpty(),
                "backendNetwork",
                "is required for the bastion to connect to.");
        FieldChecks.require(!member.runsInCloud() || vpn.isPresent() || listener.port() != 0, "port", "is required.");
        FieldChecks.require(
                !jobs.job() || (listener.port() == 0 && vpn.isEmpty()),
                "job",
                "cannot be combined with a port, a cloud or a VPN route.");
        aliases = List.copyOf(aliases);
        FieldChecks.maxCount("aliases", aliases.size(), MAX_ALIASES);
        for (String alias : aliases) {
            FieldChecks.that(
                    alias.matches("(?=.*[a-z])[a-z0-9][a-z0-9_.-]{0,62}")
                            && !alias.matches("localhost|.*\\.cluster\\.internal"),
                    "aliases",
                    "host names in lower case, such as db",
                    alias);
        }
        FieldChecks.require(
                access.equals(NetworkAccess.OPEN)
                        || (!member.runsInCloud()
                                && vpn.isEmpty()
                                && !member.setting().network().isEmpty()),
                access.internalOnly()
                        ? "internalOnly"
                        : access.externalNetworks().isEmpty() ? "networkGroups" : "externalNetworks",
                "needs a private network on workers.");
        FieldChecks.require(member.ports().isEmpty(), "ports", "cannot be set: ports are allocated per instance.");
        FieldChecks.require(
                lifecycle.releaseCommand().isEmpty() || (!member.runsInCloud() && vpn.isEmpty()),
                "releaseCommand",
                "cannot be set in a cloud or for a cluster that serves a VPN route.");
    }

    /** Returns the ports that its one instance publishes on its worker. */
    public List<PublishedPort> hostPorts() {
        return member.onWorker().map(each -> each.options().hostPorts()).orElse(List.of());
    }

    /** Returns what the cluster runs. */
    public WorkloadShape shape() {
        if (vpn.isPresent()) {
            return new WorkloadShape.VpnWorkers(member.runsInCloud());
        }
        if (member.runsInCloud()) {
            return new WorkloadShape.CloudServers();
        }
        boolean stateful = member.onWorker().orElseThrow().kind() != InstanceClass.REPLICA;
        if (jobs.job()) {
            return new WorkloadShape.Job(stateful);
        }
        boolean hasPort = listener.port() != 0;
        return stateful ? new WorkloadShape.StatefulService(hasPort) : new WorkloadShape.StatelessService(hasPort);
    }

    /**
     * Returns whether clients reach its one instance directly on that instance's worker, so that it sees their
     * addresses. No setting may depend on a load balancer in between.
     */
    public boolean servesDirectly() {
        return shape() instanceof WorkloadShape.Service
                && listener.port() != 0
                && listener.protocol() == ListenerSpec.Protocol.TCP
                && scale.maxSize() == 1
                && !member.setting().network().isEmpty()
                && listener.backend().proxyProtocol() == BackendPolicy.ProxyProtocol.OFF
                && listener.clients().equals(ClientPolicy.DEFAULT)
                && listener.floatingAddress().isEmpty();
    }

    /** Returns the number of instances of a new cluster. */
    public int initialSize() {
        return shape() instanceof WorkloadShape.Job ? 0 : scale.minSize();
    }

    /** Returns what the cluster's load balancers, its host ports and its bastion use on workers. */
    Stream<Claim> claims(Claim.Owner owner, boolean hasDomains, ResourceLookup others) {
        if (!(shape() instanceof WorkloadShape.Application)) {
            return Stream.empty();
        }
        SharedPorts shared = listener.sharedPorts(hasDomains);
        Stream<Claim> address = CidrBlock.tryParse(listener.floatingAddress()).stream()
                .map(floating -> owner.addresses("", floating, ClaimUse.FLOATING_ADDRESS));
        Stream<Claim> ssh = bastion.stream()
                .flatMap(each -> each.identity().map(BastionIdentity::port).stream())
                .map(port -> owner.part("the bastion of").port("", port, ClaimUse.INSTANCE));
        Stream<Claim> direct = Stream.concat(ssh, hostPortClaims(owner, others));
        if (!shape().hasWorkerBalancers()) {
            return direct;
        }
        return Stream.of(
                        LoadBalancerSpec.wantedClaims(
                                shared, owner, listener.exclusivePorts(shared, hasDomains), others),
                        address,
                        direct)
                .flatMap(claims -> claims);
    }

    /** A stateful member stays on its worker, so the next version needs its ports there. */
    private Stream<Claim> hostPortClaims(Claim.Owner owner, ResourceLookup others) {
        if (hostPorts().isEmpty()) {
            return Stream.empty();
        }
        String worker = others.list(GuestKinds.INSTANCE).stream()
                .filter(each -> each.spec().updatesInPlace()
                        && each.spec()
                                .owner()
                                .orElseThrow()
                                .cluster()
                                .equals(owner.key().id()))
                .flatMap(each -> each.status().stream())
                .map(InstanceStatus::node)
                .findFirst()
                .orElse("");
        return member.onWorker().orElseThrow().hostPortClaims(owner, worker);
    }

    /** Returns the settings that a roll-out has unless it is given its own. */
    public RolloutPolicy defaultRollout() {
        return savedRollout.orElse(rollout);
    }

    /** Returns a copy whose current roll-out has settings of its own, or the cluster's again. */
    public ElasticSpec overridingRollout(Optional<RolloutPolicy> once) {
        Optional<RolloutPolicy> saved = once.map(_ -> defaultRollout());
        return with().rollout(once.orElse(defaultRollout())).savedRollout(saved).build();
    }

    /** Returns a copy at an earlier version. A bastion that this version cannot have is dropped. */
    public ElasticSpec rolledBack(int number, InstanceSpec earlier) {
        LaunchSettings setting = earlier.setting();
        Optional<Bastion> kept = bastion.filter(
                _ -> !setting.keypair().isEmpty() && !setting.network().isEmpty());
        return with().member(earlier)
                .version(number)
                .rollout(rollout.withCanary(0))
                .bastion(kept)
                .rollbackTo(Optional.empty())
                .build();
    }

    /**
     * Where the instances are reached: the listener of the load balancers.
     *
     * @param port The port that the load balancers listen on; 0 for no load balancer, as for a background worker or a
     *     job.
     * @param instancePort The port that each instance listens on; 0 for the load balancers' port.
     * @param protocol Whether each request (http) or each connection (tcp) is balanced.
     * @param healthPath The HTTP path of health checks, such as /health; empty to only connect.
     * @param tlsPort The port that serves TLS once there is a domain with a certificate.
     * @param onlyTls Whether plain HTTP is redirected to the TLS port.
     * @param drainSeconds How long requests may take to finish before an instance or a load balancer stops.
     * @param clients what load balancers on workers accept from clients
     * @param backend how load balancers on workers check the instances and connect to them
     * @param floatingAddress A free IPv4 address in the workers' subnet that one load balancer holds, and that another
     *     takes over when it fails; empty for none.
     */
    @Copyable
    public record ListenerSpec(
            @Setting(byDefault = "0", min = 0, max = 65535, label = "PORT")
            int port,

            @Setting(byDefault = "0", min = 0, max = 65535, label = "PORT")
            int instancePort,

            @Setting(byDefault = "\"http\"", label = "http|tcp")
            Protocol protocol,

            @Setting(byDefault = "\"\"", label = "PATH") String healthPath,

            @Setting(byDefault = "443", min = 1, max = 65535, label = "PORT")
            int tlsPort,

            @Setting(byDefault = "false") boolean onlyTls,

            @Setting(byDefault = "60", min = 0, max = 3600, option = "--drain", label = "SECONDS")
            int drainSeconds,

            @FlattenedFields ClientPolicy clients,
            @FlattenedFields BackendPolicy backend,
            @Setting(byDefault = "\"\"", label = "IP") String floatingAddress)
            implements ElasticSpecListenerSpecBuilder.With {

        /** The default HTTPS port. */
        public static final int TLS = 443;

        /** The protocol to load-balance. */
        public enum Protocol {
            HTTP,
            TCP
        }

        public ListenerSpec {
            FieldChecks.range("port", port, 0, 65535);
            FieldChecks.range("instancePort", instancePort, 0, 65535);
            instancePort = instancePort == 0 || port == 0 ? port : instancePort;
            HealthCheck.checkPath(healthPath);
            FieldChecks.require(
                    healthPath.isEmpty() || protocol == Protocol.HTTP,
                    "healthPath",
                    "cannot be set with protocol tcp.");
            FieldChecks.port("tlsPort", tlsPort);
            FieldChecks.require(port != tlsPort, "tlsPort", "cannot be " + tlsPort + ", which is the plain port.");
            FieldChecks.require(!onlyTls || protocol == Protocol.HTTP, "onlyTls", "cannot be used with protocol tcp.");
            FieldChecks.range("drainSeconds", drainSeconds, 0, 3600);
            backend.checkFits(protocol == Protocol.HTTP, healthPath);
            FieldChecks.that(
                    floatingAddress.isEmpty() || VirtualIp.isAssignable(floatingAddress),
                    "floatingAddress",
                    "a free IPv4 address in the workers' subnet, such as 10.0.0.60",
                    floatingAddress);
        }

        /** Returns how long the connections of a leaving instance or load balancer may take to end. */
        public Duration drainTimeout() {
            return Duration.ofSeconds(drainSeconds);
        }

        /** Returns whether there are load balancers, and they speak HTTP. */
        public boolean servesHttp() {
            return port != 0 && protocol == Protocol.HTTP;
        }

        /** Returns the ports that a cluster with this listener shares. */
        public SharedPorts sharedPorts(boolean hasDomains) {
            boolean tls = hasDomains && tlsPort() == SharedPorts.TLS;
            boolean onHttpPort = port == SharedPorts.HTTP;
            return new SharedPorts(onHttpPort ? protocol() == Protocol.HTTP : tls, tls);
        }

        /** Returns the remaining ports of a listener, which nobody else can use. */
        public List<Integer> exclusivePorts(SharedPorts shared, boolean hasDomains) {
            return Stream.of(port, tlsPort)
                    .limit(hasDomains ? 2 : 1)
                    .filter(number -> !shared.numbers().contains(number))
                    .toList();
        }
    }

    /** Returns the definition of a cluster if the cluster is elastic. */
    public static Optional<ElasticSpec> of(ClusterSpec cluster) {
        return cluster instanceof ElasticClusterSpec elastic ? Optional.of(elastic.definition()) : Optional.empty();
    }
}
