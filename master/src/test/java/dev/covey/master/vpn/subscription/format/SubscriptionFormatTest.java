package dev.covey.master.vpn.subscription.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.master.vpn.subscription.GoldenFiles;
import dev.covey.master.vpn.subscription.SubscriptionFixture;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Notice;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Server;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundEndpoint;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

class SubscriptionFormatTest {
    static final String USER = "b8d6b0c2-1f77-4b53-9d4c-29f2dbb9e1a1";

    static final List<ProfileEntry> SERVERS = List.of(
            server("🇩🇪 Berlin 1", "de1.example.com", 443, "www.example.com"),
            server("fast & cheap #2?", "2001:db8::7", 8446, "cdn.example.net"),
            server("\"quoted\" \\ 'one'", "192.0.2.7", 65535, "192.0.2.99"));

    static final List<ProfileEntry> NOTICE = List.of(new Notice("Expired on 2030-01-31"));

    static Server server(String name, String host, int port, String site) {
        InboundEndpoint endpoint =
                new InboundEndpoint(host, port, site, SubscriptionFixture.PUBLIC_KEY, "0123456789abcdef");
        return new Server(name, endpoint, USER);
    }

    static String text(SubscriptionFormat format, List<ProfileEntry> entries) {
        return new String(format.write(entries, SplitRouting.NONE), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @EnumSource(SubscriptionFormat.class)
    void serversMatchTheGoldenFile(SubscriptionFormat format) {
        GoldenFiles.assertSame("servers." + format.word(), readable(text(format, SERVERS)));
    }

    @ParameterizedTest
    @EnumSource(SubscriptionFormat.class)
    void aNoticeMatchesTheGoldenFile(SubscriptionFormat format) {
        GoldenFiles.assertSame("notice." + format.word(), readable(text(format, NOTICE)));
    }

    private static String readable(String text) {
        return text.startsWith("{") || text.startsWith("[") ? tree(text).toPrettyString() + "\n" : text;
    }

    static JsonNode tree(String text) {
        return Json.readTree(text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @EnumSource(SubscriptionFormat.class)
    void everyServerNameAppearsInTheOutput(SubscriptionFormat format) {
        String text = text(format, SERVERS);
        String decoded = format == SubscriptionFormat.BASE64
                ? new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8)
                : text;
        for (ProfileEntry entry : SERVERS) {
            boolean links = format == SubscriptionFormat.BASE64 || format == SubscriptionFormat.LINKS;
            String name = links ? "#" + ShareLinks.encoded(entry.name()) + "\n" : Json.text(entry.name());
            assertThat(decoded).contains(name);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "v2rayNG/1.8.29                         | base64",
                "Happ/3.4.0                             | base64",
                "curl/8.5.0                             | base64",
                "notclash/1                             | base64",
                "SFA/1.12.0 (1; sing-box 1.12.0)        | sing-box-tun",
                "SFI/1.12.0 (Build 1; sing-box 1.12.0)  | sing-box-tun",
                "sing-box 1.14.1                        | sing-box",
                "HiddifyNext/2.5.7 (android)            | sing-box",
                "karing/1.1.0                           | sing-box",
                "clash-verge/v2.0.0                     | mihomo",
                "ClashMetaForAndroid/2.11.0             | mihomo",
                "FlClash/v0.8.80 clash-verge            | mihomo",
                "mihomo/1.19.0                          | mihomo",
                "Stash/2.7.1                            | mihomo"
            })
    void theUserAgentSelectsTheFormat(String agent, String format) {
        assertThat(RequestedFormat.of(Optional.empty(), Optional.of("*/*"), Optional.of(agent)))
                .contains(new RequestedFormat.File(SubscriptionFormat.of(format).orElseThrow()));
    }

    @ParameterizedTest
    @CsvSource({
        "sing-box, text/html, SFA/1, sing-box",
        "html,     */*,       SFA/1, html",
        ",         'text/html,application/xhtml+xml;q=0.9', SFA/1, html",
        ",         */*,       SFA/1, sing-box-tun"
    })
    void theParameterOverridesAcceptAndAcceptOverridesTheUserAgent(
            String format, String accept, String agent, String expected) {
        RequestedFormat requestedFormat = RequestedFormat.of(
                        Optional.ofNullable(format), Optional.of(accept), Optional.of(agent))
                .orElseThrow();

        assertThat(requestedFormat)
                .isEqualTo(
                        expected.equals("html")
                                ? new RequestedFormat.Page()
                                : new RequestedFormat.File(
                                        SubscriptionFormat.of(expected).orElseThrow()));
    }
}
