package dev.covey.e2e.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.hoststate.HostResource;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What a feature sets up on a machine must be a {@code HostResource}, or nothing would notice that it is gone. */
final class HostStateTest {
    /**
     * The programs that change packet rules, tunnels and profiles, and the options with which ip and systemctl change.
     */
    private static final Set<String> CHANGES = Set.of(
            "nft",
            "iptables",
            "iptables-restore",
            "firewall-cmd",
            "wg",
            "apparmor_parser",
            "sysctl",
            "-batch",
            "link",
            "set-property");

    /** The classes that name one of them without being a resource, with the reason. */
    private static final Map<String, String> ALLOWED = Map.of(
            "SystemPackages",
            "only looks for the programs",
            "WireGuardStatus",
            "only reads",
            "PortForwardRules",
            "only reads; StaleForwards runs the commands that delete its rules",
            "HostFirewall",
            "loads and deletes the table for local commands, while no agent may run",
            "WireGuardDriver",
            "takes the bridge of a network down that has cut the worker off",
            "BridgeGateway",
            "pins a MAC address once; a change of it harms only for seconds");

    @Test
    void onlyResourcesChangeTheMachine() {
        Set<String> resources = CompiledClasses.written()
                .filter(type -> type.isAssignableTo(HostResource.class))
                .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
                .collect(Collectors.toSet());

        assertThat(ParsedSources.MAIN.texts.stream()
                        .filter(text -> text.file().startsWith("agent") && CHANGES.contains(text.value()))
                        .map(text -> String.valueOf(text.file().getFileName()).replace(".java", ""))
                        .filter(name -> !resources.contains(name))
                        .distinct())
                .as("describe it as a HostResource and give it to a ResourceKeeper")
                .containsExactlyInAnyOrderElementsOf(ALLOWED.keySet());
    }
}
