package dev.covey.cli.command.vpn;

import dev.covey.cli.command.CommandArea;
import dev.covey.cli.command.CommandRegistry;
import dev.covey.cli.command.HelpSection;
import java.time.InstantSource;

/** The commands of the VPN. */
public final class VpnCommandArea implements CommandArea {

    @Override
    public void addTo(CommandRegistry registry, InstantSource clock) {
        registry.listIn(HelpSection.VPN, "inbound route user plan splitlist exit panel");
        registry.group("inbound", () -> new InboundCommands());
        registry.group("user", () -> new UserCommands());
    }
}
