package dev.covey.agent.guests.forwarding;

import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import dev.covey.agent.platform.hoststate.NftablesTable;
import java.io.IOException;
import java.util.Optional;

/**
 * Puts guests' interfaces into firewalld's zone {@code trusted}, where Podman puts its own networks too. firewalld owns
 * its table, so Covey asks firewalld to make the change. firewalld forgets the change when it reloads. Published ports
 * need no rule, because firewalld already lets them pass.
 */
record FirewalldPassage(HostPrograms programs) implements FirewallPassage {
    /** A plus sign stands for any ending. */
    private static final String INTERFACES = BridgeNames.PREFIX + "+";

    /** Reads the table, because firewall-cmd needs half a second of processor time. */
    private String table() {
        return programs.find("firewall-cmd").isPresent() ? NftablesTable.list(programs, "inet firewalld") : "";
    }

    private static boolean trustsGuests(String table) {
        return table.contains("\"" + BridgeNames.PREFIX + "*\"");
    }

    @Override
    public Optional<String> drift() {
        String table = table();
        return table.contains("filter_FORWARD") && !trustsGuests(table)
                ? Optional.of("firewalld did not let the traffic of instances pass.")
                : Optional.empty();
    }

    @Override
    public void apply() throws IOException {
        if (drift().isPresent()) {
            programs.output("firewall-cmd", "--zone=trusted", "--change-interface=" + INTERFACES);
        }
    }

    /** All nodes of a machine share the setting. */
    @Override
    public void remove() throws IOException {
        if (NetworkDevice.startingWith(BridgeNames.PREFIX).isEmpty() && trustsGuests(table())) {
            programs.output("firewall-cmd", "--zone=trusted", "--remove-interface=" + INTERFACES);
        }
    }

    @Override
    public String remedy() {
        return "Run 'firewall-cmd --permanent --zone=trusted --add-interface=%s' and 'firewall-cmd --reload'."
                .formatted(INTERFACES);
    }
}
