package dev.covey.master.cluster.notifications;

import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreView;
import java.io.IOException;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Sends messages in the format of RFC 5424, each preceded by its length (RFC 5425 and 6587). Thread-safe. */
public final class SyslogSender {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The facility "log audit" (13) times 8, plus the severity "notice" (5). */
    private static final int PRIORITY = 109;

    private final Executor threads;
    private final Supplier<SSLSocketFactory> tls;

    /** Creates a sender that trusts public CAs, which it loads when it first needs them. */
    public SyslogSender(Executor threads) {
        this(threads, () -> (SSLSocketFactory) SSLSocketFactory.getDefault());
    }

    SyslogSender(Executor threads, Supplier<SSLSocketFactory> tls) {
        this.threads = threads;
        this.tls = tls;
    }

    /** Returns the executor for {@link SyslogEffect}s. Messages may be sent again after a failover. */
    public EffectExecutor effector(Store store) {
        return EffectExecutor.blocking(threads, (effect, scope) -> {
            StoreView view = store.view();
            SyslogTarget target = SyslogTarget.of(view).orElseThrow(SyslogSender::notSetUp);
            scope.confirmNow();
            send(target, new Resources(view).needOwnCluster().name(), ((SyslogEffect) effect).messages());
            return "delivered";
        });
    }

    /** Sends messages and waits until the server has read them. */
    void send(SyslogTarget target, String cluster, List<WebhookMessage> messages) throws InterruptedException {
        // Closing the socket ends the task, wherever it waits.
        try (Socket socket = new Socket()) {
            FutureTask<Boolean> sending = new FutureTask<>(() -> {
                OutboundPolicy.ADMINISTRATOR.connect(socket, target.server(), TIMEOUT);
                write(target.tls() ? secured(socket, target.server()) : socket, cluster, messages);
                return true;
            });
            threads.execute(sending);
            sending.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw failed(target, "it has not read them within %d s".formatted(TIMEOUT.toSeconds()));
        } catch (ExecutionException | IOException e) {
            throw failed(target, reason(e));
        }
    }

    private Socket secured(Socket socket, HostPort server) throws IOException {
        SSLSocket secured = (SSLSocket) tls.get().createSocket(socket, server.host(), server.port(), true);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secured.setSSLParameters(parameters);
        return secured;
    }

    /** Syslog has no acknowledgement, but a server closes its side once it has read to the end of ours. */
    private static void write(Socket socket, String cluster, List<WebhookMessage> messages) throws IOException {
        for (WebhookMessage message : messages) {
            socket.getOutputStream().write(frame(cluster, message));
        }
        socket.shutdownOutput();
        if (socket.getInputStream().read() >= 0) {
            throw new IOException("a syslog server sends nothing");
        }
    }

    private static byte[] frame(String cluster, WebhookMessage message) {
        String line = "<%s>1 %s %s covey - audit - %s"
                .formatted(
                        PRIORITY,
                        message.at().truncatedTo(ChronoUnit.MILLIS),
                        cluster.matches("[!-~]+") ? cluster : "-",
                        Json.text(message.json(cluster).put("id", message.id())));
        return Json.utf8(Json.utf8(line).length + " " + line);
    }

    private static String reason(Exception e) {
        if (e.getCause() instanceof OutboundException refusal) {
            return String.valueOf(refusal.getMessage());
        }
        if (e.getCause() instanceof UnknownHostException) {
            return "its name does not resolve";
        }
        return e.getCause() instanceof SSLException
                ? "TLS failed; it needs a publicly trusted certificate for its name"
                : "the connection failed, or it is not a syslog server";
    }

    private static ProblemException failed(SyslogTarget target, String found) {
        return new ProblemException(
                new Problem.Failed("syslog_failed", "Cannot send messages to %s: %s.".formatted(target.url(), found)));
    }

    private static ProblemException notSetUp() {
        return new ProblemException(new Problem.Conflict("no_syslog", "No syslog server is set up."));
    }
}
