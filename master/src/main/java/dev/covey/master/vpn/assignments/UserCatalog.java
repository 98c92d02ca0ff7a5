package dev.covey.master.vpn.assignments;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.dispatch.AssignmentFeed;
import dev.covey.master.platform.dispatch.NodeAssignments;
import dev.covey.master.platform.dispatch.SharedAssignments;
import dev.covey.master.vpn.imported.ImportedSecret;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.AccountNumbers;
import dev.covey.wire.SetHash;
import dev.covey.wire.UserCredentials;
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

/**
 * Holds each user once, by access group, with hashes that all nodes share. A user change therefore costs a few
 * operations per node. For the dispatcher's thread.
 */
public final class UserCatalog implements SharedAssignments {
    private static final Logger LOG = LoggerFactory.getLogger(UserCatalog.class);

    /** The users of one access group that are allowed, and the hash of all their items. */
    static final class Group {
        final TreeSet<Long> users = new TreeSet<>();
        SetHash hash = SetHash.EMPTY;
    }

    private final SecretUnsealer unsealer;
    private final NavigableMap<Long, AccountAssignment> accounts = new TreeMap<>();
    private final Map<String, List<ImportedAssignment>> imported = new HashMap<>();
    private final Map<String, Long> numbers = new HashMap<>();
    private final Map<AccessGroupKey, Group> groups = new HashMap<>();

    public UserCatalog(SecretUnsealer unsealer) {
        this.unsealer = unsealer;
    }

    @Override
    public NavigableMap<Long, ? extends SharedItem> byNumber() {
        return accounts;
    }

    @Override
    public String key(long number) {
        return UserAssignment.key(number);
    }

    @Override
    public String withNames(String message, Resources resources) {
        return AccountNumbers.replaceMention(
                message,
                number -> account(number)
                        .flatMap(user -> resources.getIfReadable(VpnKinds.USER, user.id()))
                        .map(Resource::name));
    }

    @Override
    public SetHash hash(NodeAssignments node) {
        SetHash hash = SetHash.EMPTY;
        for (Map.Entry<AccessGroupKey, Group> group : groups.entrySet()) {
            if (group.getKey().reaches(node)) {
                hash = hash.xor(group.getValue().hash);
            }
        }
        return hash;
    }

    @Override
    public void nodeChanged(NodeAssignments before, NodeAssignments now, AssignmentFeed feed) {
        for (Map.Entry<AccessGroupKey, Group> group : groups.entrySet()) {
            boolean had = group.getKey().reaches(before);
            if (had != group.getKey().reaches(now)) {
                usersChanged(feed, group.getValue(), had);
            }
        }
    }

    private void usersChanged(AssignmentFeed feed, Group group, boolean had) {
        for (long number : group.users) {
            AccountAssignment assignment = accounts.get(number);
            if (assignment != null) {
                feed.sharedChanged(number, had ? assignment.hash() : SetHash.EMPTY);
            }
        }
    }

    /** Empties the catalog. */
    void clear() {
        accounts.clear();
        imported.clear();
        numbers.clear();
        groups.clear();
    }

    /** Returns a user's address limit; 0 if there is none, or if the user may not use that node. */
    public int addressLimit(long number, NodeAssignments node) {
        return account(number)
                .filter(user -> user.access().reaches(node))
                .map(UserAssignment::addressLimit)
                .orElse(0);
    }

    /** Returns the id of the user with a number. */
    public Optional<String> idOf(long number) {
        return account(number).map(UserAssignment::id);
    }

    /** The user with a number. */
    Optional<UserAssignment> account(long number) {
        return accounts.get(number) instanceof UserAssignment user ? Optional.of(user) : Optional.empty();
    }

    /** The accounts of the imported secrets of the user with an id. */
    List<ImportedAssignment> imported(String id) {
        return imported.getOrDefault(id, List.of());
    }

    /**
     * Reloads a user.
     *
     * @return the old and new entries; either may be absent
     */
    Changed<UserAssignment> user(Resources resources, String id) {
        UserAssignment before = known(id);
        Optional<Resource<UserSpec, UserStatus>> user = resources.get(VpnKinds.USER, id);
        UserAssignment now = user.map(u -> account(u, before)).orElse(null);
        replace(id, now);
        replaceImported(id, now != null && now.allowed() ? importedAccounts(user.orElseThrow(), now) : List.of());
        return new Changed<>(before, now);
    }

    /** Something before and after a change. */
    record Changed<T>(@Nullable T before, @Nullable T now) {}

    private @Nullable UserAssignment known(String id) {
        Long number = numbers.get(id);
        return number == null ? null : account(number).orElse(null);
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

    private void replaceImported(String id, List<ImportedAssignment> now) {
        for (ImportedAssignment before : imported(id)) {
            count(before);
            accounts.remove(before.number());
        }
        for (ImportedAssignment account : now) {
            count(account);
            accounts.put(account.number(), account);
        }
        imported.compute(id, (_, _) -> now.isEmpty() ? null : now);
    }

    private List<ImportedAssignment> importedAccounts(Resource<UserSpec, UserStatus> user, UserAssignment own) {
        try {
            return user.spec()
                    .imported()
                    .map(from -> ImportedAssignment.of(
                            own,
                            ImportedSecret.of(user, unsealer),
                            from.secrets().version()))
                    .orElse(List.of());
        } catch (ProblemException e) {
            LOG.error(
                    "the imported secrets of user {} are left out: {}",
                    user.id(),
                    e.problem().message());
            return List.of();
        }
    }

    /** Toggles an allowed user's group membership; with XOR hashes, adding and removing are the same. */
    private void count(AccountAssignment assignment) {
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
        boolean allowed = spec.settings().enabled() && UserStatus.stateOf(user).allowsAccess();
        if (before != null && before.specRevision() == user.revision()) {
            return before.allowed(allowed && before.hasCredential());
        }
        AccessGroupKey access = new AccessGroupKey(spec.settings().routes());
        long expires = spec.settings().expiresAt().map(Instant::toEpochMilli).orElse(0L);
        int addressLimit = spec.settings().addressLimit().orElse(0);
        int speedLimit = spec.settings().speedLimitMbps().orElse(0);
        String credential = credential(user);
        long version = credential.isEmpty() ? 0 : UserCredentials.version(credential);
        return new UserAssignment(
                user.id(),
                user.revision(),
                spec.number(),
                access,
                credential,
                version,
                expires,
                addressLimit,
                speedLimit,
                allowed && !credential.isEmpty(),
                limit(spec),
                spec.settings().owner().orElse(""),
                SetHash.of(UserAssignment.item(spec.number(), access, "", version, expires, addressLimit, speedLimit)));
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
        long room = Long.MAX_VALUE - Math.max(0, spec.usedOffsetBytes());
        return spec.settings().dataLimitBytes() == 0
                ? 0
                : spec.usedOffsetBytes() + Math.min(room, spec.inThisPeriod().dataLimitBytes());
    }
}
