package dev.covey.agent.guests.volumes;

import com.google.protobuf.ByteString;
import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.changes.UnknownChangesException;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.guests.transfer.TransferClient;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.model.ProblemException;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.ReplicaContent;
import dev.covey.wire.v1.TransferEndpoint;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the changes of volumes to their {@link ReplicaReceiver}s on schedule, one {@link ReplicationGroup} at a time.
 * It needs no master. Thread-safe.
 */
public final class VolumeReplicator {
    /** How long a transfer may carry no data. */
    static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

    private static final Logger LOG = LoggerFactory.getLogger(VolumeReplicator.class);

    /** Keeps the first snapshot away from the start or the migration that brought the volume here. */
    private static final Duration FIRST_DELAY = Duration.ofSeconds(5);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /**
     * How often a replica that lacks nothing is told so. The masters go by its date, and the lowest limit on data loss
     * above zero is a minute.
     */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(30);

    private static final Duration LONGEST_REST = Duration.ofMinutes(1);

    /** Groups that are due within this time start together. */
    private static final Duration TOLERANCE = Duration.ofMillis(250);

    /** How long the kernel may take to close the volumes of a container that has ended. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);

    /** With {@link #SCRUB_BYTES}, a worker checks about 500 GiB a day. */
    private static final Duration SCRUB_INTERVAL = Duration.ofSeconds(5);

    private static final long SCRUB_BYTES = 32 << 20;

    /** Leaves the disks to the guests after a boot. */
    private static final Duration FIRST_SCRUB_DELAY = Duration.ofMinutes(10);

    private final DesiredState desired;
    private final VolumeStore store;
    private final Connector connector;
    private final Clock clock;
    private final TaskRunner tasks;
    private final ReplicaScrubber scrubber;
    private final SnapshotReplicator snapshots;
    private final Map<Schedule, Long> due = new ConcurrentHashMap<>();
    /** When the last successful replication began. */
    private final Map<Schedule, Long> sentAt = new ConcurrentHashMap<>();

    private final Map<Schedule, Failure> failures = new ConcurrentHashMap<>();

    /** The ids of the volumes that are being sent. */
    private final Set<String> sending = new HashSet<>();

    /** When the next slice of the scrub is due, and whose turn it is. For the thread that calls {@link #sendDue}. */
    private long scrubDue;

    private int scrubTurn;

    /** Opens connections to other workers, as {@link TransferClient#open} does. */
    @FunctionalInterface
    public interface Connector {
        /** Returns once the target has accepted the request. */
        TransferChannel open(TransferEndpoint target, TransferRequest.Builder request) throws IOException;
    }

    /** Why the last replication failed, and whether the other worker had accepted it. */
    private record Failure(String why, boolean accepted) {}

    /** A group that changes in any of these is due at once. */
    private record Schedule(List<String> copies, TransferEndpoint target, Duration interval) {
        static Schedule of(ReplicationGroup group) {
            return new Schedule(group.copies(), group.target(), group.interval());
        }
    }

    /** Creates a replicator, which sends nothing by itself. */
    public VolumeReplicator(
            DesiredState desired, VolumeStore store, Connector connector, Clock clock, TaskRunner tasks) {
        this.desired = desired;
        this.store = store;
        this.connector = connector;
        this.clock = clock;
        this.tasks = tasks;
        this.snapshots = new SnapshotReplicator(store, connector, clock, tasks::executeHeavy);
        this.scrubber = new ReplicaScrubber(store, connector, clock);
        this.scrubDue = clock.nanos() + FIRST_SCRUB_DELAY.toNanos();
    }

