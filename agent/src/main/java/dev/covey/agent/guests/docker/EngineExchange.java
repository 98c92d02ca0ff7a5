package dev.covey.agent.guests.docker;

import dev.covey.runtime.time.Clock;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketImpl;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.MessageHeaders;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;

/**
 * A connection to the engine for one HTTP request. The HTTP library needs a {@link Socket}, and the JDK offers Unix
 * sockets only as channels without time-outs (JEP 380). For one thread.
 */
final class EngineExchange extends Socket implements ByteChannel {

    private static final long POLL_MILLIS = 200;
    private static final Http1Config LIMITS = Http1Config.custom()
            .setMaxLineLength(16 << 10)
            .setMaxHeaderCount(100)
            .build();

    private final SocketChannel channel;
    private final Duration silence;
    private final BooleanSupplier cancelled;
    private final Clock clock;

    /** A response whose body is not read yet. Closing the body closes the connection. */
    record Reply(int status, MessageHeaders headers, InputStream body) {}

    /** Takes a connection over. A read or write fails once it has waited for {@code silence}, or is cancelled. */
    EngineExchange(SocketChannel channel, Duration silence, BooleanSupplier cancelled, Clock clock) throws IOException {
        super((SocketImpl) null);
        this.channel = channel;
        this.silence = silence;
        this.cancelled = cancelled;
        this.clock = clock;
    }

    /** Sends the request and waits for the head of its response. A failure closes the connection. */
    Reply send(ClassicHttpRequest request) throws IOException {
        try {
            channel.configureBlocking(false);
            var http = new DefaultBHttpClientConnection(LIMITS);
            http.bind(this);
            http.sendRequestHeader(request);
            http.sendRequestEntity(request);
            http.flush();
            ClassicHttpResponse response = http.receiveResponseHeader();
            InputStream content = InputStream.nullInputStream();
            // These two have no body, whatever their headers say (RFC 9112, 6.3).
            if (response.getCode() != 204 && response.getCode() != 304) {
                http.receiveResponseEntity(response);
                content = response.getEntity().getContent();
            }
            return new Reply(response.getCode(), response, new FilterInputStream(content) {
                // The library would read to the end first, and a followed log has none.
                @Override
                public void close() throws IOException {
                    channel.close();
                }
            });
        } catch (IOException | HttpException | RuntimeException e) {
            channel.close();
            throw new IOException(e.getMessage(), e);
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
        throw new SocketTimeoutException("the engine did not respond for %d seconds".formatted(silence.toSeconds()));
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
