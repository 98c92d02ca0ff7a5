package dev.covey.cli.client;

import java.io.IOException;
import java.net.Socket;
import java.util.Map;

/** One GET request on a socket whose identity and time-outs the caller chose. Blocks. */
public final class SingleRequest {

    private static final int LARGEST = 16 << 20;

    private SingleRequest() {}

    /** Returns the reply, whatever its status, and closes the socket. The token may be empty. */
    public static ApiReply get(Socket socket, String path, String token) throws IOException {
        Map<String, String> headers = token.isEmpty()
                ? Map.of("Host", "localhost")
                : Map.of("Host", "localhost", "Authorization", "Bearer " + token);
        try (HttpConnection connection = new HttpConnection(socket)) {
            var response = connection.send(new HttpConnection.Request("GET", path, headers, new byte[0]));
            return new ApiReply(response.status(), response.body().readNBytes(LARGEST), response.staleSeconds());
        }
    }
}
