package dev.covey.master.elastic.control;

import dev.covey.master.elastic.settings.NodePortAllocator;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.networks.IpAddressAllocator;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.SecretBinding;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives the member of a stateful cluster each new version, where other clusters get new members (decision 102). The
 * member keeps its worker, its address and its volumes, and its worker replaces the container.
 *
 * @param state before this pass
 */
record InPlaceUpdater(ElasticSpec spec, ElasticState state, ElasticController.OwnedResources all, Resources resources) {

    /** Plans the update if one is due, and returns the state in which the member has yet to prove the new version. */
    Optional<ElasticState> reconcile(Instant now, TransactionBuilder builder) {
        return member().filter(this::isDue).map(member -> {
            InstanceMigration.expectUnchanged(resources.view(), member.id(), builder);
            // Nobody else takes its volumes or its new address meanwhile.
            builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE)).update(member, updated(member, now));
            Map<String, ElasticState.Seen> seen = new HashMap<>(state.seen());
            var noCrashes = member.status()
                    .flatMap(InstanceStatus::lastExit)
                    .map(exit -> new ElasticState.Crashes(0, exit.at()));
            seen.put(member.id(), new ElasticState.Seen(ElasticState.Presence.COMING, now, false, noCrashes));
            return state.withSeen(seen);
        });
    }

    /**
     * Returns the name of an instance that must stop before this service takes over one of its volumes. Two servers
     * would otherwise open the same data after a rename.
     */
    Optional<String> predecessor() {
        return spec.member().onWorker().stream()
                .flatMap(template -> PlacedVolume.attachedTo(resources, template).stream())
                .filter(volume -> all.members().stream()
                        .flatMap(member -> member.spec().onWorker().stream())
                        .noneMatch(member -> member.mounts(volume.id())))
                .flatMap(volume -> volume.orphanedUsers(resources))
                .map(Resource::name)
                .findFirst();
    }

    /** Returns the steps without those that would replace the member, or start another one beside it. */
    ReplicaPlanner.Steps restrict(ReplicaPlanner.Steps steps) {
        return member().map(member -> new ReplicaPlanner.Steps(
                        0,
                        0,
                        steps.leave().stream()
                                .filter(id -> !id.equals(member.id()))
                                .collect(Collectors.toSet()),
                        Stream.concat(
                                        steps.remove().stream(),
                                        Stream.of(member.id()).filter(state.leaving()::containsKey))
                                .collect(Collectors.toSet())))
                .orElse(steps);
    }

    /** Until the release command has succeeded, the previous version says whether the cluster is stateful. */
    private Optional<Resource<InstanceSpec, InstanceStatus>> member() {
        return all.members().stream()
                .filter(each -> each.spec().updatesInPlace()
                        && (spec.shape() instanceof WorkloadShape.StatefulService
                                || ReleasePlanner.blocks(spec, state)))
                .findFirst();
    }

    /** A member that a user has stopped, perhaps to repair its data, waits for its start. */
    private boolean isDue(Resource<InstanceSpec, InstanceStatus> member) {
        int version =
                member.spec().owner().flatMap(InstanceSpec.Owner::memberVersion).orElseThrow();
        boolean wanted = spec.rollout().mode() == RolloutPolicy.Mode.ROLLING
                || !state.hasProven(version)
                || SecretBinding.isRotated(member.spec(), spec.member());
        return version != spec.version()
                && wanted
                && !ReleasePlanner.blocks(spec, state)
                && member.spec().wantsToRun()
                && PlacedVolume.attachedTo(resources, spec.member().onWorker().orElseThrow()).stream()
                        .allMatch(volume -> isAtHand(volume, member))
                && InstanceMigration.active(resources.view(), member.id()).isEmpty();
    }

    /** A volume follows its instance, so one that has gone to another worker since the change must not be mounted. */
    private boolean isAtHand(PlacedVolume volume, Resource<InstanceSpec, InstanceStatus> member) {
        String node = member.status().map(InstanceStatus::node).orElse("");
        return node.isEmpty()
                || (volume.isAvailableOn(resources, node)
                        && volume.users(resources).stream()
                                .allMatch(user -> InstanceMigration.active(resources.view(), user.id())
                                        .isEmpty()));
    }

    private InstanceSpec updated(Resource<InstanceSpec, InstanceStatus> member, Instant now) {
        InstanceSpec old = member.spec();
        String network = spec.member().setting().network();
        String address = network.equals(old.setting().network()) ? old.setting().address() : "";
        if (address.isEmpty() && !network.isEmpty()) {
            address = IpAddressAllocator.of(resources, network).next(member.id());
        }
        List<PublishedPort> ports = spec.shape().hasWorkerBalancers()
                ? List.of(new PublishedPort(
                        old.ports().isEmpty()
                                ? new NodePortAllocator(resources).next(member.id())
                                : old.ports().getFirst().outside(),
                        spec.listener().instancePort()))
                : List.of();
        // An administrator may have set the cluster's time back.
        Instant at = old.updatedAt()
                .map(last -> last.plusMillis(1))
                .filter(now::isBefore)
                .orElse(now);
        var owner = new InstanceSpec.MemberOwner(
                old.owner().orElseThrow().cluster(), spec.version(), Optional.empty(), Optional.of(at));
        return spec.member().onWorker().orElseThrow().ownedBy(owner, ports, address);
    }
}
