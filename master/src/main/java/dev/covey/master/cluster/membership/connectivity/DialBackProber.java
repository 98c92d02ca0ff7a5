package dev.covey.master.cluster.membership.connectivity;

import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.join.DialProof;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Checks that a joining machine is reachable. The prober connects to the machine's ports in parallel, and asks the
 * machine to prove its identity. Reveals no response data. Blocks for 15 seconds at most. Thread-safe.
 */
public final class DialBackProber {

    private static final int CONNECT_MILLIS = 2500;

    /** The kernel accepts the connection at once, but a slow machine needs time for the proof. */
    private static final int ANSWER_MILLIS = 10_000;

    private static final Duration LONGEST = Duration.ofSeconds(15);
    private static final int MAX_AT_ONCE = 8;

    private final TaskRunner tasks;
    private final IdGenerator ids;
    private final Clock clock;
    private final DialBackRateLimiter limiter;
    private final Semaphore turns = new Semaphore(MAX_AT_ONCE);

    /** The result for one target. */
    public record Finding(DialBackTarget aim, DialBackResult reached) {}

    /** Creates a prober that opens its connections on background tasks. */
    public DialBackProber(TaskRunner tasks, IdGenerator ids, Clock clock) {
        this.tasks = tasks;
        this.ids = ids;
        this.clock = clock;
        this.limiter = new DialBackRateLimiter(clock);
    }

    /**
     * Connects to all targets.
     *
     * @param joinString the authorizing join string, which is rate-limited
     * @param origin the source address of the request
     */
    public List<Finding> dial(String joinString, InetAddress origin, List<DialBackTarget> aims, DialProof proof) {
        limiter.take(joinString);
        if (!turns.tryAcquire()) {
            throw new ProblemException(new Problem.Unavailable(
                    "Too many machines are being checked at once. Try again in a moment.", Duration.ofSeconds(5)));
        }
        try {
            return findings(origin, aims, proof);
        } finally {
            turns.release();
        }
    }

    private List<Finding> findings(InetAddress origin, List<DialBackTarget> aims, DialProof proof) {
        List<CompletableFuture<DialBackResult>> running = new ArrayList<>();
        for (DialBackTarget target : aims) {
            CompletableFuture<DialBackResult> found = new CompletableFuture<>();
            tasks.execute(() -> found.complete(probe(origin, target, proof)));
            running.add(found);
        }
        long begun = clock.nanos();
        List<Finding> findings = new ArrayList<>();
        for (int i = 0; i < aims.size(); i++) {
            Duration left = LONGEST.minus(clock.since(begun));
            findings.add(new Finding(aims.get(i), await(running.get(i), left)));
        }
        return findings;
    }

    private static DialBackResult await(CompletableFuture<DialBackResult> found, Duration left) {
        try {
            return found.get(Math.max(0, left.toNanos()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return DialBackResult.SILENT;
        } catch (ExecutionException | TimeoutException e) {
            return DialBackResult.SILENT;
        }
    }

    private DialBackResult probe(InetAddress origin, DialBackTarget target, DialProof proof) {
        try {
            InetAddress address = OutboundPolicy.ADMINISTRATOR
                    .resolve(target.link().address())
                    .getFirst();
            return DialBackAddressFilter.admits(address, origin) ? call(address, target, proof) : DialBackResult.BARRED;
        } catch (OutboundException e) {
            return DialBackResult.BARRED;
        } catch (IOException e) {
            return DialBackResult.SILENT;
        }
    }

    private DialBackResult call(InetAddress address, DialBackTarget target, DialProof proof) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, target.port()), CONNECT_MILLIS);
            return proven(socket, proof) ? DialBackResult.YES : DialBackResult.ANOTHER;
        }
    }

    /** A peer that does not respond or disconnects counts as a different machine. */
    private boolean proven(Socket socket, DialProof proof) {
        try {
            socket.setSoTimeout(ANSWER_MILLIS);
            return proof.verifyPeer(socket.getInputStream(), socket.getOutputStream(), ids.secret(DialProof.BYTES));
        } catch (IOException e) {
            return false;
        }
    }
}
