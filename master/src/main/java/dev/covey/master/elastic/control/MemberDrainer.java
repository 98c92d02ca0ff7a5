package dev.covey.master.elastic.control;

import dev.covey.master.guests.groups.DrainState;
import dev.covey.master.guests.instances.tasks.StartSnapshot;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.MemberRequest;
import dev.covey.model.guests.MemberRequest.MemberAction;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Drains the members that users delete, stop, restart or take a snapshot of, and then carries out the request. The last
 * member in service waits until another member is in service, but no longer than the start-up deadline. Used once.
 */
final class MemberDrainer {

    private static final int MAX_UPDATES = 20;

    private final ElasticSpec spec;
    private final DrainState before;
    private final Instant now;
    private final Map<String, Resource<InstanceSpec, InstanceStatus>> instances = new HashMap<>();
    private final List<ElasticMember> staying;
    private final Set<String> serving;
    private final Map<String, Instant> suspended = new HashMap<>();
    private final Set<String> ready = new HashSet<>();
    private final Set<String> leave = new HashSet<>();
    private final Set<String> replaceFirst = new HashSet<>();
    private final Map<String, InstanceSpec> updates = new TreeMap<>();

    /**
     * What the requests need.
     *
     * @param leave ids of members to drain and delete
     * @param replaceFirst ids of members that are deleted once a replacement serves
     */
    record Result(DrainState state, Set<String> leave, Set<String> replaceFirst) {}

    MemberDrainer(
            ElasticSpec spec,
            List<Resource<InstanceSpec, InstanceStatus>> owned,
            List<ElasticMember> members,
            DrainState before,
            Instant now) {
        this.spec = spec;
        this.before = before;
        this.now = now;
        owned.forEach(instance -> instances.put(instance.id(), instance));
        this.staying = members.stream().filter(ElasticMember::stays).toList();
        this.serving = staying.stream()
                .filter(m -> m.isHealthy() && !before.suspended().containsKey(m.id()))
                .map(ElasticMember::id)
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Adds the stops and starts that are due to the transaction. */
    Result reconcile(Resources resources, TransactionBuilder builder) {
        Set<String> snapshots = snapshots(resources);
        for (ElasticMember member : staying) {
            InstanceSpec instance = instance(member.id()).spec();
            Optional<MemberRequest> request = instance.pendingRequest();
            if (request.isPresent()) {
                follow(member, request.get());
            } else if (instance.updatesInPlace()
                    && hangs(member)
                    && InstanceMigration.active(resources.view(), member.id()).isEmpty()) {
                updates.put(
                        member.id(), instance.withRequest(Optional.of(new MemberRequest(MemberAction.RESTART, now))));
            } else if (snapshots.contains(member.id()) && isLast(member)) {
                // A pause only delays its requests, whereas a drain would refuse them.
                ready.add(member.id());
            } else if (spec.shape() instanceof WorkloadShape.Application
                    && (snapshots.contains(member.id()) || !instance.running())) {
                suspend(member);
            }
        }
        updates.entrySet().stream()
                .limit(MAX_UPDATES)
                .forEach(update -> builder.update(instance(update.getKey()), update.getValue()));
        return new Result(new DrainState(suspended, ready), leave, replaceFirst);
    }

    /** A slow start is left alone: a database may be recovering, and would have to begin again. */
    private boolean hangs(ElasticMember member) {
        var instance = instance(member.id());
        return !member.seen().starting()
                && member.isOverdue(spec.lifecycle(), now)
                && instance.spec().running()
                && instance.status()
                        .filter(status -> status.state() == InstanceStatus.State.RUNNING)
                        .isPresent();
    }

    private void follow(ElasticMember member, MemberRequest request) {
        boolean deletes = request.action() == MemberAction.DELETE;
        boolean mayWait = isLast(member)
                && now.isBefore(request.at().plus(spec.lifecycle().timeout(true)));
        if (deletes && mayWait && !(spec.shape() instanceof WorkloadShape.StatefulService)) {
            replaceFirst.add(member.id());
        } else if (deletes) {
            leave.add(member.id());
            serving.remove(member.id());
        } else if (!mayWait || !isAnotherComing(member)) {
            suspend(member);
            stopOrStart(instance(member.id()), request.action());
        }
    }

    private void suspend(ElasticMember member) {
        Instant since = before.suspended().getOrDefault(member.id(), now);
        suspended.put(member.id(), since);
        serving.remove(member.id());
        // The load balancers of a stateful cluster hold new requests only once the member has stopped.
        if (spec.shape() instanceof WorkloadShape.StatefulService
                || member.isDrained(since, spec.listener().drainTimeout(), now)) {
            ready.add(member.id());
        }
    }

    /** A restart is a stop and a start, so that any master can go on with it. */
    private void stopOrStart(Resource<InstanceSpec, InstanceStatus> instance, MemberAction action) {
        InstanceSpec wanted = instance.spec();
        if (wanted.running() && ready.contains(instance.id())) {
            InstanceSpec next = action == MemberAction.STOP ? wanted.withRequest(Optional.empty()) : wanted;
            updates.put(instance.id(), next.running(false));
        } else if (!wanted.running()
                && instance.status()
                        .filter(status -> status.state() == InstanceStatus.State.STOPPED)
                        .isPresent()) {
            updates.put(instance.id(), wanted.withRequest(Optional.empty()).running(action == MemberAction.RESTART));
        }
    }

    private boolean isLast(ElasticMember member) {
        return serving.equals(Set.of(member.id()));
    }

    private boolean isAnotherComing(ElasticMember member) {
        return staying.stream()
                .anyMatch(other ->
                        !other.equals(member) && instance(other.id()).spec().wantsToRun());
    }

    private Resource<InstanceSpec, InstanceStatus> instance(String id) {
        return Optional.ofNullable(instances.get(id)).orElseThrow();
    }

    /** The operation itself holds the member, so a job that dies leaves none out of service. */
    private static Set<String> snapshots(Resources resources) {
        return resources.list(CoreKinds.OPERATION).stream()
                .filter(operation -> operation.spec().type().equals(StartSnapshot.ON_WORKER))
                .filter(operation -> operation
                        .status()
                        .filter(status -> status.state().ended())
                        .isEmpty())
                .map(operation -> OperationParameters.of(operation.spec(), StartSnapshot.Parameters.class)
                        .instance())
                .collect(Collectors.toSet());
    }
}
