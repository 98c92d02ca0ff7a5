package dev.covey.simulation.console;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.wiring.MasterApi;
import dev.covey.model.AccessRole;
import dev.covey.model.AdminSpec;
import dev.covey.model.ResourceMeta;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.client.ScriptLine;
import dev.covey.simulation.story.StoryFaults;
import dev.covey.simulation.time.NodeClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A simulated cluster whose first master serves the real API. Thread-safe. */
final class ServedCluster implements AutoCloseable {

    private static final Duration PACE = Duration.ofMillis(50);

    /**
     * What a cluster has before the API can be called.
     *
     * @param masters ids of nodes; the first is active, and may be among the workers too
     * @param guests whether it needs {@link ServedGuests}
     */
    record Setup(Instant now, List<String> masters, List<String> workers, List<Admin> admins, boolean guests) {}

    /** An account with the common password. The API would spend most of a seed's time on hashing it. */
    record Admin(String name, AccessRole role, boolean mustChangePassword) {}

    /** Is also the lock of everything that is simulated. */
    private final ClusterSimulation simulation;

    private final TaskRunner tasks = new TaskRunner("api");
    private final ServedStreams streams = new ServedStreams(tasks);
    private final Clock realTime = Clock.system();
    private final ServedStore store;
    private final MasterApi api;
    private final Optional<ServedGuests> guests;
    private boolean paced;
    private long pacedNanos;

    ServedCluster(Setup setup) {
        simulation = new ClusterSimulation(1, setup.masters(), setup.workers());
        Duration shift = Duration.between(NodeClock.BEGINNING, setup.now());
        simulation.machines().forEach(machine -> machine.clock().step(shift));
        TransactionBuilder rows = simulation.draft();
        rows.put(FeatureLevel.latest().row());
        for (Admin admin : setup.admins()) {
            rows.create(
                    ResourceMeta.first("a-" + admin.name(), admin.name(), setup.now()),
                    new AdminSpec(admin.role(), SimulatedApi.PASSWORD_HASH, admin.mustChangePassword()));
        }
        simulation.seed().commit(rows);
        String self = setup.masters().getFirst();
        guests = setup.guests() ? Optional.of(new ServedGuests(simulation, self, tasks)) : Optional.empty();
        simulation.start();
        store = new ServedStore(simulation.group().cluster().store(self), simulation);
        api = SimulatedApi.start(simulation, self, store, tasks, guests);
        tasks.every(PACE, this::keepPace);
    }

    ApiResponse answer(ApiRequest request) {
        return streams.follow(request, api.answer(request));
    }

    ServedGuests guests() {
        return guests.orElseThrow(() -> new IllegalStateException("Set 'guests' in the cluster's seed."));
    }

    ServedStreams streams() {
        return streams;
    }

    void advance(Duration time) {
        synchronized (simulation) {
            simulation.runUntil(time.plusNanos(simulation.network().agenda().now()));
            store.wakeWatchers();
        }
    }

    /** Lets virtual time follow real time, or stops it. */
    void pace(boolean on) {
        synchronized (simulation) {
            paced = on;
            pacedNanos = realTime.nanos();
        }
    }

    private void keepPace() {
        synchronized (simulation) {
            if (paced) {
                Duration passed = realTime.since(pacedNanos);
                pacedNanos += passed.toNanos();
                advance(passed);
            }
        }
    }

    /** Injects a fault, given as in the script of a story. */
    void play(String line) {
        synchronized (simulation) {
            if (!new StoryFaults(simulation).done(ScriptLine.of(line))) {
                throw new IllegalArgumentException("StoryFaults has no verb for '" + line + "'.");
            }
        }
    }

    /** Returns the logged errors and the broken invariants. */
    List<String> broken() {
        synchronized (simulation) {
            List<String> all = new ArrayList<>(simulation.errors());
            all.addAll(simulation.breaches());
            return all;
        }
    }

    @Override
    public void close() {
        streams.cutAll();
        api.close();
        tasks.close();
        guests.ifPresent(ServedGuests::close);
    }
}
