package dev.covey.agent.guests.docker;

import dev.covey.runtime.net.UnixSocket;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.MessageHeaders;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;

/** A connection to the engine for one HTTP request. For one thread. */
record EngineExchange(UnixSocket socket) {

    private static final Http1Config LIMITS = Http1Config.custom()
            .setMaxLineLength(16 << 10)
            .setMaxHeaderCount(100)
            .build();

    /** A response whose body is not read yet. Closing the body closes the connection. */
    record Reply(int status, MessageHeaders headers, InputStream body) {}

    /** Sends the request and waits for the head of its response. A failure closes the connection. */
    Reply send(ClassicHttpRequest request) throws IOException {
        try {
            var http = new DefaultBHttpClientConnection(LIMITS);
            http.bind(socket);
            http.sendRequestHeader(request);
            http.sendRequestEntity(request);
            http.flush();
            ClassicHttpResponse response = http.receiveResponseHeader();
            InputStream content = InputStream.nullInputStream();
            // These two have no body, whatever their headers say (RFC 9112, 6.3).
            if (response.getCode() != 204 && response.getCode() != 304) {
                http.receiveResponseEntity(response);
                content = response.getEntity().getContent();
            }
            return new Reply(response.getCode(), response, new FilterInputStream(content) {
                // The library would read to the end first, and a followed log has none.
                @Override
                public void close() throws IOException {
                    socket.close();
                }
            });
        } catch (IOException | HttpException | RuntimeException e) {
            socket.close();
            throw new IOException(e.getMessage(), e);
        }
    }
}
