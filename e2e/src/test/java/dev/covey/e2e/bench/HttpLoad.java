package dev.covey.e2e.bench;

import dev.covey.cli.client.ApiTarget;
import dev.covey.model.json.Json;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.PemCodec;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;

/** Sends requests over TLS as fast as a server answers, with little cost of its own. Thread-safe. */
record HttpLoad(URI server, SSLContext tls, String token) {

    private static final AtomicLong NAMES = new AtomicLong();

    /** Returns a client of the master that runs from a data directory. An empty token is not sent. */
    static HttpLoad to(Path data, String token) throws IOException {
        ApiTarget master = ApiTarget.local(data).orElseThrow();
        return to(master.server(), master.caFile().orElseThrow(), token);
    }

    /** Returns a client that trusts the certificates of a PEM file. */
    static HttpLoad to(String server, Path authorities, String token) throws IOException {
        SSLContext tls = TlsContexts.externalClient(PemCodec.certificates(Files.readString(authorities)));
        return new HttpLoad(URI.create(server), tls, token);
    }

    /** Returns the answer to one request; throws unless it succeeds. */
    String send(String method, String path, String body) {
        try (DefaultBHttpClientConnection connection = connect()) {
            return send(connection, method, path, body);
        } catch (IOException | HttpException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the requests per second. {@code NAME} in the path and the body stands for a new name each time. */
    double rate(int clients, Duration time, String method, String path, String body) {
        AtomicLong done = new AtomicLong();
        long began = System.nanoTime();
        Runnable client = () -> {
            try (DefaultBHttpClientConnection connection = connect()) {
                while (System.nanoTime() - began < time.toNanos()) {
                    String name = "u" + NAMES.incrementAndGet();
                    send(connection, method, path.replace("NAME", name), body.replace("NAME", name));
                    done.incrementAndGet();
                }
            } catch (IOException | HttpException e) {
                throw new IllegalStateException(e);
            }
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            Stream.generate(() -> CompletableFuture.runAsync(client, threads))
                    .limit(clients)
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        return done.get() * 1e9 / (System.nanoTime() - began);
    }

    private DefaultBHttpClientConnection connect() throws IOException {
        Socket socket = tls.getSocketFactory().createSocket(server.getHost(), server.getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(60_000);
        var connection = new DefaultBHttpClientConnection(Http1Config.DEFAULT);
        connection.bind(socket);
        return connection;
    }

    private String send(DefaultBHttpClientConnection connection, String method, String path, String body)
            throws IOException, HttpException {
        byte[] bytes = Json.utf8(body);
        ClassicHttpRequest request = new BasicClassicHttpRequest(method, path);
        request.addHeader("Host", server.getAuthority());
        if (!token.isEmpty()) {
            request.addHeader("Authorization", "Bearer " + token);
        }
        request.addHeader("Content-Type", "application/json");
        request.addHeader("Content-Length", bytes.length);
        request.setEntity(new ByteArrayEntity(bytes, ContentType.APPLICATION_JSON));
        connection.sendRequestHeader(request);
        connection.sendRequestEntity(request);
        connection.flush();
        try (ClassicHttpResponse response = connection.receiveResponseHeader()) {
            connection.receiveResponseEntity(response);
            String answer = EntityUtils.toString(response.getEntity(), StandardCharsets.UTF_8, Integer.MAX_VALUE);
            if (response.getCode() >= 300) {
                throw new IllegalStateException(server + path + " answered " + response.getCode() + ": " + answer);
            }
            return answer;
        }
    }
}
