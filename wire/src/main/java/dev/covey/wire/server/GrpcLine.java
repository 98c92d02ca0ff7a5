package dev.covey.wire.server;

import dev.covey.wire.v1.FromMaster;
import io.grpc.stub.ServerCallStreamObserver;

/**
 * A master's gRPC session stream to an agent. It serializes calls, because gRPC streams are not
 * thread-safe.
 */
final class GrpcLine implements Line {
    private final Caller caller;
    private final ServerCallStreamObserver<FromMaster> out;
    private boolean closed;

    GrpcLine(Caller caller, ServerCallStreamObserver<FromMaster> out) {
        this.caller = caller;
        this.out = out;
    }

    @Override
    public Caller caller() {
        return caller;
    }

    @Override
    public synchronized void send(FromMaster message) {
        if (!closed) {
            out.onNext(message);
        }
    }

    @Override
    public boolean ready() {
        return out.isReady();
    }

    @Override
    public synchronized void more() {
        if (!closed) {
            out.request(1);
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            out.onCompleted();
        }
    }

    /** Marks the stream as disconnected; later messages are dropped. */
    synchronized void lost() {
        closed = true;
    }
}
