package dev.covey.agent.guests.transfer;

import com.google.protobuf.MessageLite;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.TransferReply;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/** One connection between two workers. One thread may read while another writes. */
public final class TransferChannel implements AutoCloseable {

    private static final int MAX_MESSAGE_BYTES = 8 << 20;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final int MAX_DISCARDED_BYTES = 128 << 20;

    private final Socket transport;
    private final DataInputStream in;
    private final DataOutputStream out;
    private TransferReply lastReply = TransferReply.getDefaultInstance();

    /**
     * Wraps a connection.
     *
     * @param transport the TCP socket; closing it, unlike the TLS socket, never waits for the peer
     */
    public TransferChannel(Socket transport, Socket secured) throws IOException {
        this.transport = transport;
        transport.setTcpNoDelay(true);
        transport.setKeepAlive(true);
        this.in = new DataInputStream(new BufferedInputStream(secured.getInputStream(), BUFFER_BYTES));
        this.out = new DataOutputStream(new BufferedOutputStream(secured.getOutputStream(), BUFFER_BYTES));
    }

    /** Returns the incoming bytes. */
    public DataInputStream in() {
        return in;
    }

    /** Returns the outgoing bytes, which are buffered. */
    public DataOutputStream out() {
        return out;
    }

    /** Sets how long a read may wait; zero for no limit. */
    public void readTimeout(Duration timeout) throws IOException {
        transport.setSoTimeout((int) timeout.toMillis());
    }

    /** Sends a message. */
    public void send(MessageLite message) throws IOException {
        out.writeInt(message.getSerializedSize());
        message.writeTo(out);
        out.flush();
    }

    /** Returns the bytes of the next message. */
    public byte[] receive() throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_MESSAGE_BYTES) {
            throw new IOException("The other worker sent an oversized message.");
        }
        byte[] message = new byte[length];
        in.readFully(message);
        return message;
    }

    /** Answers a request or command; an empty reason means success. */
    public void reply(String failure) throws IOException {
        send(TransferReply.newBuilder().setFailure(failure).build());
    }

    /**
     * Answers with a failure, and discards what the peer is still sending. Closing at once would reset the connection,
     * and the peer would never read the reason.
     */
    public void refuse(String failure) throws IOException {
        reply(failure);
        transport.shutdownOutput();
        readTimeout(Duration.ofSeconds(2));
        in.skipNBytes(MAX_DISCARDED_BYTES);
    }

    /** Reads an answer, and throws the failure that it reports. */
    public void awaitSuccess() throws IOException {
        lastReply = TransferReply.parseFrom(receive());
        if (!lastReply.getFailure().isEmpty()) {
            throw new IOException(lastReply.getFailure());
        }
    }

    /** Returns the answer that {@link #awaitSuccess} has read last. For the thread that reads. */
    public TransferReply lastReply() {
        return lastReply;
    }

    /** Copies bytes between this connection and a local socket until either ends, then closes both. */
    public void relay(SocketChannel local, TaskRunner tasks) {
        tasks.executeHeavy(() -> pump(Channels.newInputStream(local), out, local));
        pump(in, Channels.newOutputStream(local), local);
    }

    private void pump(InputStream from, OutputStream to, SocketChannel local) {
        try (local;
                TransferChannel _ = this) {
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                to.write(buffer, 0, count);
                to.flush();
            }
        } catch (IOException e) {
            // The programs at both ends see the connection close, and report the failure.
        }
    }

    /** Closes the connection at once, which ends blocked reads and writes. */
    @Override
    public void close() {
        try {
            transport.close();
        } catch (IOException e) {
            // It is closed either way.
        }
    }
}
