package dev.covey.wire.frames;

import dev.covey.wire.link.LinkStream;
import dev.covey.wire.v1.Frame;
import io.grpc.stub.StreamObserver;

/** Sends a network link's frames on a gRPC stream. It serializes calls, because gRPC streams are not thread-safe. */
public final class GrpcLinkStream implements LinkStream {

    private final StreamObserver<Frame> out;
    private final Runnable end;
    private boolean closed;

    /**
     * Wraps the outgoing direction of a stream.
     *
     * @param end closes both directions; must be idempotent
     */
    public GrpcLinkStream(StreamObserver<Frame> out, Runnable end) {
        this.out = out;
        this.end = end;
    }

    @Override
    public synchronized void send(Frame frame) {
        if (closed) {
            return;
        }
        try {
            out.onNext(frame);
        } catch (IllegalStateException e) {
            closed = true; // it has just closed; the listener is notified
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        end.run();
    }
}
