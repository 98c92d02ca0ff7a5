package dev.covey.agent.guests.forwarding;

import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.agent.platform.hoststate.ResourceKeeper;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a worker forward its guests' packets. This needs the kernel's forwarding setting, address translation for
 * outgoing connections, and rules in every other firewall on the machine. Those rules override a firewall's default
 * policy, but none of its explicit rules. Thread-safe; blocks.
 */
public final class GuestForwarding {
    private static final Logger LOG = LoggerFactory.getLogger(GuestForwarding.class);

    /** It runs after the engine's own rule, and so matters only while that is missing. */
    private static final String MASQUERADE = """
            chain outgoing {
            type nat hook postrouting priority 101; policy accept;
            iifname "cvy-*" oifname != "cvy-*" masquerade
            }
            """;

    private final String node;
    private final HostState host;
    private final NftablesTable table;
    private final ResourceKeeper setting;
    private final List<ResourceKeeper> keepers;

    /** Creates the forwarding of the node with this id; changes nothing yet. */
    public GuestForwarding(String node, HostState host) {
        this.node = node;
        this.host = host;
        this.table = new NftablesTable(host, BridgeNames.table(node, "nat"));
        this.setting = host.keeper();
        this.keepers = passages(Set.of()).stream().map(_ -> host.keeper()).toList();
    }

    private List<FirewallPassage> passages(Set<Integer> guardedPorts) {
        String owner = BridgeNames.tunnel(node);
        return List.of(
                new IptablesPassage(host.programs(), owner, guardedPorts),
                new NftablesPassage(host.programs(), owner),
                new FirewalldPassage(host.programs()));
    }

    /**
     * Sets everything up, and keeps it. Needs root.
     *
     * @param guardedPorts published ports that only load balancers can reach, so that no other firewall needs a rule
     */
    public synchronized void enable(Set<Integer> guardedPorts) throws IOException {
        table.apply(MASQUERADE + TransitFilter.chain());
        setting.apply(new KernelForwarding());
        List<FirewallPassage> kept = passages(Set.copyOf(guardedPorts));
        for (int i = 0; i < kept.size(); i++) {
            try {
                keepers.get(i).apply(kept.get(i));
            } catch (IOException e) {
                // A guest with little network is better than none. The keeper reports the node as degraded.
                keepers.get(i).watch(kept.get(i));
            }
        }
    }

    /** Removes the rules. Forwarding stays on only if other programs may rely on it. */
    public synchronized void disable() {
        setting.release();
        keepers.forEach(ResourceKeeper::release);
        try {
            TransitFilter.restoreKernel();
        } catch (IOException e) {
            LOG.warn("cannot turn forwarding off: {}", e.getMessage());
        }
        table.delete();
        for (FirewallPassage passage : passages(Set.of())) {
            try {
                passage.remove();
            } catch (IOException e) {
                LOG.warn("cannot remove the rules for guests from another firewall: {}", e.getMessage());
            }
        }
    }
}
