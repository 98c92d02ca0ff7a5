package dev.covey.master.platform.requests;

import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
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
import java.util.function.Supplier;

/**
 * Sends requests from the active master to nodes. Interactive requests, such as logs and exec, end when their
 * connection ends. The requests of jobs survive a lost connection. Safe from any thread; blocks.
 */
public final class NodeRequestBroker implements NodeReplyListener {
    /** The problem code of a request whose outcome is unknown, because its node does not answer. */
    public static final String DISCONNECTED = "node_disconnected";

    /** The problem code of a request whose outcome is unknown, because its agent has restarted. */
    public static final String RESTARTED = "node_restarted";

    /** How long a job waits for a worker that has no session, or does not answer in it. */
    public static final Duration RECONNECT_TIMEOUT = Duration.ofMinutes(1);

    /** Longer than an instance may take to stop during a restart. */
    private static final Duration BEGUN_WITHIN = Duration.ofSeconds(18);

    private static final Duration NAMED_WITHIN = Duration.ofSeconds(10);

    private static final Duration ATTACH_INTERVAL = Duration.ofSeconds(1);
    private static final Duration OFFER_INTERVAL = Duration.ofMillis(250);
    private static final int SECRET_BYTES = 16;

    /** Maximum number of pending requests. */
    private static final int MOST = 500;

    private final NodeRequestSender sender;
    private final TaskRunner tasks;
    private final IdGenerator ids;
    private final Supplier<StoreView> store;
    private final Duration reconnectTimeout;
    private final Map<String, Waiting> waiting = new ConcurrentHashMap<>();

    private final UploadQueues uploads = new UploadQueues();

    private record Waiting(String node, CompletableFuture<ActiveRequest> begun) {}

    /**
     * A node request in progress. The caller must close it.
     *
     * @param node the node's id
     * @param first the node's first reply
     */
    public record ActiveRequest(String node, NodeReply first, BlockingBidiStream<NodeReply, NodeRequestInput> stream)
            implements AutoCloseable {

        @Override
        public void close() {
            stream.close();
        }
    }

    /**
     * Creates the broker.
     *
     * @param store tells which operations still run
     * @param reconnectTimeout usually {@link #RECONNECT_TIMEOUT}
     */
    public NodeRequestBroker(
            NodeRequestSender sender,
            TaskRunner tasks,
            IdGenerator ids,
            Supplier<StoreView> store,
            Duration reconnectTimeout) {
        this.sender = sender;
        this.tasks = tasks;
        this.ids = ids;
        this.store = store;
        this.reconnectTimeout = reconnectTimeout;
    }

    /**
     * Sends a request to a node and waits for its first reply.
     *
     * @throws ProblemException if the node reports a failure or does not reply
     */
    public ActiveRequest ask(String node, NodeRequest.Builder nodeRequest) {
        return ask(node, nodeRequest, BEGUN_WITHIN);
    }

    /** Sends a request to a node and waits at most {@code timeout} for its first reply. */
    public ActiveRequest ask(String node, NodeRequest.Builder nodeRequest, Duration timeout) {
        if (waiting.size() >= MOST) {
            throw unavailable("Too many concurrent requests. Try again in a moment.");
        }
        String id = HexFormat.of().formatHex(ids.secret(SECRET_BYTES));
        Waiting one = new Waiting(node, new CompletableFuture<>());
        waiting.put(id, one);
        try {
            ActiveRequest request = deliver(nodeRequest.setId(id).build(), one, timeout);
            if (request.first().getWhatCase() == NodeReply.WhatCase.FAILURE) {
                request.close();
                throw new ProblemException(new Problem.Failed(
                        "node_request_failed", request.first().getFailure()));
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
     * Offers a request until the node has a session, which it may lack for a moment after a master has failed, and
     * returns its first reply.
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

    /**
     * Starts a job's request on a node, or attaches to it if an earlier run of the job has.
     *
     * @param step names the request within the operation's attempt
     * @throws ProblemException if the node does not answer
     */
    public JobRequest start(JobContext job, String step, String node, NodeRequest.Builder request)
            throws InterruptedException {
        return new JobRequest(this, job, step, node, request).attach();
    }

    /**
     * Attaches to a request that must not be started again, and skips its first replies.
     *
     * @param after the sequence number of the last reply to skip
     * @throws ProblemException with {@link #RESTARTED} if the node does not know the request
     */
    public JobRequest resume(JobContext job, String step, String node, long after) throws InterruptedException {
        return new JobRequest(this, job, step, node, after).attach();
    }

    /**
     * Repeats a request with an attachment until the node answers. It counts attempts instead of time, so that a pause
     * of this master is not held against the node.
     */
    ActiveRequest attach(JobContext job, String node, NodeRequest.Builder request) throws InterruptedException {
        NodeRequest named = request.setId(HexFormat.of().formatHex(ids.secret(SECRET_BYTES)))
                .build();
        Waiting one = new Waiting(node, new CompletableFuture<>());
        waiting.put(named.getId(), one);
        try {
            for (long left = reconnectTimeout.dividedBy(ATTACH_INTERVAL); left > 0; left--) {
                job.step();
                try {
                    return deliver(named, one, ATTACH_INTERVAL);
                } catch (TimeoutException e) {
                    // The session that took the request may have been dead already.
                }
            }
            throw new ProblemException(new Problem.Failed(
                    DISCONNECTED,
                    "Its worker has not answered for %d s. Check 'covey node list', and try again when it is back."
                            .formatted(reconnectTimeout.toSeconds())));
        } catch (ProblemException | InterruptedException e) {
            var _ = one.begun().thenAccept(ActiveRequest::close);
            throw e;
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            waiting.remove(named.getId());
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
            if (first.filter(NodeReply::hasUnattended)
                    .filter(asked -> !JobRequest.isWanted(new Resources(store.get()), asked.getUnattended()))
                    .isPresent()) {
                stream.sendNow(JobRequest.RELEASE);
            }
            boolean taken = first.flatMap(firstReply -> Optional.ofNullable(waiting.get(firstReply.getRequestId())))
                    .filter(one -> one.node().equals(node))
                    .filter(one -> one.begun().complete(new ActiveRequest(node, first.get(), stream)))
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
