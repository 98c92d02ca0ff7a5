package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.DriverException;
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
 */
record MasqueradeRelay(int port, HostPort site) {
    private static final String LOOPBACK = "127.0.0.1";
    private static final Pattern TAG = Pattern.compile("relay/(\\d{1,5})/(.+)");

    static MasqueradeRelay onFreePort(HostPort site) throws DriverException {
        return new MasqueradeRelay(freeLoopbackPort(), site);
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
                        Integer.parseInt(parts.group(1)), HostPort.parse("site", parts.group(2), 443)))
                : Optional.empty();
    }

    String tag() {
        return "relay/" + port + "/" + site;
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
                "sniffing",
                Map.of("enabled", true, "destOverride", List.of("tls"), "routeOnly", true));
    }
}
