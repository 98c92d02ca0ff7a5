package dev.covey.master.dispatch;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.UserSpec;
import dev.covey.model.UserStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.NodeAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Indexes users and workloads by the nodes they are assigned to. For one thread. */
final class Catalog {
    private static final Logger LOG = LoggerFactory.getLogger(Catalog.class);

    /** The users of one access group that are allowed, and the hash of all their items. */
    static final class Group {
        final TreeSet<Long> users = new TreeSet<>();
        SetHash hash = SetHash.EMPTY;
    }

    private final Opener opener;
    private final NavigableMap<Long, Account> accounts = new TreeMap<>();
    private final Map<String, Long> numbers = new HashMap<>();
    private final Map<Access, Group> groups = new HashMap<>();
    private final Map<String, NodeSet> nodes = new HashMap<>();
    private final Map<String, String> places = new HashMap<>();
    private Placing placing;

    Catalog(Opener opener) {
        this.opener = opener;
        this.placing = new Placing(opener, List.of());
    }

    /** Loads all assignments other than users. */
    void loadThings(Resources resources) {
        refreshNodeAddresses(resources);
        for (Kind kind : Placing.KINDS) {
            for (String id : resources.view().ids(kind)) {
                thing(resources, new Key(kind, id));
            }
        }
    }

    /** Returns true if the addresses have changed; every inbound must then be read again. */
    boolean refreshNodeAddresses(Resources resources) {
        List<NodeAddress> before = placing.nodeAddresses();
        placing = new Placing(opener, NodeAddresses.of(resources));
        return !before.equals(placing.nodeAddresses());
    }

    /** Empties the catalog. */
    void clear() {
        accounts.clear();
        numbers.clear();
        groups.clear();
        nodes.clear();
        places.clear();
    }

    /** Returns all users by number, including inactive ones. */
    NavigableMap<Long, Account> accounts() {
        return accounts;
    }

    /** The allowed users by access group. */
    Map<Access, Group> groups() {
        return groups;
    }

    /** Returns a node's assignments other than users. */
    NodeSet node(String id) {
        return nodes.getOrDefault(id, NodeSet.EMPTY);
    }

    /** The node that an inbound or an instance is on. */
    Optional<String> placeOf(Key thing) {
        return Optional.ofNullable(places.get(thing.toString()));
    }

    /** The user with a number. */
    Optional<Account> account(long number) {
        return Optional.ofNullable(accounts.get(number));
    }

    /** Returns the hash of a node's full assignment set. */
    SetHash hash(String node) {
        NodeSet set = node(node);
        SetHash hash = SetHash.EMPTY;
        for (NodeSet.Thing thing : set.things().values()) {
            hash = hash.xor(thing.hash());
        }
        for (Map.Entry<Access, Group> group : groups.entrySet()) {
            if (group.getKey().reaches(set)) {
                hash = hash.xor(group.getValue().hash);
            }
        }
        return hash;
    }

    /**
     * Reloads a user.
     *
     * @return the old and new entries; either may be absent
     */
    Changed<Account> user(Resources resources, String id) {
        Account before = known(id);
        Account now = resources.get(Type.USER, id).map(u -> account(u, before)).orElse(null);
        replace(id, now);
        return new Changed<>(before, now);
    }

    /** Something before and after a change. */
    record Changed<T>(@Nullable T before, @Nullable T now) {}

    private @Nullable Account known(String id) {
        Long number = numbers.get(id);
        return number == null ? null : accounts.get(number);
    }

    private void replace(String id, @Nullable Account now) {
        Account before = known(id);
        if (before != null) {
            count(before);
            accounts.remove(before.number());
            numbers.remove(id);
        }
        if (now != null) {
            accounts.put(now.number(), now);
            numbers.put(id, now.number());
            count(now);
        }
    }

    /**
     * Toggles an allowed user's group membership; with XOR hashes, adding and removing are the
     * same.
     */
    private void count(Account account) {
        if (!account.allowed()) {
            return;
        }
        Group group = groups.computeIfAbsent(account.access(), a -> new Group());
        group.hash = group.hash.xor(account.hash());
        if (!group.users.add(account.number())) {
            group.users.remove(account.number());
        }
        if (group.users.isEmpty()) {
            groups.remove(account.access());
        }
    }

    private Account account(Resource<UserSpec, UserStatus> user, @Nullable Account before) {
        UserSpec spec = user.spec();
        boolean allowed =
                spec.enabled()
                        && user.status()
                                .filter(s -> s.state() == UserStatus.State.ACTIVE)
                                .isPresent();
        if (before != null && before.specRevision() == user.revision()) {
            return before.allowed(allowed && before.isWhole());
        }
        Access access = new Access(spec.routes());
        long expires = spec.expiresAt().map(Instant::toEpochMilli).orElse(0L);
        String credential = credential(user);
        return new Account(
                user.id(),
                user.revision(),
                spec.number(),
                access,
                credential,
                expires,
                allowed && !credential.isEmpty(),
                limit(spec),
                SetHash.of(Account.item(spec.number(), access, credential, expires)));
    }

    /** Returns the credential, or empty if unsealing fails. The user's traffic is still counted. */
    private String credential(Resource<UserSpec, UserStatus> user) {
        try {
            return opener.open(user.key().specRow(), user.spec().credential());
        } catch (ProblemException e) {
            LOG.error("user {} is left out: {}", user.id(), e.problem().message());
            return "";
        }
    }

    private static long limit(UserSpec spec) {
        long room = Long.MAX_VALUE - spec.usedOffsetBytes();
        return spec.dataLimitBytes() == 0
                ? 0
                : spec.usedOffsetBytes() + Math.min(room, spec.dataLimitBytes());
    }

    /** Reloads an assigned resource, which may have moved to another node. */
    void thing(Resources resources, Key key) {
        replace(key, placing.of(resources, key).orElse(null));
    }

    private void replace(Key key, Placing.@Nullable Placed placed) {
        String name = key.toString();
        String before = places.remove(name);
        if (before != null) {
            nodes.put(before, node(before).with(name, null));
        }
        if (placed != null) {
            NodeSet.Thing thing = new NodeSet.Thing(placed.item());
            nodes.put(placed.node(), node(placed.node()).with(name, thing));
            places.put(name, placed.node());
        }
    }
}
