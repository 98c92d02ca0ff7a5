package dev.covey.master.platform.claims;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Type;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.guests.NetworkSpec;
import dev.covey.model.net.CidrBlock;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.PendingChanges;
import dev.covey.runtime.store.RowMutation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses a planned command that claims a port, an address or a host name which is in use. The guard only compares the
 * rows before and after the change, so it applies to every command. Each new claim is checked separately. An existing
 * conflict neither permits a new conflict nor blocks other changes.
 */
public final class ClaimGuard {

    private final Resources before;
    private final Resources after;

    private ClaimGuard(Resources before, List<RowMutation> changes) {
        PendingChanges pending = new PendingChanges(before.view());
        pending.add(List.of(), changes);
        this.before = before;
        this.after = before.at(pending);
    }

    /**
     * Checks the changes of a transaction. If they claim anything, it adds the conditions that nobody else has since.
     *
     * @param role of the caller
     * @throws ProblemException that names the owner of what is in use
     */
    public static void check(Resources resources, TransactionBuilder builder, AccessRole role) {
        List<Key> changed = builder.changes().stream()
                .flatMap(change -> KindCatalog.keyOfSpecRow(change.key()).stream())
                // What a node brings with it is a fact. It blocks other claims, but nothing can refuse it.
                .filter(key -> key.kind() != CoreKinds.NODE && typeOf(key).isPresent())
                .toList();
        if (!changed.isEmpty() && new ClaimGuard(resources, builder.changes()).check(changed, role)) {
            ClaimRegistry.CLAIMANTS.forEach(type -> builder.expectUnchanged(Key.specPrefix(type.kind())));
            KindCatalog.with(Kind.Trait.PLACED_BY_STATUS)
                    .forEach(kind -> builder.expectUnchanged(Key.statusPrefix(kind)));
        }
    }

    private static Optional<Type<?, ?>> typeOf(Key key) {
        return ClaimRegistry.CLAIMANTS.stream()
                .filter(type -> type.kind() == key.kind())
                .findFirst();
    }

    /** Returns whether there is a new claim. */
    private boolean check(List<Key> changed, AccessRole role) {
        List<Claim> claims =
                changed.stream().flatMap(key -> claimsOf(key, after)).distinct().toList();
        // A domain also makes the claims of its cluster.
        Set<Claim> held = Stream.concat(
                        changed.stream(),
                        claims.stream().map(claim -> claim.owner().key()))
                .distinct()
                .flatMap(key -> claimsOf(key, before))
                .map(ClaimGuard::identity)
                .collect(Collectors.toSet());
        List<Claim> added =
                claims.stream().filter(claim -> !held.contains(identity(claim))).toList();
        if (added.isEmpty()) {
            return false;
        }
        ClaimRegistry registry = ClaimRegistry.of(after);
        for (Claim claim : added) {
            // Whoever stops an instance takes nothing new.
            if (!held.contains(
                    identity(new Claim(claim.item(), claim.node(), ClaimUse.INSTANCE, claim.owner(), false)))) {
                requirePermitted(claim, role);
                if (role != AccessRole.ADMIN && !held.contains(identity(claim.withUse(ClaimUse.STOPPED_INSTANCE)))) {
                    requireNoMasquerade(claim, registry);
                }
                registry.obstacle(role == AccessRole.ADMIN ? claim : strict(claim))
                        .ifPresent(other -> {
                            throw refusal(claim, other);
                        });
            }
        }
        return true;
    }

    private static Stream<Claim> claimsOf(Key key, Resources resources) {
        return typeOf(key).flatMap(type -> resources.get(type, key.id())).stream()
                .flatMap(resource -> ClaimRegistry.claimsOf(resource, resources));
    }

    /** A claim stays the same when its owner is renamed or starts to listen. */
    private static Claim identity(Claim claim) {
        return new Claim(
                claim.item(),
                claim.node(),
                claim.use(),
                new Claim.Owner(claim.owner().key(), ""),
                false);
    }

    /**
     * Only an administrator can know that the subscriptions' host, which a wildcard covers, resolves to a CDN instead.
     */
    private static Claim strict(Claim claim) {
        return claim.use() == ClaimUse.WILDCARD_DOMAIN
                ? new Claim(claim.item(), claim.node(), ClaimUse.DOMAIN, claim.owner(), false)
                : claim;
    }

