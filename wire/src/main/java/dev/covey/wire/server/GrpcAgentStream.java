package dev.covey.wire.server;

import dev.covey.wire.v1.FromMaster;
import io.grpc.stub.ServerCallStreamObserver;

/** A master's gRPC session stream to an agent. It serializes calls, because gRPC streams are not thread-safe. */
final class GrpcAgentStream implements AgentStream {
    private final AuthenticatedNode node;
    private final ServerCallStreamObserver<FromMaster> out;
    private boolean closed;

    GrpcAgentStream(AuthenticatedNode node, ServerCallStreamObserver<FromMaster> out) {
        this.node = node;
        this.out = out;
    }

    @Override
    public AuthenticatedNode caller() {
        return node;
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
    public synchronized void requestNext() {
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
