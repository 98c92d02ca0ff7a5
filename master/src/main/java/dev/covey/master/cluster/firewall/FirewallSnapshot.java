package dev.covey.master.cluster.firewall;

import dev.covey.master.cluster.firewall.rules.FirewallCompiler;
import dev.covey.master.cluster.firewall.rules.FirewallConfig;
import dev.covey.master.cluster.firewall.rules.FirewallEvaluator;
import dev.covey.master.cluster.firewall.rules.FirewallInventory;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.FirewallItem;
import dev.covey.wire.v1.FirewallRuleset;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** The firewall and the cluster at one revision and cluster time. Immutable. */
public record FirewallSnapshot(StoredFirewall stored, FirewallInventory inventory, Instant now) {
    /** Reads the snapshot from the store. */
    public static FirewallSnapshot read(Resources resources, Instant now, List<FirewallSource> sources) {
        return new FirewallSnapshot(
                StoredFirewall.read(resources.view()), new FirewallInventory(resources, sources), now);
    }

    /** Returns the ids of the elastic clusters that have rules of their own, confirmed or on trial. */
    public static Set<String> filteredClusters(Resources resources, List<FirewallSource> sources) {
        FirewallSnapshot snapshot = read(resources, Instant.MIN, sources);
        Set<String> ids =
                new HashSet<>(snapshot.permanent(snapshot.stored.confirmed()).filteredClusters());
        snapshot.stored
                .pending()
                .ifPresent(
                        trial -> ids.addAll(snapshot.permanent(trial.version()).filteredClusters()));
        return ids;
    }

    /** Returns each node's assignment, by node id. */
    public Map<String, FirewallItem> assignments() {
        Map<String, FirewallCompiler> compilers = new HashMap<>();
        Map<String, FirewallItem> items = new TreeMap<>();
        for (String node : resources().view().ids(CoreKinds.NODE)) {
            items.put(
                    node,
                    assignment(version -> compilers
                            .computeIfAbsent(version.id(), _ -> compiler(version, openJoins()))
                            .compile(node)));
        }
        return items;
    }

    private FirewallItem assignment(Function<StoredFirewall.Version, FirewallRuleset> rules) {
        try {
            FirewallItem.Builder item = FirewallItem.newBuilder().setConfirmed(rules.apply(stored.confirmed()));
            StoredFirewall.Pending change = stored.pendingAt(now).orElse(null);
            if (change != null) {
                item.getTrialBuilder()
                        .setId(change.version().id())
                        .setExpiresAtMillis(change.expiresAt().toEpochMilli())
                        .setRuleset(rules.apply(change.version()));
            }
            return item.build();
        } catch (ProblemException e) {
            return FirewallItem.newBuilder().setError(e.problem().message()).build();
        }
    }

    /** Returns when the next join string expires, which changes the assignments. */
    public Instant validUntil() {
        return openJoins().stream()
                .map(JoinStringSpec::expiresAt)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    /**
     * Returns whether the rules close a node's HTTPS port to the public. Other nodes get through regardless, and the
     * temporary rules for joining do not count.
     *
     * @param like an address of the family to ask about
     */
    public boolean closesHttpsPort(String node, InetAddress like) {
        return closesHttpsPort(stored.inForce(now), node, like);
    }

    /** The same for a version that need not be in force. */
    boolean closesHttpsPort(StoredFirewall.Version version, String node, InetAddress like) {
        // Addresses for benchmarks (RFC 2544, RFC 5180), which stand for any outside client.
        InetAddress stranger = InetAddress.ofLiteral(like instanceof Inet4Address ? "198.18.0.1" : "2001:2::1");
        InetAddress server = inventory.addressesOf(node).stream()
                .map(InetAddress::ofLiteral)
                .filter(stranger.getClass()::isInstance)
                .findFirst()
                .orElse(like);
        try {
            int port = resources().require(CoreKinds.NODE, node).spec().ports().https();
            return new FirewallEvaluator(inventory, permanent(version))
                    .incoming(node, AdministratorSession.tcp(stranger, server, port))
                    .filter(decision -> !decision.accepts())
                    .isPresent();
        } catch (ProblemException e) {
            return true; // the node keeps its last rules, which are unknown here
        }
    }

    Resources resources() {
        return inventory.resources();
    }

    /** Returns the compiler of the rules that nodes enforce now. */
    FirewallCompiler inForce() {
        return compiler(stored.inForce(now), openJoins());
    }

    /** Leaves out the temporary rules for joining, which would hide a later lockout. */
    FirewallCompiler permanent(StoredFirewall.Version version) {
        return compiler(version, List.of());
    }

    private FirewallCompiler compiler(StoredFirewall.Version version, List<JoinStringSpec> joins) {
        return new FirewallCompiler(FirewallConfig.parse(version.text()), version.boundIds(), inventory, joins);
    }

    private List<JoinStringSpec> openJoins() {
        return resources().list(CoreKinds.JOIN_STRING).stream()
                .filter(join -> join.status().orElse(JoinStringStatus.NONE).usedBy().stream()
                                .filter(node -> !isJoining(node))
                                .count()
                        < join.spec().uses())
                .map(Resource::spec)
                .filter(join -> join.expiresAt().isAfter(now))
                .toList();
    }

    /** A node has not reported its addresses until it has finished joining. */
    private boolean isJoining(String id) {
        return resources()
                .get(CoreKinds.NODE, id)
                .filter(node -> node.status()
                        .map(status -> status.state() == NodeStatus.State.JOINING)
                        .orElse(true))
                .isPresent();
    }
}
