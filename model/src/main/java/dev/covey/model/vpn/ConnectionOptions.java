package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How the connections of apps look to a censor.
 *
 * @param fingerprint The browser whose TLS handshake apps imitate: chrome, firefox, safari, ios, edge, qq or random.
 *     With Reality also randomized.
 * @param alpn The protocols that apps offer in TLS: h2, http/1.1 or h3. By default the transport decides.
 * @param multiplex How many connections may share one tunnel; 0 for no multiplexing.
 * @param fragment Makes apps send the TLS ClientHello in pieces, such as 100-200,10-20 for their bytes and the
 *     milliseconds between them. A third part, such as 1-3, splits those writes instead.
 * @param xhttpMode How XHTTP uploads: auto, packet-up, stream-up or stream-one.
 * @param xhttpPadding The bytes that pad each XHTTP request, such as 200-2000; empty for 100-1000.
 * @param xhttpExtra Further XHTTP settings under Xray's names, such as sessionPlacement=header or
 *     xmux.maxConnections=2.
 * @param salamander The key with which Hysteria2 disguises its packets as random data; empty to look like HTTP/3. All
 *     its users get the key.
 */
@Copyable
public record ConnectionOptions(
        @Setting(byDefault = "\"chrome\"", option = "--tls-fingerprint", label = "BROWSER")
        String fingerprint,

        @Setting(byDefault = "[]", label = "PROTOCOL") List<String> alpn,

        @Setting(byDefault = "0", min = 0, max = ConnectionOptions.MAX_MULTIPLEX)
        int multiplex,

        @Setting(byDefault = "\"\"", label = "BYTES,DELAY") String fragment,

        @Setting(byDefault = "\"auto\"", label = "MODE") String xhttpMode,

        @Setting(byDefault = "\"\"", label = "BYTES") String xhttpPadding,

        @Setting(byDefault = "[]", label = "NAME=VALUE", itemsHaveCommas = true)
        List<String> xhttpExtra,

        @Setting(byDefault = "\"\"", label = "KEY") String salamander)
        implements ConnectionOptionsBuilder.With {
    /** What the API shows in place of a Salamander key. */
    public static final String HIDDEN = "(hidden)";

    /** Xray's limit for the connections in one tunnel. */
    public static final int MAX_MULTIPLEX = 128;

    /**
     * Those that Xray, sing-box and Mihomo all know. sing-box refuses a whole profile that has another. The
     * fingerprints android and 360 are left out, because they lack TLS 1.3 and HTTP/2.
     */
    private static final List<String> FINGERPRINTS =
            List.of("chrome", "firefox", "safari", "ios", "edge", "qq", "random", "randomized");

    /** The padding is in a header, and Xray takes 8,192 bytes of headers. */
    private static final int MAX_PADDING_BYTES = 7000;

    /** The options of an inbound for which none are set. */
    public static final ConnectionOptions DEFAULT =
            new ConnectionOptions("chrome", List.of(), 0, "", "auto", "", List.of(), "");

    public ConnectionOptions {
        FieldChecks.that(
                FINGERPRINTS.contains(fingerprint),
                "fingerprint",
                "one of " + String.join(", ", FINGERPRINTS),
                fingerprint);
        alpn = alpn.stream().distinct().toList();
        alpn.forEach(each -> FieldChecks.that(each.matches("h2|h3|http/1\\.1"), "alpn", "h2, http/1.1 or h3", each));
        FieldChecks.range("multiplex", multiplex, 0, MAX_MULTIPLEX);
        if (!fragment.isEmpty()) {
            FieldChecks.parses(() -> HelloFragments.parse(fragment));
        }
        FieldChecks.that(
                xhttpMode.matches("auto|packet-up|stream-up|stream-one"),
                "xhttpMode",
                "auto, packet-up, stream-up or stream-one",
                xhttpMode);
        if (!xhttpPadding.isEmpty()) {
            FieldChecks.parses(() -> NumberRange.parse("xhttpPadding", xhttpPadding, 1, MAX_PADDING_BYTES));
        }
        xhttpExtra = List.copyOf(xhttpExtra);
        XhttpSetting.check(xhttpExtra, xhttpMode, multiplex);
        FieldChecks.require(salamander.matches("|[ -~]{4,128}"), "salamander", "must have 4 to 128 ASCII characters.");
    }

    /** Refuses, with a problem, the options that have no effect on this protocol and transport or that break it. */
    public void checkFits(ProtocolStack stack) {
        boolean handshakes = stack.security() != ProtocolStack.Security.NONE;
        FieldChecks.require(
                handshakes
                        || fragmentation().filter(HelloFragments::splitsRecords).isEmpty(),
                "fragment",
                "needs TLS or Reality, unless it names the writes to split, as in 100-200,10-20,1-3.");
        FieldChecks.require(
                stack.security() != ProtocolStack.Security.TLS || !fingerprint.equals("randomized"),
                "fingerprint",
                "cannot be randomized with TLS, because half of those handshakes fail. Use random.");
        FieldChecks.require(
                multiplex == 0 || !stack.overTcp(ProtocolStack.Protocol.VLESS),
                "multiplex",
                "cannot be used with VLESS over TCP, because its flow Vision forbids that. Use the transport grpc or xhttp.");
        FieldChecks.require(
                multiplex == 0 || !stack.usesUdpPort(), "multiplex", "cannot be used with Shadowsocks or Hysteria2.");
        FieldChecks.require(fragment.isEmpty() || stack.usesTcpPort(), "fragment", "cannot be used with Hysteria2.");
        FieldChecks.require(salamander.isEmpty() || !stack.usesTcpPort(), "salamander", "is only for Hysteria2.");
        if (!alpn.isEmpty()) {
            checkAlpn(stack);
        }
        if (stack.transport() != ProtocolStack.Transport.XHTTP) {
            FieldChecks.require(xhttpMode.equals(DEFAULT.xhttpMode), "xhttpMode", "is only for the transport xhttp.");
            FieldChecks.require(xhttpPadding.isEmpty(), "xhttpPadding", "is only for the transport xhttp.");
            FieldChecks.require(xhttpExtra.isEmpty(), "xhttpExtra", "is only for the transport xhttp.");
        }
    }

    private void checkAlpn(ProtocolStack stack) {
        FieldChecks.require(
                stack.security() == ProtocolStack.Security.TLS,
                "alpn",
                "is only for the security tls. With Reality, the fingerprint decides.");
        switch (stack.transport()) {
            case WS, HTTPUPGRADE ->
                FieldChecks.require(alpn.equals(List.of("http/1.1")), "alpn", "must be http/1.1 for this transport.");
            case GRPC -> FieldChecks.require(alpn.contains("h2"), "alpn", "must include h2 for gRPC.");
            case QUIC -> FieldChecks.require(usesQuic(), "alpn", "must be h3 for Hysteria2.");
            case TCP -> FieldChecks.require(!usesQuic(), "alpn", "must include h2 or http/1.1.");
            case XHTTP ->
                FieldChecks.require(
                        usesQuic() || alpn.contains("h2"),
                        "alpn",
                        "must include h2 for XHTTP, because every browser's fingerprint offers it.");
        }
    }

    /** Whether apps connect with HTTP/3. */
    boolean usesQuic() {
        return alpn.equals(List.of("h3"));
    }

    /** Parses {@link #fragment}; empty if apps send their data in one piece. */
    public Optional<HelloFragments> fragmentation() {
        return Optional.of(fragment).filter(text -> !text.isEmpty()).map(HelloFragments::parse);
    }

    /** Returns XHTTP's padding, multiplexing and further settings for a client. */
    public List<XhttpSetting> xhttpForClient() {
        List<XhttpSetting> all =
                new ArrayList<>(xhttpExtra.stream().map(XhttpSetting::parse).toList());
        if (!xhttpPadding.isEmpty()) {
            all.add(new XhttpSetting(XhttpSetting.PADDING, xhttpPadding));
        }
        if (multiplex > 0) {
            all.add(new XhttpSetting(XhttpSetting.CONCURRENCY, Integer.toString(multiplex)));
        }
        return all;
    }

    /** Returns the settings of an XHTTP listener. It accepts every mode that those settings allow. */
    public List<XhttpSetting> xhttpForServer() {
        List<XhttpSetting> all = new ArrayList<>(xhttpExtra.stream()
                .map(XhttpSetting::parse)
                .filter(XhttpSetting::concernsServer)
                .toList());
        if (all.stream().anyMatch(XhttpSetting::needsPacketMode)) {
            all.add(new XhttpSetting("mode", xhttpMode));
        }
        if (!acceptedPadding().equals(XhttpSetting.DEFAULT_PADDING)) {
            all.add(new XhttpSetting(XhttpSetting.PADDING, acceptedPadding().toString()));
        }
        return all;
    }

    /** Returns whether a listener with these options serves the apps that still have the earlier options. */
    public boolean serves(ConnectionOptions earlier) {
        return salamander.equals(earlier.salamander)
                && acceptedPadding().union(earlier.acceptedPadding()).equals(acceptedPadding())
                && Set.copyOf(withXhttpPadding("").xhttpForServer())
                        .equals(Set.copyOf(earlier.withXhttpPadding("").xhttpForServer()));
    }

    /** The default padding stays valid, for the apps that have not refreshed or that ignore the setting. */
    private NumberRange acceptedPadding() {
        return xhttpPadding.isEmpty()
                ? XhttpSetting.DEFAULT_PADDING
                : NumberRange.parse("xhttpPadding", xhttpPadding, 1, MAX_PADDING_BYTES)
                        .union(XhttpSetting.DEFAULT_PADDING);
    }

    /** Returns a copy for the API. Whoever has the Salamander key can recognize the inbound's traffic. */
    public ConnectionOptions withoutSecret() {
        return salamander.isEmpty() ? this : withSalamander(HIDDEN);
    }
}
