package dev.covey.cli.command;

import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A command whose subcommands are methods. picocli needs milliseconds to build each subcommand, so a run builds only
 * the subcommand that it executes.
 *
 * @param commands an object with {@code @Command} methods, and without options of its own
 */
public record CommandGroup(Object commands) {

    /** Builds the command with one subcommand, or with all if no method has that name. */
    public CommandLine with(String wanted) {
        return only(wanted).orElseGet(this::all);
    }

    CommandLine all() {
        return new CommandLine(commands);
    }

    Optional<CommandLine> only(String wanted) {
        String name = commands.getClass().getAnnotation(Command.class).name();
        return CommandLine.getCommandMethods(commands.getClass(), null).stream()
                .filter(method -> method.getAnnotation(Command.class).name().equals(wanted))
                .findFirst()
                .map(method -> new CommandLine(
                                CommandSpec.wrapWithoutInspection(commands).name(name))
                        .addSubcommand(new CommandLine(method)));
    }
}
