package dev.covey.master.platform.server;

import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.RequestPeer;
import dev.covey.master.platform.http.RequestTarget;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.Callback;

/** Translates one request from Jetty's types to ours, and its response back. */
record JettyExchange(
        org.eclipse.jetty.server.Request request, org.eclipse.jetty.server.Response response, Callback callback) {

    /** A login or a join costs more than a read, so it takes this many tokens of the rate. */
    private static final int WRITE_COST = 5;

    private static final Problem TOO_MANY =
            new Problem.LimitReached("too_many_requests", "Too many requests without a login. Try again in a minute.");
    private static final Problem MALFORMED =
            new Problem.Malformed("malformed_http", "This is not a valid HTTP request (RFC 9110).");

    /** Answers the request, and blocks until the response is sent. */
    void run(Function<ApiRequest, ApiResponse> handler) {
        Optional<RequestPermit> permit = admit();
        if (permit.isEmpty()) {
            return;
        }
        // A handler or an event stream may send nothing for a long time; blocked writes still time out.
        request.addIdleTimeoutListener(_ -> false);
        try {
            serve(handler, permit.get());
            callback.succeeded();
        } catch (IOException | RuntimeException e) {
            callback.failed(e);
        }
    }

    /** Answers in place of Jetty's error page, and repeats nothing that the client has sent. */
    boolean sendError() {
        boolean ours = response.getStatus() == 500;
        ApiResponse error = explained(ours ? ProblemResponses.internal() : ProblemResponses.response(MALFORMED));
        admit().ifPresent(permit -> refuse(error, Callback.from(permit::release, callback)));
        return true;
    }

    /** Counts the request against the limits, or refuses it and closes its connection. */
    private Optional<RequestPermit> admit() {
        boolean reads = RequestMethod.of(request.getMethod())
                .filter(RequestMethod::safe)
                .isPresent();
        EndPoint endPoint = endPoint();
        Optional<RequestPermit> permit = LimitedConnector.clientOf(endPoint)
                .map(client -> client.beginRequest(reads ? 1 : WRITE_COST, clientBehind(client)))
                .orElse(Optional.of(RequestPermit.UNLIMITED));
        if (permit.isEmpty()) {
            refuse(explained(ProblemResponses.response(TOO_MANY)), callback);
            // Waiting for the write would let a client that does not read hold uncounted requests.
            // A trusted proxy does read, and its connection serves other clients too.
            if (LimitedConnector.clientOf(endPoint).filter(this::isProxied).isEmpty()) {
                endPoint.close();
            }
        }
        return permit;
    }

    /** Reduces the server's own refusal to its status, unless the listener explains errors to this client. */
    private ApiResponse explained(ApiResponse refusal) {
        boolean explains = LimitedConnector.clientOf(endPoint())
                .map(client -> client.policy()
                        .explainsErrorsTo()
                        .test(new RequestPeer(client.address(), clientBehind(client), List.of(), client::age)))
                .orElse(true);
        return explains ? refusal : ApiResponse.bare(refusal.status());
    }

    private boolean isProxied(ClientConnection connection) {
        return !clientBehind(connection).equals(connection.address());
    }

    private InetAddress clientBehind(ClientConnection connection) {
        List<String> forwardedFor = request.getHeaders().getValuesList(HttpHeader.X_FORWARDED_FOR);
        return connection.policy().client(connection.address(), forwardedFor);
    }

    private void refuse(ApiResponse refusal, Callback sent) {
        writeHead(refusal.with("Connection", "close"));
        byte[] problem = ((ApiResponse.Content.Bytes) refusal.content()).bytes();
        response.write(true, ByteBuffer.wrap(problem), sent);
    }

    private void serve(Function<ApiRequest, ApiResponse> handler, RequestPermit permit) throws IOException {
        try {
            RequestBody body = new RequestBody(Content.Source.asInputStream(request), permit);
            ApiResponse answer = answer(handler, body, permit);
            if ("close".equals(answer.headers().get("Connection"))
                    && request.getConnectionMetaData().getConnection() instanceof HTTP2Connection http2) {
                // HTTP/2 has GOAWAY instead of this header. Open streams continue.
                var _ = http2.getSession().shutdown();
            }
            writeHead(body.discardRest() ? answer : answer.with("Connection", "close"));
            writeContent(answer.content());
        } finally {
            permit.release();
        }
    }

    private ApiResponse answer(Function<ApiRequest, ApiResponse> handler, RequestBody body, RequestPermit permit) {
        try {
            return handler.apply(
                    new ApiRequest(method(), target(), this::header, () -> body, peer(), permit::authenticated));
        } catch (ProblemException e) {
            return explained(ProblemResponses.response(e.problem()));
        }
    }

    private RequestMethod method() {
        return RequestMethod.of(request.getMethod())
                .orElseThrow(() -> HttpErrors.methodNotAllowed("GET, HEAD, POST, PUT, PATCH, DELETE"));
    }

    private RequestTarget target() {
        HttpURI uri = request.getHttpURI();
        String path = Objects.requireNonNullElse(uri.getPath(), "");
        // The API's paths are exact, but users' subscription URLs may end in a slash.
        boolean forUsers = path.length() > 2
                && path.endsWith("/")
                && LimitedConnector.clientOf(endPoint())
                        .filter(client -> !client.policy().servesNodes())
                        .isPresent();
        return RequestTarget.parse(
                forUsers ? path.substring(0, path.length() - 1) : path, Objects.requireNonNullElse(uri.getQuery(), ""));
    }

    /** HTTP/2 splits cookies over several fields and renames Host (RFC 9113, 8.2.3 and 8.3.1). */
    private Optional<String> header(String name) {
        if (HttpHeader.COOKIE.is(name)) {
            List<String> cookies = request.getHeaders().getValuesList(HttpHeader.COOKIE);
            return cookies.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", cookies));
        }
        String value = request.getHeaders().get(name);
        return Optional.ofNullable(
                value == null && HttpHeader.HOST.is(name) ? request.getHttpURI().getAuthority() : value);
    }

    private RequestPeer peer() {
        EndPoint.SslSessionData tls = endPoint().getSslSessionData();
        boolean certified = tls != null && tls.peerCertificates() != null;
        Optional<ClientConnection> client = LimitedConnector.clientOf(endPoint());
        // Only the Unix socket has no client connection.
        InetAddress address = client.map(ClientConnection::address).orElseGet(InetAddress::getLoopbackAddress);
        return new RequestPeer(
                address,
                client.map(this::clientBehind).orElse(address),
                certified ? List.of(tls.peerCertificates()) : List.of(),
                () -> client.map(ClientConnection::age).orElse(Duration.ZERO));
    }

    private EndPoint endPoint() {
        return request.getConnectionMetaData().getConnection().getEndPoint();
    }

    private void writeHead(ApiResponse answer) {
        response.setStatus(answer.status());
        answer.headers().forEach(response.getHeaders()::put);
    }

    private void writeContent(ApiResponse.Content content) throws IOException {
        switch (content) {
            case ApiResponse.Content.Bytes(byte[] bytes) -> Content.Sink.write(response, true, ByteBuffer.wrap(bytes));
            case ApiResponse.Content.Stream(ApiResponse.Writer writer) -> {
                OutputStream out = new BufferedOutputStream(Content.Sink.asOutputStream(response));
                writer.write(out);
                // A writer that fails skips this, so that the client sees a broken response.
                out.close();
            }
        }
    }
}
