package dev.covey.wire.link;

import dev.covey.wire.v1.Frame;

/** A stream of frames between two nodes over one network link. Non-blocking and thread-safe. */
public interface LinkStream {

    /** Sends a frame, in order. Unsent frames are lost if the connection fails. */
    void send(Frame frame);

    /** Closes the connection. Idempotent. */
    void close();

    /** Receives the peer's frames. Calls come one at a time, on the connection's threads. */
    interface FrameListener {

        /** Handles a frame. Must not block. */
        void onFrame(Frame frame);

        /** Called once when the connection closes or fails to open, even after a local close. */
        void closed();
    }
}