    /** Starts the replications that are due, and returns the time until the next one is, or at most {@code longest}. */
    Duration sendDue(long now, Duration longest) {
        List<ReplicationGroup> groups = readyGroups();
        Set<Schedule> schedules = groups.stream().map(Schedule::of).collect(Collectors.toSet());
        due.keySet().retainAll(schedules);
        failures.keySet().retainAll(schedules);
        sentAt.keySet().retainAll(schedules);
        for (ReplicationGroup group : groups) {
            if (due.computeIfAbsent(Schedule.of(group), _ -> now + FIRST_DELAY.toNanos()) - now <= TOLERANCE.toNanos()
                    && tryClaim(group)) {
                tasks.executeHeavy(() -> {
                    try (Claim claim = new Claim(group)) {
                        claim.sendIfNeeded();
                    } catch (IOException e) {
                        LOG.warn("cannot replicate the volumes {}: {}", group.names(), e.toString());
                    }
                });
            }
        }
        if (now - scrubDue >= 0) {
            scrubDue = now + SCRUB_INTERVAL.toNanos();
            scrubNext(groups);
        }
        return due.values().stream()
                .map(at -> Duration.ofNanos(at - now))
                .filter(left -> left.compareTo(TOLERANCE) > 0)
                .reduce(longest, BinaryOperator.minBy(Comparator.naturalOrder()));
    }

    private void scrubNext(List<ReplicationGroup> groups) {
        List<ReplicationGroup> waiting = groups.stream()
                .filter(group -> !failures.containsKey(Schedule.of(group)))
                .flatMap(group -> group.volumes().stream())
                .filter(scrubber::isDue)
                .map(volume -> new ReplicationGroup(List.of(volume)))
                .toList();
        if (waiting.isEmpty()) {
            return;
        }
        ReplicationGroup next = waiting.get(Math.floorMod(scrubTurn++, waiting.size()));
        if (tryClaim(next)) {
            tasks.executeHeavy(() -> {
                try (Claim _ = new Claim(next)) {
                    scrubber.compareSlice(next.volumes().getFirst(), SCRUB_BYTES);
                } catch (IOException | ProblemException e) {
                    LOG.debug("cannot check the replica of {}", next.names(), e);
                }
            });
        }
    }

    /** Compares all of a volume with its replica now, and repairs the replica. Blocks; throws if they differed. */
    void verify(VolumeItem volume) throws IOException {
        try (Claim claim = claim(volume)) {
            claim.send();
            scrubber.restart(volume);
        }
        boolean complete = false;
        while (!complete) {
            try (Claim claim = claim(volume)) {
                complete = scrubber.compareSlice(volume, Long.MAX_VALUE);
                // The scheduled replications would rarely find the group free.
                if (complete || clock.nanos() - due.getOrDefault(Schedule.of(claim.group), clock.nanos()) >= 0) {
                    claim.send();
                }
            } catch (UnknownChangesException e) {
                store.changes(volume).forget();
                send(volume); // which compares everything
                return;
            }
        }
        String warning = scrubber.progress(volume).warning();
        if (!warning.isEmpty()) {
            throw new IOException(warning);
        }
    }

    /** Returns when all of a volume was last compared with its replica, in milliseconds; 0 if it never was. */
    long verifiedMillis(VolumeItem volume) {
        return volume.hasReplication() ? scrubber.progress(volume).finishedMillis() : 0;
    }

    private List<ReplicationGroup> readyGroups() {
        return ReplicationGroup.all(desired).stream()
                .filter(group -> group.volumes().stream().allMatch(store::isReady))
                .toList();
    }

    /**
     * Updates all replicas side by side, and blocks for at most {@code timeout}. A worker does this after it has shut
     * its instances down, so that a failover loses nothing if the worker never returns.
     *
     * @return a sentence for each group whose replicas may lack writes
     */
    public List<String> sendAll(Duration timeout) {
        long start = clock.nanos();
        List<ReplicationGroup> groups = readyGroups();
        CountDownLatch running = new CountDownLatch(groups.size());
        Map<ReplicationGroup, String> behind = new ConcurrentHashMap<>();
        for (ReplicationGroup group : groups) {
            behind.put(group, "It took more than %d s.".formatted(timeout.toSeconds()));
            tasks.executeHeavy(() -> {
                try (Claim claim = claim(group)) {
                    boolean closed = awaitClosed(group, Collections.min(List.of(CLOSE_TIMEOUT, timeout.dividedBy(4))));
                    claim.send();
                    if (!closed) {
                        throw new IOException("An instance was still using them.");
                    }
                    behind.remove(group);
                } catch (IOException | ProblemException e) {
                    LOG.warn("cannot replicate the volumes {}: {}", group.names(), e.toString());
                    behind.put(group, TaskException.reason(e));
                } finally {
                    running.countDown();
                }
            });
        }
        while (running.getCount() > 0 && clock.since(start).compareTo(timeout) < 0) {
            TaskRunner.pause(POLL_INTERVAL);
        }
        return behind.entrySet().stream()
                .map(each -> "The last writes to the volumes %s are only on this worker. %s"
                        .formatted(each.getKey().names(), each.getValue()))
                .sorted()
                .toList();
    }

