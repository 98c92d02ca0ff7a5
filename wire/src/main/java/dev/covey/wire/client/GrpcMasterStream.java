package dev.covey.wire.client;

import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequestInput;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.util.function.BooleanSupplier;

/** An agent's session stream to a master, on its own gRPC channel. */
final class GrpcMasterStream implements MasterStream {

    private final ManagedChannel channel;
    private final StreamObserver<FromAgent> out;
    private final BooleanSupplier connected;
    private boolean closed;

    GrpcMasterStream(ManagedChannel channel, StreamObserver<FromAgent> out, BooleanSupplier connected) {
        this.connected = connected;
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
    public boolean isConnected() {
        return connected.getAsBoolean();
    }

    @Override
    public synchronized void close() {
        closed = true;
        channel.shutdownNow();
    }
}
