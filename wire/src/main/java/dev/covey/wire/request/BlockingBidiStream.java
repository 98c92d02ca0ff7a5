package dev.covey.wire.request;

import io.grpc.stub.CallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A blocking interface to one end of a bidirectional gRPC stream, with back-pressure. Masters and agents use it for
 * node requests. Thread-safe.
 *
 * @param <I> the type of incoming messages
 * @param <O> the type of outgoing messages
 */
public final class BlockingBidiStream<I, O> implements AutoCloseable {

    /** The number of incoming messages that are buffered before they are read. */
    public static final int PREFETCH = 8;

    /** The unacknowledged input of a resumable request at which a master waits, in bytes. */
    public static final int INPUT_WINDOW_BYTES = 2 << 20;

    private static final long POLL_MILLIS = 1_000;

    private final CallStreamObserver<O> out;

    /** An empty element marks the end of the stream. */
    private final BlockingQueue<Optional<I>> arrived = new LinkedBlockingQueue<>();

    private volatile boolean over;
    private boolean closed;

    /**
     * Wraps a call on which the caller requests the first {@link #PREFETCH} messages.
     *
     * @param out the outgoing direction
     */
    public BlockingBidiStream(CallStreamObserver<O> out) {
        this.out = out;
        out.setOnReadyHandler(this::awake);
    }

    private synchronized void awake() {
        notifyAll();
    }

    /** Returns the observer to which gRPC delivers incoming messages. */
    public StreamObserver<I> observer() {
        return new StreamObserver<>() {
            @Override
            public void onNext(I message) {
                arrived.add(Optional.of(message));
            }

            @Override
            public void onError(Throwable failure) {
                lost();
            }

            @Override
            public void onCompleted() {
                arrived.add(Optional.empty());
            }
        };
    }

    /** Marks both directions as disconnected. */
    public synchronized void lost() {
        closed = true;
        arrived.add(Optional.empty());
        notifyAll();
    }

    /** Returns the next message; empty on timeout or at the end of the stream. */
    public Optional<I> next(Duration within) throws InterruptedException {
        Optional<I> next = over ? null : arrived.poll(within.toMillis(), TimeUnit.MILLISECONDS);
        if (next == null) {
            return Optional.empty();
        }
        if (next.isEmpty()) {
            over = true;
        } else {
            out.request(1);
        }
        return next;
    }

    /** Returns whether {@link #next} has reached the end of the stream. */
    public boolean isExhausted() {
        return over;
    }

    /** Returns whether the stream is closed or disconnected. */
    public synchronized boolean isLost() {
        return closed;
    }

    /** Sends a message, blocking under back-pressure. Returns false if the stream is closed. */
    public synchronized boolean send(O message) throws InterruptedException {
        while (!closed && !out.isReady()) {
            wait(POLL_MILLIS);
        }
        if (!closed) {
            out.onNext(message);
        }
        return !closed;
    }

    /** Sends a message without waiting. The caller must bound how much it sends this way. */
    public synchronized void sendNow(O message) {
        if (!closed) {
            out.onNext(message);
        }
    }

    /** Closes the outgoing direction. Idempotent. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            out.onCompleted();
        }
    }
}
