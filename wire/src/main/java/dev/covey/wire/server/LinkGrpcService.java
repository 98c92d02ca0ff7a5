package dev.covey.wire.server;

import dev.covey.wire.frames.FrameObserver;
import dev.covey.wire.frames.GrpcLinkStream;
import dev.covey.wire.link.MultipathServer;
import dev.covey.wire.v1.Frame;
import dev.covey.wire.v1.LinksGrpc;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** Accepts the gRPC streams, one for each network link, over which other nodes forward connections to this one. */
final class LinkGrpcService extends LinksGrpc.LinksImplBase {

    private final MultipathServer host;
    private final Supplier<AuthenticatedNode> caller;

    /**
     * Creates the service.
     *
     * @param caller returns the authenticated node of the current call
     */
    LinkGrpcService(MultipathServer host, Supplier<AuthenticatedNode> caller) {
        this.host = host;
        this.caller = caller;
    }

    @Override
    public StreamObserver<Frame> path(StreamObserver<Frame> out) {
        var call = (ServerCallStreamObserver<Frame>) out;
        Runnable end = () -> complete(call);
        GrpcLinkStream path = new GrpcLinkStream(call, end);
        FrameObserver frames = new FrameObserver(host.opened(caller.get().node(), path), end);
        call.setOnCancelHandler(frames::onCompleted);
        call.setOnCloseHandler(frames::onCompleted);
        return frames;
    }

    private static void complete(ServerCallStreamObserver<Frame> call) {
        try {
            call.onCompleted();
        } catch (IllegalStateException _) {
            // The call was already closed.
        }
    }
}
