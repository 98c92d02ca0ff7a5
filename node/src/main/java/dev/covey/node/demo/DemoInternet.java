package dev.covey.node.demo;

import dev.covey.pki.ca.PlaceholderCertificate;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.x509.P256Key;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;

/** The two web servers that the demo's VPN needs: the inbounds' masquerade site, and one that users download from. */
record DemoInternet(DemoListener masquerade, DemoListener downloads) {

    /** The path of an answer that never ends, like a video. Any other path has {@link #FILE_BYTES}. */
    static final String STREAM = "/stream";

    static final int FILE_BYTES = 64_000;

    private static final Duration STREAM_INTERVAL = Duration.ofMillis(500);

    /** Starts both on an address of this process. */
    static DemoInternet start(String address, TaskRunner tasks, Instant now) {
        DemoListener masquerade = DemoListener.open(tls(address, now).getServerSocketFactory(), address, 0);
        SSLServerSocket socket = (SSLServerSocket) masquerade.socket();
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"http/1.1", "h2"});
        socket.setSSLParameters(parameters);
        DemoListener downloads = DemoListener.open(ServerSocketFactory.getDefault(), address, 0);
        masquerade.serve(tasks, DemoInternet::answer);
        downloads.serve(tasks, DemoInternet::answer);
        return new DemoInternet(masquerade, downloads);
    }

    private static SSLContext tls(String address, Instant now) {
        P256Key key = P256Key.generate();
        var certificate = PlaceholderCertificate.of(key, address, now, Duration.ofDays(365));
        var credentials = new ReloadableCredentials(new TlsCredentials(key.privateKey(), List.of(certificate)));
        try {
            SSLContext context = SSLContext.getInstance(TlsContexts.PROTOCOL);
            context.init(new KeyManager[] {new ReloadingKeyManager(credentials)}, null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has TLS 1.3", e);
        }
    }

    private static void answer(Socket client) throws IOException {
        client.setSoTimeout(DemoTraffic.TIMEOUT_MILLIS);
        boolean endless = DemoTraffic.head(client.getInputStream()).startsWith("GET " + STREAM);
        OutputStream out = client.getOutputStream();
        byte[] content = new byte[FILE_BYTES];
        out.write(DemoTraffic.ascii("HTTP/1.0 200 OK\r\n\r\n"));
        out.write(content);
        if (!endless) {
            return;
        }
        while (true) { // until the client closes the connection
            TaskRunner.pause(STREAM_INTERVAL);
            out.write(content);
        }
    }
}
