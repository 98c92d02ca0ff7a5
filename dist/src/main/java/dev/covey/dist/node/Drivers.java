package dev.covey.dist.node;

import dev.covey.agent.driver.VpnDriver;
import dev.covey.agent.driver.xray.XrayDriver;
import dev.covey.agent.driver.xray.XraySettings;
import dev.covey.agent.probe.InboundProber;
import dev.covey.agent.report.Report;
import dev.covey.dist.program.Core;
import java.nio.file.Path;

/** Chooses what a node runs its work with. */
final class Drivers {

    private final Surroundings around;

    Drivers(Surroundings around) {
        this.around = around;
    }

    /** Probes inbounds, with the core's program as the client. */
    InboundProber prober(Report report) {
        return new InboundProber(
                Core.find().orElse(Path.of("xray")),
                around.directory().agent().resolve("probe"),
                report,
                around.tasks(),
                around.clock());
    }

    /** The VPN core; where it is missing the driver says so and the rest still runs. */
    VpnDriver vpn() {
        Path home = around.directory().vpnCore();
        Path binary = Core.find().orElse(Path.of("xray"));
        return new XrayDriver(
                new XraySettings(binary, home), around.clock(), around.ids(), around.tasks());
    }
}
