package dev.covey.master.cluster.fleet;

import dev.covey.model.net.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;

/** A linked cluster that means harm: it answers every request with the same script. */
final class HostileServer implements AutoCloseable {

    /** What it sends; the connection ends with it. */
    interface Script {
        void play(OutputStream out) throws IOException, InterruptedException;
    }

    /** The heads of the requests that it has read. */
    final List<String> heard = new CopyOnWriteArrayList<>();

    private final SSLServerSocket serverSocket;
    private final Script script;

    HostileServer(ServerCertificates serverCertificates, Script script) {
        this(serverCertificates.tls(), script);
    }

    HostileServer(SSLContext tls, Script script) {
        this.script = script;
        try {
            serverSocket = (SSLServerSocket)
                    tls.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().start(this::serve);
    }

    HostPort address() {
        return new HostPort("127.0.0.1", serverSocket.getLocalPort());
    }

    private void serve() {
        while (!serverSocket.isClosed()) {
            try {
                SSLSocket caller = (SSLSocket) serverSocket.accept();
                Thread.ofVirtual().start(() -> answer(caller));
            } catch (IOException e) {
                return; // closed
            }
        }
    }

    private void answer(SSLSocket caller) {
        try (caller) {
            heard.add(head(caller.getInputStream()));
            script.play(caller.getOutputStream());
        } catch (IOException e) {
            // The caller has had enough.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("no request");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    static Script text(String text) {
        return out -> out.write(text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        try {
            serverSocket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
