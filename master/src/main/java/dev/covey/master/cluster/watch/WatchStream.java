package dev.covey.master.cluster.watch;

import dev.covey.master.cluster.fleet.LinkedClusterCache;
import dev.covey.master.cluster.membership.NodeTrafficMonth;
import dev.covey.master.cluster.membership.UsageMark;
import dev.covey.master.cluster.notifications.WebhookView;
import dev.covey.master.platform.api.EventStreamSource;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.QuorumState;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.health.StoredCondition;
import dev.covey.master.platform.http.SseWriter;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.json.Json;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.UnreadableRowException;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends resource changes to one watch client as server-sent events, on the request's thread. */
final class WatchStream {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int SECONDS_BETWEEN_COMMENTS = 5;
    private static final int SECONDS_BETWEEN_BOOKMARKS = 30;
    private static final int MAX_LINES = 200;

    private final Store store;
    private final StoreReader reader;
    private final LiveState live;
    private final LinkedClusterCache linkedClusters;
    private final EventStreamSource.Options options;
    private final SseWriter sse;
    private final Clock clock;
    private List<Function<WatchedChange, Stream<Key>>> affected = List.of();
    private long seconds;
    private long begun;
    private Roles roles;
    private long seenLinkedChanges;

    /** Quorum state that node views show but the store does not hold: leader, voters, unreachable voters. */
    private record Roles(Optional<String> leader, List<String> voters, List<String> silent) {
        static Roles of(QuorumView group) {
            return new Roles(
                    group.leader(),
                    group.voters().stream().map(QuorumMember::node).toList(),
                    new QuorumState(group, true).silentVoters());
        }
    }

    WatchStream(
            Store store,
            StoreReader reader,
            LiveState live,
            LinkedClusterCache linkedClusters,
            Clock clock,
            EventStreamSource.Options options,
            SseWriter sse) {
        this.linkedClusters = linkedClusters;
        this.store = store;
        this.clock = clock;
        this.reader = reader;
        this.live = live;
        this.options = options;
        this.sse = sse;
        this.roles = Roles.of(live.quorum().view());
        this.seenLinkedChanges = linkedClusters.changes();
    }

