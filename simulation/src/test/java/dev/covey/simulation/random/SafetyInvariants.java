package dev.covey.simulation.random;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.SimulatedMachine;
import dev.covey.simulation.worker.SimulatedCore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What must hold after every step, whatever is broken. For one thread. */
final class SafetyInvariants {

    private final ClusterSimulation simulation;
    private final RandomWorkload workload;
    private final ConcurrentWriters writers;
    private final Map<String, Serving> before = new HashMap<>();
    private final Set<String> breaches = new HashSet<>();

    /** What one life of a core serves: numbers of users by inbound. */
    private record Serving(String life, Map<String, Set<Long>> users) {}

    SafetyInvariants(ClusterSimulation simulation, RandomWorkload workload, ConcurrentWriters writers) {
        this.simulation = simulation;
        this.workload = workload;
        this.writers = writers;
    }

    /** Looks; returns what does not hold. */
    List<String> breaches() {
        breaches.clear();
        breaches.addAll(simulation.breaches());
        breaches.addAll(workload.breaches());
        simulation.errors().forEach(error -> breaches.add("logged as an error: " + error));
        Resources newest = simulation.newest();
        breaches.addAll(IntegrityChecks.breaches(newest));
        breaches.addAll(writers.breaches(newest));
        promises(newest);
        counters(newest);
        workers(newest);
        return new ArrayList<>(breaches);
    }

    /** What was acknowledged is there, and what was refused is not. */
    private void promises(Resources newest) {
        for (RandomWorkload.Person person : workload.people()) {
            boolean there = newest.named(VpnKinds.USER, person.name()).isPresent();
            check(there || !person.isMade() || person.mayBeGone(), person.name() + " is lost");
            check(!there || !person.isGone(), person.name() + " is back from the dead");
            check(!there || !person.isNever(), person.name() + " was refused and is there");
        }
        for (String route : workload.routes()) {
            check(newest.named(VpnKinds.ROUTE, route).isPresent(), "route " + route + " is lost");
        }
        Set<String> subjects = new HashSet<>();
        newest.list(CoreKinds.OPERATION).stream()
                .filter(operation -> operation.spec().type().equals("chore"))
                .forEach(operation -> check(
                        subjects.add(operation.spec().subject()),
                        "done twice: " + operation.spec().subject()));
    }

    /** Nobody is charged for more than was carried. */
    private void counters(Resources newest) {
        for (Resource<UserSpec, UserStatus> user : newest.list(VpnKinds.USER)) {
            long number = user.spec().number();
            long counted = ConvergenceChecks.counted(newest, number);
            long carried = ConvergenceChecks.sum(simulation, SimulatedCore::carried, number);
            check(counted <= carried, "%s: %d bytes counted of %d".formatted(user.name(), counted, carried));
        }
    }

    /** A core that lives stops serving nobody whom nobody touched. */
    private void workers(Resources newest) {
        Map<Long, RandomWorkload.Person> untouched = new HashMap<>();
        for (RandomWorkload.Person person : workload.people()) {
            newest.named(VpnKinds.USER, person.name())
                    .filter(user -> person.isUntouched())
                    .ifPresent(user -> untouched.put(user.spec().number(), person));
        }
        for (SimulatedMachine machine : simulation.machines()) {
            Optional<Serving> now = serving(machine.core());
            Serving was = before.get(machine.name());
            if (now.isPresent() && was != null && was.life().equals(now.get().life())) {
                compare(machine.name(), was, now.get(), untouched);
            }
            now.ifPresentOrElse(serving -> before.put(machine.name(), serving), () -> before.remove(machine.name()));
        }
    }

    private void compare(String machine, Serving was, Serving now, Map<Long, RandomWorkload.Person> untouched) {
        was.users().forEach((inbound, users) -> {
            Set<Long> still = now.users().getOrDefault(inbound, Set.of());
            check(now.users().containsKey(inbound), machine + " stopped serving " + inbound);
            for (Long user : users) {
                check(
                        still.contains(user) || !untouched.containsKey(user),
                        "%s cut user number %d off".formatted(machine, user));
            }
        });
    }

    private static Optional<Serving> serving(SimulatedCore core) {
        Map<String, Set<Long>> users = new HashMap<>();
        core.served()
                .forEach((id, gate) -> users.put(id, Set.copyOf(gate.users().keySet())));
        return core.life().map(life -> new Serving(life, users));
    }

    private void check(boolean holds, String otherwise) {
        if (!holds) {
            breaches.add(otherwise);
        }
    }
}