    private boolean awaitClosed(ReplicationGroup group, Duration timeout) throws IOException {
        long start = clock.nanos();
        for (VolumeItem volume : group.volumes()) {
            while (store.isOpen(volume)) {
                if (clock.since(start).compareTo(timeout) >= 0) {
                    return false;
                }
                TaskRunner.pause(POLL_INTERVAL);
            }
        }
        return true;
    }

    /** Returns why the last replication of a volume's group failed, or what the scrub has found; else empty. */
    String failure(VolumeItem volume) {
        return failures.entrySet().stream()
                .filter(each -> each.getKey().copies().contains(volume.getCopy()))
                .map(each -> each.getValue().why())
                .findFirst()
                .or(() -> snapshots.failure(volume).filter(_ -> volume.hasReplication()))
                .orElseGet(() ->
                        volume.hasReplication() ? scrubber.progress(volume).warning() : "");
    }

    /** Updates the replicas of a volume's group now, after a replication that is in progress. Blocks. */
    void send(VolumeItem volume) throws IOException {
        try (Claim claim = claim(volume)) {
            claim.send();
        }
    }

    /** Waits until nobody replicates a volume's group. The caller must hold none of the volumes' locks. */
    public Claim claim(VolumeItem volume) throws IOException {
        return claim(ReplicationGroup.all(desired).stream()
                .filter(group -> group.ids().contains(volume.getId()))
                .findFirst()
                .orElseThrow(() -> new IOException("The volume is not replicated.")));
    }

