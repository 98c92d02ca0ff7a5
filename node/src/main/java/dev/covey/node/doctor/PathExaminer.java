package dev.covey.node.doctor;

import dev.covey.model.net.HostPort;
import dev.covey.node.contact.KnownMasters;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;

/** Looks for faults of the network between this machine and the masters, and adds them to an observation. Blocks. */
record PathExaminer(KnownMasters masters, Clock clock) {

    private static final Duration MAX_TIMEOUT = Duration.ofSeconds(3);

    /** A large cluster's status takes many round trips in small packets. */
    private static final long MAX_SECONDS = 20;

    private record Answer(MasterReply reply, boolean needsSmallPackets) {}

    /** Asks the masters that timed out again in small packets, and takes their answers. */
    ClusterObservation findBlackHoles(ClusterObservation seen, Duration timeout) {
        var client = new StatusClient(clock, timeout.compareTo(MAX_TIMEOUT) < 0 ? timeout : MAX_TIMEOUT, false);
        Map<String, MasterReply> replies = new TreeMap<>(seen.replies());
        Map<String, PathFault> paths = new TreeMap<>(seen.paths());
        onEach(seen, MasterReply.TimedOut.class, (master, host) -> askAgain(client, master, host))
                .forEach((id, answer) -> {
                    replies.put(id, answer.reply());
                    if (answer.needsSmallPackets()) {
                        paths.put(id, new PathFault.MtuBlackHole());
                    }
                });
        return new ClusterObservation(seen.self(), replies, seen.probes(), paths);
    }

    private Optional<Answer> askAgain(StatusClient client, KnownMasters.Known master, String host) {
        HostPort address = new HostPort(host, master.https().port());
        MasterReply small = client.askInSmallPackets(master.id(), address, masters.identity());
        if (!(small instanceof MasterReply.Answered)) {
            return Optional.empty();
        }
        // A master that was only slow answers in large packets now, too.
        MasterReply usual = client.ask(master.id(), address, masters.identity());
        return Optional.of(new Answer(small, usual instanceof MasterReply.TimedOut));
    }

    /** Measures the packet loss to every other master that this machine has reached. */
    ClusterObservation findLoss(ClusterObservation seen) {
        PacketLossMeter meter = new PacketLossMeter(clock);
        Map<String, PathFault> paths = new TreeMap<>(seen.paths());
        onEach(
                        seen,
                        MasterReply.Answered.class,
                        (master, host) ->
                                meter.measure(host, master.agents().getFirst().port()))
                .forEach(paths::putIfAbsent);
        return new ClusterObservation(seen.self(), seen.replies(), seen.probes(), paths);
    }

    /** Runs a test in parallel for the masters that gave a kind of reply, and returns its findings by node id. */
    private <T> Map<String, T> onEach(
            ClusterObservation seen,
            Class<? extends MasterReply> kind,
            BiFunction<KnownMasters.Known, String, Optional<T>> test) {
        Map<String, T> found = new TreeMap<>();
        try (TaskRunner tasks = new TaskRunner("paths")) {
            Map<String, Future<Optional<T>>> running = new TreeMap<>();
            for (KnownMasters.Known master : masters.all()) {
                seen.reachedHost(master.id())
                        .filter(_ -> kind.isInstance(seen.replies().get(master.id())))
                        .ifPresent(host -> {
                            var task = new FutureTask<>(() -> test.apply(master, host));
                            running.put(master.id(), task);
                            tasks.executeHeavy(task);
                        });
            }
            running.forEach((id, task) -> await(task).ifPresent(result -> found.put(id, result)));
        }
        return found;
    }

    private static <T> Optional<T> await(Future<Optional<T>> task) {
        try {
            return task.get(MAX_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }
}
