package dev.covey.node.doctor;

import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Measures packet loss to a master with TCP handshakes. The master's kernel answers them, so its load does not count.
 * Blocks for up to five seconds.
 */
record PacketLossMeter(Clock clock) {

    private static final int THREADS = 32;

    /** Enough to notice a loss of one percent. */
    private static final int ROUNDS_ON_CLOSED_PORT = 13;

    /** A listener admits only 200 connections at once from one address, and this node's agent needs some. */
    private static final int ROUNDS_ON_OPEN_PORT = 3;

    /** Ends before TCP repeats the packet. */
    private static final int TIMEOUT_MILLIS = 900;

    /** No attempt starts later. */
    private static final Duration TIME_LIMIT = Duration.ofMillis(1500);

    /** Returns the loss, unless it is a single packet or none. */
    Optional<PathFault.PacketLoss> measure(String host, int agentsPort) {
        // Nothing listens on the port base. If a firewall filters it, only a port in use answers.
        int unused = agentsPort - 4;
        return sample(new InetSocketAddress(host, Math.max(1, unused)), ROUNDS_ON_CLOSED_PORT)
                .or(() -> sample(new InetSocketAddress(host, agentsPort), ROUNDS_ON_OPEN_PORT))
                .filter(loss -> loss.lost() > 1);
    }

    /** Returns empty if most attempts fail, as they do on a filtered port. */
    private Optional<PathFault.PacketLoss> sample(InetSocketAddress target, int rounds) {
        long started = clock.nanos();
        try (TaskRunner tasks = new TaskRunner("loss")) {
            List<Boolean> answers = IntStream.range(0, THREADS)
                    .mapToObj(_ -> new CompletableFuture<List<Boolean>>()
                            .completeAsync(
                                    () -> IntStream.range(0, rounds)
                                            .takeWhile(_ -> clock.since(started).compareTo(TIME_LIMIT) < 0)
                                            .mapToObj(_ -> answers(target))
                                            .toList(),
                                    tasks))
                    .toList()
                    .stream()
                    .flatMap(series -> series.join().stream())
                    .toList();
            int lost = Collections.frequency(answers, false);
            return Optional.of(new PathFault.PacketLoss(lost, answers.size())).filter(_ -> lost * 2 < answers.size());
        }
    }

    private static boolean answers(InetSocketAddress target) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(target, TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }
}
