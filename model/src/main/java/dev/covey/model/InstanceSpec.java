package dev.covey.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One running copy of an image, which stands alone (a guest) or belongs to an elastic cluster. What
 * a guest has on its disk stays with it, so by default it stays where it was placed, whatever
 * becomes of that worker.
 *
 * @param image id, or what the cloud calls it
 * @param flavor id, or what the cloud calls it
 * @param running whether it is to run
 * @param command with its arguments; empty for the image's own
 * @param environment variables that it gets; their values may be secrets
 * @param kind what becomes of it when its worker falls silent
 * @param owner the elastic cluster that made it; absent for one that stands alone
 * @param setting where it is, and what it is given there
 */
public record InstanceSpec(
        String image,
        String flavor,
        boolean running,
        List<String> command,
        Map<String, Sealed> environment,
        List<PublishedPort> ports,
        Wish wish,
        InstanceClass kind,
        Optional<Owner> owner,
        Setting setting)
        implements Spec {

    private static final int MOST_WORDS = 64;
    private static final int LONGEST = 4096;
    private static final int MOST_PORTS = 32;
    private static final int LONGEST_NAME = 255;

    /**
     * Where it may be placed.
     *
     * @param node id of the only worker it may be on; empty for any
     * @param zone the only one it may be in; empty for any
     * @param apart a word; no worker gets two instances with the same one; empty for none
     * @param together a word; instances with the same one share a worker; empty for none
     * @param prefer id of the worker that it is on whenever that can take it; empty for none
     */
    public record Wish(String node, String zone, String apart, String together, String prefer) {
        /** Anywhere. */
        public static final Wish NONE = new Wish("", "", "", "");

        /** One without a preference. */
        public Wish(String node, String zone, String apart, String together) {
            this(node, zone, apart, together, "");
        }

        public Wish {
            Check.text("node", node, 0, 64);
            Check.text("zone", zone, 0, 63);
            Check.text("apart", apart, 0, 63);
            Check.text("together", together, 0, 63);
            Check.text("prefer", prefer, 0, 64);
        }
    }

    /**
     * An elastic cluster, whose controller makes and deletes the instance. The environment is
     * sealed for the cluster's row.
     *
     * @param cluster id
     * @param version of what the cluster makes its instances of, from 1; 0 for its bastion
     */
    public record Owner(String cluster, int version) {
        public Owner {
            Check.id("owner.cluster", cluster);
        }

        /** Whether it is none of those behind the load balancer. */
        public boolean isBastion() {
            return version == 0;
        }
    }

    /** One that stands alone. */
    public InstanceSpec(
            String image,
            String flavor,
            boolean running,
            List<String> command,
            Map<String, Sealed> environment,
            List<PublishedPort> ports,
            Wish wish,
            InstanceClass kind,
            Setting setting) {
        this(
                image,
                flavor,
                running,
                command,
                environment,
                ports,
                wish,
                kind,
                Optional.empty(),
                setting);
    }

    public InstanceSpec {
        if (setting.isAbroad()) {
            Check.text("image", image, 1, LONGEST_NAME);
            Check.text("flavor", flavor, 1, LONGEST_NAME);
        } else {
            Check.id("image", image);
            Check.id("flavor", flavor);
        }
        command = List.copyOf(command);
        Check.most("command", command.size(), MOST_WORDS);
        command.forEach(
                word ->
                        Check.that(
                                isText(word),
                                "command",
                                "arguments of at most 4096 characters without NUL",
                                "another"));
        environment = Map.copyOf(environment);
        Check.most("environment", environment.size(), MOST_WORDS);
        for (String name : environment.keySet()) {
            boolean plain = name.matches("[A-Za-z_][A-Za-z0-9_]{0,127}");
            Check.that(plain, "environment", "names of letters, digits and _", name);
        }
        ports = List.copyOf(ports);
        Check.most("ports", ports.size(), MOST_PORTS);
        Check.that(
                ports.stream().map(PublishedPort::outside).distinct().count() == ports.size(),
                "ports",
                "unique worker ports",
                "a duplicate");
    }

    /** Whether an instance can be given this: a text that is not endless. */
    public static boolean isText(String value) {
        return value.length() <= LONGEST && value.indexOf('\0') < 0;
    }

    /** The same, to run or not. */
    public InstanceSpec running(boolean now) {
        return new InstanceSpec(
                image, flavor, now, command, environment, ports, wish, kind, owner, setting);
    }

    /** The same, to run with one variable more. */
    public InstanceSpec started(String variable, Sealed value) {
        Map<String, Sealed> more = new HashMap<>(environment);
        more.put(variable, value);
        return new InstanceSpec(
                image, flavor, true, command, more, ports, wish, kind, owner, setting);
    }

    /** The same, to run and begin with other user data. */
    public InstanceSpec started(Sealed userData) {
        return new InstanceSpec(
                image,
                flavor,
                true,
                command,
                environment,
                ports,
                wish,
                kind,
                owner,
                setting.with(userData));
    }

    /** Whether it is a server of a cloud, and not a container on a worker. */
    public boolean isAbroad() {
        return setting.isAbroad();
    }

    /** A server of a cloud, whose image knows what to run. */
    public static InstanceSpec abroad(String image, String flavor, Setting place) {
        return new InstanceSpec(
                image,
                flavor,
                true,
                List.of(),
                Map.of(),
                List.of(),
                Wish.NONE,
                InstanceClass.REPLICA,
                Optional.empty(),
                place);
    }

    /**
     * One of this kind that belongs to an elastic cluster.
     *
     * @param address its own, if it is in a network of workers
     */
    public InstanceSpec ownedBy(Owner cluster, PublishedPort port, String address) {
        return new InstanceSpec(
                image,
                flavor,
                running,
                command,
                environment,
                List.of(port),
                wish,
                kind,
                Optional.of(cluster),
                setting.at(address));
    }
}
