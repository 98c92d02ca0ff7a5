package dev.covey.master.platform.dispatch;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies store changes to the assignment catalog and notifies the affected agents. For the dispatcher's thread. */
public final class AssignmentUpdater {
    private static final Logger LOG = LoggerFactory.getLogger(AssignmentUpdater.class);

    private final AssignmentCatalog catalog;
    private final AgentSessionRegistry sessions;
    private final ObservedStatusRows observed;
    private final Map<Kind, AssignmentSource> sources = new LinkedHashMap<>();

    AssignmentUpdater(AssignmentCatalog catalog, AgentSessionRegistry sessions, ReportBatchWriter reports) {
        this.catalog = catalog;
        this.sessions = sessions;
        this.observed = new ObservedStatusRows(reports);
    }

    void register(AssignmentSource source) {
        if (sources.putIfAbsent(source.kind(), source) != null) {
            throw new IllegalArgumentException("two sources assign " + source.kind());
        }
        source.reportRows().forEach(observed::register);
    }

    /** Loads the items of all sources, and deletes reports about resources that no longer exist. */
    void load(Resources resources) {
        Set<String> unbuilt = new HashSet<>();
        sources.forEach((kind, source) -> {
            for (String id : resources.view().ids(kind)) {
                Key key = new Key(kind, id);
                if (!catalog.isolation().run(() -> build(resources, key).forEach(catalog::place))) {
                    unbuilt.addAll(source.itemKeys(key));
                    hold(resources.view(), source, key);
                }
            }
        });
        observed.deleteOrphans(
                resources.view(),
                item -> unbuilt.contains(item) || catalog.nodeOf(item).isPresent());
    }

    /**
     * Holds the nodes that may have a resource's assignments. They must still hear of every shared assignment that they
     * may use, such as the removal of a user. So a placeholder with all possible tags stands in for the resource. A
     * held node is never sent that placeholder.
     */
    private void hold(StoreView view, AssignmentSource source, Key key) {
        Stream<String> reports = source.reportRows().stream().map(rows -> rows.rowPrefix() + key.id());
        for (String node : catalog.isolation()
                .holdNodesIn(view, Stream.concat(Stream.of(key.specRow(), key.statusRow()), reports))) {
            catalog.place(
                    "unreadable/%s/%s".formatted(key, node),
                    new PlacedItem(node, Item.getDefaultInstance(), source.possibleTags(view)));
        }
    }

    /** Applies changes of these spec and status rows. */
    void changed(Resources resources, List<String> rows) {
        for (Kind kind : sources.keySet()) {
            ChangedRows.ids(rows, kind).forEach(id -> reload(resources, new Key(kind, id)));
        }
    }

    /** Stores a node's report on an assignment, unless another node has that assignment. */
    void reported(String node, ItemStatus item) {
        if (catalog.nodeOf(item.getKey()).equals(Optional.of(node))) {
            observed.put(node, item);
        }
    }

    /** Rebuilds the assignments of a resource and of those that change with it. */
    public void reload(Resources resources, Key key) {
        catalog.isolation()
                .run(() -> source(key).affected(resources, key).forEach(each -> reloadItem(resources, each)));
    }

    /** Rebuilds the assignments of all resources of a kind, and of no others. */
    public void reloadAll(Resources resources, Kind kind) {
        resources.view().ids(kind).forEach(id -> reloadItem(resources, new Key(kind, id)));
    }

    private void reloadItem(Resources resources, Key key) {
        catalog.isolation().run(() -> {
            Map<String, PlacedItem> items = build(resources, key);
            source(key).itemKeys(key).forEach(name -> place(name, items.get(name)));
        });
    }

    private AssignmentSource source(Key key) {
        return Objects.requireNonNull(sources.get(key.kind()), () -> "no source assigns " + key);
    }

    /** Returns a resource's current assignments by their keys; none if they cannot be built. */
    private Map<String, PlacedItem> build(Resources resources, Key key) {
        try {
            return source(key).build(resources, key.id()).stream()
                    .collect(Collectors.toMap(placed -> placed.item().getKey(), placed -> placed));
        } catch (ProblemException e) {
            LOG.error("{} is left out: {}", key, e.problem().message());
            return Map.of();
        }
    }

    /** Assigns the item with a key to a node, or to none, and queues the change for the affected agents. */
    public void place(String name, @Nullable PlacedItem placed) {
        Optional<String> was = catalog.nodeOf(name);
        NodeAssignments had = was.map(catalog::node).orElse(NodeAssignments.EMPTY);
        catalog.place(name, placed);
        Optional<String> is = catalog.nodeOf(name);
        was.ifPresent(node -> itemChanged(node, name, had));
        is.filter(node -> !was.equals(Optional.of(node)))
                .ifPresent(node -> itemChanged(node, name, catalog.node(node).with(name, null)));
        was.filter(_ -> !was.equals(is))
                .flatMap(sessions::of)
                .ifPresent(session -> session.lostAssignmentAt = session.heard);
        if (was.isPresent() && is.isEmpty()) {
            observed.delete(name);
        }
    }

    /** Queues a changed item, and the shared items that the node gains or loses through it. */
    private void itemChanged(String node, String name, NodeAssignments before) {
        sessions.of(node).map(sessions::touch).ifPresent(feed -> {
            feed.itemChanged(name, before.hash(name));
            catalog.shared().nodeChanged(before, catalog.node(node), feed);
        });
    }
}
