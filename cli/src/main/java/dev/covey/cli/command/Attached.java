package dev.covey.cli.command;

import dev.covey.cli.client.Client;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.Refusal;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a command in an instance for {@code covey instance exec}, attached to the local terminal or
 * pipes.
 */
final class Attached {

    private static final int MOST_AT_ONCE = 64 << 10;

    private final Client client;
    private final String path;

    /**
     * Creates a session for one instance.
     *
     * @param path the API path of the instance's commands
     */
    Attached(Client client, String path) {
        this.client = client;
        this.path = path;
    }

    /** Runs the command and returns its exit code. */
    int run(List<String> command) {
        ObjectNode body = Api.body("command", command);
        if (Terminal.find().isEmpty()) {
            return speak(body, _ -> {});
        }
        try (RawTerminal terminal = new RawTerminal()) {
            RawTerminal.Size size = terminal.size();
            return speak(sized(body, size), to -> follow(terminal, to));
        } catch (IOException e) {
            throw new Refusal(
                    ExitCode.FAILED,
                    "Expected to control the terminal, but it failed: %s. Run the command in a pipe."
                            .formatted(e.getMessage()));
        }
    }

    private static ObjectNode sized(ObjectNode body, RawTerminal.Size size) {
        return body.put("columns", size.columns()).put("rows", size.rows());
    }

    /**
     * Runs the command and streams its input and output.
     *
     * @param besides a background task that receives the API path of the running command
     */
    private int speak(ObjectNode body, Consumer<String> besides) {
        return new Speech(System.out, System.err)
                .pass(
                        client.events(path, body),
                        id -> {
                            String to = path + "/" + Client.part(id);
                            // Virtual threads do not keep the process alive while they block.
                            Thread _ = Thread.startVirtualThread(() -> type(to));
                            Thread _ = Thread.startVirtualThread(() -> besides.accept(to));
                        });
    }

    /** Forwards terminal size changes. */
    private void follow(RawTerminal terminal, String to) {
        Client own = client.twin();
        try {
            terminal.follow(size -> own.post(to, sized(Json.object(), size)));
        } catch (IOException | Refusal e) {
            // The command has ended.
        }
    }

    /** Forwards standard input until EOF. */
    private void type(String to) {
        Client own = client.twin();
        byte[] buffer = new byte[MOST_AT_ONCE];
        try {
            for (int n = System.in.read(buffer); n >= 0; n = System.in.read(buffer)) {
                byte[] bytes = Arrays.copyOf(buffer, n);
                own.post(to, Json.object().put("input", Base64.getEncoder().encodeToString(bytes)));
            }
            own.post(to, Json.object().put("end", true));
        } catch (IOException | Refusal e) {
            // The command has exited, or its output stream reports the error.
        }
    }
}
