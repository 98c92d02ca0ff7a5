package dev.covey.master.platform.requests;

import dev.covey.master.platform.operations.JobContext;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.Attachment;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A job's request to a worker. If the worker's session is lost, the request attaches to the next session. A resumed job
 * finds the request by its key, and reads the results again (decision 45). One thread reads the replies, and another
 * may send input. The job must close the request.
 */
public final class JobRequest implements AutoCloseable {
    static final NodeRequestInput RELEASE =
            NodeRequestInput.newBuilder().setRelease(true).build();

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** A call without replies may be dead without having been closed, so it is replaced now and then. */
    private static final int MAX_SILENT_POLLS = 10;

    private static final int REPLIES_BETWEEN_CHECKS = 64;

    private final NodeRequestBroker broker;
    private final JobContext job;
    private final String key;
    private final String node;

    /** Guarded by this, like the next four fields. */
    private final Deque<NodeRequestInput> unacknowledged = new ArrayDeque<>();

    private @Nullable BlockingBidiStream<NodeReply, NodeRequestInput> stream;
    private long inputPosition;
    private long outputAcknowledged;
    private boolean closed;

    /** The task, until the worker is known to have it. */
    private Optional<NodeRequest> task = Optional.empty();

    private long received;
    private boolean ended;
    private boolean reconnected;

    JobRequest(NodeRequestBroker broker, JobContext job, String step, String node, long after) {
        this.broker = broker;
        this.job = job;
        this.key = "%s/%d/%s".formatted(job.operation(), job.spec().attempt(), step);
        this.node = node;
        this.received = after;
        this.outputAcknowledged = after;
    }

    JobRequest(NodeRequestBroker broker, JobContext job, String step, String node, NodeRequest.Builder task) {
        this(broker, job, step, node, 0);
        this.task = Optional.of(task.build());
    }

    /** Returns whether the attempt that a key belongs to may still attach to its request. */
    static boolean isWanted(Resources resources, String key) {
        return resources
                .get(CoreKinds.OPERATION, key.split("/", -1)[0])
                .filter(found -> key.startsWith(found.id() + "/" + found.spec().attempt() + "/"))
                .filter(found -> !found.spec().cancelled())
                .flatMap(Resource::status)
                .filter(status -> !status.state().ended())
                .isPresent();
    }

    JobRequest attach() throws InterruptedException {
        NodeRequest.Builder request = task.map(NodeRequest::toBuilder).orElseGet(NodeRequest::newBuilder);
        request.setAttachment(
                Attachment.newBuilder().setKey(key).setAfter(received).setStarted(task.isEmpty()));
        NodeRequestBroker.ActiveRequest call = broker.attach(job, node, request);
        if (!call.first().hasAcknowledged()) {
            call.close();
            throw new ProblemException(new Problem.Failed(
                    NodeRequestBroker.RESTARTED, "Covey restarted on its worker, which ended the work."));
        }
        task = Optional.empty();
        replace(call.stream(), call.first().getAcknowledged());
        return this;
    }

    private synchronized void replace(BlockingBidiStream<NodeReply, NodeRequestInput> next, long inputRead) {
        if (stream != null) {
            stream.close();
        }
        stream = next;
        inputAcknowledged(inputRead);
        unacknowledged.forEach(next::sendNow);
        // The task may be waiting for an acknowledgement that was lost with the last call.
        next.sendNow(NodeRequestInput.newBuilder()
                .setAcknowledged(outputAcknowledged)
                .build());
        if (closed) {
            next.close();
        }
    }

    private synchronized BlockingBidiStream<NodeReply, NodeRequestInput> stream() {
        if (closed) {
            throw failed("The request was closed.");
        }
        return Objects.requireNonNull(stream);
    }

    /**
     * Waits for the worker's next reply, however long its task takes.
     *
     * @throws ProblemException if the task fails, the worker restarts or stays offline, or the job must stop
     */
    public NodeReply next() throws InterruptedException {
        NodeReply reply = nextUnacknowledged();
        acknowledge(reply.getSequence());
        return reply;
    }

    /** Like {@link #next}, but the worker keeps its output until {@link #acknowledge}. */
    public NodeReply nextUnacknowledged() throws InterruptedException {
        if (ended) {
            throw failed("Its worker no longer has the data.");
        }
        NodeReply reply = receive();
        // An empty reply says that the task has begun, which the attachment has said already.
        while (reply.getWhatCase() == NodeReply.WhatCase.WHAT_NOT_SET) {
            reply = receive();
        }
        if (reply.hasFailure()) {
            throw failed(reply.getFailure());
        }
        ended = reply.hasExitCode();
        return reply;
    }

    private NodeReply receive() throws InterruptedException {
        for (int silent = 0, messages = 1; ; messages++) {
            var call = stream();
            Optional<NodeReply> reply = call.next(POLL_INTERVAL);
            if (reply.isEmpty() || (received + messages) % REPLIES_BETWEEN_CHECKS == 0) {
                job.step();
            }
            silent = reply.isEmpty() ? silent + 1 : 0;
            if (call.isExhausted() || silent == MAX_SILENT_POLLS) {
                reconnected |= call.isExhausted();
                silent = 0;
                var _ = stream(); // throws if the call has ended because the job closed it
                attach();
            } else if (reply.filter(NodeReply::hasAcknowledged).isPresent()) {
                inputAcknowledged(reply.get().getAcknowledged());
            } else if (reply.isPresent()) {
                received = reply.get().getSequence();
                return reply.get();
            }
        }
    }

    /** Waits until the task has ended, and closes the request. */
    public void awaitEnd() throws InterruptedException {
        try {
            while (!ended) {
                var _ = next();
            }
        } finally {
            close();
        }
    }

    /** Lets the worker drop its output up to a reply. No master can read that output again. */
    public synchronized void acknowledge(long sequence) {
        outputAcknowledged = sequence;
        stream().sendNow(NodeRequestInput.newBuilder().setAcknowledged(sequence).build());
    }

    /**
     * Sends input, and waits while the worker has too much that it has not read.
     *
     * @param position rises with each input, and is the same for every master that sends it
     * @return false if the request is closed
     */
    public synchronized boolean send(long position, NodeRequestInput.Builder input) throws InterruptedException {
        while (!closed
                && unacknowledged.stream()
                                .mapToLong(NodeRequestInput::getSerializedSize)
                                .sum()
                        >= BlockingBidiStream.INPUT_WINDOW_BYTES) {
            wait();
        }
        if (!closed) {
            unacknowledged.add(input.setSequence(position).build());
            stream().sendNow(unacknowledged.getLast());
        }
        return !closed;
    }

    /** Returns the position of the last input that the worker has read; 0 for none. */
    public synchronized long inputPosition() {
        return inputPosition;
    }

    private synchronized void inputAcknowledged(long position) {
        inputPosition = position;
        unacknowledged.removeIf(input -> input.getSequence() <= position);
        notifyAll();
    }

    /** Returns whether replies may have waited for a master, so that they are not recent. */
    public boolean wasInterrupted() {
        return reconnected || stream().isLost();
    }

    private static ProblemException failed(String why) {
        return new ProblemException(new Problem.Failed("node_request_failed", why));
    }

    /** Cancels the task if it still runs, unless the job will be resumed. */
    @Override
    public void close() {
        boolean release = !job.isSuspended();
        synchronized (this) {
            if (stream != null) {
                if (release) {
                    stream.sendNow(RELEASE);
                }
                stream.close();
            }
            closed = true;
            notifyAll();
        }
    }
}
