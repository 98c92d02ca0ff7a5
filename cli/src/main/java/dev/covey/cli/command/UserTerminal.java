package dev.covey.cli.command;

import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Access to the interactive terminal, if the command has one. */
public final class UserTerminal {

    private static final int FILE_TYPE = 0xf000;
    private static final int CHARACTER_DEVICE = 0x2000;

    private UserTerminal() {}

    /** The terminal; absent in a pipe or a service. */
    public static Optional<Console> find() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal);
    }

    /** Returns standard input if it is a pipe or a file. */
    public static Optional<InputStream> redirectedInput() {
        return Optional.of(System.in).filter(_ -> !isDevice("stdin"));
    }

    /** Returns whether stdin, stdout or stderr is a terminal, /dev/null or closed, and so no pipe and no file. */
    public static boolean isDevice(String stream) {
        try {
            return ((int) Files.getAttribute(Path.of("/dev", stream), "unix:mode") & FILE_TYPE) == CHARACTER_DEVICE;
        } catch (IOException _) {
            return true;
        }
    }
}
