package dev.covey.master.cluster.fleet;

import dev.covey.model.net.HostPort;
import dev.covey.pki.tls.NodeHttpsClient;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.util.Map;

/**
 * An HTTP request to a linked cluster.
 *
 * @param path encoded, with its query
 * @param headers besides the token
 * @param requestId the id that makes a write apply only once, however often it is sent
 */
@SuppressWarnings("ArrayRecordComponent") // only sent
public record RemoteRequest(String method, String path, Map<String, String> headers, byte[] body, String requestId) {

    private static final byte[] NOTHING = {};

    public RemoteRequest {
        headers = Map.copyOf(headers);
    }

    /** Returns a GET request. */
    static RemoteRequest read(String path) {
        return new RemoteRequest("GET", path, Map.of("Accept", "application/json"), NOTHING, "");
    }

    boolean changes() {
        return !method.equals("GET") && !method.equals("HEAD");
    }

    HttpRequest.Builder request(HostPort to, String token) throws UnknownHostException {
        HttpRequest.Builder request =
                NodeHttpsClient.request(to, path).method(method, HttpRequest.BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);
        if (changes()) {
            request.header("Request-Id", requestId);
        }
        return request.header("Authorization", "Bearer " + token);
    }
}
