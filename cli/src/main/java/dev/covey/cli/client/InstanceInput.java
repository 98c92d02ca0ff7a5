package dev.covey.cli.client;

import dev.covey.cli.api.Api;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Base64;

/**
 * Sends bytes to a command or a connection in an instance. For one thread.
 *
 * @param path that of its input in the API
 */
public record InstanceInput(ApiClient client, String path) {
    private static final int MAX_AT_ONCE = 64 << 10;

    /** Returns the input of the command or connection with this id, with a client of its own. */
    public static InstanceInput of(ApiClient client, String instancePath, String id) {
        return new InstanceInput(client.copy(), instancePath + "/commands/" + ApiClient.encodeSegment(id));
    }

    /** Sends all of a stream, and then its end. Returns false if the other side has stopped taking it. */
    public boolean send(InputStream from) {
        byte[] buffer = new byte[MAX_AT_ONCE];
        try {
            for (int n = from.read(buffer); n >= 0; n = from.read(buffer)) {
                client.post(
                        path,
                        new Api.TerminalInputRequest()
                                .input(Base64.getEncoder().encodeToString(Arrays.copyOf(buffer, n))));
            }
            client.post(path, new Api.TerminalInputRequest().end(true));
            return true;
        } catch (IOException | CliException _) {
            return false;
        }
    }
}
