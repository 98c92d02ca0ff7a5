package dev.covey.agent.vpn.egress;

import dev.covey.agent.platform.egress.NodeResolver;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.model.net.CidrBlock;
import dev.covey.wire.v1.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Installs the nftables table that confines the users of one VPN core. The table stays while the agent is down. Methods
 * block and are thread-safe.
 */
public final class EgressFilter {
    private static final Logger LOG = LoggerFactory.getLogger(EgressFilter.class);

    private final HostState host;
    private final ManagedDaemon core;
    private final TrafficClasses classes;
    private final Set<Integer> ownPorts;
    private final NodeResolver resolver = new NodeResolver();
    private volatile Map<String, EgressPolicy> policies = Map.of();
    private Map<String, Integer> assigned = Map.of();
    private @Nullable EgressRuleset installed;
    private String failure = "";
    private @Nullable NftablesTable table;
    private Map<String, List<InetAddress>> installedNames = Map.of();

    /**
     * Creates a filter; installs nothing yet.
     *
     * @param stateFile keeps the traffic classes of inbounds
     * @param ownPorts the node's own TCP ports
     */
    public EgressFilter(HostState host, ManagedDaemon core, Path stateFile, Set<Integer> ownPorts) {
        this.ownPorts = Set.copyOf(ownPorts);
        this.host = host;
        this.core = core;
        this.classes = new TrafficClasses(stateFile);
    }

    /** Enforces the policies of all inbounds, by inbound id. A failure shows in {@link #warnings}. */
    public synchronized void enforce(Map<String, EgressPolicy> wanted) {
        policies = new TreeMap<>(wanted);
        assigned = classes.assign(policies);
        install();
    }

    /** Returns whether the kernel enforces the policies. */
    public synchronized boolean isActive() {
        return installed != null;
    }

    /** Returns the class of an inbound's traffic. */
    public synchronized int classOf(String inbound) {
        return assigned.getOrDefault(inbound, TrafficClasses.INTERNET);
    }

    /** Returns the public TCP ports of the cluster's nodes by address, as far as names are resolved. */
    public Map<InetAddress, Set<Integer>> nodes() {
        return resolver.ports(nodeAddresses(), NodeAddress::getPublicPortsList);
    }

    private List<NodeAddress> nodeAddresses() {
        return policies.values().stream()
                .flatMap(policy -> policy.nodes().stream())
                .distinct()
                .toList();
    }

    /** Looks up the nodes that have DNS names, for the next {@link #refresh}. Slow; false if there are none. */
    public boolean resolveNames() {
        return resolver.resolve(nodeAddresses());
    }

    /** Repeats a failed installation, follows the nodes' names, and notices a table that cannot be restored. */
    public synchronized void refresh() {
        if (table != null && table.isBroken()) {
            installed = null;
        }
        if (isNeeded() && (installed == null || !resolver.snapshot().equals(installedNames))) {
            install();
        }
    }

    /** Returns whether there is a policy to enforce. */
    public boolean isNeeded() {
        return !policies.isEmpty();
    }

    private void install() {
        installedNames = resolver.snapshot();
        Map<Integer, String> rules = new TreeMap<>();
        policies.forEach((inbound, policy) -> rules.put(classOf(inbound), EgressRuleset.rules(policy)));
        rules.remove(TrafficClasses.INTERNET);
        try {
            int uid = core.ownUser().orElseThrow(() -> new IOException("the VPN core has no user of its own"));
            List<CidrBlock> allowed = policies.values().stream()
                    .flatMap(policy -> policy.allowed().stream())
                    .distinct()
                    .toList();
            EgressRuleset wanted = new EgressRuleset(uid, rules, nodes(), allowed, ownPorts);
            if (!wanted.equals(installed)) {
                if (table == null) {
                    table = new NftablesTable(host, EgressRuleset.tableName(uid));
                }
                table.apply(wanted.text());
                installed = wanted;
            }
        } catch (IOException e) {
            failure = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            installed = null;
        }
    }

    /** Returns warnings for the node's administrator. */
    public synchronized List<String> warnings() {
        if (installed == null && !policies.isEmpty()) {
            return List.of("The kernel does not filter VPN traffic, so users can reach nodes' public"
                    + " addresses by name on any port, and torrents pass over UDP. Run Covey as root with nftables"
                    + " installed ("
                    + failure
                    + ").");
        }
        boolean tooMany = policies.entrySet().stream()
                .anyMatch(each -> each.getValue().needsOwnClass() && !assigned.containsKey(each.getKey()));
        return tooMany
                ? List.of(
                        "More than 64 inbounds on this node allow networks or block ports or torrents. The additional ones"
                                + " allow no network and block nothing over UDP.")
                : List.of();
    }

    /** Removes the table. Stop the core first. */
    public synchronized void remove() {
        policies = Map.of();
        installed = null;
        if (table != null) {
            table.delete();
        } else {
            removeTable(core);
        }
    }

    /** Removes the table of a stopped core while no agent runs. */
    public static void removeTable(ManagedDaemon core) {
        try {
            core.ownUser().ifPresent(uid -> NftablesTable.delete(HostPrograms.system(), EgressRuleset.tableName(uid)));
        } catch (IOException e) {
            LOG.debug("the core never ran", e);
        }
    }
}
