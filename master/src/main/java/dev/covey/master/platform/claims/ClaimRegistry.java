package dev.covey.master.platform.claims;

import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.Claimant;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What every port, address and host name of a cluster is used for, at one revision. It is derived from the resources
 * and from the nodes' reports, so it cannot be out of date (decision 91). Immutable.
 */
public final class ClaimRegistry {

    /** The kinds of which some resources are a {@link Claimant}. */
    public static final List<Type<?, ?>> CLAIMANTS = KindCatalog.with(Kind.Trait.CLAIMS).stream()
            .<Type<?, ?>>map(Kind::type)
            .toList();

    private final Resources resources;
    private final Map<ClaimedItem, List<Claim>> ports = new LinkedHashMap<>();
    private final List<Claim> others = new ArrayList<>();

    private ClaimRegistry(Resources resources, Stream<Claim> claims) {
        this.resources = resources;
        claims.distinct().forEach(claim -> {
            if (claim.item() instanceof ClaimedItem.Port) {
                ports.computeIfAbsent(claim.item(), _ -> new ArrayList<>()).add(claim);
            } else {
                others.add(claim);
            }
        });
    }

    /**
     * Reads all claims. It takes time in proportion to the cluster's size, so keep the result for related questions.
     */
    public static ClaimRegistry of(Resources resources) {
        Stream<Claim> reported = resources.view().list(HostUsage.PREFIX).stream()
                .flatMap(row -> resources
                        .faults()
                        .isolate(() -> reported(row, resources))
                        .orElseGet(Stream::empty));
        return new ClaimRegistry(resources, Stream.concat(claims(resources, CLAIMANTS), reported));
    }

    /** Reads only the claims of some kinds of resources. */
    public static ClaimRegistry ofKinds(Resources resources, List<Type<?, ?>> types) {
        return new ClaimRegistry(resources, claims(resources, types));
    }

    private static Stream<Claim> claims(Resources resources, List<Type<?, ?>> types) {
        return types.stream()
                .flatMap(type -> resources.list(type).stream())
                .flatMap(resource -> claimsOf(resource, resources));
    }

    static Stream<Claim> claimsOf(Resource<?, ?> resource, Resources resources) {
        return resource.spec() instanceof Claimant claimant ? claimant.claims(resource, resources) : Stream.empty();
    }

    /** Returns all claims, those on ports first. */
    public Stream<Claim> all() {
        return Stream.concat(ports.values().stream().flatMap(List::stream), others.stream());
    }

    /** Returns the claims on a TCP port of a node. */
    public Stream<Claim> onPort(String node, int port) {
        return ports.getOrDefault(new ClaimedItem.Port(port, false), List.of()).stream()
                .filter(claim -> claim.node().equals(node));
    }

    /** Returns whether a claim can be made. */
    public boolean isFree(Claim wanted) {
        return obstacle(wanted).isEmpty();
    }

    /**
     * Returns a claim that conflicts with the wanted claim. A port that is not placed yet needs one worker on which it
     * is free, and no other claim may take the last such worker from it.
     */
    public Optional<Claim> obstacle(Claim wanted) {
        Optional<Claim> direct = conflict(wanted);
        if (direct.isPresent() || !(wanted.item() instanceof ClaimedItem.Port)) {
            return direct;
        }
        if (wanted.isUnplaced()) {
            List<Optional<Claim>> found =
                    workersFor(wanted).map(node -> obstacle(wanted.on(node))).toList();
            return found.contains(Optional.<Claim>empty())
                    ? Optional.empty()
                    : found.stream().flatMap(Optional::stream).findFirst();
        }
        return ports.getOrDefault(wanted.item(), List.of()).stream()
                .filter(other -> other.isUnplaced() && wanted.conflictsWith(other.on(wanted.node())))
                .filter(other -> isLastWorker(wanted.node(), other))
                .findFirst();
    }

    private boolean isLastWorker(String node, Claim unplaced) {
        return workersFor(unplaced).anyMatch(node::equals)
                && workersFor(unplaced)
                        .allMatch(other -> other.equals(node)
                                || conflict(unplaced.on(other)).isPresent());
    }

    private Optional<Claim> conflict(Claim wanted) {
        List<Claim> rivals =
                wanted.item() instanceof ClaimedItem.Port ? ports.getOrDefault(wanted.item(), List.of()) : others;
        return rivals.stream().filter(wanted::conflictsWith).findFirst();
    }

    private Stream<String> workersFor(Claim unplaced) {
        NodePurpose purpose = unplaced.use().isBalancer() ? NodePurpose.BALANCER : NodePurpose.INSTANCES;
        return resources.list(CoreKinds.NODE).stream()
                .filter(node -> node.spec().serves(purpose))
                .map(Resource::id);
    }

    private static Stream<Claim> reported(StoreRow row, Resources resources) {
        return resources
                .get(CoreKinds.NODE, row.id())
                .map(node -> row.decode(HostUsage.class).claims(node, resources))
                .orElseGet(Stream::empty);
    }
}
