package dev.covey.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;

/** Renders the subcommands in {@code --help}: one sentence each, grouped at the top level. */
final class CommandListRenderer {
    private record Group(String heading, String commands) {}

    private static final List<Group> GROUPS = List.of(
            new Group(
                    "Cluster and nodes",
                    "status nodes masters links top events cluster node master join-info"
                            + " quorum standby address firewall time upgrade"),
            new Group("VPN", "inbound route user plan splitlist panel"),
            new Group("Instances", "instance image volume pool flavor network keypair secret loadbalancer cloud"),
            new Group(
                    "Administration",
                    "apply export import config admin oidc token audit syslog backup cert mail webhook operation operations"),
            new Group(
                    "This machine",
                    "up demo create join server doctor support-bundle reconnect leave uninstall login logout"
                            + " completion help"));

    private CommandListRenderer() {}

    static String render(Help help) {
        Map<String, Help> remaining = new LinkedHashMap<>(help.subcommands());
        StringBuilder text = new StringBuilder();
        if (help.commandSpec().parent() == null) {
            GROUPS.forEach(group -> text.append(
                    section(group.heading(), List.of(group.commands().split(" ")), remaining)));
        }
        List<String> names = new ArrayList<>(List.of("list", "show", "create", "update", "delete"));
        names.addAll(remaining.keySet());
        return text + section("Commands", names, remaining);
    }

    /** Removes the commands that it renders from {@code remaining}. */
    private static String section(String heading, List<String> names, Map<String, Help> remaining) {
        StringBuilder rows = new StringBuilder();
        for (String name : names) {
            Help command = remaining.remove(name);
            if (command != null) {
                var usage = command.commandSpec().usageMessage();
                String description = String.join(" ", usage.header().length > 0 ? usage.header() : usage.description());
                rows.append("  %-13s %s%n".formatted(name, description.split("(?<=\\.) ", 2)[0]));
            }
        }
        return rows.isEmpty() ? "" : "%n%s:%n%s".formatted(heading, rows);
    }
}
