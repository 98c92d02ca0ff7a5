package dev.covey.cli.command.guests;

import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.runtime.process.TimeLimit;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts the terminal into raw mode, so that every key goes to a remote program. It uses {@code stty}, which every
 * machine has. That program sends no queries to the terminal, so input that the user has typed ahead is not lost.
 */
final class RawTerminal implements AutoCloseable {

    private static final Pattern SIZE = Pattern.compile("([0-9]{1,3}) ([0-9]{1,3})");
    private static final TimeLimit STTY_LIMIT = TimeLimit.of(Duration.ofSeconds(30));

    /**
     * A script that prints the terminal size at startup and on each SIGWINCH, which Java cannot catch. It exits with
     * this process.
     */
    private static final String SAY_SIZES = "exec 3<&0; cat <&3 >/dev/null & trap 'stty size </dev/tty' WINCH;"
            + " stty size </dev/tty; while kill -0 $! 2>/dev/null; do wait $!; done";

    private final String before;

    /** Enables raw mode until closed. */
    RawTerminal() throws IOException {
        this.before = stty("-g");
        stty("raw", "-echo");
    }

    /**
     * The size of a terminal.
     *
     * @param columns at least 1
     * @param rows at least 1
     */
    record Size(int columns, int rows) {}

    /** Returns the current size. */
    Size size() throws IOException {
        return size(stty("size"));
    }

    /** Reports each size change. Blocks until the callback fails or the process exits. */
    void follow(Consumer<Size> onResize) throws IOException {
        Process shell = ExternalProgram.of("sh", "-c", SAY_SIZES)
                .errorsTo(Redirect.DISCARD)
                .startService();
        try (BufferedReader sizes = shell.inputReader(StandardCharsets.US_ASCII)) {
            for (String line = sizes.readLine(); line != null; line = sizes.readLine()) {
                onResize.accept(size(line));
            }
        } finally {
            shell.destroy();
        }
    }

    private static Size size(String printed) {
        Matcher size = SIZE.matcher(printed);
        boolean known =
                size.matches() && !size.group(1).equals("0") && !size.group(2).equals("0");
        return known ? new Size(Integer.parseInt(size.group(2)), Integer.parseInt(size.group(1))) : new Size(80, 24);
    }

    private static String stty(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("stty"));
        command.addAll(List.of(arguments));
        ProgramResult result = ExternalProgram.of(command)
                .onTerminal()
                .errorsTo(Redirect.DISCARD)
                .run(STTY_LIMIT);
        if (!result.succeeded()) {
            throw new IOException("stty " + String.join(" ", arguments) + " failed");
        }
        return result.text();
    }

    @Override
    public void close() throws IOException {
        stty(before);
    }
}
