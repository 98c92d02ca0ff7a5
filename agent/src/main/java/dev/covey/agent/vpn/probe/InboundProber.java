package dev.covey.agent.vpn.probe;

import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.session.ProbeRunner;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.net.SocketDirectory;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.ProbeOutcome;
import dev.covey.wire.v1.ProbeReport;
import dev.covey.wire.v1.ProbeRequest;
import dev.covey.wire.v1.ProbeTarget;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs rounds of probes, one at a time and all targets in parallel. A round without credentials consists of quick
 * checks, which need no Xray client. Thread-safe.
 */
public final class InboundProber implements ProbeRunner, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InboundProber.class);

    /** A core delays handshakes by five seconds until it has examined a new masquerade site. */
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    /** An unresponsive site stalls the probe, so its check cannot wait for the probe to fail. */
    private static final Duration SITE_CHECK_AFTER = Duration.ofSeconds(2);

    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    /** The client never abandons a stalled handshake; a restart releases those connections. */
    private static final int FAILING_ROUNDS_PER_CLIENT = 30;

    private static final int XHTTP_TRIES = 5;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(300);

    private static final int MAX_TARGETS = 256;
    private static final byte[] REQUEST = Json.utf8("HEAD / HTTP/1.1\r\nHost: " + VpnDriver.PROBE_HOST + "\r\n\r\n");
    private static final byte[] EXPECTED = Json.utf8("HTTP/1.1 403");

    private final ProbeClient client;
    private final StatusReporter report;
    private final TaskRunner tasks;
    private final Clock clock;
    private final IdGenerator ids;
    private final ReentrantLock lock = new ReentrantLock();
    private final Queue<Future<?>> attempts = new ConcurrentLinkedQueue<>();
    private TaskRunner.Cancel idleTimer;
    private int failingRounds;
    private volatile boolean closed;

    /**
     * Creates a prober. Its client runs only while requests for full probes keep coming.
     *
     * @param directory for the client alone
     * @param report gets a warning while the client cannot be started
     */
    public InboundProber(
            Path xray, Path directory, StatusReporter report, TaskRunner tasks, Clock clock, IdGenerator ids) {
        this.client = new ProbeClient(xray, directory);
        this.report = report;
        this.tasks = tasks;
        this.clock = clock;
        this.ids = ids;
        this.idleTimer = tasks.after(IDLE_TIMEOUT, this::stopClient);
    }

    @Override
    public void start(ProbeRequest request, Consumer<ProbeReport> reply) {
        tasks.execute(() -> run(request).ifPresent(reply));
    }

    private Optional<ProbeReport> run(ProbeRequest request) {
        if (closed || !lock.tryLock()) {
            return Optional.empty();
        }
        ProbeReport.Builder result = ProbeReport.newBuilder().setRound(request.getRound());
        try {
            List<ProbeTarget> targets =
                    request.getTargetsList().stream().limit(MAX_TARGETS).toList();
            boolean quick =
                    targets.stream().allMatch(target -> target.getCredential().isEmpty());
            result.putAllOutcomes(quick ? checkAll(targets) : probeAll(targets));
            report.warnings("probe", List.of());
        } catch (IOException | ProblemException e) {
            report.warnings("probe", List.of("Cannot start the Xray client that probes inbounds: " + e.getMessage()));
        } finally {
            cancelAttempts();
            lock.unlock();
        }
        return closed ? Optional.empty() : Optional.of(result.build());
    }

    private Map<String, ProbeOutcome> checkAll(List<ProbeTarget> targets) {
        if (client.isRunning()) {
            stopClient();
        }
        long deadline = clock.nanos() + TIMEOUT.toNanos();
        Map<String, Future<ProbeOutcome>> checks = new HashMap<>();
        targets.forEach(target -> checks.put(target.getInbound(), attempt(() -> check(target))));
        Map<String, ProbeOutcome> outcomes = new HashMap<>();
        checks.forEach((inbound, check) -> outcomes.put(inbound, result(check, deadline, ProbeOutcome.FAILED)));
        return outcomes;
    }

    private ProbeOutcome check(ProbeTarget target) {
        InboundEndpoint to = ProbeClientConfig.endpoint(target);
        if (!to.options().salamander().isEmpty()) {
            return ProbeOutcome.NOT_PROBED; // it answers only a real client
        }
        if (answers(to)) {
            return ProbeOutcome.PASSED;
        }
        return hasRoute(target) ? ProbeOutcome.FAILED : ProbeOutcome.NOT_PROBED;
    }

    private boolean answers(InboundEndpoint to) {
        if (!to.stack().usesTcpPort()) {
            return QuicCheck.answers(to.host(), to.port());
        }
        return to.stack().security() == ProtocolStack.Security.NONE
                ? acceptsConnections(to)
                : MasqueradeCheck.answersThrough(to.host(), to.port(), to.serverName(), ids);
    }

    /** Without TLS, an inbound sends nothing to an unauthenticated client. */
    private static boolean acceptsConnections(InboundEndpoint to) {
        try (SocketChannel channel =
                SocketChannel.open(new InetSocketAddress(InetAddress.getByName(to.host()), to.port()))) {
            return channel.isConnected();
        } catch (IOException | UnsupportedAddressTypeException e) {
            return false;
        }
    }

    private Map<String, ProbeOutcome> probeAll(List<ProbeTarget> targets) throws IOException {
        idleTimer.cancel();
        idleTimer = tasks.after(IDLE_TIMEOUT, this::stopClient);
        if (failingRounds >= FAILING_ROUNDS_PER_CLIENT) {
            failingRounds = 0;
            client.stop();
        }
        try (SocketDirectory sockets = client.ensure(targets)) {
            return probeThrough(sockets, targets);
        }
    }

    private Map<String, ProbeOutcome> probeThrough(SocketDirectory sockets, List<ProbeTarget> targets) {
        long start = clock.nanos();
        Map<ProbeTarget, Future<ProbeOutcome>> probes = new HashMap<>();
        for (int i = 0; i < targets.size(); i++) {
            ProbeTarget target = targets.get(i);
            UnixDomainSocketAddress socket = sockets.address(ProbeClientConfig.socket(i));
            probes.put(target, attempt(() -> hasRoute(target) ? probe(target, socket) : ProbeOutcome.NOT_PROBED));
        }
        Map<ProbeTarget, Future<Boolean>> sites = new HashMap<>();
        probes.forEach((target, probe) -> {
            if (target.getOwn()
                    && !target.getMasqueradeHost().isEmpty()
                    && result(probe, start + SITE_CHECK_AFTER.toNanos(), ProbeOutcome.FAILED) == ProbeOutcome.FAILED) {
                sites.put(target, attempt(() -> MasqueradeCheck.answers(target)));
            }
        });
        long deadline = start + TIMEOUT.toNanos();
        Map<String, ProbeOutcome> outcomes = new HashMap<>();
        probes.forEach((target, probe) -> {
            ProbeOutcome outcome = result(probe, deadline, ProbeOutcome.FAILED);
            Future<Boolean> site = sites.get(target);
            boolean siteDown = outcome == ProbeOutcome.FAILED && site != null && !result(site, deadline, false);
            outcomes.put(target.getInbound(), siteDown ? ProbeOutcome.SITE_DOWN : outcome);
        });
        if (outcomes.containsValue(ProbeOutcome.FAILED) || !sites.isEmpty()) {
            failingRounds++;
        }
        return client.isRunning() ? outcomes : Map.of();
    }

    /** A worker without IPv6 knows nothing about a server that has only IPv6, and vice versa. */
    private static boolean hasRoute(ProbeTarget target) {
        try {
            return target.getOwn()
                    || target.getHop()
                    || Arrays.stream(InetAddress.getAllByName(target.getHost()))
                            .anyMatch(address -> isRoutable(new InetSocketAddress(address, target.getPort())));
        } catch (UnknownHostException e) {
            return true; // The probe will fail, as a user's app would.
        }
    }

    /** Connecting a UDP socket looks up the route and sends nothing. */
    private static boolean isRoutable(InetSocketAddress address) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(address);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * A shared port hands a ClientHello that is 200 ms late, as a busy worker's can be, to the wrong inbound. Xray
     * tries a handshake five times with every transport but XHTTP, whose dialer hides the error.
     */
    private static ProbeOutcome probe(ProbeTarget target, UnixDomainSocketAddress socket) throws IOException {
        int tries = ProbeClientConfig.endpoint(target).stack().transport() == ProtocolStack.Transport.XHTTP
                ? XHTTP_TRIES
                : 1;
        ProbeOutcome outcome = request(socket);
        for (int made = 1; made < tries && outcome == ProbeOutcome.FAILED; made++) {
            TaskRunner.pause(RETRY_PAUSE);
            outcome = request(socket);
        }
        return outcome;
    }

    static ProbeOutcome request(UnixDomainSocketAddress socket) throws IOException {
        SocketChannel channel;
        try {
            channel = SocketChannel.open(socket);
        } catch (IOException e) {
            return ProbeOutcome.NOT_PROBED;
        }
        try (channel) {
            channel.write(ByteBuffer.wrap(REQUEST));
            byte[] answer = Channels.newInputStream(channel).readNBytes(EXPECTED.length);
            return Arrays.equals(answer, EXPECTED) ? ProbeOutcome.PASSED : ProbeOutcome.FAILED;
        }
    }

    private <T> Future<T> attempt(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        attempts.add(task);
        if (closed) {
            task.cancel(false);
        }
        tasks.execute(task);
        return task;
    }

    private <T> T result(Future<T> attempt, long deadline, T otherwise) {
        try {
            return attempt.get(deadline - clock.nanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            return otherwise;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return otherwise;
        }
    }

    private void cancelAttempts() {
        for (Future<?> next = attempts.poll(); next != null; next = attempts.poll()) {
            next.cancel(true);
        }
    }

    private void stopClient() {
        lock.lock();
        try {
            idleTimer.cancel();
            client.stop();
            report.warnings("probe", List.of());
        } catch (IOException e) {
            LOG.warn("cannot delete the files of the probing client", e);
        } finally {
            lock.unlock();
        }
    }

    /** Abandons the current round and stops the client. */
    @Override
    public void close() {
        closed = true;
        cancelAttempts();
        stopClient();
    }
}