    void run(List<WatchRule> rules) throws IOException {
        Resources start = reader.local();

        long after = options.after().orElse(start.view().revision());
        if (after > start.view().revision()) {
            resync();
            return;
        }
        affected = rules.stream().map(rule -> rule.open(options.kinds(), start)).toList();
        try (RowChangeQueue changes = new RowChangeQueue(store, after)) {
            if (options.after().isEmpty()) {
                sendInitialState(start);
            }
            follow(changes);
        } catch (UnreadableRowException e) {
            // The client lists again, which leaves the row out.
            start.faults().report(e);
            resync();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void sendInitialState(Resources resources) throws IOException {
        ViewContext views = new ViewContext(resources, live);
        long revision = resources.view().revision();
        for (Kind kind : options.kinds()) {
            Iterator<Record> all =
                    present(resources, kind).flatMap(views::ifReadable).iterator();
            while (all.hasNext()) {
                sse.send(name(kind, "put"), all.next());
            }
        }
        sse.send("synced", revision, Json.object().put("revision", revision));
        sse.flush();
    }

    /** Returns the initial resources to send; only the newest for events and audit entries. */
    private Stream<? extends Resource<?, ?>> present(Resources resources, Kind kind) {
        boolean grows = kind == CoreKinds.EVENT || kind == CoreKinds.AUDIT;
        long skipped = grows ? Math.max(0, resources.view().ids(kind).size() - MAX_LINES) : 0;
        return resources.stream(kind.type()).skip(skipped).filter(options.scope());
    }

    private void follow(RowChangeQueue changes) throws IOException, InterruptedException {
        begun = clock.nanos();
        while (true) {
            RowChangeQueue.ChangeBatch batch = changes.take(SECOND);
            if (batch.broken()) {
                resync();
                return;
            }
            if (!batch.rows().isEmpty()) {
                changed(batch);
            }
            tick(batch.revision());
            // This ends the stream of a caller who has lost access.
            sse.flush();
        }
    }

    private void changed(RowChangeQueue.ChangeBatch batch) throws IOException {
        Resources current = reader.local();
        ViewContext views = new ViewContext(current, live);
        Map<String, List<RowChange>> rows = batch.rows().stream().collect(Collectors.groupingBy(RowChange::key));
        for (Key key : affectedBy(batch.rows(), current)) {
            Optional<? extends Resource<?, ?>> resource = current.get(key).filter(options.scope());
            if (resource.isPresent()) {
                sse.send(name(key.kind(), "put"), batch.revision(), views.of(resource.get()));
            } else if (wasInScope(key.kind(), rows.getOrDefault(key.specRow(), List.of()))) {
                sse.send(
                        name(key.kind(), "delete"),
                        batch.revision(),
                        Json.object().put("id", key.id()));
            }
        }
        sse.flush();
    }

    /** A client learns nothing about a resource that it could never see, not even its id. */
    private boolean wasInScope(Kind kind, List<RowChange> changes) {
        return changes.stream()
                .flatMap(change -> change.previous().stream())
                .anyMatch(row -> options.scope().test(WatchedChange.decode(kind, row)));
    }

    /** Sends metrics once a second, and periodic keep-alives and bookmarks. */
    private void tick(long revision) throws IOException {
        if (clock.since(begun).toSeconds() <= seconds) {
            return;
        }
        seconds = clock.since(begun).toSeconds();
        rolesChanged(revision);
        linkedClustersChanged(revision);
        if (options.metrics()) {
            for (NodeMetrics figures : live.metrics().latest()) {
                sse.send("metrics.put", figures);
            }
            sse.flush();
        }
        if (seconds % SECONDS_BETWEEN_BOOKMARKS == 0) {
            sse.send("bookmark", revision, Json.object().put("revision", revision));
            sse.flush();
        } else if (seconds % SECONDS_BETWEEN_COMMENTS == 0) {
            sse.comment();
        }
    }

    private void rolesChanged(long revision) throws IOException {
        Roles now = Roles.of(live.quorum().view());
        if (now.equals(roles)) {
            return;
        }
        roles = now;
        Resources resources = reader.local();
        ViewContext views = new ViewContext(resources, live);
        var cluster = resources.ownCluster();
        if (options.kinds().contains(CoreKinds.CLUSTER) && cluster.isPresent()) {
            sse.send(name(CoreKinds.CLUSTER, "put"), revision, views.of(cluster.get()));
        }
        for (var node : resources.list(CoreKinds.NODE)) {
            if (options.kinds().contains(CoreKinds.NODE) && !node.spec().roles().equals(Set.of(NodeRole.WORKER))) {
                sse.send(name(CoreKinds.NODE, "put"), revision, views.of(node));
            }
        }
        sse.flush();
    }

    /** Sends linked clusters again when their observed state, which is not stored, changes. */
    private void linkedClustersChanged(long revision) throws IOException {
        long now = linkedClusters.changes();
        if (now == seenLinkedChanges || !options.kinds().contains(CoreKinds.CLUSTER)) {
            return;
        }
        seenLinkedChanges = now;
        Resources resources = reader.local();
        ViewContext views = new ViewContext(resources, live);
        for (var cluster : resources.list(CoreKinds.CLUSTER)) {
            if (!(cluster.spec() instanceof OwnClusterSpec)) {
                sse.send(name(CoreKinds.CLUSTER, "put"), revision, views.of(cluster));
            }
        }
        sse.flush();
    }

    private void resync() throws IOException {
        sse.send("resync", Json.object());
        sse.flush();
    }

    private String name(Kind kind, String event) {
        return options.prefixed() ? kind.plural() + "." + event : event;
    }

    /** Returns the keys of the watched resources whose views the changes affect. */
    private Set<Key> affectedBy(List<RowChange> rows, Resources resources) {
        Set<Key> keys = new LinkedHashSet<>();
        for (RowChange row : rows) {
            var change = new WatchedChange(row, resources);
            change.ownKey().ifPresent(keys::add);
            change.clusterIfCounted(CoreKinds.NODE).forEach(keys::add);
            StoredCondition.subjectOf(row.key()).ifPresent(subject -> {
                keys.add(subject);
                resources.ownCluster().ifPresent(cluster -> keys.add(cluster.key()));
            });
            change.idBelow(UsageMark.PREFIX)
                    .or(() -> change.idBelow(NodeTrafficMonth.PREFIX))
                    .ifPresent(node -> keys.add(new Key(CoreKinds.NODE, node)));
            WebhookView.cursorPrefixes()
                    .flatMap(prefix -> change.idBelow(prefix).stream())
                    .forEach(webhook -> keys.add(new Key(CoreKinds.WEBHOOK, webhook)));
            affected.forEach(rule -> rule.apply(change).forEach(keys::add));
        }
        keys.removeIf(key -> !options.kinds().contains(key.kind()));
        return keys;
    }
}