    private Claim claim(ReplicationGroup group) throws IOException {
        while (!tryClaim(group)) {
            TaskRunner.pause(POLL_INTERVAL);
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("This worker is shutting down.");
            }
        }
        return new Claim(group);
    }

    private synchronized boolean tryClaim(ReplicationGroup group) {
        return Collections.disjoint(sending, group.ids()) && sending.addAll(group.ids());
    }

    private synchronized void release(ReplicationGroup group) {
        group.ids().forEach(sending::remove);
    }

    /** The sole right to update a group's replicas, until it is closed. For one thread. */
    public final class Claim implements AutoCloseable {
        private final ReplicationGroup group;
        private final Schedule schedule;
        private boolean accepted;

        /** What the receiver has said of its replicas before the last update. */
        private List<ReplicaContent> replicas = List.of();

        private Claim(ReplicationGroup group) {
            this.group = group;
            this.schedule = Schedule.of(group);
        }

        /** Returns the volumes whose replicas it updates. */
        public List<VolumeItem> volumes() {
            return group.volumes();
        }

        private void send() throws IOException {
            send(store.pauseOf(group.volumes()));
        }

        private void send(WritePause pause) throws IOException {
            send(connector, pause, (_, _) -> {});
            for (int i = 0; i < Math.min(replicas.size(), group.volumes().size()); i++) {
                snapshots.sendSoon(group.volumes().get(i), replicas.get(i).getLackingSnapshotsList());
            }
        }

        /** A guest that has written nothing is not paused, and its replicas only get a new date now and then. */
        private void sendIfNeeded() throws IOException {
            long now = clock.nanos();
            long interval = group.interval().toNanos();
            Long last = sentAt.get(schedule);
            due.put(schedule, now + interval);
            if (last == null || failures.containsKey(schedule) || !group.isUnchanged(store, now)) {
                send();
                return;
            }
            if (now - last + interval > IDLE_INTERVAL.plus(TOLERANCE).toNanos()) {
                send(this::pauseIfChanged);
            }
            // All idle groups are looked at together, so that the worker wakes up once for them.
            long soon = now + 2 * TOLERANCE.toNanos();
            due.put(schedule, soon + interval - Math.floorMod(soon, interval));
        }

        /** Without a pause, the update has no data. What the guest writes from now on stays for the next one. */
        private void pauseIfChanged(WritePause.Round round) throws IOException {
            if (!group.isUnchanged(store, clock.nanos())) {
                store.pauseOf(group.volumes()).around(round);
            }
        }

        /** Updates the replicas, and returns the bytes of data that it has sent. Blocks. */
        public long send(Connector through, WritePause pause, BlockSync.Progress progress) throws IOException {
            long began = clock.nanos();
            due.put(schedule, began + group.interval().toNanos());
            accepted = false;
            try {
                long sent;
                try {
                    sent = sendChanges(through, pause, progress);
                } catch (UnknownChangesException e) {
                    sent = sendSnapshots(through, progress);
                    restAfterComparison(began);
                }
                failures.remove(schedule);
                sentAt.put(schedule, began);
                return sent;
            } catch (IOException e) {
                failures.put(schedule, new Failure("Replication failed. " + TaskException.reason(e), accepted));
                due.put(
                        schedule,
                        clock.nanos()
                                + Math.min(
                                        RETRY_INTERVAL.toNanos(),
                                        group.interval().toNanos()));
                throw e;
            }
        }

        /** Connecting first spares the guest a pause while the other worker is offline. */
        private TransferChannel open(Connector through, TransferRequest.Builder request) throws IOException {
            TransferChannel channel = through.open(group.target(), request);
            accepted = true;
            replicas = channel.lastReply().getReplicasList();
            // A first copy can take hours, and must not show a connection error meanwhile.
            failures.computeIfPresent(schedule, (_, last) -> last.accepted() ? last : null);
            channel.readTimeout(STALL_TIMEOUT);
            return channel;
        }

        private long sendChanges(Connector through, WritePause pause, BlockSync.Progress progress) throws IOException {
            List<VolumeItem> volumes = group.volumes();
            try (CloseStack open = new CloseStack()) {
                List<ChangeTracker.Cursor> cursors = new ArrayList<>();
                for (VolumeItem volume : volumes) {
                    cursors.add(open.add(store.follow(volume)));
                }
                TransferChannel channel =
                        open.add(open(through, request(volumes).setIncremental(true)));
                return open.add(new OutgoingUpdate(store, volumes, channel, progress))
                        .send(cursors, pause);
            }
        }

        /** Without known changes, a replication reads all data, and the guest may wait meanwhile. */
        private void restAfterComparison(long began) {
            Duration rest = Collections.min(List.of(clock.since(began).multipliedBy(4), LONGEST_REST));
            due.merge(schedule, clock.nanos() + rest.toNanos(), Math::max);
        }

        /** Compares entire snapshots. */
        private long sendSnapshots(Connector through, BlockSync.Progress progress) throws IOException {
            try (TransferChannel channel = open(through, request(group.volumes()));
                    VolumeStore.TemporarySnapshot snapshot =
                            store.temporarySnapshot(group.volumes(), SnapshotMoment.ALONE)) {
                long sent = 0;
                for (VolumeItem volume : snapshot.volumes()) {
                    store.changes(volume).dropVersions();
                    sent += BlockSync.send(snapshot.path(volume), volume.getSize(), channel, progress);
                }
                return sent;
            }
        }

        @Override
        public void close() {
            release(group);
        }
    }

    private TransferRequest.Builder request(List<VolumeItem> volumes) throws IOException {
        return TransferRequest.newBuilder()
                .setPurpose(TransferRequest.Purpose.REPLICA)
                .setSubject(volumes.getFirst().getId())
                .addAllFurtherVolumes(
                        volumes.stream().skip(1).map(VolumeItem::getId).toList())
                .setFirmwareVariables(
                        ByteString.copyFrom(store.firmware(volumes.getFirst()).read()));
    }
}
