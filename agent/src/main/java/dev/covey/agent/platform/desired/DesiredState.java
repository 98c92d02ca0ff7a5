package dev.covey.agent.platform.desired;

import dev.covey.model.Epoch;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.UserAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Holds the items that the masters have assigned to this node. The session updates it and the reconcilers apply it.
 * Thread-safe.
 */
public final class DesiredState {

    /**
     * The changes since the last {@link DesiredState#drain}.
     *
     * @param items by key; empty for a removed item
     * @param hash of the whole set after the changes
     * @param epoch the highest accepted epoch
     */
    public record Changes(Map<String, Optional<Item>> items, SetHash hash, Epoch epoch) {}

    /** A snapshot of all items. */
    public record FullSet(List<Item> items, SetHash hash, Epoch epoch) {}

    private final NavigableMap<String, Item> items = new TreeMap<>();
    private final Set<String> changed = new HashSet<>();
    private SetHash hash = SetHash.EMPTY;
    private Epoch epoch = Epoch.NONE;
    private Epoch drainedEpoch = Epoch.NONE;
    private long sourceIncarnation;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> userListeners = new CopyOnWriteArrayList<>();
    private volatile Consumer<List<String>> purposeListener = _ -> {};
    private volatile LongConsumer configListener = _ -> {};
    private volatile Consumer<List<UserAddress>> addressListener = _ -> {};

    /** Sets the listener for the revision of the configuration files, which are fetched separately. */
    public void onConfigRevision(LongConsumer listener) {
        configListener = listener;
    }

    /** Passes the revision from a heartbeat reply to the listener. */
    public void announceConfigRevision(long revision) {
        configListener.accept(revision);
    }

    /** Sets the listener for what this node may be given, such as {@code vpn}. It must not block. */
    public void onPurposes(Consumer<List<String>> listener) {
        purposeListener = listener;
    }

    /** Passes the purposes from a role assignment to the listener. */
    public void announcePurposes(List<String> purposes) {
        purposeListener.accept(purposes);
    }

    /** Sets the listener for the addresses that are over their users' limits, which are never saved. */
    public void onRefusedAddresses(Consumer<List<UserAddress>> listener) {
        addressListener = listener;
    }

    /** Passes the addresses from a heartbeat reply to the listener. */
    public void announceRefusedAddresses(List<UserAddress> refused) {
        addressListener.accept(refused);
    }

    /**
     * Registers a listener that runs after each change, on the thread that made it. Deltas with nothing but VPN users
     * are left out: they are the most frequent by far, and concern one reconciler.
     */
    public void onChange(Runnable wake) {
        listeners.add(wake);
    }

    /** Like {@link #onChange}, and also for VPN users. */
    public void onAnyChange(Runnable wake) {
        listeners.add(wake);
        userListeners.add(wake);
    }

    /** Returns the hash of the whole set. */
    public synchronized SetHash hash() {
        return hash;
    }

    /** Returns the highest accepted epoch. */
    public synchronized Epoch epoch() {
        return epoch;
    }

    /** Returns a snapshot of all items. */
    public synchronized FullSet fullSet() {
        return new FullSet(List.copyOf(items.values()), hash, epoch);
    }

    /**
     * A subset of the items, by key.
     *
     * @param incarnation the cluster incarnation that last sent or confirmed assignments, which may be older than the
     *     accepted epoch; 0 if none has since this process started
     */
    public record Section(Map<String, Item> items, long incarnation) {}

    /** Returns the items whose keys start with a prefix. */
    public synchronized Section withPrefix(String prefix) {
        return new Section(new TreeMap<>(items.subMap(prefix, prefix + Character.MAX_VALUE)), sourceIncarnation);
    }

    /** Returns the items whose keys start with any of several prefixes, as of one moment. */
    public synchronized Section withPrefixes(String... prefixes) {
        Map<String, Item> found = new TreeMap<>();
        Stream.of(prefixes).forEach(prefix -> found.putAll(withPrefix(prefix).items()));
        return new Section(found, sourceIncarnation);
    }

    /** Returns the item with a key. */
    public synchronized Optional<Item> get(String key) {
        return Optional.ofNullable(items.get(key));
    }

    /** Returns the number of items. */
    public synchronized int size() {
        return items.size();
    }

