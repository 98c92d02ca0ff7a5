package dev.covey.master.api.live;

import dev.covey.master.api.http.Refusals;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.http.Sse;
import dev.covey.master.api.read.Reader;
import dev.covey.master.api.resource.EventStreamSource;
import dev.covey.master.api.shape.Live;
import dev.covey.master.fleet.Sights;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.time.Clock;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Semaphore;

/** Opens watch streams for API clients and limits how many are open at once. Thread-safe. */
public final class Streams implements EventStreamSource {

    private static final int MOST = 1000;

    private final Store store;
    private final Reader reader;
    private final Live live;
    private final Sights linkedClusters;
    private final Clock clock;
    private final Semaphore room = new Semaphore(MOST);

    /** Creates a factory of streams that watch the given store. */
    public Streams(Store store, Reader reader, Live live, Sights linkedClusters, Clock clock) {
        this.linkedClusters = linkedClusters;
        this.clock = clock;
        this.store = store;
        this.reader = reader;
        this.live = live;
    }

    /**
     * Returns a streaming response that closes when the client disconnects or loses authorization.
     */
    @Override
    public Response open(EventStreamSource.Options options) {
        if (!room.tryAcquire()) {
            throw new ProblemException(
                    new Problem.LimitReached(
                            "too_many_streams",
                            "Expected fewer than " + MOST + " open event streams. Close some."));
        }
        return Response.stream(
                Sse.TYPE,
                out -> {
                    try {
                        new Stream(
                                        store,
                                        reader,
                                        live,
                                        linkedClusters,
                                        clock,
                                        options,
                                        new Sse(out))
                                .run();
                    } finally {
                        room.release();
                    }
                });
    }

    /** Parses comma-separated plural kind names; {@code metrics} is left to the caller. */
    public static Set<Kind> kinds(String words) {
        Set<Kind> kinds = EnumSet.noneOf(Kind.class);
        Arrays.stream(words.split(","))
                .filter(word -> !word.equals("metrics"))
                .forEach(word -> kinds.add(kind(word)));
        return kinds;
    }

    private static Kind kind(String word) {
        return Kind.ofPlural(word)
                .filter(kind -> kind != Kind.SESSION)
                .orElseThrow(
                        () ->
                                Refusals.malformed(
                                        "unknown_kind",
                                        "Expected kinds such as nodes,inbounds,routes,users."));
    }
}
