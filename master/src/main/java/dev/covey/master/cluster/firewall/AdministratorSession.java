package dev.covey.master.cluster.firewall;

import dev.covey.master.cluster.firewall.rules.FirewallEvaluator;
import dev.covey.master.cluster.firewall.rules.FirewallInventory;
import dev.covey.master.cluster.firewall.rules.IpProtocols;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.IntRange;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.resource.Resources;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A connection through a node's firewall on which the caller depends.
 *
 * @param node id of the node at the other end of the connection
 * @param openedAt monotonic time
 */
record AdministratorSession(String protocol, String node, FirewallEvaluator.Packet packet, long openedAt) {
    /** Stands for the port that a client's next connection will come from. */
    static final int EPHEMERAL_PORT = 49_152;

    /**
     * The SSH session in which the command line runs. It is trusted as stated: the checks guard against mistakes, and
     * an administrator can skip them anyway.
     *
     * @param client the client's IP address
     * @param server the server's IP address
     * @param port the server's port
     * @param ageMillis how long ago the session began
     */
    record SshSessionRequest(
            String client,
            String server,
            @IntRange(min = 1, max = 65_535) int port,
            int ageMillis) {}

    /** Returns a request's sessions. Loopback and other nodes are never filtered, so they are none. */
    static List<AdministratorSession> of(
            ApiRequest request, Optional<SshSessionRequest> ssh, FirewallInventory inventory, String self, long now) {
        Resources resources = inventory.resources();
        List<AdministratorSession> sessions = new ArrayList<>();
        InetAddress client = ForwardedHeaders.origin(request, resources);
        if (!client.isLoopbackAddress() && inventory.nodeAt(client).isEmpty()) {
            var master = ForwardedHeaders.node(request, resources)
                    .filter(_ -> ForwardedHeaders.is(request))
                    .orElseGet(() -> resources.require(CoreKinds.NODE, self));
            InetAddress server = inventory.addressesOf(master.id()).stream()
                    .map(InetAddress::ofLiteral)
                    .filter(client.getClass()::isInstance)
                    .findFirst()
                    .orElse(InetAddress.getLoopbackAddress());
            sessions.add(new AdministratorSession(
                    "HTTPS",
                    master.id(),
                    tcp(client, server, master.spec().ports().https()),
                    now - ForwardedHeaders.connectionAge(request, resources).toNanos()));
        }
        ssh.flatMap(login -> ofSsh(login, inventory, now)).ifPresent(sessions::add);
        return sessions;
    }

    private static Optional<AdministratorSession> ofSsh(
            SshSessionRequest login, FirewallInventory inventory, long now) {
        InetAddress client = HostLiterals.require("ssh.client", login.client());
        InetAddress server = HostLiterals.require("ssh.server", login.server());
        var packet = tcp(client, server, login.port());
        long openedAt = now - Duration.ofMillis(login.ageMillis()).toNanos();
        return inventory
                .nodeAt(server)
                .filter(node -> !inventory.nodeAt(client).equals(Optional.of(node)))
                .map(node -> new AdministratorSession("SSH", node, packet, openedAt));
    }

    static FirewallEvaluator.Packet tcp(InetAddress client, InetAddress server, int port) {
        return new FirewallEvaluator.Packet(client, server, IpProtocols.TCP, EPHEMERAL_PORT, port, "");
    }

    /** Explains why the rules would refuse this connection, now or later, if they would. */
    Optional<String> lockout(FirewallEvaluator rules) {
        return rules.incoming(node, packet)
                .filter(decision -> !decision.accepts() || decision.isForSubscriptions())
                .map(this::explain);
    }

    private String explain(FirewallEvaluator.Decision decision) {
        String cause = decision.accepts()
                ? "deleting the last VPN inbound"
                : "'" + decision.rule().getText() + "'";
        return "You would be locked out: %s blocks %s from %s to port %d."
                        .formatted(cause, protocol, packet.source().getHostAddress(), packet.port())
                + " Allow your address, for example under [IPSET management].";
    }
}
