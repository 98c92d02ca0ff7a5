package dev.covey.cli;

import dev.covey.cli.command.CommandArea;
import dev.covey.cli.command.CommandRegistry;
import dev.covey.cli.command.cluster.CoreCommandArea;
import dev.covey.cli.command.elastic.ElasticCommandArea;
import dev.covey.cli.command.guests.GuestCommandArea;
import dev.covey.cli.command.vpn.VpnCommandArea;
import java.time.InstantSource;
import java.util.List;

/** The only place in the command line that lists the products. */
final class CommandAreas {
    static final List<CommandArea> ALL =
            List.of(new CoreCommandArea(), new VpnCommandArea(), new GuestCommandArea(), new ElasticCommandArea());

    private CommandAreas() {}

    /** Returns a new registry with the commands of all areas. */
    static CommandRegistry registry(InstantSource clock) {
        CommandRegistry registry = new CommandRegistry();
        ALL.forEach(area -> area.addTo(registry, clock));
        return registry;
    }
}
