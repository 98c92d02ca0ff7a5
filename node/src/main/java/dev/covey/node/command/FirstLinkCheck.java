package dev.covey.node.command;

import dev.covey.agent.vpn.probe.AccountCheck;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.VpnAccount;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tries the share link of the inbound that {@link DefaultVpnSetup} has created. Like an app, it takes the port, the
 * keys and the account from the text of the link.
 *
 * @param timeout how long the link may take to work
 */
public record FirstLinkCheck(AccountCheck client, Duration timeout) {

    /** Returns a sentence with the result. Blocks until there is one. */
    public String run(String link) {
        try {
            return passes(URI.create(link))
                    ? "Passed: the bundled client sent traffic through the share link, on loopback."
                    : "Failed: the share link carried no traffic. See 'covey inbound list' and 'covey doctor'.";
        } catch (IOException e) {
            return "Not run: the bundled client did not start. See 'covey doctor'.";
        }
    }

    private boolean passes(URI link) throws IOException {
        // URI finds no port or user beside a host name that it does not accept, such as one with an underscore.
        String authority = link.getAuthority();
        String login = authority.substring(0, authority.lastIndexOf('@'));
        int port = Integer.parseInt(authority.substring(authority.lastIndexOf(':') + 1));
        InboundEndpoint endpoint = new InboundEndpoint(
                "localhost", port, parameter(link, "sni"), parameter(link, "pbk"), parameter(link, "sid"));
        if (link.getScheme().equals("vless")) {
            return client.passes(endpoint, new VpnAccount(login, parameter(link, "flow"), ""), timeout);
        }
        List<String> parts = List.of(login.split(":")); // the cipher, the server's key and the user's key (SIP023)
        ProtocolStack stack = new ProtocolStack(
                ProtocolStack.Protocol.SHADOWSOCKS,
                ProtocolStack.Transport.TCP,
                ProtocolStack.Security.NONE,
                "",
                parts.get(0));
        return client.passes(
                endpoint.withStack(stack).withPublicKey(parts.get(1)),
                new VpnAccount(parts.get(2), "", stack.cipher()),
                timeout);
    }

    private static String parameter(URI link, String name) {
        return Stream.ofNullable(link.getQuery())
                .flatMap(query -> Stream.of(query.split("&")))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> pair.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }
}
