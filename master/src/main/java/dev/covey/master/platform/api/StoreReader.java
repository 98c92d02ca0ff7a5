package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Gives API requests a view of the store with the consistency they ask for. Blocks for a bounded time. Thread-safe. */
public final class StoreReader {

    private static final String MIN_REVISION_HEADER = "Covey-Least-Revision";
    private static final String ALLOW_STALE = "Covey-Allow-Stale";
    private static final Duration MAX_WAIT = Duration.ofSeconds(3);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    private final Store store;
    private final ResourceCache cache;
    private final Clock clock;
    private final AtomicLong confirmed;
    private volatile Failure failed;

    /** When a confirmation last failed, and the revision at which it was asked for. */
    private record Failure(long nanos, long revision) {}

    /**
     * Creates a reader.
     *
     * @param cache the cache shared by all readers of this store
     */
    public StoreReader(Store store, ResourceCache cache, Clock clock) {
        this.store = store;
        this.cache = cache;
        this.clock = clock;
        this.confirmed = new AtomicLong(clock.nanos());
        this.failed = new Failure(clock.nanos() - AFTER_FAILURE.toNanos(), 0);
    }

    /** Returns this master's local view, which may be stale. */
    public Resources local() {
        return new Resources(store.view(), cache);
    }

    /** Returns an up-to-date view, or empty if no quorum confirms it in time. */
    public Optional<Resources> fresh() {
        long revision = store.view().revision();
        Failure last = failed;
        // A copy that has advanced since then hears from a leader again.
        if (last.revision() == revision && clock.since(last.nanos()).compareTo(AFTER_FAILURE) < 0) {
            return Optional.empty();
        }
        Optional<Resources> fresh = confirm(MAX_WAIT);
        if (fresh.isEmpty() && !Thread.currentThread().isInterrupted()) {
            failed = new Failure(clock.nanos(), revision);
        }
        return fresh;
    }

    /**
     * Runs a lookup that reads the local view. An answer of 401, 403 or 404 stands only if a quorum confirms that view;
     * if the view was behind, the lookup runs again.
     *
     * @param isDenial whether a result says that something does not exist or is not allowed
     * @throws ProblemException with {@link Problem.Unavailable} if no quorum confirms a denial
     */
    public <T> T confirmingDenial(Supplier<T> lookup, Predicate<T> isDenial) {
        long revision = store.view().revision();
        try {
            T result = lookup.get();
            if (!isDenial.test(result) || isLatest(revision)) {
                return result;
            }
        } catch (ProblemException e) {
            if (!isDenial(e.problem()) || isLatest(revision)) {
                throw e;
            }
        }
        return lookup.get();
    }

    private boolean isLatest(long revision) {
        return requireFresh().view().revision() == revision;
    }

    /** Returns whether a problem says that something does not exist or is not allowed. */
    static boolean isDenial(Problem problem) {
        int status = ProblemResponses.status(problem);
        return status == 401 || status == 403 || status == 404;
    }

    /** Returns an up-to-date view, or fails with {@link Problem.Unavailable}; at once if there is no leader. */
    public Resources requireFresh() {
        return store.leadership()
                .leadershipState()
                .leader()
                .flatMap(_ -> fresh())
                .orElseThrow(this::outdated);
    }

    /** Fails with {@link Problem.Unavailable} while this master has no copy of the database. */
    void requireLoaded() {
        if (isEmpty() && fresh().isEmpty()) {
            throw outdated();
        }
    }

    private boolean isEmpty() {
        return store.view().list(Key.specPrefix(CoreKinds.CLUSTER), "", 1).isEmpty();
    }

    private ProblemException outdated() {
        return new ProblemException(new Problem.Unavailable(
                isEmpty()
                        ? "This master is still receiving the database. Try again, or ask" + " another master."
                        : "This master cannot answer: it is catching up or has no quorum,"
                                + " so its data may be outdated. Try again, or ask another"
                                + " master.",
                AFTER_FAILURE));
    }

    /** Returns a view confirmed by a quorum within the timeout, or else the local view. */
    public ReadResult within(Duration wait) {
        return store.leadership()
                .leadershipState()
                .leader()
                .flatMap(_ -> confirm(wait))
                .map(fresh -> new ReadResult(fresh, OptionalLong.empty()))
                .orElseGet(() -> stale(local()));
    }

    private ReadResult stale(Resources resources) {
        return new ReadResult(
                resources, OptionalLong.of(clock.since(confirmed.get()).toSeconds()));
    }

    private Optional<Resources> confirm(Duration wait) {
        long begun = clock.nanos();
        try {
            StoreView view = store.confirmedView().toCompletableFuture().get(wait.toMillis(), TimeUnit.MILLISECONDS);
            confirmed.accumulateAndGet(begun, Math::max);
            return Optional.of(new Resources(view, cache));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        }
    }

    /** Returns the view to answer a request from, honoring its consistency headers. */
    public ReadResult reading(ApiRequest request) {
        OptionalLong least = request.number(MIN_REVISION_HEADER);
        Optional<Resources> fresh = fresh();
        if (fresh.isPresent()) {
            least.ifPresent(revision -> checkKnown(revision, fresh.get()));
            return new ReadResult(fresh.get(), OptionalLong.empty());
        }
        Resources stale = local();
        boolean allowed = !request.header(ALLOW_STALE).orElse("true").equals("false");
        if (!allowed || (least.isPresent() && least.getAsLong() > stale.view().revision())) {
            throw new ProblemException(new Problem.Unavailable(
                    "Cannot read up-to-date data: a majority of the masters is unreachable. Try again, or"
                            + " allow stale reads.",
                    AFTER_FAILURE));
        }
        return stale(stale);
    }

    private static void checkKnown(long revision, Resources resources) {
        if (revision > resources.view().revision()) {
            throw HttpErrors.malformed(
                    "revision_ahead",
                    MIN_REVISION_HEADER + " must be at most " + resources.view().revision() + ", the latest revision.");
        }
    }
}
