package dev.covey.runtime.net;

import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketImpl;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Adapts a Unix domain socket to the {@link Socket} that the HTTP library needs. The JDK offers these sockets only as
 * channels, which have no time-outs (JEP 380). Supports the streams and {@link #close} only; for one thread.
 */
public final class UnixSocket extends Socket implements ByteChannel {

    private static final long POLL_MILLIS = 200;

    private final SocketChannel channel;
    private final Duration silence;
    private final BooleanSupplier cancelled;
    private final Clock clock;

    /** Takes a connection over. A read or write fails once it has waited for {@code silence}, or is cancelled. */
    public UnixSocket(SocketChannel channel, Duration silence, BooleanSupplier cancelled, Clock clock)
            throws IOException {
        super((SocketImpl) null);
        this.channel = channel;
        this.silence = silence;
        this.cancelled = cancelled;
        this.clock = clock;
        channel.configureBlocking(false);
    }

    /** Connects or fails at once. Each later read and write waits at most for the time-out. */
    public static UnixSocket open(Path path, int timeoutMillis) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            var socket = new UnixSocket(channel, Duration.ofMillis(timeoutMillis), () -> false, Clock.system());
            if (!channel.connect(UnixDomainSocketAddress.of(path))) {
                throw new IOException(path + " is not accepting connections");
            }
            return socket;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    @Override
    public int read(ByteBuffer to) throws IOException {
        return transfer(SelectionKey.OP_READ, to);
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        return transfer(SelectionKey.OP_WRITE, from);
    }

    private int transfer(int operation, ByteBuffer bytes) throws IOException {
        long start = clock.nanos();
        while (clock.since(start).compareTo(silence) <= 0) {
            if (cancelled.getAsBoolean() || Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("the request was cancelled");
            }
            int count = operation == SelectionKey.OP_READ ? channel.read(bytes) : channel.write(bytes);
            if (count != 0 || !bytes.hasRemaining()) {
                return count;
            }
            try (Selector selector = Selector.open()) {
                channel.register(selector, operation);
                selector.select(POLL_MILLIS);
            }
        }
        throw new SocketTimeoutException("it did not respond for %d seconds".formatted(silence.toSeconds()));
    }

    @Override
    public InputStream getInputStream() {
        return Channels.newInputStream(this);
    }

    @Override
    public OutputStream getOutputStream() {
        return Channels.newOutputStream(this);
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
