package dev.covey.wire.link;

import com.google.protobuf.ByteString;
import dev.covey.wire.v1.DataSegment;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies data in both directions between a local socket and a {@link MultipathFlow}. It blocks two threads for the
 * lifetime of the connection.
 */
record FlowRelay(Socket socket, MultipathFlow flow, FlowMultiplexer multiplexer) {

    private static final Logger LOG = LoggerFactory.getLogger(FlowRelay.class);

    /** The number of segments per acknowledgement during a continuous transfer. */
    private static final int RECEIPT_EACH = MultipathFlow.WINDOW / 4;

    /** Starts copying on two threads. */
    void start(Executor threads) {
        threads.execute(() -> guarded(this::read));
        threads.execute(() -> guarded(this::write));
    }

    /** A direction of the connection. */
    @FunctionalInterface
    private interface Direction {
        void run() throws IOException, InterruptedException;
    }

    private void guarded(Direction direction) {
        try {
            direction.run();
        } catch (IOException e) {
            close(socket);
            multiplexer.abort(flow);
        } catch (InterruptedException e) {
            close(socket);
            Thread.currentThread().interrupt();
        }
    }

    private void read() throws IOException, InterruptedException {
        socket.setTcpNoDelay(true);
        InputStream in = socket.getInputStream();
        byte[] bytes = new byte[MultipathFlow.MAX_SEGMENT_BYTES];
        for (int n = in.read(bytes); n >= 0; n = in.read(bytes)) {
            multiplexer.sendData(flow, ByteString.copyFrom(bytes, 0, n), DataSegment.End.NONE);
        }
        multiplexer.sendData(flow, ByteString.EMPTY, DataSegment.End.LAST);
    }

    private void write() throws IOException, InterruptedException {
        OutputStream out = socket.getOutputStream();
        while (true) {
            DataSegment segment = flow.next();
            if (segment.getEnd() == DataSegment.End.BROKEN) {
                close(socket);
                return;
            }
            segment.getContent().writeTo(out);
            flow.delivered(segment);
            if (flow.isIdle() || segment.getNumber() % RECEIPT_EACH == 0) {
                multiplexer.sendReceipt(flow);
            }
            if (segment.getEnd() == DataSegment.End.LAST) {
                socket.shutdownOutput();
            }
        }
    }

    /** Closes a socket, ignoring errors. */
    static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("cannot close a socket", e);
        }
    }
}
