package dev.covey.cli.command;

import java.io.Console;
import java.util.Optional;

/** Access to the interactive terminal, if the command has one. */
public final class UserTerminal {

    private UserTerminal() {}

    /** The terminal; absent in a pipe or a service. */
    public static Optional<Console> find() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal);
    }
}
