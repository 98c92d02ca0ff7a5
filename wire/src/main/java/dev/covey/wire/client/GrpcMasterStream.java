package dev.covey.wire.client;

import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequestInput;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;

/** An agent's session stream to a master, on its own gRPC channel. */
final class GrpcMasterStream implements MasterStream {

    private final ManagedChannel channel;
    private final StreamObserver<FromAgent> out;
    private boolean closed;

    GrpcMasterStream(ManagedChannel channel, StreamObserver<FromAgent> out) {
        this.channel = channel;
        this.out = out;
    }

    // Synchronized because gRPC streams are not thread-safe.
    @Override
    public synchronized void send(FromAgent message) {
        if (closed) {
            return;
        }
        try {
            out.onNext(message);
        } catch (IllegalStateException e) {
            closed = true;
        }
    }

    @Override
    public BlockingBidiStream<NodeRequestInput, NodeReply> openReply() {
        return NodeRequestCall.on(channel);
    }

    @Override
    public synchronized void close() {
        closed = true;
        channel.shutdownNow();
    }
}
