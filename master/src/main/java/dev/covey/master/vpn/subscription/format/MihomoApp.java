package dev.covey.master.vpn.subscription.format;

import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.ProtocolStack;
import java.util.regex.Pattern;

/**
 * What an app that is built on Mihomo can do.
 *
 * @param userAgent untrusted; empty if the app sent none
 */
record MihomoApp(String userAgent) {
    private static final Pattern CORE = Pattern.compile("(?i)(?:clash\\.meta|mihomo)/v?(\\d+\\.\\d+\\.\\d+)");
    private static final Pattern CAPTURES_DEVICE = Pattern.compile("(?i)ClashMetaForAndroid|Stash");
    private static final ReleaseVersion WITH_XHTTP = new ReleaseVersion(1, 19, 22);
    private static final ReleaseVersion WITH_XHTTP_EXTRA = new ReleaseVersion(1, 19, 24);

    /** Most apps do not name their core's version. They get XHTTP, because an old core only finds that entry dead. */
    boolean supports(InboundEndpoint to) {
        return switch (to.stack().transport()) {
            case XHTTP ->
                to.stack().protocol() == ProtocolStack.Protocol.VLESS
                        && !isBefore(to.options().xhttpExtra().isEmpty() ? WITH_XHTTP : WITH_XHTTP_EXTRA);
            case GRPC -> to.pinnedCertificate().isEmpty(); // version 1.19.2 ignores it
            case TCP, QUIC, WS, HTTPUPGRADE -> true;
        };
    }

    /** Whether the app runs as the VPN of a phone, where a proxy port would show other apps the exit address. */
    boolean capturesDevice() {
        return CAPTURES_DEVICE.matcher(userAgent).lookingAt();
    }

    private boolean isBefore(ReleaseVersion needed) {
        return CORE.matcher(userAgent)
                .results()
                .flatMap(found -> ReleaseVersion.parse(found.group(1)).stream())
                .anyMatch(core -> core.isBefore(needed));
    }
}
