package dev.covey.node.doctor;

import dev.covey.master.cluster.membership.connectivity.PortProbe;
import dev.covey.master.cluster.membership.connectivity.ProbeRound;
import dev.covey.model.net.HostPort;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.contact.KnownMasters.Known;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Queries all masters and probes their ports in parallel for the status commands. Single-use; not thread-safe. */
final class ClusterObserver {

    private static final Duration TIMEOUT = Duration.ofSeconds(9);

    private final DataDirectory directory;
    private final NodeFile file;
    private final StatusClient client;
    private final Clock clock;

    private ClusterObserver(DataDirectory directory, NodeFile file, Clock clock, Duration timeout) {
        this.directory = directory;
        this.file = file;
        this.clock = clock;
        this.client = new StatusClient(clock, timeout, true);
    }

    /**
     * Observes the cluster. While machines are only slow, it asks again with three times the time-out, until that has
     * reached nine seconds. Masters that still time out are tested for an MTU black hole.
     */
    static ClusterObservation observe(DataDirectory directory, NodeFile file, Clock clock, Duration timeout) {
        ClusterObservation seen = new ClusterObserver(directory, file, clock, timeout).observe();
        return seen.isInconclusive() && timeout.compareTo(TIMEOUT) < 0
                ? observe(directory, file, clock, timeout.multipliedBy(3))
                : new PathExaminer(new KnownMasters(directory, clock), clock).findBlackHoles(seen, timeout);
    }

    /** Blocks for about the time-out, and for three times as long at most. */
    private ClusterObservation observe() {
        KnownMasters known = new KnownMasters(directory, clock);
        List<Known> masters = masters(known);
        NodeIdentity identity = known.identity();
        try (TaskRunner tasks = new TaskRunner("status")) {
            long deadline = clock.nanos() + client.timeout().multipliedBy(3).toNanos();
            Map<String, List<HostPort>> ports = new LinkedHashMap<>();
            masters.forEach(master -> ports.put(master.id(), endpoints(master, masters)));
            // Platform threads keep the handshakes from delaying the probes on a single processor.
            ProbeRound round = new ProbeRound(ports, client.step(), tasks::executeHeavy, clock);
            Map<String, List<Future<MasterReply>>> asked = new LinkedHashMap<>();
            for (Known master : masters) {
                asked.put(
                        master.id(),
                        hosts(master, masters)
                                .map(host -> ask(master, host, identity, tasks))
                                .toList());
            }
            LocalNodeState self = LocalNodeState.read(directory, file, client.timeout());
            Map<String, MasterReply> replies = new TreeMap<>();
            asked.forEach((id, attempts) -> replies.put(id, best(attempts, deadline)));
            return new ClusterObservation(self, replies, probes(replies, round.results()), Map.of());
        }
    }

    private List<Known> masters(KnownMasters known) {
        List<Known> masters = new ArrayList<>(known.all());
        masters.removeIf(master -> master.id().equals(file.nodeId()));
        if (file.master()) {
            masters.add(new Known(
                    file.nodeId(),
                    file.localEndpoint(file.ports().https()),
                    List.of(file.localEndpoint(file.ports().agents()))));
        }
        return masters;
    }

    /** A master's first address, and those others that it does not share, as a virtual IP is. */
    private static Stream<String> hosts(Known master, List<Known> all) {
        return master.agents().stream()
                .filter(address -> address.equals(master.agents().getFirst())
                        || all.stream()
                                        .filter(other -> other.agents().contains(address))
                                        .count()
                                == 1)
                .map(HostPort::host);
    }

    /** The list of masters omits the database's port; it always follows the agents' port. */
    private List<HostPort> endpoints(Known master, List<Known> all) {
        int agents = master.agents().getFirst().port();
        List<Integer> ports = file.mayVote()
                ? List.of(master.https().port(), agents, agents + 1)
                : List.of(master.https().port(), agents);
        return hosts(master, all)
                .flatMap(host -> ports.stream().map(port -> new HostPort(host, port)))
                .toList();
    }

    private Future<MasterReply> ask(Known master, String host, NodeIdentity identity, TaskRunner tasks) {
        HostPort address = new HostPort(host, master.https().port());
        var task = new FutureTask<>(() -> orLocally(master, client.ask(master.id(), address, identity)));
        tasks.executeHeavy(task);
        return task;
    }

    /** This machine's own master still has its Unix socket when its address is gone. */
    private MasterReply orLocally(Known master, MasterReply reply) {
        boolean failed = reply instanceof MasterReply.Unreachable || reply instanceof MasterReply.Rejected;
        return failed && master.id().equals(file.nodeId()) ? client.ask(directory) : reply;
    }

    private MasterReply best(List<Future<MasterReply>> attempts, long deadline) {
        MasterReply best = new MasterReply.Unreachable();
        for (Future<MasterReply> attempt : attempts) {
            MasterReply reply = await(attempt, deadline);
            if (reply instanceof MasterReply.Answered) {
                return reply;
            }
            if (best instanceof MasterReply.Unreachable) {
                best = reply;
            }
        }
        return best;
    }

    private MasterReply await(Future<MasterReply> attempt, long deadline) {
        try {
            return attempt.get(deadline - clock.nanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new MasterReply.Unreachable();
        } catch (TimeoutException e) {
            return new MasterReply.TimedOut();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private Map<String, List<PortProbe>> probes(Map<String, MasterReply> replies, List<PortProbe> own) {
        Map<String, List<PortProbe>> probes = new TreeMap<>();
        for (var reply : replies.entrySet()) {
            if (reply.getValue() instanceof MasterReply.Answered answered) {
                probes.put(
                        reply.getKey(),
                        answered.status()
                                .probesJson()
                                .valueStream()
                                .map(PortProbe::fromJson)
                                .toList());
            }
        }
        // A master knows the witnesses and the newest addresses, so its own probes come first.
        List<PortProbe> byMaster = probes.getOrDefault(file.nodeId(), List.of());
        Set<String> covered = byMaster.stream().map(PortProbe::node).collect(Collectors.toSet());
        probes.put(
                file.nodeId(),
                Stream.concat(byMaster.stream(), own.stream().filter(probe -> !covered.contains(probe.node())))
                        .toList());
        return probes;
    }
}
