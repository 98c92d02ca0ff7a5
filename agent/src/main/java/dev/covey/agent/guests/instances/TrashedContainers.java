package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.TrashedRootItem;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops the containers that are in the trash, and reports on all files there. One thread steps it. */
final class TrashedContainers {
    /** The key prefix of the trash's assignments. */
    static final String PREFIX = "trash/";

    private static final Logger LOG = LoggerFactory.getLogger(TrashedContainers.class);

    private final InstanceEngine engine;
    private final UnassignedGrace grace;
    private final Executor background;
    private final Map<String, Long> bytes = new ConcurrentHashMap<>();
    private final Set<String> retiring = ConcurrentHashMap.newKeySet();
    private Map<String, TrashedRootItem> items = Map.of();

    TrashedContainers(InstanceEngine engine, UnassignedGrace grace, Executor background) {
        this.grace = grace;
        this.engine = engine;
        this.background = background;
    }

    /**
     * Takes the assignments, before anything acts on them. Returns the ids of the deleted containers that must stay.
     */
    Set<String> read(DesiredState.Section section, Set<String> assigned) {
        items = section.items().values().stream()
                .filter(item -> item.hasTrashedRoot() && engine.trash().isPresent())
                .collect(Collectors.toMap(Item::getKey, Item::getTrashedRoot));
        engine.trash().ifPresent(trash -> trash.keep(List.copyOf(items.values()), section.incarnation()));
        return items.values().stream()
                .filter(root -> root.getDeleted() && !assigned.contains(root.getInstance()))
                .map(TrashedRootItem::getInstance)
                .collect(Collectors.toSet());
    }

    /** Returns the statuses of the assignments, given the result of {@link #read}. */
    Map<String, ItemStatus> step(Set<String> deleted, Map<String, InstanceEngine.Container> containers)
            throws InstanceException {
        bytes.keySet().retainAll(items.keySet());
        if (items.isEmpty()) {
            return Map.of();
        }
        RootTrash trash = engine.trash().orElseThrow();
        boolean full = trash.isDiskFull();
        Map<String, ItemStatus> statuses = new TreeMap<>();
        for (var item : items.entrySet()) {
            String key = item.getKey();
            TrashedRootItem root = item.getValue();
            var container = Optional.ofNullable(containers.get(root.getInstance()));
            if (!root.getDeleted()) {
                bytes.put(key, trash.bytes(root));
            } else if (deleted.contains(root.getInstance())
                    && container.isPresent()
                    && (container.get().running() || !bytes.containsKey(key))
                    && retiring.add(root.getInstance())) {
                background.execute(() -> retire(key, root, trash));
            }
            statuses.put(
                    key,
                    ItemStatus.newBuilder()
                            .setKey(key)
                            .setState(ItemStatus.State.STOPPED)
                            .setUsedBytes(bytes.getOrDefault(key, 0L))
                            .setDiskFull(full)
                            .build());
        }
        return Collections.unmodifiableMap(statuses);
    }

    /**
     * Erases the files that have left the trash. In a restore, the end of their entry may arrive before their instance.
     */
    void eraseUnwanted(Collection<InstanceItem> assigned, long now) throws InstanceException {
        if (engine.trash().isPresent()) {
            RootTrash trash = engine.trash().get();
            for (String name : grace.expired(trash.unwanted(assigned), now)) {
                trash.erase(name);
            }
        }
    }

    /** Returns whether a container is still being stopped. It must not start meanwhile, even if it was restored. */
    boolean isBusy(String instance) {
        return retiring.contains(instance);
    }

    private void retire(String key, TrashedRootItem root, RootTrash trash) {
        try {
            engine.stop(root.getInstance(), root.getShutdownSeconds());
            trash.retire(root.getInstance());
            bytes.put(key, trash.bytes(root));
        } catch (InstanceException e) {
            LOG.warn("cannot stop instance {}, which is in the trash: {}", root.getInstance(), e.getMessage());
        } finally {
            retiring.remove(root.getInstance());
        }
    }
}
