package dev.covey.dist.node;

import dev.covey.agent.driver.VpnDriver;
import dev.covey.agent.driver.xray.XrayDriver;
import dev.covey.agent.driver.xray.XraySettings;
import dev.covey.agent.probe.InboundProber;
import dev.covey.agent.report.StatusReporter;
import dev.covey.dist.program.XrayLocator;
import java.nio.file.Path;

/** Creates the drivers that a node's agent uses. */
final class DriverFactory {

    private final NodeContext context;

    DriverFactory(NodeContext context) {
        this.context = context;
    }

    /** Probes inbounds, with the core's program as the client. */
    InboundProber prober(StatusReporter report) {
        return new InboundProber(
                XrayLocator.find().orElse(Path.of("xray")),
                context.directory().agent().resolve("probe"),
                report,
                context.tasks(),
                context.clock());
    }

    /** Creates the VPN driver. It reports a missing core without stopping the node. */
    VpnDriver vpn() {
        Path home = context.directory().vpnCore();
        Path binary = XrayLocator.find().orElse(Path.of("xray"));
        return new XrayDriver(
                new XraySettings(binary, home), context.clock(), context.ids(), context.tasks());
    }
}
