package dev.covey.simulation.client;

import dev.covey.model.Key;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.WatchBatch;
import dev.covey.simulation.time.VirtualTimeScheduler;
import dev.covey.simulation.trace.SimulationTrace;
import dev.covey.simulation.trace.TraceNames;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A client that lists the users once and from then on goes by what a master's store tells it. For one thread. */
public final class WatchingClient {

    private static final String USERS = Key.specPrefix(VpnKinds.USER);

    /** How long news take; they also come in the same order each time then. */
    private static final Duration HOP = Duration.ofMillis(1);

    private final Store store;
    private final VirtualTimeScheduler scheduler;
    private final SimulationTrace trace;
    private final TraceNames names;
    private final Set<String> users = new TreeSet<>();

    /** Lists, and watches from there. */
    public WatchingClient(Store store, VirtualTimeScheduler scheduler, SimulationTrace trace, TraceNames names) {
        this.store = store;
        this.scheduler = scheduler;
        this.trace = trace;
        this.names = names;
        list();
    }

    /** Whom it takes for a user now, by name. */
    public List<String> users() {
        return users.stream().map(id -> names.of(VpnKinds.USER, id)).sorted().toList();
    }

    private void list() {
        StoreView view = store.view();
        users.clear();
        new Resources(view).list(VpnKinds.USER).forEach(user -> users.add(user.id()));
        trace.say("watcher", "lists " + users());
        var _ = store.watch(view.revision(), USERS, batch -> scheduler.after(HOP, "watcher", () -> take(batch)));
    }

    private void take(WatchBatch batch) {
        switch (batch) {
            case WatchBatch.Changes changes -> changes.rows().forEach(this::changed);
            case WatchBatch.Compacted _, WatchBatch.CutOff _ -> {
                trace.say("watcher", "is told to list again");
                list();
            }
            case WatchBatch.Bookmark _ -> {}
        }
    }

    private void changed(RowChange change) {
        boolean _ = change.row().isPresent() ? users.add(change.id()) : users.remove(change.id());
    }
}
