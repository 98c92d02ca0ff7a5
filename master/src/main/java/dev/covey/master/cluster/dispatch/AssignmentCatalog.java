package dev.covey.master.cluster.dispatch;

import dev.covey.master.platform.command.SecretUnsealer;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Indexes users and workloads by the nodes they are assigned to. For one thread. */
final class AssignmentCatalog {
    private static final Logger LOG = LoggerFactory.getLogger(AssignmentCatalog.class);

    /** The users of one access group that are allowed, and the hash of all their items. */
    static final class Group {
        final TreeSet<Long> users = new TreeSet<>();
        SetHash hash = SetHash.EMPTY;
    }

    private final SecretUnsealer unsealer;
    private final NavigableMap<Long, UserAssignment> accounts = new TreeMap<>();
    private final Map<String, Long> numbers = new HashMap<>();
    private final Map<AccessGroupKey, Group> groups = new HashMap<>();
    private final Map<String, NodeAssignments> nodes = new HashMap<>();
    private final Map<String, String> places = new HashMap<>();
    private AssignmentBuilder builder;

    AssignmentCatalog(SecretUnsealer unsealer) {
        this.unsealer = unsealer;
        this.builder = new AssignmentBuilder(unsealer, List.of());
    }

    /** Loads all assignments other than users. */
    void loadItems(Resources resources) {
        refreshNodeAddresses(resources);
        for (Kind kind : AssignmentBuilder.KINDS) {
            for (String id : resources.view().ids(kind)) {
                build(resources, new Key(kind, id)).forEach(this::place);
            }
        }
    }

    /** Returns true if the addresses have changed; every inbound must then be read again. */
    boolean refreshNodeAddresses(Resources resources) {
        List<NodeAddress> before = builder.nodeAddresses();
        builder = new AssignmentBuilder(unsealer, NodeAddresses.of(resources));
        return !before.equals(builder.nodeAddresses());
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
    NavigableMap<Long, UserAssignment> accounts() {
        return accounts;
    }

    /** The allowed users by access group. */
    Map<AccessGroupKey, Group> groups() {
        return groups;
    }

    /** Returns a node's assignments other than users. */
    NodeAssignments node(String id) {
        return nodes.getOrDefault(id, NodeAssignments.EMPTY);
    }

    /** The node that an inbound or an instance is on. */
    Optional<String> nodeOf(Key thing) {
        return nodeOf(thing.toString());
    }

    /** The node that has the assignment with this key. */
    Optional<String> nodeOf(String itemKey) {
        return Optional.ofNullable(places.get(itemKey));
    }

    /** The user with a number. */
    Optional<UserAssignment> account(long number) {
        return Optional.ofNullable(accounts.get(number));
    }

    /** Returns the hash of a node's full assignment set. */
    SetHash hash(String node) {
        NodeAssignments set = node(node);
        SetHash hash = SetHash.EMPTY;
        for (NodeAssignments.AssignedItem item : set.items().values()) {
            hash = hash.xor(item.hash());
        }
        for (Map.Entry<AccessGroupKey, Group> group : groups.entrySet()) {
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
    Changed<UserAssignment> user(Resources resources, String id) {
        UserAssignment before = known(id);
        UserAssignment now =
                resources.get(Type.USER, id).map(u -> account(u, before)).orElse(null);
        replace(id, now);
        return new Changed<>(before, now);
    }

    /** Something before and after a change. */
    record Changed<T>(@Nullable T before, @Nullable T now) {}

    private @Nullable UserAssignment known(String id) {
        Long number = numbers.get(id);
        return number == null ? null : accounts.get(number);
    }

    private void replace(String id, @Nullable UserAssignment now) {
        UserAssignment before = known(id);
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

    /** Toggles an allowed user's group membership; with XOR hashes, adding and removing are the same. */
    private void count(UserAssignment assignment) {
        if (!assignment.allowed()) {
            return;
        }
        Group group = groups.computeIfAbsent(assignment.access(), a -> new Group());
        group.hash = group.hash.xor(assignment.hash());
        if (!group.users.add(assignment.number())) {
            group.users.remove(assignment.number());
        }
        if (group.users.isEmpty()) {
            groups.remove(assignment.access());
        }
    }

    private UserAssignment account(Resource<UserSpec, UserStatus> user, @Nullable UserAssignment before) {
        UserSpec spec = user.spec();
        boolean allowed = spec.settings().enabled()
                && user.status()
                        .filter(s -> s.state() == UserStatus.State.ACTIVE)
                        .isPresent();
        if (before != null && before.specRevision() == user.revision()) {
            return before.allowed(allowed && before.hasCredential());
        }
        AccessGroupKey access = new AccessGroupKey(spec.settings().routes());
        long expires = spec.settings().expiresAt().map(Instant::toEpochMilli).orElse(0L);
        String credential = credential(user);
        return new UserAssignment(
                user.id(),
                user.revision(),
                spec.number(),
                access,
                credential,
                expires,
                allowed && !credential.isEmpty(),
                limit(spec),
                SetHash.of(UserAssignment.item(spec.number(), access, credential, expires)));
    }

    /** Returns the credential, or empty if unsealing fails. The user's traffic is still counted. */
    private String credential(Resource<UserSpec, UserStatus> user) {
        try {
            return unsealer.open(user.key().specRow(), user.spec().credential());
        } catch (ProblemException e) {
            LOG.error("user {} is left out: {}", user.id(), e.problem().message());
            return "";
        }
    }

    private static long limit(UserSpec spec) {
        long room = Long.MAX_VALUE - spec.usedOffsetBytes();
        return spec.settings().dataLimitBytes() == 0
                ? 0
                : spec.usedOffsetBytes() + Math.min(room, spec.settings().dataLimitBytes());
    }

    /** Returns a resource's current assignments by their keys, without applying them. */
    Map<String, AssignmentBuilder.Placed> build(Resources resources, Key key) {
        return builder.of(resources, key).stream()
                .collect(Collectors.toMap(placed -> placed.item().getKey(), placed -> placed));
    }

    /** Assigns the item with a key to a node, or to none. */
    void place(String name, AssignmentBuilder.@Nullable Placed placed) {
        String before = places.remove(name);
        if (before != null) {
            nodes.put(before, node(before).with(name, null));
        }
        if (placed != null) {
            NodeAssignments.AssignedItem item = new NodeAssignments.AssignedItem(placed.item());
            nodes.put(placed.node(), node(placed.node()).with(name, item));
            places.put(name, placed.node());
        }
    }
}
