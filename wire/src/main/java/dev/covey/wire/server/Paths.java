package dev.covey.wire.server;

import dev.covey.wire.frames.Frames;
import dev.covey.wire.frames.GrpcPath;
import dev.covey.wire.link.LinkHost;
import dev.covey.wire.v1.Frame;
import dev.covey.wire.v1.LinksGrpc;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/** Accepts the gRPC link streams over which other nodes forward connections to this one. */
final class Paths extends LinksGrpc.LinksImplBase {

    private final LinkHost host;
    private final Supplier<Caller> caller;

    /**
     * Creates the service.
     *
     * @param caller returns the authenticated node of the current call
     */
    Paths(LinkHost host, Supplier<Caller> caller) {
        this.host = host;
        this.caller = caller;
    }

    @Override
    public StreamObserver<Frame> path(StreamObserver<Frame> out) {
        var call = (ServerCallStreamObserver<Frame>) out;
        Runnable end = () -> complete(call);
        GrpcPath path = new GrpcPath(call, end);
        Frames frames = new Frames(host.opened(caller.get().node(), path), end);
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
