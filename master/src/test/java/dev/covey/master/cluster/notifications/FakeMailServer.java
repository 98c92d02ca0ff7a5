package dev.covey.master.cluster.notifications;

import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PeerName;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** Speaks SMTP (RFC 5321) with STARTTLS (RFC 3207) on loopback, and says what a test wants. */
public final class FakeMailServer implements AutoCloseable {

    private static final String CLUSTER = "c0ffee00-0000-4000-8000-000000000001";
    private static final char[] NO_PASSWORD = new char[0];

    /** Answers by the beginning of what is said; an empty one is silence. */
    public final Map<String, String> answers = new ConcurrentHashMap<>();

    /** What was said, outside of messages. */
    public final List<String> heard = new CopyOnWriteArrayList<>();

    /** Messages that were taken. */
    public final BlockingQueue<String> taken = new LinkedBlockingQueue<>();

    /** The ways to log in that it offers. */
    volatile String mechanisms = "PLAIN LOGIN";

    private final CertificateAuthority authority;
    private final SSLContext tls;
    private final ServerSocket serverSocket;
    private final Thread host;

    /** One with a certificate for an address. */
    public FakeMailServer(String address) {
        Instant now = Clock.system().instant();
        authority = CertificateAuthority.create(CLUSTER, now, IdGenerator.secure()::secret);
        P256Key key = P256Key.generate();
        CertificateTemplate order = new CertificateTemplate(
                PeerName.server(CLUSTER, "mail"), key.publicKey(), Set.of(), Set.of(address), Duration.ofHours(1));
        try {
            List<X509Certificate> chain = authority.issue(order, now, IdGenerator.secure()::secret);
            KeyStore keys = store();
            keys.setKeyEntry("mail", key.privateKey(), NO_PASSWORD, chain.toArray(X509Certificate[]::new));
            KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
            factory.init(keys, NO_PASSWORD);
            tls = SSLContext.getInstance("TLS");
            tls.init(factory.getKeyManagers(), null, null);
            serverSocket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
        host = Thread.ofVirtual().start(this::accept);
    }

    private static KeyStore store() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, NO_PASSWORD);
        return store;
    }

    /** What trusts its authority. */
    SSLSocketFactory trust() throws GeneralSecurityException, IOException {
        KeyStore trusted = store();
        trusted.setCertificateEntry("authority", authority.certificate());
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, factory.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    /** Where it listens on 127.0.0.1. */
    public int port() {
        return serverSocket.getLocalPort();
    }

    private void accept() {
        while (!serverSocket.isClosed()) {
            try {
                Socket socket = serverSocket.accept();
                Thread.ofVirtual().start(() -> serve(socket));
            } catch (IOException e) {
                return;
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            say(socket, answers.getOrDefault("", "220 played ESMTP"));
            talk(socket);
        } catch (IOException e) {
            // the other side has gone, which tests look at there
        }
    }

    private void talk(Socket socket) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            heard.add(line);
            String answer = answer(line, socket instanceof SSLSocket);
            say(socket, answer);
            if (line.equals("STARTTLS") && answer.startsWith("220")) {
                talk(encrypted(socket));
                return;
            }
            if (line.equals("DATA") && answer.startsWith("354")) {
                taken.add(message(in));
                say(socket, answers.getOrDefault("message", "250 2.0.0 queued as 7"));
            }
        }
    }

    private String answer(String line, boolean encrypted) {
        return answers.entrySet().stream()
                .filter(e -> !e.getKey().isEmpty() && line.startsWith(e.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseGet(() -> switch (line.split(" ", 2)[0]) {
                    case "EHLO" -> encrypted ? "250-played\r\n250 AUTH " + mechanisms : "250-played\r\n250 STARTTLS";
                    case "STARTTLS" -> "220 go ahead";
                    case "AUTH" -> "235 2.7.0 welcome";
                    case "DATA" -> "354 go ahead";
                    case "QUIT" -> "221 bye";
                    default -> "250 2.1.0 fine";
                });
    }

    private SSLSocket encrypted(Socket socket) throws IOException {
        SSLSocket wrapped = (SSLSocket) tls.getSocketFactory().createSocket(socket, "", socket.getPort(), true);
        wrapped.setUseClientMode(false);
        wrapped.startHandshake();
        return wrapped;
    }

    private static String message(BufferedReader in) throws IOException {
        StringBuilder message = new StringBuilder();
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            if (line.equals(".")) {
                return message.toString();
            }
            message.append(line).append('\n');
        }
        throw new IOException("it broke off");
    }

    private static void say(Socket socket, String answer) throws IOException {
        if (!answer.isEmpty()) {
            socket.getOutputStream().write((answer + "\r\n").getBytes(StandardCharsets.UTF_8));
            socket.getOutputStream().flush();
        }
    }

    /** Returns when nobody is let in any more: until the accepting thread has gone, some are. */
    @Override
    public void close() {
        try {
            serverSocket.close();
            host.join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
