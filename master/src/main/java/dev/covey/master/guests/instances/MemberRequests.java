package dev.covey.master.guests.instances;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.MemberRequest;
import dev.covey.model.guests.MemberRequest.MemberAction;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;

/**
 * Turns what a user does to a member of an elastic cluster into a {@link MemberRequest}. Only the cluster's controller
 * ends a member's process, and only after it has drained the member.
 */
public final class MemberRequests {

    private MemberRequests() {}

    /** Returns the elastic cluster that the instance is a member of, unless that is deleted. */
    public static Optional<ElasticSpec> cluster(Resources resources, InstanceSpec instance) {
        return instance.owner()
                .filter(InstanceSpec.Owner::isMember)
                .flatMap(owner -> resources.get(CoreKinds.CLUSTER, owner.cluster()))
                .flatMap(cluster -> ElasticSpec.of(cluster.spec()));
    }

    /**
     * Returns whether workers send its cluster's traffic to the instance, and so can take it out of service for a
     * while.
     */
    public static boolean isBalanced(Resources resources, InstanceSpec instance) {
        return cluster(resources, instance)
                .filter(each -> each.shape() instanceof WorkloadShape.Application)
                .isPresent();
    }

    /** Returns whether an instance joins this cluster as a worker. */
    static boolean isNode(Resources resources, InstanceSpec instance) {
        return cluster(resources, instance)
                .filter(spec -> spec.shape() instanceof WorkloadShape.VpnWorkers)
                .isPresent();
    }

    /** Refuses to change or enter an instance that is a node, unless the actor has the role admin. */
    public static void requireAdminForNode(Resources resources, InstanceSpec instance, CommandActor actor) {
        if (isNode(resources, instance)) {
            actor.require(AccessRole.ADMIN);
        }
    }

    /** Refuses to stop or restart a run of a command, which would run it twice. */
    public static void requireNoJob(Resource<InstanceSpec, InstanceStatus> instance) {
        if (instance.spec().owner().filter(InstanceSpec.Owner::isJob).isPresent()) {
            throw CommandPreconditions.conflict(
                    "owned",
                    "Instance '%s' runs a job or a release command, which runs only once. Delete it to cancel the run."
                            .formatted(instance.name()));
        }
    }

    /** Returns the member with a request for this action; a repeated request changes nothing. */
    public static InstanceSpec requesting(InstanceSpec member, MemberAction action, CommandContext context) {
        return isPending(member, action)
                ? member
                : member.withRequest(Optional.of(new MemberRequest(action, context.now())));
    }

    /** Returns the member as it is after {@code covey instance start} or {@code stop}. */
    static InstanceSpec running(Resource<InstanceSpec, InstanceStatus> member, boolean wanted, CommandContext context) {
        requireInService(member);
        InstanceSpec spec = member.spec();
        if (wanted == spec.wantsToRun()) {
            return spec;
        }
        return !wanted && spec.running()
                ? requesting(spec, MemberAction.STOP, context)
                : spec.withRequest(Optional.empty()).running(wanted);
    }

    /** Returns whether a user has requested this action, and the controller has yet to carry it out. */
    static boolean isPending(InstanceSpec member, MemberAction action) {
        return member.pendingRequest()
                .filter(request -> request.action() == action)
                .isPresent();
    }

    /** Refuses a member that is being deleted or has no worker. */
    public static void requireInService(Resource<InstanceSpec, InstanceStatus> member) {
        if (isPending(member.spec(), MemberAction.DELETE)) {
            throw CommandPreconditions.conflict(
                    "deleting", "Instance '%s' is draining, and is deleted afterwards.".formatted(member.name()));
        }
        if (member.status().map(InstanceStatus::node).orElse("").isEmpty()) {
            throw CommandPreconditions.conflict(
                    "not_placed", "Instance '%s' is not scheduled on a worker yet.".formatted(member.name()));
        }
    }

    /** Refuses to change the settings of an instance that gets them from its cluster. */
    public static void requireStandalone(Resources resources, Resource<? extends InstanceSpec, ?> instance) {
        if (instance.spec().owner().isPresent()) {
            throw ChangeInstance.owned(resources, instance);
        }
    }
}
