package dev.covey.node.agent;

import dev.covey.agent.cluster.firewall.FirewallReconciler;
import dev.covey.agent.guests.network.wireguard.WireGuardDriver;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.probe.InboundProber;
import dev.covey.agent.vpn.xray.XrayDriver;
import dev.covey.agent.vpn.xray.XraySettings;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.node.context.NodeContext;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.program.XrayLocator;
import dev.covey.runtime.ids.IdGenerator;
import java.io.IOException;
import java.nio.file.Path;

/** Creates the drivers that a node's agent uses. */
public final class DriverFactory {

    private final NodeContext context;
    private final HostState host;

    DriverFactory(NodeContext context, HostState host) {
        this.context = context;
        this.host = host;
    }

    /** Probes inbounds, with the core's program as the client. */
    InboundProber prober(StatusReporter report) {
        return new InboundProber(
                XrayLocator.find().orElse(Path.of("xray")),
                context.directory().agent().resolve("probe"),
                report,
                context.tasks(),
                context.clock(),
                context.ids());
    }

    FirewallReconciler firewall(DesiredState desired, StatusReporter report, ClusterTimeEstimate time) {
        return new FirewallReconciler(
                desired, context.directory().firewall(), host, report, context.clock(), time::millis, context.tasks());
    }

    /** Creates the VPN driver. It reports a missing core without stopping the node. */
    VpnDriver vpn() {
        Path home = context.directory().vpnCore();
        Path binary = XrayLocator.find().orElse(Path.of("xray"));
        return new XrayDriver(
                new XraySettings(binary, home, context.node().ports().own()),
                host,
                context.clock(),
                context.ids(),
                context.tasks());
    }

    public static WireGuardDriver tunnels(DataDirectory directory, NodeFile node, HostState host, IdGenerator ids)
            throws IOException {
        return new WireGuardDriver(
                node.nodeId(),
                directory.agent().resolve("tunnel.key"),
                NodePorts.tunnels(node.ports()),
                host,
                ids::secret);
    }
}
