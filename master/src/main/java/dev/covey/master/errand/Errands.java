package dev.covey.master.errand;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.ids.Ids;
import dev.covey.runtime.task.Tasks;
import dev.covey.wire.errand.Exchange;
import dev.covey.wire.server.Answers;
import dev.covey.wire.v1.Errand;
import dev.covey.wire.v1.Said;
import dev.covey.wire.v1.Told;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

/** Has nodes do errands, on the active master. Safe from any thread; blocks. */
public final class Errands implements Answers {

    /** Longer than an instance may take to stop before it is started again. */
    private static final Duration BEGUN_WITHIN = Duration.ofSeconds(18);

    private static final Duration NAMED_WITHIN = Duration.ofSeconds(10);

    private static final int SECRET_BYTES = 16;

    /** The most at once, of all who ask. */
    private static final int MOST = 500;

    private final BiConsumer<String, Errand> session;
    private final Tasks tasks;
    private final Ids ids;
    private final Map<String, Waiting> waiting = new ConcurrentHashMap<>();

    private record Waiting(String node, CompletableFuture<Begun> begun) {}

    /**
     * An errand that is being done. Who asked closes it.
     *
     * @param first what the node said first
     */
    public record Begun(Said first, Exchange<Said, Told> exchange) implements AutoCloseable {
        @Override
        public void close() {
            exchange.close();
        }
    }

    /**
     * Asks by sessions.
     *
     * @param session says something to a node, if it has one
     */
    public Errands(BiConsumer<String, Errand> session, Tasks tasks, Ids ids) {
        this.session = session;
        this.tasks = tasks;
        this.ids = ids;
    }

    /**
     * Has a node do something; returns once it has begun, or is done.
     *
     * @throws ProblemException if it cannot, or does not answer
     */
    public Begun ask(String node, Errand.Builder errand) {
        if (waiting.size() >= MOST) {
            throw unavailable("Too many concurrent requests. Try again in a moment.");
        }
        String id = HexFormat.of().formatHex(ids.secret(SECRET_BYTES));
        Waiting one = new Waiting(node, new CompletableFuture<>());
        waiting.put(id, one);
        try {
            session.accept(node, errand.setId(id).build());
            Begun begun = one.begun().get(BEGUN_WITHIN.toSeconds(), TimeUnit.SECONDS);
            if (begun.first().getWhatCase() == Said.WhatCase.FAILURE) {
                begun.close();
                throw new ProblemException(
                        new Problem.Failed("errand_failed", begun.first().getFailure()));
            }
            return begun;
        } catch (TimeoutException e) {
            throw unavailable("Its worker does not answer. Check 'covey node list'.");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable("This master is shutting down.");
        } finally {
            waiting.remove(id);
        }
    }

    private static ProblemException unavailable(String message) {
        return new ProblemException(new Problem.Unavailable(message, Duration.ofSeconds(5)));
    }

    @Override
    public void begun(String node, Exchange<Said, Told> exchange) {
        tasks.execute(() -> match(node, exchange));
    }

    /** Only who was asked may answer. */
    private void match(String node, Exchange<Said, Told> exchange) {
        try {
            Optional<Said> first = exchange.next(NAMED_WITHIN);
            boolean taken =
                    first.flatMap(said -> Optional.ofNullable(waiting.get(said.getErrand())))
                            .filter(one -> one.node().equals(node))
                            .filter(one -> one.begun().complete(new Begun(first.get(), exchange)))
                            .isPresent();
            if (!taken) {
                exchange.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            exchange.close();
        }
    }
}
