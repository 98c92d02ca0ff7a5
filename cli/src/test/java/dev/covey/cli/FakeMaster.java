package dev.covey.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.covey.model.json.Json;
import dev.covey.pki.RandomSource;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.PemCodec;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** An HTTPS server that answers what a test says, and a data directory that leads to it. */
final class FakeMaster implements AutoCloseable {

    /** What came in. */
    record Asked(
            String method,
            String target,
            String body,
            @Nullable String requestId) {}

    /** What goes out. */
    record Answer(int status, String body) {

        /** The connection ends before any answer. */
        static final Answer NONE = new Answer(0, "");

        static Answer json(String body) {
            return new Answer(200, body);
        }

        static Answer problem(int status, String code) {
            String body = Json.object()
                    .put("status", status)
                    .put("code", code)
                    .put("detail", "That failed. Do it.")
                    .toString();
            return new Answer(status, body);
        }

        static Answer invalid(String field, String reason) {
            String body = Json.object()
                    .put("code", "invalid")
                    .put("detail", field + " " + reason)
                    .put("field", field)
                    .put("reason", reason)
                    .toString();
            return new Answer(400, body);
        }
    }

    /** Whether answers are marked as possibly outdated. */
    volatile boolean stale;

    private final HttpsServer server;
    private final ConcurrentLinkedQueue<Asked> asked = new ConcurrentLinkedQueue<>();
    private volatile Function<Asked, Answer> answers = a -> Answer.json("{}");

    FakeMaster(Path dataDirectory) {
        try {
            server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            RandomSource randomness = RandomSource.of(new SecureRandom());
            String id = "11111111-2222-3333-4444-555555555555";
            CertificateAuthority authority = CertificateAuthority.create(id, Instant.now(), randomness);
            P256Key key = P256Key.generate();
            var order = new CertificateTemplate(
                    PeerName.server(id, id), key.publicKey(), Set.of(), Set.of(), Duration.ofDays(1));
            var chain = authority.issue(order, Instant.now(), randomness);
            server.setHttpsConfigurator(new HttpsConfigurator(context(key, chain)));
            server.createContext("/", this::handle);
            server.start();
            Path run = Files.createDirectories(dataDirectory.resolve("run"));
            Path ca = run.resolve("ca.crt");
            Files.writeString(ca, PemCodec.text(List.of(authority.certificate())));
            var local = Json.object().put("server", url()).put("token", "t");
            Files.write(run.resolve("local.json"), Json.bytes(local.put("caFile", ca.toString())));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static SSLContext context(P256Key key, List<? extends Certificate> chain)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS"); // PKCS12 would hash the password for 0.1 s
        store.load(null, null);
        char[] none = {};
        store.setKeyEntry("k", key.privateKey(), none, chain.toArray(Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, none);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            Asked request = new Asked(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().toString(),
                    new String(body, StandardCharsets.UTF_8),
                    exchange.getRequestHeaders().getFirst("Request-Id"));
            asked.add(request);
            Answer answer = answers.apply(request);
            if (answer.equals(Answer.NONE)) {
                return;
            }
            byte[] content = answer.body().getBytes(StandardCharsets.UTF_8);
            if (stale) {
                exchange.getResponseHeaders().add("Covey-Stale-Seconds", "5");
            }
            exchange.sendResponseHeaders(answer.status(), content.length == 0 ? -1 : content.length);
            exchange.getResponseBody().write(content);
        }
    }

    /** Also answers on the local socket until the result is closed. That saves each command a TLS handshake. */
    Closeable listenOnSocket(Path dataDirectory) throws IOException {
        HttpServer plain = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        plain.createContext("/", this::handle);
        plain.start();
        SocketRelay relay = new SocketRelay(dataDirectory.resolve("run/api.sock"), plain.getAddress());
        return () -> {
            plain.stop(0);
            relay.close();
        };
    }

    String url() {
        return "https://127.0.0.1:" + server.getAddress().getPort();
    }

    void answer(Function<Asked, Answer> how) {
        answers = how;
    }

    List<Asked> asked() {
        return List.copyOf(asked);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
