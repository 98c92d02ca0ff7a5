package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.TransferEndpoint;
import dev.covey.wire.v1.TransferRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica's worker running until it has the last writes, when both machines shut down at once, as on the signal
 * of a UPS. The masters may be off by then, so the workers tell each other. A notice is a connection that stays open.
 * Thread-safe.
 */
public final class ShutdownNotices {
    private static final Logger LOG = LoggerFactory.getLogger(ShutdownNotices.class);

    /** How much later than this machine another one may begin its shutdown. */
    private static final Duration SPREAD = Duration.ofSeconds(10);

    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(1);

    /** A sender that is silent for this long has lost its power or its network. */
    private static final Duration SILENCE = Duration.ofSeconds(20);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final DesiredState desired;
    private final VolumeReplicator.Connector connector;
    private final Clock clock;
    private final TaskRunner tasks;

    /** By the id of the sender. */
    private final Map<String, TransferChannel> received = new ConcurrentHashMap<>();

    private volatile long beganNanos;
    private volatile boolean withdrawn;

    /** Creates the notices of a machine that is not shutting down. */
    public ShutdownNotices(DesiredState desired, VolumeReplicator.Connector connector, Clock clock, TaskRunner tasks) {
        this.desired = desired;
        this.connector = connector;
        this.clock = clock;
        this.tasks = tasks;
    }

    /** Tells the workers of this worker's replicas that a last replication follows. Does not block. */
    public void announce() {
        beganNanos = clock.nanos();
        ReplicationGroup.all(desired).stream()
                .map(ReplicationGroup::target)
                .distinct()
                .forEach(target -> tasks.executeHeavy(() -> hold(target)));
    }

    private void hold(TransferEndpoint target) {
        try (TransferChannel channel = connector.open(
                target, TransferRequest.newBuilder().setPurpose(TransferRequest.Purpose.SHUTDOWN_NOTICE))) {
            while (!withdrawn && !Thread.currentThread().isInterrupted()) {
                channel.out().write(0);
                channel.out().flush();
                TaskRunner.pause(KEEP_ALIVE);
            }
        } catch (IOException e) {
            LOG.info("the worker at {} does not wait for the last replication: {}", target.getHost(), e.getMessage());
        }
    }

    /** Takes the notice of the worker with this id, and blocks until that worker withdraws it or goes silent. */
    public void receive(String node, TransferChannel channel) throws IOException {
        if (primaries().noneMatch(node::equals)) {
            throw new IOException("The other worker keeps no replica for this one.");
        }
        Optional.ofNullable(received.put(node, channel)).ifPresent(TransferChannel::close);
        try {
            channel.reply("");
            channel.readTimeout(SILENCE);
            channel.in().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            LOG.debug("the shutdown notice of node {} has ended", node, e);
        } finally {
            received.remove(node, channel);
        }
    }

    private Stream<String> primaries() {
        return desired.withPrefix(VolumeReconciler.REPLICA_PREFIX).items().values().stream()
                .map(item -> item.getVolume().getPrimaryNode());
    }

    /**
     * Withdraws this worker's notices, and then waits for at most ten minutes until the others have withdrawn theirs.
     * In that order, two workers that keep each other's replicas never wait for each other.
     */
    public void finish() {
        withdrawn = true;
        long start = clock.nanos();
        while (isAwaited()
                && clock.since(start).compareTo(LONGEST_WAIT) < 0
                && !Thread.currentThread().isInterrupted()) {
            TaskRunner.pause(POLL_INTERVAL);
        }
    }

    private boolean isAwaited() {
        return !received.isEmpty()
                || (clock.since(beganNanos).compareTo(SPREAD) < 0
                        && primaries().findAny().isPresent());
    }
}
