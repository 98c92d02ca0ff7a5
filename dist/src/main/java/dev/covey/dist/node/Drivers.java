package dev.covey.dist.node;

import dev.covey.agent.driver.VpnDriver;
import dev.covey.agent.driver.xray.XrayDriver;
import dev.covey.agent.driver.xray.XraySettings;
import dev.covey.agent.probe.InboundProber;
import dev.covey.agent.report.StatusReporter;
import dev.covey.dist.program.Core;
import java.nio.file.Path;

/** Creates the drivers that a node's agent uses. */
final class Drivers {

    private final Surroundings around;

    Drivers(Surroundings around) {
        this.around = around;
    }

    /** Probes inbounds, with the core's program as the client. */
    InboundProber prober(StatusReporter report) {
        return new InboundProber(
                Core.find().orElse(Path.of("xray")),
                around.directory().agent().resolve("probe"),
                report,
                around.tasks(),
                around.clock());
    }

    /** Creates the VPN driver. It reports a missing core without stopping the node. */
    VpnDriver vpn() {
        Path home = around.directory().vpnCore();
        Path binary = Core.find().orElse(Path.of("xray"));
        return new XrayDriver(
                new XraySettings(binary, home), around.clock(), around.ids(), around.tasks());
    }
}
