package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.model.net.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A loopback listener in the core between Reality and a masquerade site. Reality forwards whatever an unauthenticated
 * client sends; the relay lets routing check the TLS server name first.
 *
 * @param proxyProtocol whether each connection starts with a PROXY header that names the client
 */
record MasqueradeRelay(int port, HostPort site, boolean proxyProtocol) {
    private static final String LOOPBACK = "127.0.0.1";
    private static final Pattern TAG = Pattern.compile("(proxied-)?relay/(\\d{1,5})/(.+)");

    static MasqueradeRelay onFreePort(InboundConfig inbound) throws DriverException {
        return new MasqueradeRelay(freeLoopbackPort(), inbound.masquerade(), inbound.relaysImportedUrls());
    }

    boolean serves(InboundConfig inbound) {
        return inbound.localSite().isEmpty()
                && inbound.site().equals(Optional.of(site))
                && inbound.relaysImportedUrls() == proxyProtocol;
    }

    static int freeLoopbackPort() throws DriverException {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.ofLiteral(LOOPBACK))) {
            return probe.getLocalPort();
        } catch (IOException e) {
            throw new DriverException("No loopback port is free: " + e.getMessage(), e);
        }
    }

    /** Reads the tag of one of the core's listeners; empty if it is not a relay. */
    static Optional<MasqueradeRelay> parse(String tag) {
        Matcher parts = TAG.matcher(tag);
        return parts.matches()
                ? Optional.of(new MasqueradeRelay(
                        Integer.parseInt(parts.group(2)),
                        HostPort.parse("site", parts.group(3), 443),
                        parts.group(1) != null))
                : Optional.empty();
    }

    String tag() {
        return (proxyProtocol ? "proxied-relay/" : "relay/") + port + "/" + site;
    }

    String address() {
        return LOOPBACK + ":" + port;
    }

    Map<String, Object> config() {
        return Map.of(
                "tag",
                tag(),
                "listen",
                LOOPBACK,
                "port",
                port,
                "protocol",
                "dokodemo-door",
                "settings",
                Map.of("address", site.host(), "port", site.port(), "network", "tcp"),
                "streamSettings",
                Map.of("sockopt", Map.of("acceptProxyProtocol", proxyProtocol)),
                "sniffing",
                Map.of("enabled", true, "destOverride", List.of("tls"), "routeOnly", true));
    }
}
