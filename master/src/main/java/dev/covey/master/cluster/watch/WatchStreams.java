package dev.covey.master.cluster.watch;

import dev.covey.master.cluster.fleet.LinkedClusterCache;
import dev.covey.master.platform.api.EventStreamSource;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.RequestSlots;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.SseWriter;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.time.Clock;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Opens watch streams for API clients and limits how many are open at once. Thread-safe. */
public final class WatchStreams implements EventStreamSource {

    private static final int MAX_STREAMS = 1200;
    private static final int MAX_PER_CALLER = 1000;

    private final Store store;
    private final StoreReader reader;
    private final LiveState live;
    private final LinkedClusterCache linkedClusters;
    private final Clock clock;
    private final RequestSlots slots = new RequestSlots(
            MAX_STREAMS,
            MAX_PER_CALLER,
            new Problem.LimitReached("too_many_streams", "The limit of open event streams is reached. Close some."));
    private final List<WatchRule> rules;

    /** Creates a factory of streams that watch the given store. */
    public WatchStreams(
            Store store,
            StoreReader reader,
            LiveState live,
            LinkedClusterCache linkedClusters,
            Clock clock,
            List<WatchRule> rules) {
        this.linkedClusters = linkedClusters;
        this.clock = clock;
        this.store = store;
        this.reader = reader;
        this.live = live;
        this.rules = rules;
    }

    /** Returns a streaming response that closes when the client disconnects or loses authorization. */
    @Override
    public ApiResponse open(CommandActor caller, EventStreamSource.Options options) {
        RequestSlots.Permit permit = slots.acquire(caller);
        return ApiResponse.stream(SseWriter.TYPE, out -> {
            try (permit) {
                new WatchStream(store, reader, live, linkedClusters, clock, options, new SseWriter(out)).run(rules);
            }
        });
    }

    /** Parses comma-separated plural kind names; {@code metrics} is left to the caller. */
    public static Set<Kind> kinds(String kindNames) {
        Set<Kind> kinds = new TreeSet<>(Comparator.comparingInt(KindCatalog.ALL::indexOf));
        Arrays.stream(kindNames.split(","))
                .filter(word -> !word.equals("metrics"))
                .forEach(word -> kinds.add(kind(word)));
        return kinds;
    }

    private static Kind kind(String word) {
        return KindCatalog.ofPlural(word)
                .filter(kind -> kind != CoreKinds.SESSION)
                .orElseThrow(() -> HttpErrors.malformed(
                        "unknown_kind", "Name the kinds to watch, such as nodes,inbounds,routes,users."));
    }
}
