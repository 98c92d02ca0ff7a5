package dev.covey.model;

import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Instances of one kind behind one address, as many as their load needs.
 *
 * @param member what each of them is made of; without ports, which each gets of its own. Its
 *     environment is sealed for the cluster's row
 * @param version raised by one whenever {@code member} changes, from 1; instances know theirs
 * @param scale how many there are
 * @param entrance where they are reached
 * @param rollout how they come by another image
 * @param dnsName the label that leads to them in the zone that the cluster has; empty for its name
 * @param bastion by which people reach their network, if there is one
 * @param vpn what they serve if each is a worker of this cluster; nobody leads to them then
 */
public record ElasticSpec(
        InstanceSpec member,
        int version,
        Scale scale,
        Entrance entrance,
        Rollout rollout,
        String dnsName,
        Optional<Bastion> bastion,
        Optional<Vpn> vpn) {

    /**
     * What the inbounds are like that its instances carry.
     *
     * @param route id of the one that they are in
     * @param masquerade see {@link InboundSpec}
     */
    public record Vpn(String route, String masquerade, boolean blockTorrents) {
        public Vpn {
            Check.id("vpnRoute", route);
            Endpoint.parse("masquerade", masquerade, 443);
        }
    }

    /**
     * An instance with SSH, and nothing else, that is reached from outside.
     *
     * @param image id, or what the cloud calls it
     * @param port on its worker; empty for a free one. In a cloud it is 22
     */
    public record Bastion(String image, OptionalInt port) {

        /** Where it serves. */
        public static final int SSH = 22;

        public Bastion {
            port.ifPresent(number -> Check.port("bastionPort", number));
        }
    }

    /** Without a name of its own and a bastion. */
    public ElasticSpec(
            InstanceSpec member, int version, Scale scale, Entrance entrance, Rollout rollout) {
        this(member, version, scale, entrance, rollout, "", Optional.empty(), Optional.empty());
    }

    public ElasticSpec {
        Check.range("version", version, 1, Integer.MAX_VALUE);
        Check.that(
                dnsName.isEmpty() || dnsName.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"),
                "dnsName",
                "one label, such as shop; for a full domain name, use 'covey cluster domain add'",
                dnsName);
        Check.that(
                bastion.isEmpty() || !member.setting().keypair().isEmpty(),
                "keypair",
                "a key pair for logging in to the bastion",
                "none");
        Check.that(
                bastion.isEmpty() || !member.setting().network().isEmpty(),
                "backendNetwork",
                "a network for the bastion to connect to",
                "none");
        // VPN workers have no load balancer, so only they can omit its ports.
        Check.that(
                vpn.isPresent() || (entrance.port().isPresent() && entrance.inside().isPresent()),
                "port",
                "a port",
                "none");
        Check.that(
                member.ports().isEmpty(),
                "ports",
                "none: ports are allocated per instance",
                "some");
    }

    /** Whether its instances are servers of a cloud, and not containers on workers. */
    public boolean isAbroad() {
        return member.isAbroad();
    }

    /** Whether load balancers on workers lead to them. */
    public boolean isFronted() {
        return !isAbroad() && vpn.isEmpty();
    }

    /** Returns a copy with another version number. */
    public ElasticSpec withVersion(int number) {
        return new ElasticSpec(member, number, scale, entrance, rollout, dnsName, bastion, vpn);
    }

    /** Returns a copy at an earlier version. A bastion that this version cannot have is dropped. */
    public ElasticSpec rolledBack(int number, InstanceSpec earlier) {
        Setting setting = earlier.setting();
        Optional<Bastion> kept =
                bastion.filter(_ -> !setting.keypair().isEmpty() && !setting.network().isEmpty());
        return new ElasticSpec(
                earlier, number, scale, entrance, rollout.whole(), dnsName, kept, vpn);
    }

    /**
     * Where the instances are reached, on some of the workers.
     *
     * @param port on those workers
     * @param inside the port on which each instance serves
     * @param healthPath what a healthy instance answers with a 2xx or 3xx; empty if it is enough
     *     that it takes connections. Only for HTTP
     * @param tlsPort where the same is served by TLS, once there is a domain with a certificate
     * @param onlyTls whether {@code port} then sends everybody on to {@code tlsPort}. Only for HTTP
     * @param drainSeconds how long connections of a leaving instance or load balancer may take to
     *     end
     * @param clients what load balancers on workers accept from clients
     */
    public record Entrance(
            OptionalInt port,
            OptionalInt inside,
            Protocol protocol,
            String healthPath,
            int tlsPort,
            boolean onlyTls,
            int drainSeconds,
            ClientPolicy clients) {

        /** The port that browsers take. */
        public static final int TLS = 443;

        /** What is spoken. */
        public enum Protocol {
            HTTP,
            TCP
        }

        public Entrance {
            port.ifPresent(number -> Check.port("port", number));
            inside.ifPresent(number -> Check.port("instancePort", number));
            Check.that(
                    healthPath.isEmpty() || healthPath.matches("/[!-~&&[^\"'\\\\#]]{0,254}"),
                    "healthPath",
                    "a path such as /health",
                    healthPath);
            Check.that(
                    healthPath.isEmpty() || protocol == Protocol.HTTP,
                    "healthPath",
                    "none with protocol tcp",
                    healthPath);
            Check.port("tlsPort", tlsPort);
            Check.that(
                    !port.equals(OptionalInt.of(tlsPort)),
                    "tlsPort",
                    "a port other than " + tlsPort,
                    tlsPort);
            Check.that(
                    !onlyTls || protocol == Protocol.HTTP,
                    "onlyTls",
                    "false with protocol tcp",
                    onlyTls);
            Check.range("drainSeconds", drainSeconds, 0, 3600);
            // Missing in rows that earlier versions wrote.
            clients = Objects.requireNonNullElse(clients, ClientPolicy.DEFAULT);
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
    public record Rollout(
            Mode mode,
            int surge,
            int readySeconds,
            int canary,
            Integer unavailable,
            Boolean rebalance) {

        /** Creates settings that keep full capacity and rebalance. */
        public Rollout(Mode mode, int surge, int readySeconds, int canary) {
            this(mode, surge, readySeconds, canary, 0, true);
        }

        /** When existing instances are replaced. */
        public enum Mode {
            /** Never: only instances that are made anyway are new. */
            LAZY,
            /** At once, one after the other. */
            ROLLING
        }

        /** The same for all at once. */
        public Rollout whole() {
            return new Rollout(mode, surge, readySeconds, 0, unavailable, rebalance);
        }

        /** Nothing is replaced that runs. */
        public static final Rollout LAZY = new Rollout(Mode.LAZY, 1, 10, 0);

        public Rollout {
            // Rows of earlier releases lack these two fields.
            unavailable = unavailable == null ? Integer.valueOf(0) : unavailable;
            rebalance = rebalance == null || rebalance;
            Check.range("rollout.maxSurge", surge, 0, Scale.MOST_MEMBERS);
            Check.range("rollout.maxUnavailable", unavailable, 0, Scale.MOST_MEMBERS);
            Check.that(
                    surge > 0 || unavailable > 0,
                    "rollout.maxUnavailable",
                    "at least 1 when maxSurge is 0",
                    unavailable);
            Check.range("rollout.minReady", readySeconds, 0, 3600);
            Check.range("rollout.canary", canary, 0, Scale.MOST_MEMBERS);
            Check.that(
                    canary == 0 || mode == Mode.ROLLING,
                    "rollout.canary",
                    "0 with mode lazy, which replaces no instances",
                    canary);
        }
    }
}
