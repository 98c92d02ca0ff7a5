package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import java.util.List;
import java.util.Optional;

/**
 * What an administrator decides about an exit. It has one of a proxy, a WireGuard peer, an inbound and a source
 * address.
 *
 * @param proxy A proxy to leave through: socks5://HOST:PORT or http://HOST:PORT.
 * @param username The user name at the proxy.
 * @param password The password at the proxy.
 * @param wireguard A WireGuard peer to leave through, such as WARP, as a configuration of wg-quick.
 * @param inbound An inbound of another worker to leave through.
 * @param sourceAddress Another IP address of the worker to leave from.
 * @param splitList The destinations that it takes.
 * @param allTraffic Whether it takes all that no exit with a split list takes.
 * @param routes The routes whose traffic it takes; none for all.
 * @param nodes The workers that use it; none for all. Of a chain, the last worker counts.
 * @param whenDown Whether its traffic is blocked while it is down, or goes on as if the exit did not exist.
 * @param probeUrl The URL on the internet that workers fetch through it. Any HTTP response counts.
 */
@Copyable
public record ExitSettings(
        @Setting(byDefault = "\"\"", label = "URL") @Destination
        String proxy,

        @Setting(byDefault = "\"\"", label = "NAME") String username,

        @Setting(writeOnly = true, format = ValueFormat.FILE)
        Optional<String> password,

        @Setting(writeOnly = true, format = ValueFormat.FILE)
        Optional<String> wireguard,

        @Setting(byDefault = "\"\"", refersTo = InboundSpec.class)
        String inbound,

        @Setting(byDefault = "\"\"", label = "IP") String sourceAddress,

        @Setting(byDefault = "\"\"", refersTo = SplitListSpec.class)
        String splitList,

        @Setting(byDefault = "false") boolean allTraffic,

        @Setting(byDefault = "[]", option = "--route", refersTo = RouteSpec.class)
        List<String> routes,

        @Setting(byDefault = "[]", option = "--node", refersTo = NodeSpec.class)
        List<String> nodes,

        @Setting(byDefault = "\"block\"") WhenDown whenDown,

        @Setting(byDefault = "\"http://www.gstatic.com/generate_204\"", label = "URL") @Destination
        String probeUrl)
        implements ExitSettingsBuilder.With {
    /** What happens to the traffic of an exit that is down. */
    public enum WhenDown {
        BLOCK,
        DIRECT
    }

    public ExitSettings {
        if (!proxy.isEmpty()) {
            FieldChecks.parses(() -> proxyServer(proxy));
        }
        FieldChecks.require(
                username.matches("[!-~&&[^:]]{0,255}"),
                "username",
                "must be up to 255 ASCII characters, without spaces or colons.");
        FieldChecks.require(username.isEmpty() || !proxy.isEmpty(), "username", "is only for a proxy.");
        password = password.map(String::strip);
        FieldChecks.require(password.isEmpty() || !username.isEmpty(), "username", "is required with a password.");
        FieldChecks.require(
                password.orElse("").matches("[ -~]{0,255}"), "password", "must be up to 255 ASCII characters.");
        FieldChecks.that(
                sourceAddress.isEmpty() || HostLiterals.parse(sourceAddress).isPresent(),
                "sourceAddress",
                "an IP address",
                sourceAddress);
        FieldChecks.require(
                sourceAddress.isEmpty() || nodes.size() == 1,
                "nodes",
                "must name the one worker that has the source address.");
        FieldChecks.require(
                splitList.isEmpty() == allTraffic,
                "splitList",
                allTraffic
                        ? "must be empty for an exit that takes all traffic."
                        : "is required, unless the exit takes all traffic.");
        routes = List.copyOf(routes);
        nodes = List.copyOf(nodes);
        FieldChecks.maxCount("routes", routes.size(), 32);
        FieldChecks.maxCount("nodes", nodes.size(), 64);
        FieldChecks.require(
                probeUrl.matches("https?://[\\w.:\\[\\]-]{1,260}(/[!-~]{0,200})?"),
                "probeUrl",
                "must be an http or https URL without a user name.");
    }

    /** Returns the server in a proxy's URL, or refuses the URL with a problem that does not quote a password in it. */
    public static HostPort proxyServer(String url) {
        FieldChecks.require(
                url.matches("(socks5|http)://[^@/]+:[0-9]+"),
                "proxy",
                "must be socks5://HOST:PORT or http://HOST:PORT. The user name and the password are settings of their own.");
        return HostPort.parse("proxy", url.substring(url.indexOf("//") + 2), 1080);
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "ExitSettings[redacted]";
    }
}
