package dev.covey.node.doctor;

import dev.covey.runtime.task.TaskRunner;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;

/** A TCP socket whose packets stay below 700 bytes in both directions. Java cannot set the segment size itself. */
final class SmallPacketSocket extends Socket {

    private static final int PIECE_BYTES = 512;

    /** Keeps the kernel from merging two pieces. */
    private static final Duration PAUSE = Duration.ofMillis(5);

    SmallPacketSocket() throws SocketException {
        super(Proxy.NO_PROXY);
        // Linux sends at most half of the peer's window in a segment, and the smallest window has 1,152 bytes.
        setReceiveBufferSize(1);
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new FilterOutputStream(super.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int sent = 0; sent < length; sent += PIECE_BYTES) {
                    out.write(bytes, offset + sent, Math.min(PIECE_BYTES, length - sent));
                    TaskRunner.pause(PAUSE);
                }
            }
        };
    }
}
