package dev.covey.master.cluster.fleet;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Polls the linked clusters. The poller runs on every master, because every master serves the API. A slow cluster does
 * not delay the polls of other clusters.
 */
public final class LinkedClusterPoller {

    private static final Duration BETWEEN = Duration.ofSeconds(5);

    private final Supplier<Resources> resources;
    private final RemoteClient client;
    private final StoreSealer seals;
    private final LinkedClusterCache cache;
    private final InstantSource time;
    private final CommandRunner commands;
    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    /** Creates a poller that caches the state of the linked clusters in {@code resources}. */
    public LinkedClusterPoller(
            Supplier<Resources> resources,
            RemoteClient client,
            StoreSealer seals,
            LinkedClusterCache cache,
            InstantSource time,
            CommandRunner commands) {
        this.commands = commands;
        this.resources = resources;
        this.client = client;
        this.seals = seals;
        this.cache = cache;
        this.time = time;
    }

    /** Starts polling. */
    public TaskRunner.Cancel start(TaskRunner tasks) {
        return tasks.every(BETWEEN, () -> round(tasks));
    }

    private void round(TaskRunner tasks) {
        List<Resource<ClusterSpec, ClusterStatus>> linked = resources.get().list(CoreKinds.CLUSTER).stream()
                .filter(c -> c.spec().remote().filter(r -> !r.archived()).isPresent())
                .toList();
        cache.keep(linked.stream().map(Resource::id).collect(Collectors.toSet()));
        client.keep(linked.stream().flatMap(c -> c.spec().remote().stream()).toList());
        for (Resource<ClusterSpec, ClusterStatus> cluster : linked) {
            if (busy.add(cluster.id())) {
                tasks.execute(() -> poll(cluster));
            }
        }
    }

    private void poll(Resource<ClusterSpec, ClusterStatus> cluster) {
        try {
            RemoteClusterAccess access = RemoteClusterAccess.of(cluster, seals);
            LinkedClusterSnapshot snapshot = status(access);
            if (!snapshot.cluster().equals(cluster.id())) {
                throw new ProblemException(new Problem.Failed("another_cluster", "Another cluster answers there."));
            }
            cache.seen(cluster.id(), snapshot);
            snapshot.tombstone()
                    .ifPresentOrElse(
                            tombstone -> store(cluster, new ArchiveDeletedCluster(cluster.id(), tombstone)),
                            () -> discover(cluster, access));
        } catch (ProblemException e) {
            cache.missed(cluster.id(), e.problem().message(), time.instant());
        } finally {
            busy.remove(cluster.id());
        }
    }

    /** Looks for another master if the usual ones are gone, refuse, or have no quorum. */
    private LinkedClusterSnapshot status(RemoteClusterAccess access) {
        try {
            LinkedClusterSnapshot snapshot = client.fetchStatus(access);
            return hasQuorum(snapshot) ? snapshot : statusElsewhere(access).orElse(snapshot);
        } catch (ProblemException e) {
            return statusElsewhere(access).orElseThrow(() -> e);
        }
    }

    private Optional<LinkedClusterSnapshot> statusElsewhere(RemoteClusterAccess access) {
        Optional<LinkedClusterSnapshot> found = Optional.empty();
        for (HostPort master : client.locate(access)) {
            try {
                found = Optional.of(client.fetchStatus(access, master));
            } catch (ProblemException e) {
                continue;
            }
            if (hasQuorum(found.get())) {
                break;
            }
        }
        return found;
    }

    private static boolean hasQuorum(LinkedClusterSnapshot snapshot) {
        return snapshot.status().state() != ClusterStatus.State.UNAVAILABLE;
    }

    private void discover(Resource<?, ?> cluster, RemoteClusterAccess access) {
        client.discover(access)
                .filter(found -> !access.discovered().equals(Optional.of(found)))
                .ifPresent(
                        found -> store(cluster, new RecordClusterAddresses(cluster.id(), cluster.revision(), found)));
    }

    /** Succeeds only on the active master. After a failure, the next poll tries again. */
    private void store(Resource<?, ?> cluster, Command command) {
        String id = "%s %s %d".formatted(command.verb(), cluster.id(), cluster.revision());
        var _ = commands.run(
                new CommandActor("cluster:" + cluster.name(), AccessRole.ADMIN),
                new IdempotencyKey(id, Json.utf8(id)),
                command);
    }
}
