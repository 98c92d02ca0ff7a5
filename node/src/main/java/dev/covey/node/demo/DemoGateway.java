package dev.covey.node.demo;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.model.json.Json;
import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.concurrent.CancellationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;

/**
 * Lets a browser on this machine into the demo's network. It forwards plain connections from loopback to the active
 * master over TLS, so the browser needs no certificate and keeps its address after a failover. Thread-safe.
 */
final class DemoGateway {

    private static final Pattern COOKIE = Pattern.compile("(?im)^Set-Cookie: ([^;]+)");
    private static final Pattern CSRF = Pattern.compile("\"csrf\" ?: ?\"([\\w-]+)\"");

    private static final int BUFFER_BYTES = 16_384;

    private final DemoCluster cluster;
    private final DemoProgress progress;
    private final TaskRunner tasks;
    private final String password;
    private final String loginPath;

    /** Creates a gateway that logs in whoever asks for a path with the {@code secret}. */
    DemoGateway(DemoCluster cluster, DemoProgress progress, TaskRunner tasks, String password, String secret) {
        this.cluster = cluster;
        this.progress = progress;
        this.tasks = tasks;
        this.password = password;
        this.loginPath = "/?login=" + secret;
    }

    /** Serves the console, and returns the URL that logs in. */
    String serveConsole(DemoListener listener) {
        listener.serve(tasks, browser -> relay(browser, connectToMaster(), true));
        return "http://" + listener.address() + loginPath;
    }

    /** Serves the site, and returns its URL. */
    String serveSite(DemoListener listener, DemoSite site) {
        listener.serve(tasks, browser -> relay(browser, site.connect(), false));
        return "http://" + listener.address();
    }

    private void relay(Socket browser, Socket server, boolean mayLogIn) throws IOException {
        browser.setTcpNoDelay(true);
        tasks.executeHeavy(() -> {
            try (browser) {
                server.getInputStream().transferTo(browser.getOutputStream());
            } catch (IOException e) {
                // The other direction ends too, because its socket is closed.
            }
        });
        byte[] login = DemoTraffic.ascii("GET " + loginPath + " ");
        byte[] buffer = new byte[BUFFER_BYTES];
        try (server) {
            // Browsers send one request at a time, so each starts at the beginning of a read.
            for (int read; (read = browser.getInputStream().read(buffer)) > 0; ) {
                if (mayLogIn && MessageDigest.isEqual(login, Arrays.copyOf(buffer, Math.min(read, login.length)))) {
                    browser.getOutputStream().write(DemoTraffic.ascii(logIn()));
                } else {
                    server.getOutputStream().write(buffer, 0, read);
                }
            }
        }
    }

    /** Opens a session as the login page does, and returns an answer that hands it to the browser. */
    private String logIn() throws IOException {
        String body = Json.text(
                new Api.CreateSessionRequest().name("admin").password(password).json());
        String request = "POST /v1/session HTTP/1.0\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(body.length(), body);
        try (Socket master = connectToMaster()) {
            master.setSoTimeout(6 * DemoTraffic.TIMEOUT_MILLIS);
            master.getOutputStream().write(DemoTraffic.ascii(request));
            Matcher cookie = COOKIE.matcher(DemoTraffic.head(master.getInputStream()));
            Matcher csrf =
                    CSRF.matcher(new String(master.getInputStream().readNBytes(BUFFER_BYTES), StandardCharsets.UTF_8));
            // If the password was changed, the browser gets the login page.
            String page = handover(csrf.find() ? csrf.group(1) : "");
            return "HTTP/1.1 200 OK\r\nContent-Type: text/html\r\nCache-Control: no-store\r\n"
                    + (cookie.find() ? "Set-Cookie: " + cookie.group(1) + "; HttpOnly; SameSite=Strict\r\n" : "")
                    + "Content-Length: %d\r\n\r\n%s".formatted(page.length(), page);
        }
    }

    private Socket connectToMaster() throws IOException {
        DemoServer master;
        try {
            // During a failover the browser waits, instead of showing its own error page.
            master = progress.retry(cluster::active);
        } catch (CliException | CancellationException e) {
            throw new IOException(e);
        }
        var authorities =
                PemCodec.certificates(Files.readString(master.data().pki().resolve("authorities.crt")));
        SSLSocket socket = (SSLSocket)
                TlsContexts.externalClient(authorities).getSocketFactory().createSocket();
        socket.setSSLParameters(TlsContexts.client(ServerNames.ofCluster(authorities.getFirst())));
        socket.setTcpNoDelay(true);
        socket.connect(new InetSocketAddress(master.address(), master.ports().https()), DemoTraffic.TIMEOUT_MILLIS);
        // Otherwise both directions would start a handshake.
        socket.startHandshake();
        return socket;
    }

    /** Stores the session's second secret where the console's login page would. */
    private static String handover(String secret) {
        return "<script>localStorage.setItem('covey.csrf', '%s'); location.replace('/clusters/self')</script>"
                .formatted(secret);
    }
}
