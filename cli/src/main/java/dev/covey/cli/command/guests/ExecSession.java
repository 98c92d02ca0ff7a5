package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.InstanceOutputPrinter;
import dev.covey.cli.command.UserTerminal;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;

/** Runs a command in an instance for {@code covey instance exec}, attached to the local terminal or pipes. */
final class ExecSession {

    private static final int MAX_AT_ONCE = 64 << 10;

    private final ApiClient client;
    private final String path;

    /**
     * Creates a session for one instance.
     *
     * @param path the API path of the instance's commands
     */
    ExecSession(ApiClient client, String path) {
        this.client = client;
        this.path = path;
    }

    /** Runs the command and returns its exit code. */
    int run(List<String> command) {
        Api.RunCommandRequest body = new Api.RunCommandRequest().command(command);
        if (UserTerminal.find().isEmpty()) {
            return stream(body, _ -> {});
        }
        try (RawTerminal terminal = new RawTerminal()) {
            RawTerminal.Size size = terminal.size();
            return stream(body.columns(size.columns()).rows(size.rows()), to -> follow(terminal, to));
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Cannot control the terminal: %s. Run the command in a pipe.".formatted(e.getMessage()));
        }
    }

    /**
     * Runs the command and streams its input and output.
     *
     * @param besides a background task that receives the API path of the running command
     */
    private int stream(Api.RunCommandRequest body, Consumer<String> besides) {
        return new InstanceOutputPrinter(System.out, System.err).copy(client.events(path, body), id -> {
            String to = path + "/" + ApiClient.encodeSegment(id);
            // Virtual threads do not keep the process alive while they block.
            Thread _ = Thread.startVirtualThread(() -> type(to));
            Thread _ = Thread.startVirtualThread(() -> besides.accept(to));
        });
    }

    /** Forwards terminal size changes. */
    private void follow(RawTerminal terminal, String to) {
        ApiClient own = client.copy();
        try {
            terminal.follow(size -> own.post(
                    to, new Api.TerminalInputRequest().columns(size.columns()).rows(size.rows())));
        } catch (IOException | CliException e) {
            // The command has ended.
        }
    }

    /** Forwards standard input until EOF. */
    private void type(String to) {
        ApiClient own = client.copy();
        byte[] buffer = new byte[MAX_AT_ONCE];
        try {
            for (int n = System.in.read(buffer); n >= 0; n = System.in.read(buffer)) {
                byte[] bytes = Arrays.copyOf(buffer, n);
                own.post(
                        to,
                        new Api.TerminalInputRequest().input(Base64.getEncoder().encodeToString(bytes)));
            }
            own.post(to, new Api.TerminalInputRequest().end(true));
        } catch (IOException | CliException e) {
            // The command has exited, or its output stream reports the error.
        }
    }
}
