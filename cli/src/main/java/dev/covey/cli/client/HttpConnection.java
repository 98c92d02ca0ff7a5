package dev.covey.cli.client;

import dev.covey.runtime.net.UnixSocket;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;

/**
 * An HTTP/1.1 connection to a master: over its Unix socket if the target has one that accepts, otherwise over TLS. For
 * one thread.
 */
final class HttpConnection implements AutoCloseable {

    /** Long enough for event streams, too: masters send a keep-alive line every few seconds. */
    private static final int READ_MILLIS = 60_000;

    private static final int BUFFER_BYTES = 16 << 10;

    private static final Http1Config LIMITS = Http1Config.custom()
            .setMaxLineLength(16 << 10)
            .setMaxHeaderCount(100)
            .build();

    private final DefaultBHttpClientConnection http = new DefaultBHttpClientConnection(LIMITS);
    private final Socket socket;

    /** A request whose path is percent-encoded and includes the query. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Request(String method, String path, Map<String, String> headers, byte[] body) {}

    /** A response whose body is not read yet. Closing the body closes the connection. */
    record Response(int status, Optional<String> staleSeconds, InputStream body) {}

    /** Connects; a failure here means that no request was sent. */
    HttpConnection(ApiTarget target) throws IOException {
        this(dial(target));
    }

    /** Takes over a connected socket. */
    HttpConnection(Socket socket) throws IOException {
        this.socket = socket;
        http.bind(socket);
    }

    private static Socket dial(ApiTarget target) throws IOException {
        if (target.socket().isPresent()) {
            try {
                return UnixSocket.open(target.socket().get(), READ_MILLIS);
            } catch (IOException e) {
                // A master runs without its socket where the path is too long for one.
            }
        }
        return TlsDialer.dial(target.host(), target.port(), target.caFile(), READ_MILLIS);
    }

    /** Sends a request and waits for the head of its response. */
    Response send(Request request) throws IOException {
        var message = new BasicClassicHttpRequest(request.method(), null, null, request.path());
        request.headers().forEach(message::addHeader);
        if (usesTls() && "application/json".equals(request.headers().get("Accept"))) {
            message.addHeader("Accept-Encoding", "gzip");
        }
        if (!request.method().equals("GET")) {
            message.addHeader("Content-Length", request.body().length);
            message.setEntity(new ByteArrayEntity(request.body(), null));
        }
        try {
            http.sendRequestHeader(message);
            http.sendRequestEntity(message);
            http.flush();
            ClassicHttpResponse response = http.receiveResponseHeader();
            Header stale = response.getFirstHeader("Covey-Stale-Seconds");
            return new Response(response.getCode(), Optional.ofNullable(stale).map(Header::getValue), body(response));
        } catch (HttpException e) {
            throw new IOException("the response is not HTTP", e);
        }
    }

    private InputStream body(ClassicHttpResponse response) throws IOException, HttpException {
        InputStream content = InputStream.nullInputStream();
        // These two have no body, whatever their headers say (RFC 9112, 6.3).
        if (response.getCode() != 204 && response.getCode() != 304) {
            http.receiveResponseEntity(response);
            content = response.getEntity().getContent();
        }
        Header encoding = response.getFirstHeader("Content-Encoding");
        if (encoding != null && encoding.getValue().equals("gzip")) {
            content = new GZIPInputStream(content, BUFFER_BYTES);
        }
        return new FilterInputStream(content) {
            // The library would read to the end first, and an event stream has none.
            @Override
            public void close() {
                HttpConnection.this.close();
            }
        };
    }

    /** Whether keeping this connection saves the next request a TLS handshake. */
    boolean usesTls() {
        return !(socket instanceof UnixSocket);
    }

    /** Whether the master has closed this idle TLS connection. */
    boolean isStale() {
        try {
            return http.isStale();
        } catch (IOException e) {
            return true;
        }
    }

    @Override
    public void close() {
        try (socket) {
            if (usesTls()) {
                socket.setSoTimeout(1); // TLS 1.3 waits this long for the peer when it closes
            }
        } catch (IOException e) {
            // The request has its outcome already.
        }
    }
}
