package dev.covey.node.doctor;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.ApiTarget;
import dev.covey.cli.client.SingleRequest;
import dev.covey.model.ProblemException;
import dev.covey.model.net.HostPort;
import dev.covey.node.directory.DataDirectory;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.tls.MasterTrustManager;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.runtime.net.UnixSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.InstantSource;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Asks one master for its status. The time-out counts only waiting for the master, so the slow start of this process
 * does not make a master look dead. Safe from any thread.
 *
 * <p>It opens its own sockets instead of using {@code NodeHttpsClient}: the JDK's HTTP client cannot use a Unix socket,
 * and does not distinguish a host that is down from a frozen master whose kernel still accepts connections.
 *
 * @param probe whether the master also tests the ports of the other members
 */
record StatusClient(InstantSource clock, Duration timeout, boolean probe) {

    /** The time for a TCP connection, and for a master to have its view confirmed. */
    Duration step() {
        return Duration.ofMillis(Math.min(3000, timeout.toMillis() * 2 / 5));
    }

    /** Asks the master on this machine through its Unix socket. */
    MasterReply ask(DataDirectory directory) {
        String token = ApiTarget.local(directory.root()).map(ApiTarget::token).orElse("");
        try {
            return request(UnixSocket.open(directory.apiSocket(), millis(timeout)), token);
        } catch (SocketTimeoutException e) {
            return new MasterReply.TimedOut();
        } catch (IOException | ProblemException e) {
            return new MasterReply.Unreachable();
        }
    }

    /** Asks with this node's certificate. It ignores dates, as members do among themselves. */
    MasterReply ask(String master, HostPort address, NodeIdentity identity) {
        MasterReply reply = ask(new Socket(java.net.Proxy.NO_PROXY), master, address, identity);
        // One broken connection does not show that the master refuses this node.
        return reply instanceof MasterReply.Rejected
                ? ask(new Socket(java.net.Proxy.NO_PROXY), master, address, identity)
                : reply;
    }

    /** Asks in packets that fit any MTU. */
    MasterReply askInSmallPackets(String master, HostPort address, NodeIdentity identity) {
        try {
            return ask(new SmallPacketSocket(), master, address, identity);
        } catch (SocketException e) {
            return new MasterReply.Unreachable();
        }
    }

    private MasterReply ask(Socket tcp, String master, HostPort address, NodeIdentity identity) {
        try (tcp) {
            tcp.connect(new InetSocketAddress(address.host(), address.port()), millis(step()));
            tcp.setTcpNoDelay(true);
            tcp.setSoTimeout(millis(timeout));
            SSLContext context = TlsContexts.context(
                    new ReloadingKeyManager(new ReloadableCredentials(identity.credentials())),
                    new MasterTrustManager(identity::authorities, master::equals));
            SSLSocket tls =
                    (SSLSocket) context.getSocketFactory().createSocket(tcp, address.host(), address.port(), true);
            tls.setSSLParameters(TlsContexts.client(ServerNames.ofCluster(identity.authorities())));
            tls.startHandshake();
            return request(tls, "");
        } catch (IOException | ProblemException e) {
            if (!tcp.isConnected()) {
                return new MasterReply.Unreachable();
            }
            return e instanceof SocketTimeoutException
                    ? new MasterReply.TimedOut()
                    : new MasterReply.Rejected(String.valueOf(e.getMessage()));
        }
    }

    private MasterReply request(Socket socket, String token) throws IOException {
        ApiReply reply =
                SingleRequest.get(socket, "/v1/status?probe=" + probe + "&waitMillis=" + step().toMillis(), token);
        long now = clock.millis();
        Api.Status body = Api.Status.of(reply);
        return reply.status() == 200
                ? new MasterReply.Answered(
                        body,
                        Duration.ofMillis(body.clockMillisJson().asLong(now) - now)
                                .abs())
                : new MasterReply.Rejected(Api.Problem.of(body).detailJson().asString("HTTP " + reply.status()));
    }

    private static int millis(Duration time) {
        return Math.toIntExact(time.toMillis());
    }
}
