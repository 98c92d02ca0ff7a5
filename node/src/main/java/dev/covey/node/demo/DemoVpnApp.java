package dev.covey.node.demo;

import dev.covey.cli.client.CliException;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A VPN user's app: Xray, configured by the user's subscription. Through it, the user downloads files and keeps one
 * connection open. After a failure the app refreshes the subscription, as its user would. Thread-safe.
 */
final class DemoVpnApp {

    private static final double DOWNLOADS_PER_SECOND = 1;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Account account;
    private final Path xray;
    private final DemoMachine machine;
    private final DemoCluster cluster;
    private final DemoTraffic traffic;
    private final DemoInternet internet;
    private @Nullable Process client;
    private String configuration = "";

    /**
     * Whose app it is.
     *
     * @param subscription the path of the user's subscription URL
     * @param socksPort where Xray listens on loopback
     */
    record Account(String user, String subscription, int socksPort) {
        @Override
        public String toString() {
            return user;
        }
    }

    DemoVpnApp(
            Account account,
            Path xray,
            DemoMachine machine,
            DemoCluster cluster,
            DemoTraffic traffic,
            DemoInternet internet) {
        this.account = account;
        this.xray = xray;
        this.machine = machine;
        this.cluster = cluster;
        this.traffic = traffic;
        this.internet = internet;
    }

    void start(TaskRunner tasks) {
        String streamer = account.user() + DemoInternet.STREAM;
        traffic.expect(account.user());
        traffic.expect(streamer);
        refresh();
        tasks.executeHeavy(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                TaskRunner.pause(traffic.pause(DOWNLOADS_PER_SECOND));
                if (!traffic.download(account.user(), this::download)) {
                    refresh();
                }
            }
        });
        tasks.executeHeavy(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                TaskRunner.pause(RETRY_DELAY);
                stream(streamer);
            }
        });
    }

    private void download() throws IOException {
        try (Socket socket = connect()) {
            DemoTraffic.get(socket, "/file").skipNBytes(DemoInternet.FILE_BYTES);
        }
    }

    /** Returns when the connection breaks, or could not be opened. */
    private void stream(String streamer) {
        boolean open = false;
        try (Socket socket = connect()) {
            InputStream body = DemoTraffic.get(socket, DemoInternet.STREAM);
            open = true;
            while (!Thread.currentThread().isInterrupted()) {
                long begun = traffic.nanos();
                body.skipNBytes(DemoInternet.FILE_BYTES);
                traffic.served(streamer, begun);
            }
        } catch (IOException e) {
            if (open) {
                traffic.cut();
            }
        }
    }

    private Socket connect() throws IOException {
        var socks = new InetSocketAddress(InetAddress.ofLiteral(DemoMachine.LOOPBACK), account.socksPort());
        Socket socket = new Socket(new Proxy(Proxy.Type.SOCKS, socks));
        socket.connect(internet.downloads().socket().getLocalSocketAddress(), DemoTraffic.TIMEOUT_MILLIS);
        return socket;
    }

    /** Restarts Xray if the subscription names another server. */
    private synchronized void refresh() {
        try {
            ObjectNode offered = (ObjectNode) cluster.api()
                    .get(account.subscription() + "?format=xray")
                    .json()
                    .path(0);
            // Everything must pass the tunnel, whatever the subscription says of local addresses.
            offered.remove(List.of("routing", "dns"));
            offered.withObject("/inbounds/0").put("port", account.socksPort());
            String text = Json.text(offered);
            if (client != null && client.isAlive() && text.equals(configuration)) {
                return;
            }
            if (client != null) {
                client.destroyForcibly().onExit().join();
            }
            configuration = text;
            List<String> command = List.of("exec", xray.toString(), "run", "-c", "stdin:");
            client = machine.start(account.user() + ".log", text, command);
        } catch (CliException | IOException e) {
            // The next download fails too, and tries again.
        }
    }
}
