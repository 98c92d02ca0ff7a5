package dev.covey.agent.vpn.egress;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.NftablesGeneration;
import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.wire.v1.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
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

    private static final HostPrograms PROGRAMS = HostPrograms.system();
    private final ManagedDaemon core;
    private final TrafficClasses classes;
    private final NodeResolver resolver = new NodeResolver();
    private volatile Map<String, EgressPolicy> policies = Map.of();
    private Map<String, Integer> assigned = Map.of();
    private @Nullable EgressRuleset installed;
    private String failure = "";
    private OptionalInt checkedGeneration = OptionalInt.empty();
    private Map<String, List<InetAddress>> installedNames = Map.of();

    /**
     * Creates a filter; installs nothing yet.
     *
     * @param stateFile keeps the traffic classes of inbounds
     */
    public EgressFilter(ManagedDaemon core, Path stateFile) {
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

    /** Looks up the nodes that have DNS names, for the next {@link #repair}. Slow; false if there are none. */
    public boolean resolveNames() {
        return resolver.resolve(nodeAddresses());
    }

    /** Installs the table again if it is missing, for example after {@code nft flush ruleset}. */
    public synchronized void repair() {
        if (installed != null && !isInKernel(installed)) {
            LOG.warn("another program removed the VPN egress filter; installing it again");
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

    private boolean isInKernel(EgressRuleset rules) {
        OptionalInt generation = NftablesGeneration.read();
        boolean present = (generation.isPresent() && generation.equals(checkedGeneration))
                || PROGRAMS.tryRun("nft", "list", "chain", "inet", EgressRuleset.tableName(rules.uid()), "pass");
        checkedGeneration = present ? generation : OptionalInt.empty();
        return present;
    }

    private void install() {
        installedNames = resolver.snapshot();
        Map<Integer, String> rules = new TreeMap<>();
        policies.forEach((inbound, policy) -> rules.put(classOf(inbound), EgressRuleset.rules(policy)));
        rules.remove(TrafficClasses.INTERNET);
        try {
            int uid = core.ownUser().orElseThrow(() -> new IOException("the VPN core has no user of its own"));
            EgressRuleset wanted = new EgressRuleset(uid, rules, nodes());
            if (!wanted.equals(installed)) {
                PROGRAMS.pipe(wanted.text(), "nft", "-f", "-");
                installed = wanted;
            }
        } catch (IOException e) {
            failure = PROGRAMS.find("nft").isPresent()
                    ? String.valueOf(e.getMessage()).lines().findFirst().orElse("")
                    : "nft is missing";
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
        removeTable(core);
    }

    /** Removes the table of a stopped core while no agent runs. */
    public static void removeTable(ManagedDaemon core) {
        try {
            core.ownUser()
                    .ifPresent(uid -> PROGRAMS.tryRun("nft", "delete", "table", "inet", EgressRuleset.tableName(uid)));
        } catch (IOException e) {
            LOG.debug("the core never ran", e);
        }
    }
}
