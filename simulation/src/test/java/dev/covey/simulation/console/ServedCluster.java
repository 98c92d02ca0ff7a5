package dev.covey.simulation.console;

import dev.covey.agent.platform.host.HostMetrics;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.master.vpn.probes.ProbeVerdict;
import dev.covey.master.wiring.MasterApi;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.client.ScriptLine;
import dev.covey.simulation.story.StoryFaults;
import dev.covey.simulation.time.NodeClock;
import java.nio.charset.StandardCharsets;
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
    private final JoiningMachines machines;
    private final MasterApi api;
    private final Optional<ServedGuests> guests;
    private boolean paced;
    private long pacedNanos;

    ServedCluster(Setup setup) {
        simulation = new ClusterSimulation(1, setup.masters(), setup.workers());
        simulation.data().allowErasures();
        Duration shift = Duration.between(NodeClock.BEGINNING, setup.now());
        simulation.machines().forEach(machine -> machine.clock().step(shift));
        TransactionBuilder rows = simulation.draft();
        for (Admin admin : setup.admins()) {
            rows.create(
                    ResourceMeta.first("a-" + admin.name(), admin.name(), setup.now()),
                    new AdminSpec(admin.role(), SimulatedApi.PASSWORD_HASH, admin.mustChangePassword()));
        }
        simulation.seed().commit(rows);
        String self = setup.masters().getFirst();
        store = new ServedStore(simulation.group().cluster().store(self), simulation);
        machines = new JoiningMachines(simulation, self, store);
        SimulatedSshServers servers = new SimulatedSshServers(machines);
        simulation.chores().add(List.of(servers));
        simulation.chores().add(MaintenanceJobs.all());
        guests = setup.guests()
                ? Optional.of(new ServedGuests(simulation, self, store, servers.credentials(), tasks))
                : Optional.empty();
        simulation.start();
        api = SimulatedApi.start(simulation, self, store, servers, guests, tasks);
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

    /** What a worker reports: its host's metrics, and the users online at each of its inbounds. */
    record NodeLoad(String node, HostMetrics host, int online) {}

    void load(NodeLoad load) {
        synchronized (simulation) {
            simulation.machine(load.node()).core().load(load.host(), load.online());
        }
    }

    /** Records that an inbound fails its probes. Simulated agents do not probe, so the verdict stays. */
    void markUnreachable(String inbound) {
        synchronized (simulation) {
            RowMutation verdict = ProbeVerdict.UNREACHABLE.change(inbound);
            simulation.seed().commit(simulation.draft().addAll(List.of(), List.of(verdict)));
        }
    }

    /** Gives a worker the empty database that it needs to become a master. */
    void prepareMaster(String node) {
        synchronized (simulation) {
            simulation.votingRole(node);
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

    /** Runs the join command once. Returns {@code joined}, or the code of the refusal. */
    String join(JoiningMachines.Machine machine) {
        synchronized (simulation) {
            return machines.join(machine);
        }
    }

    /** Puts the cluster into the state after an upgrade that has not been finalized. */
    void lowerFeatureLevel() {
        synchronized (simulation) {
            FeatureLevel lower =
                    new FeatureLevel(FeatureLevel.latest().number() - 1, new ReleaseVersion(0, 0, 0), "", "3.6");
            simulation.seed().commit(simulation.draft().put(FeatureLevel.ROW, lower));
        }
    }

    /** Makes a row unreadable, and returns what it held. */
    String damage(String row) {
        synchronized (simulation) {
            Store store = simulation
                    .group()
                    .cluster()
                    .store(simulation.group().leader().orElseThrow());
            byte[] content = store.view().get(row).orElseThrow().value();
            simulation.seed().commit(simulation.draft().put(row, Json.utf8("damaged")));
            return new String(content, StandardCharsets.UTF_8);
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
        simulation.close();
        guests.ifPresent(ServedGuests::close);
    }
}
