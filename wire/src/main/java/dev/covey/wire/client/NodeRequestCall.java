package dev.covey.wire.client;

import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequestInput;
import dev.covey.wire.v1.NodeRequestsGrpc;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The gRPC call in which an agent replies to a master's node request. */
final class NodeRequestCall implements ClientResponseObserver<NodeReply, NodeRequestInput> {

    private @Nullable BlockingBidiStream<NodeRequestInput, NodeReply> stream;
    private @Nullable StreamObserver<NodeRequestInput> observer;

    /** Starts a call on a session's channel. */
    static BlockingBidiStream<NodeRequestInput, NodeReply> on(ManagedChannel channel) {
        NodeRequestCall call = new NodeRequestCall();
        var _ = NodeRequestsGrpc.newStub(channel).answer(call);
        return Objects.requireNonNull(call.stream);
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<NodeReply> out) {
        out.disableAutoRequestWithInitial(BlockingBidiStream.PREFETCH);
        BlockingBidiStream<NodeRequestInput, NodeReply> begun = new BlockingBidiStream<>(out);
        stream = begun;
        observer = begun.observer();
    }

    private StreamObserver<NodeRequestInput> observer() {
        return Objects.requireNonNull(observer);
    }

    @Override
    public void onNext(NodeRequestInput message) {
        observer().onNext(message);
    }

    @Override
    public void onError(Throwable failure) {
        observer().onError(failure);
    }

    /** The master has closed the call in both directions. */
    @Override
    public void onCompleted() {
        Objects.requireNonNull(stream).lost();
    }
}
