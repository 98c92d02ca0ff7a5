package dev.covey.agent.guests.docker;

import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Stands in front of an engine's socket, and lets one request go wrong. It is its client's clock too. Thread-safe. */
final class FaultyEngine implements Clock, AutoCloseable {
    private final Clock real = Clock.system();
    private final AtomicLong skippedNanos = new AtomicLong();
    private final ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Path engine;
    private final Function<String, Optional<Fault>> faults;
    private final TaskRunner tasks;

    /** What happens instead of a request. */
    enum Fault {
        FAILS("500 Error\r\nContent-Length: 6\r\n\r\nbroken"),
        /** Hours pass on the client's clock. */
        HANGS(""),
        DOES_NOTHING("200 OK\r\nContent-Length: 0\r\n\r\n");

        private final String answer;

        Fault(String answer) {
            this.answer = answer;
        }
    }

    /** {@code faults} gets the first line of each request. */
    FaultyEngine(Path socket, Path engine, Function<String, Optional<Fault>> faults, TaskRunner tasks)
            throws IOException {
        this.engine = engine;
        this.faults = faults;
        this.tasks = tasks;
        listener.bind(UnixDomainSocketAddress.of(socket));
        inBackground(listener, () -> {
            while (listener.isOpen()) {
                SocketChannel client = listener.accept();
                inBackground(client, () -> serve(client));
            }
        });
    }

    @FunctionalInterface
    private interface Work {
        void run() throws IOException;
    }

    private void inBackground(Closeable connection, Work work) {
        tasks.execute(() -> {
            try (connection) {
                work.run();
            } catch (IOException e) {
                // One end has closed the connection.
            }
        });
    }

    private void serve(SocketChannel client) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(4096);
        client.read(head);
        String request = new String(head.array(), 0, head.position(), StandardCharsets.ISO_8859_1);
        Optional<Fault> fault = faults.apply(request.split("[?\r]", 2)[0]);
        if (fault.isEmpty()) {
            try (SocketChannel server = SocketChannel.open(UnixDomainSocketAddress.of(engine))) {
                server.write(head.flip());
                inBackground(client, () -> copy(server, client));
                copy(client, server);
            }
        } else if (fault.get() == Fault.HANGS) {
            TaskRunner.Cancel hours = tasks.every(
                    Duration.ofMillis(50),
                    () -> skippedNanos.addAndGet(Duration.ofHours(2).toNanos()));
            try {
                Channels.newInputStream(client).transferTo(OutputStream.nullOutputStream());
            } finally {
                hours.cancel();
            }
        } else {
            client.write(StandardCharsets.US_ASCII.encode("HTTP/1.1 " + fault.get().answer));
            Channels.newInputStream(client).transferTo(OutputStream.nullOutputStream());
        }
    }

    private static void copy(SocketChannel from, SocketChannel to) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
        while (from.read(buffer.clear()) >= 0) {
            buffer.flip();
            while (buffer.hasRemaining()) {
                to.write(buffer);
            }
        }
    }

    @Override
    public long nanos() {
        return real.nanos() + skippedNanos.get();
    }

    @Override
    public Instant instant() {
        return real.instant();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
