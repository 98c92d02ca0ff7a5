package dev.covey.agent.platform.requests;

import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The worker's end of a request that belongs to an operation. Its task runs whether or not a master is attached, and
 * waits only while too much of its output is unacknowledged. Thread-safe.
 */
final class ResumableRequest implements ReplyChannel {
    /**
     * A master that relays output acknowledges it once the other worker has read it, so this must exceed the input
     * window.
     */
    private static final int OUTPUT_WINDOW_BYTES = 2 * BlockingBidiStream.INPUT_WINDOW_BYTES;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final TaskRunner tasks;
    private final ReplyLog replies = new ReplyLog();

    /** Bounded by the master's input window. */
    private final Deque<NodeRequestInput> input = new ArrayDeque<>();

    private @Nullable BlockingBidiStream<NodeRequestInput, NodeReply> master;
    private String callId = "";
    private long inputReceived;
    private long inputRead;
    private boolean released;
    private boolean finished;
    private Duration unattended = Duration.ZERO;

    ResumableRequest(TaskRunner tasks) {
        this.tasks = tasks;
    }

    /** Moves the replies to a new call. Does not block. */
    synchronized void attach(NodeRequest request, Supplier<BlockingBidiStream<NodeRequestInput, NodeReply>> answer) {
        if (isAttached() && callId.equals(request.getId())) {
            return; // the master repeats its request until the answer arrives
        }
        if (master != null) {
            master.close();
        }
        BlockingBidiStream<NodeRequestInput, NodeReply> call = answer.get();
        master = call;
        callId = request.getId();
        unattended = Duration.ZERO;
        call.sendNow(NodeReply.newBuilder()
                .setRequestId(callId)
                .setAcknowledged(inputRead)
                .build());
        tasks.execute(() -> write(call, request.getAttachment().getAfter()));
        tasks.execute(() -> read(call));
    }

    private void write(BlockingBidiStream<NodeRequestInput, NodeReply> call, long after) {
        long sent = after;
        try (call) {
            while (!call.isLost()) {
                var next = awaitReply(sent);
                if (next.isPresent()) {
                    sent = next.get().getKey();
                    var _ = call.send(readOrFailure(next.get().getValue(), sent));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static NodeReply readOrFailure(ReplyLog.Entry entry, long sequence) {
        try {
            return entry.read(sequence);
        } catch (IOException e) {
            return NodeReply.newBuilder()
                    .setSequence(sequence)
                    .setFailure("Disk error on this worker: " + TaskException.reason(e))
                    .build();
        }
    }

    private synchronized Optional<Map.Entry<Long, ReplyLog.Entry>> awaitReply(long after) throws InterruptedException {
        await(() -> replies.after(after).isPresent(), POLL_INTERVAL);
        return replies.after(after);
    }

    private void read(BlockingBidiStream<NodeRequestInput, NodeReply> call) {
        try (call) {
            while (!call.isExhausted()) {
                Optional<NodeRequestInput> message = call.next(POLL_INTERVAL);
                if (message.isEmpty() && call.isLost()) {
                    return;
                }
                message.ifPresent(this::receive);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void receive(NodeRequestInput message) {
        if (message.hasRelease()) {
            release();
        } else if (message.hasAcknowledged()) {
            replies.acknowledge(message.getAcknowledged());
        } else if (message.getSequence() > inputReceived && !released) {
            inputReceived = message.getSequence();
            input.add(message);
        }
        notifyAll();
    }

    /** Cancels the task if it still runs, and drops everything but the results. */
    synchronized void release() {
        released = true;
        replies.dropOutput();
        input.clear();
        notifyAll();
    }

    /** Records how the task has ended, even after a cancellation. */
    synchronized void finish(NodeReply.Builder result) {
        finished = true;
        replies.add(result);
        notifyAll();
    }

    /** Returns whether only the results are left. */
    synchronized boolean isOver() {
        return finished && released;
    }

    /** Counts time that has passed, and returns for how long no master has been attached. */
    synchronized Duration countUnattended(Duration passed) {
        unattended = isAttached() ? Duration.ZERO : unattended.plus(passed);
        return unattended;
    }

    @Override
    public synchronized boolean send(NodeReply.Builder reply) throws InterruptedException {
        while (!released && replies.unacknowledgedBytes() >= OUTPUT_WINDOW_BYTES) {
            wait();
        }
        if (!released) {
            replies.add(reply);
            notifyAll();
        }
        return !released;
    }

    @Override
    public synchronized boolean sendFile(Path file) throws IOException {
        if (!released) {
            replies.add(file);
            notifyAll();
        }
        return !released;
    }

    @Override
    public synchronized Optional<NodeRequestInput> next(Duration within) throws InterruptedException {
        await(() -> released || !input.isEmpty(), within);
        if (released) {
            return Optional.of(NodeRequestInput.newBuilder().setEndOfInput(true).build());
        }
        NodeRequestInput next = input.poll();
        if (next != null && master != null) {
            inputRead = next.getSequence();
            master.sendNow(NodeReply.newBuilder().setAcknowledged(inputRead).build());
        }
        return Optional.ofNullable(next);
    }

    /** Waits for one change at most. */
    @SuppressWarnings("WaitNotInLoop") // the callers' callers loop
    private synchronized void await(BooleanSupplier condition, Duration within) throws InterruptedException {
        if (!condition.getAsBoolean()) {
            wait(within.toMillis());
        }
    }

    @Override
    public synchronized boolean isCancelled() {
        return released;
    }

    @Override
    public synchronized boolean isAttached() {
        return master != null && !master.isLost();
    }
}
