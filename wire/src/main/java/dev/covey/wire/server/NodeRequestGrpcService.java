package dev.covey.wire.server;

import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequestInput;
import dev.covey.wire.v1.NodeRequestsGrpc;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** Accepts the gRPC calls in which agents reply to node requests. */
final class NodeRequestGrpcService extends NodeRequestsGrpc.NodeRequestsImplBase {

    private final NodeReplyListener listener;
    private final Supplier<AuthenticatedNode> caller;

    /**
     * Creates the service.
     *
     * @param caller returns the authenticated node of the current call
     */
    NodeRequestGrpcService(NodeReplyListener listener, Supplier<AuthenticatedNode> caller) {
        this.listener = listener;
        this.caller = caller;
    }

    @Override
    public StreamObserver<NodeReply> answer(StreamObserver<NodeRequestInput> out) {
        var call = (ServerCallStreamObserver<NodeRequestInput>) out;
        call.disableAutoRequest();
        BlockingBidiStream<NodeReply, NodeRequestInput> stream = new BlockingBidiStream<>(call);
        call.setOnCancelHandler(stream::lost);
        call.setOnCloseHandler(stream::lost);
        call.request(BlockingBidiStream.PREFETCH);
        listener.onReply(caller.get().node(), stream);
        return stream.observer();
    }
}
