package dev.covey.simulation.random;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.SimulatedMachine;
import dev.covey.simulation.worker.SimulatedAgent;
import dev.covey.simulation.worker.SimulatedCore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What must hold once everything has been mended for a while. For one thread. */
final class ConvergenceChecks {

    private final ClusterSimulation simulation;
    private final Resources store;
    private final List<String> breaches = new ArrayList<>();

    private ConvergenceChecks(ClusterSimulation simulation) {
        this.simulation = simulation;
        this.store = simulation.newest();
    }

    /** Looks; returns what does not hold. */
    static List<String> breaches(ClusterSimulation simulation) {
        ConvergenceChecks checks = new ConvergenceChecks(simulation);
        checks.members();
        checks.nodes();
        checks.workers();
        // A deploy may still be under way, and may be one that crashes.
        checks.instances(instance -> instance.spec().owner().isEmpty());
        checks.counters();
        checks.breaches.addAll(simulation.runningInTrash());
        return checks.breaches;
    }

    /** Looks only at the instances that must run once. A restored cluster leaves unknown copies of a replica alone. */
    static List<String> instanceBreaches(ClusterSimulation simulation) {
        ConvergenceChecks checks = new ConvergenceChecks(simulation);
        checks.instances(
                instance -> !instance.name().equals("web") && instance.spec().keepsData());
        return checks.breaches;
    }

    /** Whether an instance is on its way to another worker. */
    static boolean isMigrating(ClusterSimulation simulation) {
        Resources store = simulation.newest();
        return store.list(GuestKinds.INSTANCE).stream()
                .anyMatch(instance ->
                        InstanceMigration.active(store.view(), instance.id()).isPresent());
    }

    private void members() {
        check(simulation.group().leader().isPresent(), "nobody leads");
        long revision = store.view().revision();
        for (String member : simulation.group().members()) {
            long known = simulation.group().cluster().store(member).view().revision();
            check(known == revision, "%s has %d of %d".formatted(member, known, revision));
        }
    }

    private void nodes() {
        for (SimulatedMachine machine : simulation.machines()) {
            check(
                    machine.agent()
                            .map(SimulatedAgent::standing)
                            .filter(s -> s.live())
                            .isPresent(),
                    machine.name() + " has no session");
            check(
                    store.require(CoreKinds.NODE, machine.name())
                            .status()
                            .filter(status -> status.state() == NodeStatus.State.READY)
                            .isPresent(),
                    machine.name() + " is not ready");
        }
    }

    /** Each worker serves what it should, to those who may, and to nobody else. */
    private void workers() {
        for (SimulatedMachine machine : simulation.machines()) {
            Map<String, Set<Long>> served = machine.core().admitted();
            Map<String, Set<Long>> due = store.list(VpnKinds.INBOUND).stream()
                    .filter(inbound -> inbound.spec().node().equals(machine.name()))
                    .collect(Collectors.toMap(Resource::id, this::users));
            check(served.equals(due), "%s serves %s, expected %s".formatted(machine.name(), served, due));
        }
    }

    /** Each instance runs where the store says, and nowhere else. */
    private void instances(Predicate<Resource<InstanceSpec, InstanceStatus>> which) {
        store.list(GuestKinds.INSTANCE).stream().filter(which).forEach(instance -> {
            Set<String> places = simulation.machines().stream()
                    .filter(m -> m.dock().running().contains(instance.id()))
                    .map(SimulatedMachine::name)
                    .collect(Collectors.toCollection(TreeSet::new));
            InstanceStatus status = instance.status().orElseThrow();
            check(
                    places.equals(Set.of(status.node())),
                    "%s runs on %s, expected %s".formatted(instance.name(), places, status));
            check(status.state() == InstanceStatus.State.RUNNING, instance.name() + " is " + status);
        });
    }

    private Set<Long> users(Resource<InboundSpec, InboundStatus> inbound) {
        return store.list(VpnKinds.USER).stream()
                .filter(user -> may(user, inbound.spec().route()))
                .map(user -> user.spec().number())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean may(Resource<UserSpec, UserStatus> user, String route) {
        UserSpec spec = user.spec();
        long used = UsageCounter.of(store.view(), spec.number()).used(spec.usedOffsetBytes());
        boolean below =
                spec.settings().dataLimitBytes() == 0 || used < spec.settings().dataLimitBytes();
        boolean allowed =
                spec.settings().routes().isEmpty() || spec.settings().routes().contains(route);
        return spec.settings().enabled() && below && allowed;
    }

    /** Everybody is charged for what was carried, less what died with a core unread. */
    private void counters() {
        for (Resource<UserSpec, UserStatus> user : store.list(VpnKinds.USER)) {
            long number = user.spec().number();
            long counted = counted(store, number);
            long due = sum(simulation, SimulatedCore::carried, number) - sum(simulation, SimulatedCore::lost, number);
            check(counted == due, "%s: %d bytes counted of %d".formatted(user.name(), counted, due));
        }
    }

    static long counted(Resources store, long number) {
        UsageCounter counter = UsageCounter.of(store.view(), number);
        return counter.up() + counter.down();
    }

    static long sum(ClusterSimulation simulation, Function<SimulatedCore, Map<Long, Long>> figures, long number) {
        return simulation.machines().stream()
                .mapToLong(m -> figures.apply(m.core()).getOrDefault(number, 0L))
                .sum();
    }

    private void check(boolean holds, String otherwise) {
        if (!holds) {
            breaches.add("after the calm: " + otherwise);
        }
    }
}
