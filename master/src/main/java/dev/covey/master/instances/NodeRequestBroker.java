package dev.covey.master.instances;

import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.NodeStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.server.NodeReplyListener;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Sends requests such as logs and exec from the active master to nodes. Safe from any thread;
 * blocks.
 */
public final class NodeRequestBroker implements NodeReplyListener {

    /**
     * The problem code of a request whose outcome is unknown, because its node has disconnected.
     */
    public static final String DISCONNECTED = "node_disconnected";

    /** Longer than an instance may take to stop during a restart. */
    private static final Duration BEGUN_WITHIN = Duration.ofSeconds(18);

    private static final Duration NAMED_WITHIN = Duration.ofSeconds(10);

    private static final Duration JOB_CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration OFFER_INTERVAL = Duration.ofMillis(250);
    private static final int SECRET_BYTES = 16;

    /** Maximum number of pending requests. */
    private static final int MOST = 500;

    private final NodeRequestSender sender;
    private final TaskRunner tasks;
    private final IdGenerator ids;
    private final Map<String, Waiting> waiting = new ConcurrentHashMap<>();

    private final UploadQueues uploads = new UploadQueues();

    private record Waiting(String node, CompletableFuture<ActiveRequest> begun) {}

    /**
     * A node request in progress. The caller must close it.
     *
     * @param node the node's id
     * @param first the node's first reply
     */
    public record ActiveRequest(
            String node, NodeReply first, BlockingBidiStream<NodeReply, NodeRequestInput> stream)
            implements AutoCloseable {
        /**
         * Waits for the node's next reply on behalf of a job, which may be cancelled meanwhile.
         *
         * @throws ProblemException if the node reports a failure, disconnects or is lost
         */
        public NodeReply next(JobContext job) throws InterruptedException {
            Optional<NodeReply> reply = stream.next(JOB_CHECK_INTERVAL);
            while (reply.isEmpty() && !stream.isExhausted() && isReady(job)) {
                job.step();
                reply = stream.next(JOB_CHECK_INTERVAL);
            }
            if (reply.isEmpty()) {
                throw new ProblemException(
                        new Problem.Failed(
                                DISCONNECTED,
                                "Its worker disconnected. Try again when it is back."));
            }
            String why = reply.get().getFailure();
            if (!why.isEmpty()) {
                throw new ProblemException(new Problem.Failed("errand_failed", why));
            }
            return reply.orElseThrow();
        }

        private boolean isReady(JobContext job) {
            return job.resources()
                    .get(Type.NODE, node)
                    .flatMap(Resource::status)
                    .filter(status -> status.state() == NodeStatus.State.READY)
                    .isPresent();
        }

        @Override
        public void close() {
            stream.close();
        }
    }

    /** Creates the broker. */
    public NodeRequestBroker(NodeRequestSender sender, TaskRunner tasks, IdGenerator ids) {
        this.sender = sender;
        this.tasks = tasks;
        this.ids = ids;
    }

    /**
     * Sends a request to a node and waits for its first reply.
     *
     * @throws ProblemException if the node reports a failure or does not reply
     */
    public ActiveRequest ask(String node, NodeRequest.Builder errand) {
        return ask(node, errand, BEGUN_WITHIN);
    }

    /** Sends a request to a node and waits at most {@code timeout} for its first reply. */
    public ActiveRequest ask(String node, NodeRequest.Builder errand, Duration timeout) {
        if (waiting.size() >= MOST) {
            throw unavailable("Too many concurrent requests. Try again in a moment.");
        }
        String id = HexFormat.of().formatHex(ids.secret(SECRET_BYTES));
        Waiting one = new Waiting(node, new CompletableFuture<>());
        waiting.put(id, one);
        try {
            ActiveRequest request = deliver(errand.setId(id).build(), one, timeout);
            if (request.first().getWhatCase() == NodeReply.WhatCase.FAILURE) {
                request.close();
                throw new ProblemException(
                        new Problem.Failed("errand_failed", request.first().getFailure()));
            }
            return request;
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

    /**
     * Offers a request until the node has a session, which it may lack for a moment after a master
     * has failed, and returns its first reply.
     */
    private ActiveRequest deliver(NodeRequest request, Waiting one, Duration timeout)
            throws InterruptedException, ExecutionException, TimeoutException {
        AtomicBoolean unsent = new AtomicBoolean(true);
        try {
            for (long left = timeout.dividedBy(OFFER_INTERVAL); ; left--) {
                if (unsent.get()) {
                    sender.offer(one.node(), request, () -> unsent.getAndSet(false));
                }
                try {
                    return one.begun().get(OFFER_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    if (left <= 1) {
                        throw e;
                    }
                }
            }
        } finally {
            unsent.set(false);
        }
    }

    /** Runs a request for a job and waits until the node has finished it, however long it takes. */
    public void run(JobContext job, String node, NodeRequest.Builder errand)
            throws InterruptedException {
        job.step();
        try (ActiveRequest request = ask(node, errand)) {
            NodeReply reply = request.first();
            while (!reply.hasExitCode()) {
                reply = request.next(job);
            }
        }
    }

    /** Returns the files that clients are uploading as the input of requests. */
    public UploadQueues uploads() {
        return uploads;
    }

    private static ProblemException unavailable(String message) {
        return new ProblemException(new Problem.Unavailable(message, Duration.ofSeconds(5)));
    }

    @Override
    public void onReply(String node, BlockingBidiStream<NodeReply, NodeRequestInput> stream) {
        tasks.execute(() -> match(node, stream));
    }

    /** Matches a reply stream to its request, accepting it only from the node that was asked. */
    private void match(String node, BlockingBidiStream<NodeReply, NodeRequestInput> stream) {
        try {
            Optional<NodeReply> first = stream.next(NAMED_WITHIN);
            boolean taken =
                    first.flatMap(said -> Optional.ofNullable(waiting.get(said.getErrand())))
                            .filter(one -> one.node().equals(node))
                            .filter(
                                    one ->
                                            one.begun()
                                                    .complete(
                                                            new ActiveRequest(
                                                                    node, first.get(), stream)))
                            .isPresent();
            if (!taken) {
                stream.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            stream.close();
        }
    }
}
