package dev.covey.model;

import java.util.List;
import java.util.Optional;

/** One running copy of an image: a container on a worker or a server in a cloud. */
public sealed interface InstanceSpec extends Spec permits ContainerSpec, CloudServerSpec {

    /**
     * Where it may be placed.
     *
     * @param node id of the only worker it may be on; empty for any
     * @param zone the only one it may be in; empty for any
     * @param apart a word; no worker gets two instances with the same one; empty for none
     * @param together a word; instances with the same one share a worker; empty for none
     * @param prefer id of the worker that it is on whenever that can take it; empty for none
     */
    record Wish(String node, String zone, String apart, String together, String prefer) {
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

    /** The elastic cluster that manages an instance. Secrets are sealed to that cluster's row. */
    sealed interface Owner {
        /** Returns the id of the cluster. */
        String cluster();

        /** Returns whether the instance is the cluster's bastion. */
        default boolean isBastion() {
            return this instanceof BastionOwner;
        }

        /** Returns the template version of a member; empty for a bastion. */
        default Optional<Integer> memberVersion() {
            return switch (this) {
                case MemberOwner member -> Optional.of(member.version());
                case BastionOwner _ -> Optional.empty();
            };
        }
    }

    /** Owns a member that was created from the given version of the cluster's template. */
    record MemberOwner(String cluster, int version) implements Owner {
        public MemberOwner {
            Check.id("owner.cluster", cluster);
            Check.range("owner.version", version, 1, Integer.MAX_VALUE);
        }
    }

    /** Owns the cluster's SSH bastion. */
    record BastionOwner(String cluster) implements Owner {
        public BastionOwner {
            Check.id("owner.cluster", cluster);
        }
    }

    /** Returns the image's id, or its name in the cloud. */
    String image();

    /** Returns the flavor's id, or its name in the cloud. */
    String flavor();

    /** Returns whether the instance should run. */
    boolean running();

    /** Returns a copy that should or should not run. */
    InstanceSpec running(boolean now);

    /** Returns the published ports. */
    List<PublishedPort> ports();

    /** Returns the owner; empty for a standalone instance or a template. */
    Optional<Owner> owner();

    /** Returns the network, keypair and user data. */
    Setting setting();

    /** Returns an instance of this template; the address is empty outside worker networks. */
    InstanceSpec ownedBy(Owner cluster, PublishedPort port, String address);

    /** Returns this instance if it is a container. */
    default Optional<ContainerSpec> container() {
        return switch (this) {
            case ContainerSpec container -> Optional.of(container);
            case CloudServerSpec _ -> Optional.empty();
        };
    }

    /** Whether it is a server of a cloud, and not a container on a worker. */
    default boolean isAbroad() {
        return this instanceof CloudServerSpec;
    }

    /** Whether an instance can be given this: a text that is not endless. */
    static boolean isText(String value) {
        return value.length() <= ContainerSpec.MAX_TEXT_LENGTH && value.indexOf('\0') < 0;
    }
}
