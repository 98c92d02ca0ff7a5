package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.InstanceOutputPrinter;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.UserTerminal;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Connects the terminal, or pipes, to the serial port of a virtual machine. */
@Command(
        name = "console",
        description = {
            "Opens the serial console of a virtual machine.",
            "Press Ctrl-] to leave. In a pipe, it ends after its input, once the guest has been"
                    + " quiet for two seconds. It takes the port over from any other viewer."
        })
public final class InstanceConsoleCommand implements Callable<Integer> {

    /** Ctrl-], as in telnet and virsh. */
    private static final byte ESCAPE = 0x1d;

    private static final int MAX_AT_ONCE = 16 << 10;

    private final CompletableFuture<Integer> exit = new CompletableFuture<>();

    @Mixin
    GlobalOptions options = new GlobalOptions();

    @Parameters(paramLabel = "INSTANCE", description = "The instance's name or id.")
    String name = "";

    @Override
    public Integer call() {
        ApiClient client = options.client();
        InputStream events = client.events(path() + "/console", new Api.OpenConsoleRequest().type("serial"));
        if (UserTerminal.find().isEmpty()) {
            return attach(client, events, false);
        }
        System.err.printf("Connected to '%s'. Press Enter for a prompt, Ctrl-] to leave.%n", name);
        try (var _ = new RawTerminal()) {
            return attach(client, events, true);
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Cannot control the terminal: %s. Run the command in a pipe.".formatted(e.getMessage()));
        } finally {
            System.err.println();
        }
    }

    private String path() {
        return ApiRequests.of("instances", name);
    }

    /** Waits for whichever direction ends first. The other one ends with the process. */
    private int attach(ApiClient client, InputStream events, boolean terminal) {
        var printer = new InstanceOutputPrinter(System.out, System.err);
        start(() -> exit.complete(printer.copy(events, id -> start(() -> type(client, id, terminal)))));
        try {
            return exit.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof CliException refusal ? refusal : e;
        }
    }

    private void start(Runnable direction) {
        Thread _ = Thread.startVirtualThread(() -> {
            try {
                direction.run();
            } catch (RuntimeException e) {
                exit.completeExceptionally(e);
            }
        });
    }

    /** Forwards standard input, one request at a time so that it stays in order. */
    private void type(ApiClient client, String session, boolean terminal) {
        String to = path() + "/commands/" + ApiClient.encodeSegment(session);
        byte[] buffer = new byte[MAX_AT_ONCE];
        for (int count = read(buffer); count >= 0; count = read(buffer)) {
            int length = terminal ? lengthBeforeEscape(buffer, count) : count;
            String input = Base64.getEncoder().encodeToString(Arrays.copyOf(buffer, length));
            if (length > 0) {
                client.post(to, new Api.TerminalInputRequest().input(input));
            }
            if (length < count) {
                exit.complete(0);
                return;
            }
        }
        client.post(to, new Api.TerminalInputRequest().end(true));
    }

    private static int read(byte[] buffer) {
        try {
            return System.in.read(buffer);
        } catch (IOException e) {
            return -1; // The terminal is gone.
        }
    }

    private static int lengthBeforeEscape(byte[] bytes, int count) {
        int length = 0;
        while (length < count && bytes[length] != ESCAPE) {
            length++;
        }
        return length;
    }
}