    /** Whatever listens on the port of a masquerade site is what strangers see of its inbound. */
    private void requireNoMasquerade(Claim wanted, ClaimRegistry registry) {
        if (wanted.use().isInstance() || wanted.use() == ClaimUse.BALANCER) {
            registry.all()
                    .filter(other -> other.use() == ClaimUse.MASQUERADE
                            && other.item().equals(wanted.item())
                            && (wanted.isUnplaced() || other.node().equals(wanted.node())))
                    .findFirst()
                    .ifPresent(other -> {
                        throw refusal(wanted, other);
                    });
        }
    }

    /** Covey cannot know every address that other machines use, so an administrator says which are free. */
    private void requirePermitted(Claim claim, AccessRole role) {
        if (role == AccessRole.ADMIN || !(claim.item() instanceof ClaimedItem.Addresses(CidrBlock range))) {
            return;
        }
        List<String> listed = before.ownCluster()
                .flatMap(own -> own.spec().operatorAddresses())
                .orElse(List.of());
        Stream<CidrBlock> permitted = Stream.concat(
                listed.stream().map(CidrBlock::parse),
                NetworkSpec.usualRanges().filter(_ -> claim.use() == ClaimUse.NETWORK));
        if (permitted.noneMatch(each -> each.bits() <= range.bits() && each.contains(range.address()))) {
            throw new ProblemException(new Problem.Forbidden(
                    "address_not_permitted",
                    "Operators may not use %s. An administrator can allow it with 'covey cluster update --operator-addresses'."
                            .formatted(claim.item())));
        }
    }

    private ProblemException refusal(Claim wanted, Claim other) {
        String owner = other.owner().title();
        return new ProblemException(
                switch (wanted.item()) {
                    case ClaimedItem.Port port ->
                        new Problem.Conflict(
                                "port_taken",
                                "Port %s%s is in use by %s. %s"
                                        .formatted(port, place(wanted, other), owner, advice(wanted, other)));
                    case ClaimedItem.Addresses range
                    when wanted.use() == ClaimUse.NETWORK ->
                        new Problem.Conflict(
                                "range_taken",
                                "The range %s overlaps %s, which is in use by %s. Choose another range."
                                        .formatted(range, other.item(), owner));
                    case ClaimedItem.Addresses address ->
                        new Problem.Conflict(
                                "address_in_use",
                                "The address %s is in use by %s. Choose another.".formatted(address, owner));
                    case ClaimedItem.Mac mac ->
                        new Problem.Conflict(
                                "mac_in_use",
                                "The MAC address %s is in use by %s. Stop that first, or choose another address."
                                        .formatted(mac, owner));
                    case ClaimedItem.HostName name ->
                        new Problem.Conflict(
                                "host_taken", "The host name '%s' is in use by %s.".formatted(name, owner));
                });
    }

    private String place(Claim wanted, Claim other) {
        return after.get(CoreKinds.NODE, wanted.isUnplaced() ? other.node() : wanted.node())
                .map(node -> " of node '%s'".formatted(node.name()))
                .orElse("");
    }

    private static String advice(Claim wanted, Claim other) {
        boolean tls = wanted.item().equals(new ClaimedItem.Port(SharedPorts.TLS, false));
        if (wanted.use() == ClaimUse.MASQUERADE) {
            return "Strangers would reach it through the inbound. Choose another site.";
        }
        if (other.use() == ClaimUse.PROGRAM) {
            return "Choose another, or stop that program. The node notices that within a few seconds.";
        }
        if (wanted.use() == ClaimUse.BALANCER) {
            return "Choose another (--port).";
        }
        if (wanted.use() == ClaimUse.SITES) {
            return other.use() == ClaimUse.INBOUND
                    ? "Move the inbound to another port first. With one of the sites as its masquerade (--own-site), it can then share port 443."
                    : "Sites need that port.";
        }
        return tls && wanted.use() == ClaimUse.INBOUND && other.use() == ClaimUse.SITES
                ? "Choose another, or make one of the sites' domains the inbound's masquerade (--own-site)."
                : "Choose another.";
    }
}
