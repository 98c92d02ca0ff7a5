package dev.covey.master.api.dialback;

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
 * Checks that a joining machine is reachable by dialing its ports in parallel and asking it to
 * prove its identity. Reveals no response data. Blocks for a few seconds at most. Thread-safe.
 */
public final class DialBack {

    private static final int CONNECT_MILLIS = 2500;
    private static final int ANSWER_MILLIS = 1500;
    private static final Duration LONGEST = Duration.ofSeconds(5);
    private static final int MOST_AT_ONCE = 8;

    private final TaskRunner tasks;
    private final IdGenerator ids;
    private final Clock clock;
    private final Quota quota;
    private final Semaphore turns = new Semaphore(MOST_AT_ONCE);

    /** The result for one target. */
    public record Finding(Aim aim, Reached reached) {}

    /** Creates a prober that dials on background tasks. */
    public DialBack(TaskRunner tasks, IdGenerator ids, Clock clock) {
        this.tasks = tasks;
        this.ids = ids;
        this.clock = clock;
        this.quota = new Quota(clock);
    }

    /**
     * Dials all targets.
     *
     * @param joinString the authorizing join string, which is rate-limited
     * @param origin the source address of the request
     */
    public List<Finding> dial(
            String joinString, InetAddress origin, List<Aim> aims, DialProof proof) {
        quota.take(joinString);
        if (!turns.tryAcquire()) {
            throw new ProblemException(
                    new Problem.Unavailable(
                            "Expected fewer machines to be checked at once. Try again in a moment.",
                            Duration.ofSeconds(5)));
        }
        try {
            return findings(origin, aims, proof);
        } finally {
            turns.release();
        }
    }

    private List<Finding> findings(InetAddress origin, List<Aim> aims, DialProof proof) {
        List<CompletableFuture<Reached>> running = new ArrayList<>();
        for (Aim aim : aims) {
            CompletableFuture<Reached> found = new CompletableFuture<>();
            tasks.execute(() -> found.complete(look(origin, aim, proof)));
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

    private static Reached await(CompletableFuture<Reached> found, Duration left) {
        try {
            return found.get(Math.max(0, left.toNanos()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Reached.SILENT;
        } catch (ExecutionException | TimeoutException e) {
            return Reached.SILENT;
        }
    }

    private Reached look(InetAddress origin, Aim aim, DialProof proof) {
        try {
            InetAddress address = InetAddress.getByName(aim.link().address());
            return Fence.admits(address, origin) ? call(address, aim, proof) : Reached.BARRED;
        } catch (IOException e) {
            return Reached.SILENT;
        }
    }

    private Reached call(InetAddress address, Aim aim, DialProof proof) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, aim.port()), CONNECT_MILLIS);
            return proven(socket, proof) ? Reached.YES : Reached.ANOTHER;
        }
    }

    /** A peer that stays silent or disconnects counts as a different machine. */
    private boolean proven(Socket socket, DialProof proof) {
        try {
            socket.setSoTimeout(ANSWER_MILLIS);
            return proof.verifyPeer(
                    socket.getInputStream(), socket.getOutputStream(), ids.secret(DialProof.BYTES));
        } catch (IOException e) {
            return false;
        }
    }
}
