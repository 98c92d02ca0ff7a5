package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.wire.v1.NodeRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Relays the serial port or the VNC server of a virtual machine to a viewer. QEMU serves one client on a serial port
 * and leaves others waiting, so a new viewer displaces the old one. Thread-safe.
 */
public final class MachineConsoles implements NodeTask {

    /** Consoles stay open for hours, and must leave room for the worker's other requests. */
    private static final int MAX_OPEN = 16;

    private static final int CHUNK_BYTES = 32 << 10;
    private static final Duration TICK = Duration.ofMillis(250);

    /**
     * A serial port has no end of file, so a viewer without more input is disconnected once the port has been idle for
     * a while.
     */
    private static final int QUIET_TICKS = 8;

    private final Connector machines;
    private final Executor threads;
    private final Semaphore free = new Semaphore(MAX_OPEN);
    private final Map<String, Viewer> serialViewers = new ConcurrentHashMap<>();

    /** Opens a socket of a running virtual machine. */
    @FunctionalInterface
    public interface Connector {
        /** Connects to the socket {@code serial} or {@code vnc}, in blocking mode. */
        SocketChannel connect(String instance, String socket) throws InstanceException, IOException;
    }

    /** Creates the task, which takes two of {@code threads} for each viewer. */
    public MachineConsoles(Connector machines, Executor threads) {
        this.machines = machines;
        this.threads = threads;
    }

    private enum Ending {
        VIEWER_LEFT(0, ""),
        MACHINE_CLOSED(0, "\r\nThe virtual machine has stopped, restarted or moved.\r\n"),
        TAKEN_OVER(1, "\r\nAnother viewer has taken over the serial console.\r\n");

        private final int exitCode;
        private final String message;

        Ending(int exitCode, String message) {
            this.exitCode = exitCode;
            this.message = message;
        }
    }

    @Override
    public int run(NodeRequest request, NodeReplyStream reply) throws InstanceException, IOException {
        String instance = request.getInstance();
        boolean vnc = request.getOpenConsole().getVnc();
        Viewer viewer = new Viewer(reply);
        Viewer previous = vnc ? null : serialViewers.put(instance, viewer);
        if (previous != null) {
            previous.end(Ending.TAKEN_OVER);
        }
        try {
            Ending ending = relay(instance, vnc ? "vnc" : "serial", viewer);
            reply.errors(ending.message.getBytes(StandardCharsets.UTF_8));
            return ending.exitCode;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InstanceException("The worker is shutting down.", e);
        } finally {
            serialViewers.remove(instance, viewer);
        }
    }

    private Ending relay(String instance, String name, Viewer viewer)
            throws InstanceException, IOException, InterruptedException {
        // The wait lets a displaced viewer give up its place.
        if (!free.tryAcquire(1, TimeUnit.SECONDS)) {
            throw new InstanceException("The worker already has %d open consoles. Close one.".formatted(MAX_OPEN));
        }
        try (SocketChannel socket = machines.connect(instance, name)) {
            viewer.reply.begun();
            threads.execute(() -> viewer.copyOutput(socket));
            threads.execute(() -> viewer.copyInput(socket));
            return viewer.awaitEnd();
        } finally {
            free.release();
        }
    }

    /** One session. Either direction can block, so the request's thread watches both. */
    private static final class Viewer {
        private final NodeReplyStream reply;
        private final BlockingQueue<Ending> firstEnding = new ArrayBlockingQueue<>(1);
        private final AtomicInteger quietTicks = new AtomicInteger();
        private volatile boolean inputEnded;
        private volatile boolean sending;

        Viewer(NodeReplyStream reply) {
            this.reply = reply;
        }

        void end(Ending ending) {
            var _ = firstEnding.offer(ending);
        }

        Ending awaitEnd() throws InterruptedException {
            while (!reply.isDisconnected() && quietTicks.get() < QUIET_TICKS) {
                Ending ending = firstEnding.poll(TICK.toMillis(), TimeUnit.MILLISECONDS);
                if (ending != null) {
                    return ending;
                }
                if (inputEnded && !sending) {
                    quietTicks.incrementAndGet();
                }
            }
            return Ending.VIEWER_LEFT;
        }

        void copyOutput(SocketChannel socket) {
            ByteBuffer buffer = ByteBuffer.allocate(CHUNK_BYTES);
            try {
                while (socket.read(buffer.clear()) >= 0) {
                    sending = true;
                    quietTicks.set(0);
                    reply.output(Arrays.copyOf(buffer.array(), buffer.position()));
                    sending = false;
                }
            } catch (IOException e) {
                // QEMU has exited, or the session has ended for another reason.
            }
            end(Ending.MACHINE_CLOSED);
        }

        void copyInput(SocketChannel socket) {
            try (InputStream input = reply.input(_ -> {})) {
                input.transferTo(Channels.newOutputStream(socket));
            } catch (IOException e) {
                // The socket is closed, which the other direction reports.
            }
            inputEnded = true;
        }
    }
}
