package dev.covey.wire.frames;

import dev.covey.wire.link.LinkStream;
import dev.covey.wire.v1.Frame;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.atomic.AtomicBoolean;

/** Delivers the frames of a network link's gRPC stream to a listener, and reports its close once. */
public final class FrameObserver implements StreamObserver<Frame> {

    private final LinkStream.FrameListener listener;
    private final Runnable end;
    private final AtomicBoolean over = new AtomicBoolean();

    /**
     * Creates an observer.
     *
     * @param end releases the stream's resources
     */
    public FrameObserver(LinkStream.FrameListener listener, Runnable end) {
        this.listener = listener;
        this.end = end;
    }

    @Override
    public void onNext(Frame frame) {
        listener.onFrame(frame);
    }

    @Override
    public void onError(Throwable failure) {
        onCompleted();
    }

    @Override
    public void onCompleted() {
        if (over.compareAndSet(false, true)) {
            end.run();
            listener.closed();
        }
    }
}
