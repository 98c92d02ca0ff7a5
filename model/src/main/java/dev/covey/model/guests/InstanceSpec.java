package dev.covey.model.guests;

import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One running copy of an image: a container or virtual machine on a worker, or a server in a cloud. */
public sealed interface InstanceSpec extends ResourceSpec permits WorkerInstanceSpec, CloudServerSpec {

    /**
     * Constraints on where the scheduler may place an instance.
     *
     * @param node id of the required worker; empty for any
     * @param zone the required zone; empty for any
     * @param apart anti-affinity group, whose instances never share a worker; empty for none
     * @param together affinity group, whose instances share a worker; empty for none
     * @param prefer id of the worker to use whenever it can run the instance; empty for none
     */
    record Placement(String node, String zone, String apart, String together, String prefer) {
        /** No constraints. */
        public static final Placement NONE = new Placement("", "", "", "");

        /** Creates constraints without a preferred worker. */
        public Placement(String node, String zone, String apart, String together) {
            this(node, zone, apart, together, "");
        }

        public Placement {
            FieldChecks.text("node", node, 0, DisplayNames.MAX_LENGTH);
            FieldChecks.text("zone", zone, 0, DisplayNames.MAX_LENGTH);
            FieldChecks.text("apart", apart, 0, DisplayNames.MAX_LENGTH);
            FieldChecks.text("together", together, 0, DisplayNames.MAX_LENGTH);
            FieldChecks.text("prefer", prefer, 0, DisplayNames.MAX_LENGTH);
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

        /** Returns whether the instance is one of those that serve the cluster's clients. */
        default boolean isMember() {
            return this instanceof MemberOwner;
        }

        /** Returns whether the instance runs a command once, such as the cluster's release command. */
        default boolean isJob() {
            return this instanceof JobOwner;
        }

        /** Returns the template version of a member; empty for any other instance. */
        default Optional<Integer> memberVersion() {
            return switch (this) {
                case MemberOwner member -> Optional.of(member.version());
                case BastionOwner _, JobOwner _ -> Optional.empty();
            };
        }
    }

    /**
     * Owns a member that was created from the given version of the cluster's template.
     *
     * @param request what happens to the member once it is drained
     * @param updatedAt when a stateful member got this version; empty for its first. Unlike the number, it rises with a
     *     rollback and is not used again after a restore of the cluster
     */
    record MemberOwner(String cluster, int version, Optional<MemberRequest> request, Optional<Instant> updatedAt)
            implements Owner {
        /** Creates the owner of a new member. */
        public MemberOwner(String cluster, int version) {
            this(cluster, version, Optional.empty(), Optional.empty());
        }

        public MemberOwner {
            FieldChecks.id("owner.cluster", cluster);
            FieldChecks.range("owner.version", version, 1, Integer.MAX_VALUE);
        }
    }

    /** Owns the cluster's SSH bastion. */
    record BastionOwner(String cluster) implements Owner {
        public BastionOwner {
            FieldChecks.id("owner.cluster", cluster);
        }
    }

    /** Owns a container that runs a command at most once. */
    record JobOwner(String cluster) implements Owner {
        public JobOwner {
            FieldChecks.id("owner.cluster", cluster);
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
    LaunchSettings setting();

    /** Returns an instance of this template; the address is empty outside worker networks. */
    InstanceSpec ownedBy(Owner cluster, PublishedPort port, String address);

    /** Returns what happens to this member once it is drained. */
    default Optional<MemberRequest> pendingRequest() {
        return owner().flatMap(each -> each instanceof MemberOwner member ? member.request() : Optional.empty());
    }

    /** Returns when this member was last updated in place. */
    default Optional<Instant> updatedAt() {
        return owner().flatMap(each -> each instanceof MemberOwner member ? member.updatedAt() : Optional.empty());
    }

    /** Returns a copy of this member with another request, or none. */
    default InstanceSpec withRequest(Optional<MemberRequest> request) {
        Owner before = owner().orElseThrow();
        Owner next = new MemberOwner(before.cluster(), before.memberVersion().orElseThrow(), request, updatedAt());
        return switch (this) {
            case WorkerInstanceSpec container -> container.withOwner(Optional.of(next));
            case CloudServerSpec _ ->
                ownedBy(next, ports().getFirst(), setting().address());
        };
    }

    /** Returns whether this is the member of a stateful elastic cluster, which stays with its data in every version. */
    default boolean updatesInPlace() {
        return owner().filter(Owner::isMember).isPresent()
                && onWorker()
                        .filter(each -> each.kind() != InstanceClass.REPLICA)
                        .isPresent();
    }

    /** Returns whether its disk matters to a user. An elastic cluster deletes all others whenever it needs to. */
    default boolean keepsData() {
        return owner().isEmpty() || updatesInPlace();
    }

    /** Returns whether the user wants it to run. Differs from {@link #running} while a request waits for a drain. */
    default boolean wantsToRun() {
        return pendingRequest()
                .map(request -> request.action() == MemberRequest.MemberAction.RESTART)
                .orElseGet(this::running);
    }

    /** Returns this instance if it runs on a worker. */
    default Optional<WorkerInstanceSpec> onWorker() {
        return switch (this) {
            case WorkerInstanceSpec container -> Optional.of(container);
            case CloudServerSpec _ -> Optional.empty();
        };
    }

    /** Returns whether this is a cloud server rather than a container on a worker. */
    default boolean runsInCloud() {
        return this instanceof CloudServerSpec;
    }

    /** Returns whether a string is valid as an argument or variable: at most 4096 characters, no NUL. */
    static boolean isText(String value) {
        return value.length() <= WorkerInstanceSpec.MAX_TEXT_LENGTH && value.indexOf('\0') < 0;
    }
}