    /** Returns false for a stale epoch; otherwise records it as the highest and returns true. */
    public boolean acceptEpoch(Epoch other) {
        synchronized (this) {
            if (other.compareTo(epoch) < 0) {
                return false;
            }
            if (other.equals(epoch)) {
                return true;
            }
            epoch = other;
        }
        listeners.forEach(Runnable::run);
        return true;
    }

    /**
     * Applies a delta if it starts from the current hash and produces the stated one. Returns whether it was applied.
     */
    public boolean change(Iterable<Item> set, Iterable<String> remove, SetHash from, SetHash to) {
        return change(set, remove, from, to, true);
    }

    /** Like {@link #change}, for a master that has not checked the other items: {@link Section#incarnation} stays. */
    boolean changeWithoutConfirming(Iterable<Item> set, Iterable<String> remove, SetHash from, SetHash to) {
        return change(set, remove, from, to, false);
    }

    private boolean change(Iterable<Item> set, Iterable<String> remove, SetHash from, SetHash to, boolean confirms) {
        boolean onlyUsers;
        synchronized (this) {
            if (!from.equals(hash)) {
                return false;
            }
            Map<String, Optional<Item>> delta = new LinkedHashMap<>();
            remove.forEach(key -> delta.put(key, Optional.empty()));
            set.forEach(item -> delta.put(item.getKey(), Optional.of(item)));
            if (!hashAfter(delta).equals(to)) {
                return false;
            }
            onlyUsers = sourceIncarnation == epoch.incarnation()
                    && !delta.isEmpty()
                    && delta.keySet().stream().allMatch(key -> key.startsWith(AccountNumbers.ITEM_PREFIX));
            put(delta, to);
            if (confirms) {
                sourceIncarnation = epoch.incarnation();
            }
        }
        (onlyUsers ? userListeners : listeners).forEach(Runnable::run);
        return true;
    }

    /** Replaces all items if they match the expected hash. Returns whether they do. */
    public boolean replace(Map<String, Item> all, SetHash expected) {
        SetHash found = hashOf(all.values());
        if (!found.equals(expected)) {
            return false;
        }
        synchronized (this) {
            Map<String, Optional<Item>> delta = new HashMap<>();
            for (String key : items.keySet()) {
                if (!all.containsKey(key)) {
                    delta.put(key, Optional.empty());
                }
            }
            all.forEach((key, item) -> {
                if (!item.equals(items.get(key))) {
                    delta.put(key, Optional.of(item));
                }
            });
            put(delta, expected);
            sourceIncarnation = epoch.incarnation();
        }
        listeners.forEach(Runnable::run);
        return true;
    }

    /** Returns whether the key of any item starts with a prefix. */
    public synchronized boolean hasAny(String prefix) {
        return !items.subMap(prefix, prefix + Character.MAX_VALUE).isEmpty();
    }

    /** Makes the next {@link #drain} return all items. */
    synchronized void markAllChanged() {
        changed.addAll(items.keySet());
    }

    /** Returns the changes since the previous call. */
    public synchronized Optional<Changes> drain() {
        if (changed.isEmpty() && epoch.equals(drainedEpoch)) {
            return Optional.empty();
        }
        Map<String, Optional<Item>> delta = new HashMap<>();
        changed.forEach(key -> delta.put(key, Optional.ofNullable(items.get(key))));
        changed.clear();
        drainedEpoch = epoch;
        return Optional.of(new Changes(delta, hash, epoch));
    }

    static SetHash hashOf(Iterable<Item> items) {
        SetHash sum = SetHash.EMPTY;
        for (Item item : items) {
            sum = sum.xor(SetHash.of(item));
        }
        return sum;
    }

    private SetHash hashAfter(Map<String, Optional<Item>> delta) {
        SetHash sum = hash;
        for (Map.Entry<String, Optional<Item>> entry : delta.entrySet()) {
            Item before = items.get(entry.getKey());
            sum = before == null ? sum : sum.xor(SetHash.of(before));
            sum = entry.getValue().map(SetHash::of).map(sum::xor).orElse(sum);
        }
        return sum;
    }

    private void put(Map<String, Optional<Item>> delta, SetHash result) {
        delta.forEach((key, item) -> item.ifPresentOrElse(i -> items.put(key, i), () -> items.remove(key)));
        changed.addAll(delta.keySet());
        hash = result;
    }
}
