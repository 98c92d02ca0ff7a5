package dev.covey.cli;

import dev.covey.cli.command.CommandRegistry;
import dev.covey.cli.command.HelpSection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;

/** Renders the subcommands in {@code --help}: one sentence each, grouped at the top level. */
final class CommandListRenderer {

    private CommandListRenderer() {}

    static String render(Help help) {
        Map<String, Help> remaining = new LinkedHashMap<>(help.subcommands());
        StringBuilder text = new StringBuilder();
        if (help.commandSpec().parent() == null) {
            // No command is built from this registry, so nothing reads the clock.
            CommandRegistry registry = CommandAreas.registry(InstantSource.fixed(Instant.EPOCH));
            for (HelpSection section : HelpSection.values()) {
                text.append(section(section.heading(), registry.namesIn(section), remaining));
            }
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
