package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.InstanceInput;
import dev.covey.cli.client.InstanceOutputPrinter;
import dev.covey.cli.command.UserTerminal;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a command in an instance, attached to the local terminal or pipes.
 *
 * @param path that of the instance in the API
 */
public record ExecSession(ApiClient client, String path) {
    /** Runs the command, or a shell for null, and returns its exit code. */
    public int run(@Nullable List<String> given) {
        List<String> command = given == null ? List.of("/bin/sh") : given;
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
        return new InstanceOutputPrinter(System.out, System.err).copy(client.events(path + "/commands", body), id -> {
            InstanceInput input = InstanceInput.of(client, path, id);
            // Virtual threads do not keep the process alive while they block.
            Thread _ = Thread.startVirtualThread(() -> input.send(System.in));
            Thread _ = Thread.startVirtualThread(() -> besides.accept(input.path()));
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
}
