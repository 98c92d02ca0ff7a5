package dev.covey.model.elastic;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceLookup;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostPort;
import dev.covey.model.net.VirtualIp;
import dev.covey.model.vpn.InboundSettings;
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
 * @param version the template version, from 1; incremented whenever {@code member} changes
 * @param scale the scaling policy
 * @param listener the load balancer's listener
 * @param rollout how instances are updated to this version of the template
 * @param dnsName a full name, or a label in the cluster's DNS zone; empty to use the elastic cluster's name
 * @param bastion the SSH bastion for the instances' network, if any
 * @param vpn present if the instances join as VPN workers, in which case there is no load balancer
 * @param lifecycle the instances' deadlines and the release command
 * @param savedRollout the cluster's own roll-out settings, while {@code rollout} holds those of a single roll-out
 */
@Copyable
public record ElasticSpec(
        InstanceSpec member,
        int version,
        ScalingPolicy scale,
        ListenerSpec listener,
        Rollout rollout,
        String dnsName,
        Optional<Bastion> bastion,
        Optional<Vpn> vpn,
        LifecyclePolicy lifecycle,
        Optional<Rollout> savedRollout)
        implements ElasticSpecBuilder.With {

    /**
     * The settings of the inbounds that elastic workers serve. The names are those of {@link InboundSettings}.
     *
     * @param route id of the inbounds' route
     */
    public record Vpn(String route, String masquerade, boolean blockTorrents) {
        public Vpn {
            FieldChecks.id("vpnRoute", route);
            HostPort.parse("masquerade", masquerade, 443);
        }
    }

    /**
     * An instance with SSH, and nothing else, that is reached from outside.
     *
     * @param image id, or what the cloud calls it
     * @param port on its worker; empty for a free one. In a cloud it is 22
     */
    public record Bastion(String image, OptionalInt port) {

        /** The SSH port inside the bastion. */
        public static final int SSH = 22;

        public Bastion {
            port.ifPresent(number -> FieldChecks.port("bastionPort", number));
        }
    }

    /** The pattern of one DNS label. */
    public static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    /** Returns the label that the DNS name has in a zone; none if the name is empty or not directly below the zone. */
    public Optional<String> labelIn(String zone) {
        String suffix = "." + zone.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        String label = dnsName.endsWith(suffix) ? dnsName.substring(0, dnsName.length() - suffix.length()) : dnsName;
        return Optional.of(label).filter(each -> each.matches(LABEL));
    }

    /** Creates a spec without a custom DNS name, bastion or VPN settings. */
    public ElasticSpec(InstanceSpec member, int version, ScalingPolicy policy, ListenerSpec spec, Rollout rollout) {
        this(
                member,
                version,
                policy,
                spec,
                rollout,
                "",
                Optional.empty(),
                Optional.empty(),
                LifecyclePolicy.defaults(member.runsInCloud()),
                Optional.empty());
    }

    public ElasticSpec {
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
        // VPN workers have no load balancer, so only they can omit its ports.
        FieldChecks.require(
                vpn.isPresent()
                        || (listener.port().isPresent() && listener.inside().isPresent()),
                "port",
                "is required.");
        FieldChecks.require(member.ports().isEmpty(), "ports", "cannot be set: ports are allocated per instance.");
        FieldChecks.require(
                lifecycle.releaseCommand().isEmpty() || (!member.runsInCloud() && vpn.isEmpty()),
                "releaseCommand",
                "cannot be set in a cloud or for a cluster that serves a VPN route.");
    }

    /** Returns whether the instances are cloud servers rather than containers on workers. */
    public boolean runsInCloud() {
        return member.runsInCloud();
    }

    /** Returns whether load balancers on workers route traffic to the instances. */
    public boolean usesWorkerBalancers() {
        return !runsInCloud() && vpn.isEmpty();
    }

    /** Returns what the cluster's load balancers and its bastion use on workers. */
    Stream<Claim> claims(Claim.Owner owner, boolean hasDomains, ResourceLookup others) {
        if (!usesWorkerBalancers()) {
            return Stream.empty();
        }
        SharedPorts shared = listener.sharedPorts(hasDomains);
        Stream<Claim> address = CidrBlock.tryParse(listener.floatingAddress()).stream()
                .map(floating -> owner.addresses("", floating, ClaimUse.FLOATING_ADDRESS));
        Stream<Claim> ssh = bastion.stream()
                .flatMap(each -> each.port().stream().boxed())
                .map(port -> owner.part("the bastion of").port("", port, ClaimUse.INSTANCE));
        return Stream.of(
                        LoadBalancerSpec.wantedClaims(
                                shared, owner, listener.exclusivePorts(shared, hasDomains), others),
                        address,
                        ssh)
                .flatMap(claims -> claims);
    }

    /** Returns the settings that a roll-out has unless it is given its own. */
    public Rollout defaultRollout() {
        return savedRollout.orElse(rollout);
    }

    /** Returns a copy whose current roll-out has settings of its own, or the cluster's again. */
    public ElasticSpec overridingRollout(Optional<Rollout> once) {
        Optional<Rollout> saved = once.map(_ -> defaultRollout());
        return with().rollout(once.orElse(defaultRollout())).savedRollout(saved).build();
    }

    /** Returns a copy at an earlier version. A bastion that this version cannot have is dropped. */
    public ElasticSpec rolledBack(int number, InstanceSpec earlier) {
        LaunchSettings setting = earlier.setting();
        Optional<Bastion> kept = bastion.filter(
                _ -> !setting.keypair().isEmpty() && !setting.network().isEmpty());
        return with().member(earlier)
                .version(number)
                .rollout(rollout.withoutCanary())
                .bastion(kept)
                .build();
    }

    /**
     * Where the instances are reached, on some of the workers.
     *
     * @param port on those workers
     * @param inside the port on which each instance serves
     * @param healthPath what a healthy instance answers with a 2xx or 3xx; empty if it is enough that it takes
     *     connections. Only for HTTP
     * @param tlsPort where the same is served by TLS, once there is a domain with a certificate
     * @param onlyTls whether {@code port} then sends everybody on to {@code tlsPort}. Only for HTTP
     * @param drainSeconds how long connections of a leaving instance or load balancer may take to end
     * @param clients what load balancers on workers accept from clients
     * @param backend how load balancers on workers check the instances and connect to them
     * @param floatingAddress an IPv4 address that one of those workers holds; empty for none
     */
    public record ListenerSpec(
            OptionalInt port,
            OptionalInt inside,
            Protocol protocol,
            String healthPath,
            int tlsPort,
            boolean onlyTls,
            int drainSeconds,
            ClientPolicy clients,
            BackendPolicy backend,
            String floatingAddress) {

        /** The default HTTPS port. */
        public static final int TLS = 443;

        /** The protocol to load-balance. */
        public enum Protocol {
            HTTP,
            TCP
        }

        public ListenerSpec {
            port.ifPresent(number -> FieldChecks.port("port", number));
            inside.ifPresent(number -> FieldChecks.port("instancePort", number));
            FieldChecks.that(
                    healthPath.isEmpty() || healthPath.matches("/[!-~&&[^\"'\\\\#]]{0,254}"),
                    "healthPath",
                    "a path such as /health",
                    healthPath);
            FieldChecks.require(
                    healthPath.isEmpty() || protocol == Protocol.HTTP,
                    "healthPath",
                    "cannot be set with protocol tcp.");
            FieldChecks.port("tlsPort", tlsPort);
            FieldChecks.require(
                    !port.equals(OptionalInt.of(tlsPort)),
                    "tlsPort",
                    "cannot be " + tlsPort + ", which is the cluster's plain port.");
            FieldChecks.require(!onlyTls || protocol == Protocol.HTTP, "onlyTls", "cannot be used with protocol tcp.");
            FieldChecks.range("drainSeconds", drainSeconds, 0, 3600);
            backend.checkFits(protocol == Protocol.HTTP, healthPath);
            FieldChecks.that(
                    floatingAddress.isEmpty() || VirtualIp.isAssignable(floatingAddress),
                    "floatingAddress",
                    "a free IPv4 address in the workers' subnet, such as 10.0.0.60",
                    floatingAddress);
        }

        /** Returns a copy with another backend policy. */
        public ListenerSpec withBackend(BackendPolicy other) {
            return new ListenerSpec(
                    port,
                    inside,
                    protocol,
                    healthPath,
                    tlsPort,
                    onlyTls,
                    drainSeconds,
                    clients,
                    other,
                    floatingAddress);
        }

        /** Returns the ports that a cluster with this listener shares. */
        public SharedPorts sharedPorts(boolean hasDomains) {
            boolean tls = hasDomains && tlsPort() == SharedPorts.TLS;
            boolean onHttpPort = port().orElse(0) == SharedPorts.HTTP;
            return new SharedPorts(onHttpPort ? protocol() == Protocol.HTTP : tls, tls);
        }

        /** Returns the remaining ports of a listener, which nobody else can use. */
        public List<Integer> exclusivePorts(SharedPorts shared, boolean hasDomains) {
            return Stream.of(port().orElseThrow(), tlsPort())
                    .limit(hasDomains ? 2 : 1)
                    .filter(number -> !shared.numbers().contains(number))
                    .toList();
        }
    }

    /**
     * How instances come by another image, flavor, command or environment.
     *
     * @param surge how many there may be beside those wanted meanwhile
     * @param readySeconds how long a new one must have answered before an old one goes
     * @param canary how many are new at first, while the others wait to be replaced; 0 for all
     * @param unavailable how many fewer than wanted may serve during a rolling update
     * @param rebalance whether healthy instances are replaced to restore an even spread
     */
    public record Rollout(Mode mode, int surge, int readySeconds, int canary, int unavailable, boolean rebalance) {

        /** Creates settings that keep full capacity and rebalance. */
        public Rollout(Mode mode, int surge, int readySeconds, int canary) {
            this(mode, surge, readySeconds, canary, 0, true);
        }

        /** When existing instances are replaced. */
        public enum Mode {
            /** Never: only newly created instances use the new template. */
            LAZY,
            /** Immediately, one after another. */
            ROLLING
        }

        /** Returns a copy without a canary phase. */
        public Rollout withoutCanary() {
            return new Rollout(mode, surge, readySeconds, 0, unavailable, rebalance);
        }

        /** Returns a copy that replaces no instance for being outdated. */
        public Rollout paused() {
            return new Rollout(Mode.LAZY, surge, readySeconds, 0, unavailable, rebalance);
        }

        /** Returns a copy that replaces instances at once. */
        public Rollout asRolling() {
            return new Rollout(Mode.ROLLING, surge, readySeconds, canary, unavailable, rebalance);
        }

        /** A policy that never replaces running instances. */
        public static final Rollout LAZY = new Rollout(Mode.LAZY, 1, 10, 0);

        public Rollout {
            FieldChecks.range("rollout.maxSurge", surge, 0, ScalingPolicy.MAX_MEMBERS);
            FieldChecks.range("rollout.maxUnavailable", unavailable, 0, ScalingPolicy.MAX_MEMBERS);
            FieldChecks.require(
                    surge > 0 || unavailable > 0,
                    "rollout.maxUnavailable",
                    "must be at least 1 when the maximum surge is 0.");
            FieldChecks.range("rollout.minReady", readySeconds, 0, 3600);
            FieldChecks.range("rollout.canary", canary, 0, ScalingPolicy.MAX_MEMBERS);
            FieldChecks.require(
                    canary == 0 || mode == Mode.ROLLING,
                    "rollout.canary",
                    "must be 0 with mode lazy, which replaces no instances.");
        }
    }

    /** Returns the definition of a cluster if the cluster is elastic. */
    public static Optional<ElasticSpec> of(ClusterSpec cluster) {
        return cluster instanceof ElasticClusterSpec elastic ? Optional.of(elastic.definition()) : Optional.empty();
    }
}
