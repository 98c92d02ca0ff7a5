package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.cluster.StoredCertificate;
import dev.covey.model.net.HostPort;
import java.util.List;
import java.util.Map;

/**
 * Where and how a client reaches an inbound. A text field is empty if it does not apply to the inbound's protocol and
 * transport.
 *
 * @param host a name or an IP address, without brackets
 * @param serverName what the client asks for in TLS
 * @param httpHost what the client asks for in HTTP
 * @param publicKey see {@link InboundSpec#publicKey}
 * @param shortId 0-16 hexadecimal digits
 * @param pinnedCertificate in PEM; the client trusts it instead of certificate authorities
 */
@Copyable
public record InboundEndpoint(
        String host,
        int port,
        ProtocolStack stack,
        String serverName,
        String httpHost,
        String publicKey,
        String shortId,
        String pinnedCertificate,
        ConnectionOptions options)
        implements InboundEndpointBuilder.With {
    /** Creates an endpoint for VLESS over TCP with Reality. */
    public InboundEndpoint(String host, int port, String serverName, String publicKey, String shortId) {
        this(host, port, ProtocolStack.DEFAULT, serverName, "", publicKey, shortId, "", ConnectionOptions.DEFAULT);
    }

    /** Returns the endpoints that users get: the advertised ones, or else the one at the worker's address. */
    public static List<InboundEndpoint> offered(String worker, InboundSpec inbound) {
        boolean selfSigned = inbound.tls().filter(InboundTls::selfSigned).isPresent();
        if (inbound.settings().advertise().isEmpty()) {
            return List.of(of(own(worker, inbound), inbound, selfSigned));
        }
        // A certificate that the operator has signed is usually for a CDN, which cannot carry plain TCP.
        boolean relayed = inbound.settings().tls().selfSigned()
                || inbound.settings().stack().transport() == ProtocolStack.Transport.TCP;
        return inbound.settings().advertised().stream()
                .map(to -> of(
                        to,
                        inbound,
                        selfSigned && !to.tls() && (relayed || to.at().host().equals(worker))))
                .toList();
    }

    /** Returns the endpoint at the worker's address for another worker, which trusts exactly its certificate. */
    public static InboundEndpoint direct(String worker, InboundSpec inbound) {
        return of(own(worker, inbound), inbound, true);
    }

    private static AdvertisedAddress own(String worker, InboundSpec inbound) {
        return new AdvertisedAddress(new HostPort(worker, inbound.port()), "", "", false, Map.of());
    }

    private static InboundEndpoint of(AdvertisedAddress to, InboundSpec inbound, boolean pinned) {
        ProtocolStack stack = inbound.settings().stack();
        String name = to.serverName().isEmpty()
                ? inbound.settings().acceptedNames().stream()
                        .findFirst()
                        .orElse(to.at().host())
                : to.serverName();
        String httpHost = to.httpHost().isEmpty() ? inUrl(name) : to.httpHost();
        return new InboundEndpoint(
                to.at().host(),
                to.at().port(),
                to.applyTo(stack),
                name,
                stack.transport() == ProtocolStack.Transport.TCP ? "" : httpHost,
                inbound.publicKey(),
                inbound.shortIds().stream().findFirst().orElse(""),
                inbound.certificate()
                        .filter(_ -> pinned)
                        .map(StoredCertificate::chain)
                        .orElse(""),
                to.applyTo(inbound.settings().connection()));
    }

    /** Returns the same inbound at another address of its node. */
    public InboundEndpoint at(String other) {
        return withHost(other);
    }

    /** Returns the application protocols that a client offers in TLS. */
    public List<String> alpn() {
        return options.alpn().isEmpty() ? stack.transport().alpn() : options.alpn();
    }

    /** Returns what a client logs in with. Shadowsocks 2022 puts the server's key before the user's (SIP023). */
    public String password(VpnAccount account) {
        return stack.keyBytes() > 0 ? publicKey + ":" + account.secret() : account.secret();
    }

    /** The host as it stands in a URL: IPv6 addresses in brackets (RFC 3986, 3.2.2). */
    public static String inUrl(String host) {
        return host.indexOf(':') < 0 ? host : "[" + host + "]";
    }

    @Override
    public String toString() {
        return stack.title() + " at " + inUrl(host) + ":" + port;
    }
}
