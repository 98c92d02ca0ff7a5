package dev.covey.agent.platform.hoststate;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.runtime.task.OnDemandTimer;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares every resource of this agent with the machine, every two seconds, and collects the outcome as alerts. It
 * does nothing while there is no resource. Closing it stops the repairs and leaves the machine as it is. Thread-safe.
 */
public final class HostState implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Further repairs within this time are only logged. */
    private static final Duration REPAIR_ALERT_LIFETIME = Duration.ofMinutes(10);

    private final HostPrograms programs;
    private final TaskRunner tasks;
    private final Clock clock;
    private final OnDemandTimer timer;
    private final Set<ResourceKeeper> keepers = ConcurrentHashMap.newKeySet();
    private final Map<ResourceKeeper, String> problems = new LinkedHashMap<>();
    private final DeletedTables deletedTables;
    private Optional<String> lastRepair = Optional.empty();
    private Consumer<List<HostAlert>> listener = _ -> {};
    private volatile boolean closed;

    /** Creates the state of a machine, with no resource yet. */
    public HostState(HostPrograms programs, TaskRunner tasks, Clock clock) {
        this.programs = programs;
        this.tasks = tasks;
        this.clock = clock;
        this.timer = tasks.whileNeeded(INTERVAL, this::checkAll);
        this.deletedTables = new DeletedTables(programs, new ResourceKeeper(this));
    }

    /** Returns a state that applies resources but never checks them, for a command that runs beside no agent. */
    public static HostState unwatched(HostPrograms programs, TaskRunner tasks, Clock clock) {
        HostState state = new HostState(programs, tasks, clock);
        state.close();
        return state;
    }

    /** Returns the machine's programs. */
    public HostPrograms programs() {
        return programs;
    }

    /** Returns a new keeper, which has no resource yet. */
    public ResourceKeeper keeper() {
        return new ResourceKeeper(this);
    }

    /** Registers a listener that gets the alerts after each change. It must not block. */
    public synchronized void onAlerts(Consumer<List<HostAlert>> alerts) {
        listener = alerts;
    }

    /**
     * Returns the oldest problem that could not be repaired, and a recent repair. A silent engine comes last, because
     * its checks also wait for the programs that the others run.
     */
    public synchronized List<HostAlert> alerts() {
        return Stream.concat(
                        problems.values().stream()
                                .sorted(Comparator.comparing(text -> text.startsWith(ResourceKeeper.ENGINE_SILENT)))
                                .limit(1)
                                .map(text -> new HostAlert(HostAlert.Cause.DEGRADED, text)),
                        lastRepair.stream().map(text -> new HostAlert(HostAlert.Cause.HOST_REPAIRED, text)))
                .toList();
    }

    /**
     * Compares all packet filters with the machine now, and repairs them. Blocks.
     *
     * @throws IOException unless all are then known to be in place
     */
    public void requireFilters() throws IOException {
        try {
            for (ResourceKeeper keeper : keepers) {
                keeper.requireIfFilter(clock.nanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("This worker is shutting down.");
        }
    }

    /** Each keeper has a task of its own, so a slow repair delays no other. */
    private boolean checkAll() {
        long now = clock.nanos();
        keepers.forEach(keeper -> tasks.execute(() -> keeper.check(now)));
        return !keepers.isEmpty();
    }

    DeletedTables deletedTables() {
        return deletedTables;
    }

    boolean isClosed() {
        return closed;
    }

    void add(ResourceKeeper keeper) {
        keepers.add(keeper);
        timer.start();
    }

    void remove(ResourceKeeper keeper) {
        keepers.remove(keeper);
        solved(keeper);
    }

    synchronized void failed(ResourceKeeper keeper, String problem) {
        if (keepers.contains(keeper)) {
            problems.put(keeper, problem);
            listener.accept(alerts());
        }
    }

    synchronized void solved(ResourceKeeper keeper) {
        if (problems.remove(keeper) != null) {
            listener.accept(alerts());
        }
    }

    synchronized boolean hasProblem(ResourceKeeper keeper) {
        return problems.containsKey(keeper);
    }

    synchronized void repaired(String drift) {
        if (lastRepair.isEmpty()) {
            setLastRepair(Optional.of("Covey has repaired a change by another program. " + drift));
            tasks.after(REPAIR_ALERT_LIFETIME, () -> setLastRepair(Optional.empty()));
        }
    }

    private synchronized void setLastRepair(Optional<String> text) {
        lastRepair = text;
        listener.accept(alerts());
    }

    @Override
    public void close() {
        closed = true;
        timer.cancel();
    }
}
