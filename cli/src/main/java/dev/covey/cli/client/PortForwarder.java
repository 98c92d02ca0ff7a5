package dev.covey.cli.client;

import dev.covey.cli.api.Api;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Leads the connections to a port on this machine's loopback address into a container, through the masters.
 *
 * @param instance returns the API path of the instance, anew for each connection, so that a deploy does not end it
 */
public record PortForwarder(ApiClient client, Function<ApiClient, String> instance, OutputPrinter output) {
    /** The description of the parameter that {@link #run} takes. */
    public static final String PORTS =
            "The container's TCP port, after the port on this machine if that differs. 0 chooses a free one.";

    private static final Pattern SYNTAX = Pattern.compile("(?:([0-9]{1,5}):)?([1-9][0-9]{0,4})");
    private static final int MAX_PORT = 65_535;

    /** Serves {@code [LOCAL:]PORT} until the process ends. */
    public void run(String ports) {
        Matcher parts = SYNTAX.matcher(ports);
        int inside = parts.matches() ? Integer.parseInt(parts.group(2)) : 0;
        int local = inside == 0 || parts.group(1) == null ? inside : Integer.parseInt(parts.group(1));
        if (inside == 0 || Math.max(inside, local) > MAX_PORT) {
            throw new CliException(
                    ExitCode.USAGE,
                    "The ports must be like 5432 or 15432:5432, not '%s'.".formatted(CellFormatter.quoted(ports)));
        }
        var _ = instance.apply(client);
        try (ServerSocket server = new ServerSocket(local, 0, InetAddress.getLoopbackAddress())) {
            output.value(
                    "127.0.0.1:%d leads to port %d. End this with Ctrl-C.".formatted(server.getLocalPort(), inside));
            while (!server.isClosed()) {
                Socket socket = server.accept();
                Thread _ = Thread.startVirtualThread(() -> relay(socket, inside));
            }
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.FAILED,
                    "Cannot listen on port %d: %s. Choose another, as in 0:%d."
                            .formatted(local, e.getMessage(), inside));
        }
    }

    private void relay(Socket socket, int port) {
        ApiClient own = client.copy();
        try (socket) {
            socket.setTcpNoDelay(true);
            InputStream from = socket.getInputStream();
            String path = instance.apply(own);
            int _ = new InstanceOutputPrinter(socket.getOutputStream(), OutputStream.nullOutputStream())
                    .copy(
                            own.events(path + "/connections", new Api.ConnectRequest().port(port)),
                            id -> Thread.startVirtualThread(
                                    () -> InstanceInput.of(own, path, id).send(from)));
        } catch (CliException e) {
            // A client that leaves interrupts the output too.
            if (e.exit() != ExitCode.UNKNOWN) {
                output.note(String.valueOf(e.getMessage()));
            }
        } catch (IOException _) {
            // The client has left.
        }
    }
}
