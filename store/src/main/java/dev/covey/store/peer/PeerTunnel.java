package dev.covey.store.peer;

import dev.covey.runtime.time.Clock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;

/**
 * Carries one of etcd's connections over a {@link PeerConnection}, as length-prefixed chunks. An empty chunk closes a
 * direction. The next tunnel then reuses the TLS connection, because etcd reconnects for every probe and a handshake
 * each time would overload a busy machine.
 */
final class PeerTunnel implements Closeable {

    private static final int CHUNK_BYTES = 16_000;

    private final PeerConnection remote;
    private final SocketChannel etcd;
    private final PeerContact contact;
    private final Clock clock;
    private volatile long usedAt;

    PeerTunnel(PeerConnection remote, SocketChannel etcd, PeerContact contact, Clock clock) {
        this.remote = remote;
        this.etcd = etcd;
        this.contact = contact;
        this.clock = clock;
        this.usedAt = clock.nanos();
    }

    /** Returns how long ago bytes last passed. */
    Duration idle() {
        return clock.since(usedAt);
    }

    /** Blocks until both directions have ended. If it throws, the TLS connection is unusable. */
    void run(Executor threads) throws IOException {
        FutureTask<Boolean> sending = new FutureTask<>(this::send, true);
        threads.execute(sending);
        try {
            receive();
            sending.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new IOException(e);
        }
    }

    private void send() {
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
        try {
            int length;
            do {
                length = readFromEtcd(chunk.clear());
                remote.out.writeShort(length);
                remote.out.write(chunk.array(), 0, length);
                remote.out.flush();
                usedAt = clock.nanos();
            } while (length > 0);
        } catch (IOException e) {
            close();
        }
    }

    private int readFromEtcd(ByteBuffer chunk) {
        try {
            return Math.max(0, etcd.read(chunk));
        } catch (IOException closed) {
            return 0;
        }
    }

    private void receive() throws IOException {
        try (etcd) {
            for (int length = remote.in.readUnsignedShort(); length > 0; length = remote.in.readUnsignedShort()) {
                byte[] chunk = new byte[length];
                remote.in.readFully(chunk);
                contact.received();
                writeToEtcd(ByteBuffer.wrap(chunk));
                usedAt = clock.nanos();
            }
        }
    }

    private void writeToEtcd(ByteBuffer chunk) {
        try {
            while (chunk.hasRemaining()) {
                etcd.write(chunk);
            }
        } catch (IOException closed) {
            // The sending thread finds the socket closed too, and tells the other side.
        }
    }

    @Override
    public void close() {
        remote.close();
        PeerConnection.closeQuietly(etcd);
    }
}
