package dev.covey.cli.command;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * Collects the commands of each {@link CommandArea}, and builds a command when it is needed. Every kind has its derived
 * command without being registered. The objects that the suppliers return carry picocli's annotations. Not thread-safe.
 */
public final class CommandRegistry {
    private final Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
    private final Map<String, Supplier<Object>> groups = new LinkedHashMap<>();
    private final Map<String, Supplier<WriteHook>> hooks = new HashMap<>();
    private final Map<String, List<Supplier<Object>>> nested = new HashMap<>();
    private final Map<HelpSection, List<String>> help = new EnumMap<>(HelpSection.class);

    /** Adds commands to the end of a section of the help. The names are separated by spaces. */
    public void listIn(HelpSection section, String names) {
        help.computeIfAbsent(section, _ -> new ArrayList<>()).addAll(List.of(names.split(" ")));
    }

    /** Adds a command that has options of its own. */
    public void command(String name, Supplier<Object> command) {
        commands.put(name, command);
    }

    /**
     * Adds a {@link CommandGroup}. If the name is that of a kind, the methods are added to the kind's derived
     * subcommands, and replace those of the same name.
     */
    public void group(String name, Supplier<Object> methods) {
        groups.put(name, methods);
    }

    /** Adds a subcommand, such as {@code backup repository}, to any area's group. */
    public void nest(String group, Supplier<Object> subcommand) {
        nested.computeIfAbsent(group, _ -> new ArrayList<>()).add(subcommand);
    }

    /** Adds the hand-written part of a derived write, which is named as in {@code "volume create"}. */
    public void hook(String write, Supplier<WriteHook> hook) {
        hooks.put(write, hook);
    }

    /** Returns the names in a section of the help, in their order. */
    public List<String> namesIn(HelpSection section) {
        return help.getOrDefault(section, List.of());
    }

    /**
     * Returns a lazy factory for each command, by name.
     *
     * @param wanted the subcommand that will run, so that a group may lack its others; empty for all
     */
    public Map<String, Supplier<CommandLine>> factories(String wanted) {
        Map<String, Supplier<CommandLine>> all = new LinkedHashMap<>();
        commands.forEach((name, command) -> all.put(name, () -> new CommandLine(command.get())));
        groups.forEach((name, methods) ->
                all.put(name, () -> withNested(name, new CommandGroup(methods.get()).with(wanted), wanted)));
        KindCommands.names().forEach(kind -> all.put(kind, () -> withNested(kind, derived(kind, wanted), wanted)));
        return all;
    }

    private CommandLine derived(String kind, String wanted) {
        return KindCommands.group(
                kind,
                Optional.ofNullable(groups.get(kind)).map(methods -> new CommandGroup(methods.get())),
                verb -> Optional.ofNullable(hooks.get(kind + " " + verb)).map(Supplier::get),
                wanted);
    }

    private CommandLine withNested(String name, CommandLine group, String wanted) {
        if (!group.getSubcommands().containsKey(wanted)) {
            nested.getOrDefault(name, List.of()).forEach(subcommand -> group.addSubcommand(subcommand.get()));
        }
        return group;
    }
}
