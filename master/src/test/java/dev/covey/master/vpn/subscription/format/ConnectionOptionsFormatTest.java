package dev.covey.master.vpn.subscription.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.model.json.Json;
import dev.covey.model.language.MessageCatalog;
import dev.covey.model.vpn.ConnectionOptions;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.ProtocolStack;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which app gets which setting. {@code ProtocolsTest} shows that real apps connect with them. */
final class ConnectionOptionsFormatTest {
    private static final ConnectionOptions OPTIONS = ConnectionOptions.DEFAULT
            .with()
            .fingerprint("safari")
            .alpn(List.of("h2"))
            .multiplex(4)
            .fragment("50-90,5")
            .build();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LINKS    | GRPC  | fp=safari alpn=h2& fragment=50-90%2C5%2Ctlshello
            LINKS    | XHTTP | mode=packet-up xPaddingBytes%22%3A%2220-30 maxConcurrency%22%3A%224
            XRAY     | GRPC  | fingerprint:safari alpn:[h2] concurrency:4 length:50-90 dialerProxy:fragment-0
            XRAY     | TCP   | finalmask:{tcp:[{type:fragment,settings:{packets:tlshello,length:50-90,delay:5}}]}
            XRAY     | XHTTP | mode:packet-up xPaddingBytes:20-30 xmux:{maxConcurrency:4} noGRPCHeader:true
            XRAY     | XHTTP | sessionPlacement:header sessionIDPlacement:header
            LINKS    | XHTTP | sessionPlacement%22%3A%22header sessionIDPlacement%22%3A%22header
            SING_BOX | GRPC  | fingerprint:safari alpn:[h2] record_fragment:true
            MIHOMO   | GRPC  | client-fingerprint:safari alpn:[h2]
            MIHOMO   | XHTTP | x-padding-bytes:20-30 reuse-settings:{max-concurrency:4} no-grpc-header:true
            """)
    void eachFormatHasTheOptionsThatItSupports(
            SubscriptionFormat format, ProtocolStack.Transport transport, String parts) {
        assertThat(profile(format, transport, "")).contains(parts.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "clash.meta/v1.19.2, false",
        "mihomo/1.19.23, false",
        "clash.meta/v1.19.24, true",
        "clash-verge/v2.4, true"
    })
    void mihomoGetsXhttpUnlessItsVersionIsTooOld(String userAgent, boolean expected) {
        assertThat(profile(SubscriptionFormat.MIHOMO, ProtocolStack.Transport.XHTTP, userAgent)
                        .contains("xhttp-opts"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"SING_BOX_TUN, SFA/1.12", "MIHOMO, ClashMetaForAndroid/2.11"})
    void aProfileThatCapturesTheDeviceOpensNoProxy(SubscriptionFormat format, String userAgent) {
        assertThat(profile(format, ProtocolStack.Transport.GRPC, userAgent))
                .contains("vpn.example")
                .doesNotContain("mixed", "listen");
    }

    @Test
    void aNoticeHasTheKeyWithoutWhichV2rayNgIgnoresIt() {
        byte[] profile = SubscriptionFormat.XRAY.write(
                List.of(new ProfileEntry.Notice("Too many devices")), SplitRouting.NONE, "", MessageCatalog.ENGLISH);

        assertThat(Json.readTree(profile).path(0).has("routing")).isTrue();
    }

    private static String profile(SubscriptionFormat format, ProtocolStack.Transport transport, String userAgent) {
        boolean xhttp = transport == ProtocolStack.Transport.XHTTP;
        String path = Map.of(ProtocolStack.Transport.XHTTP, "/x", ProtocolStack.Transport.GRPC, "x")
                .getOrDefault(transport, "");
        var endpoint = new InboundEndpoint("vpn.example", 443, "vpn.example", "", "")
                .withStack(new ProtocolStack(
                        ProtocolStack.Protocol.VLESS, transport, ProtocolStack.Security.TLS, path, ""))
                .withOptions(
                        xhttp
                                ? OPTIONS.with()
                                        .xhttpMode("packet-up")
                                        .xhttpPadding("20-30")
                                        .xhttpExtra(List.of("noGRPCHeader=true", "sessionPlacement=header"))
                                        .build()
                                : OPTIONS);
        List<ProfileEntry> entries = List.of(new ProfileEntry.Server("a", endpoint, SubscriptionFormatTest.USER));
        return new String(
                        format.write(entries, SplitRouting.NONE, userAgent, MessageCatalog.ENGLISH),
                        StandardCharsets.UTF_8)
                .replace("\"", "");
    }
}
