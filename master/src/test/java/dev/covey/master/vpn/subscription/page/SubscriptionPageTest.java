package dev.covey.master.vpn.subscription.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.subscription.GoldenFiles;
import dev.covey.master.vpn.subscription.SubscriptionFixture;
import dev.covey.master.vpn.subscription.profile.AccountSummary;
import dev.covey.master.vpn.subscription.profile.ProfileBranding;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.master.vpn.subscription.profile.ProfileUrls;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import dev.covey.model.Sha256Digests;
import dev.covey.model.language.MessageCatalog;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.UserStatus.State;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubscriptionPageTest {
    private static final String EVIL = "<img src=x onerror=\"alert('1')\">&";

    private static SubscriptionProfile profile(String text, String support, ProfileEntry... entries) {
        AccountSummary account = new AccountSummary(
                State.ACTIVE,
                500_000_000,
                1_000_000_000,
                10_000_000_000L,
                Optional.of(Instant.parse("2030-02-03T04:05:06Z")),
                Optional.of(ZoneId.of("America/New_York")));
        return new SubscriptionProfile(
                text,
                support,
                new ProfileUrls("https://vpn.example/sub/TOKEN", false, List.of()),
                text,
                account,
                List.of(entries));
    }

    private static String html(SubscriptionProfile profile) {
        return SubscriptionPage.html(profile, MessageCatalog.ENGLISH, "", Optional.empty());
    }

    private static ProfileEntry server(String name) {
        InboundEndpoint endpoint =
                new InboundEndpoint("192.0.2.1", 443, "s.example", SubscriptionFixture.PUBLIC_KEY, "ab");
        return new ProfileEntry.Server(name, endpoint, SubscriptionFixture.credential(1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Mozilla/5.0 (Linux; Android 14; Pixel 8) Chrome/126 Mobile   | 2dust/v2rayNG | Streisand
            Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X)       | id6450534064  | Clash Verge
            Mozilla/5.0 (Windows NT 10.0; Win64; x64) Firefox/127        | clash-verge   | v2rayNG
            """)
    void theAppsForTheVisitorsDeviceComeFirstWithLinksToInstallThem(String browser, String install, String other) {
        String[] parts = SubscriptionPage.html(
                        profile("VPN", "", server("Berlin")), MessageCatalog.ENGLISH, browser, Optional.empty())
                .split("Apps for other devices");

        assertThat(parts[0]).contains(install, "lang=ru\">Русский").doesNotContain(other);
        assertThat(parts[1]).contains(other);
    }

    @Test
    void thePageMatchesTheGoldenFile() {
        SubscriptionProfile profile = profile("Village VPN", "mailto:help@example.com", server("🇩🇪 Berlin"));
        String html = html(profile);

        GoldenFiles.assertSame("page.html", html.replaceAll(" d=\"[^\"]*\"", " d=\"…\""));
    }

    @Test
    void thePageOfAUserWithoutServersMatchesTheGoldenFile() {
        SubscriptionProfile profile = profile("Village VPN", "", new ProfileEntry.Notice("Expired on 2030-01-31"));

        GoldenFiles.assertSame("page-notice.html", html(profile));
    }

    @Test
    void htmlInTextIsEscaped() {
        String html = html(profile(EVIL, EVIL, server(EVIL)));

        assertThat(html).doesNotContain("<img").doesNotContain("onerror=\"");
        assertThat(html(profile(EVIL, "", new ProfileEntry.Notice(EVIL)))).doesNotContain("<img");
    }

    @Test
    void theAnnouncementAndTheLogoAreEscaped() {
        var branding = new ProfileBranding("", EVIL, EVIL, List.of());

        assertThat(html(profile("t", "", server("s")).withBranding(branding)))
                .containsOnlyOnce("<img")
                .doesNotContain("onerror=\"");
    }

    @Test
    void onlySafeUrlSchemesBecomeLinks() {
        assertThat(html(profile("t", "javascript:alert(1)", server("s"))))
                .contains("Help: javascript:alert(1)")
                .doesNotContain("href=\"javascript");
        assertThat(html(profile("t", "https://help.example/", server("s")))).contains("href=\"https://help.example/\"");
    }

    @Test
    void thePolicyAllowsTheStyleOfThePageAndNothingElse() {
        String html = html(profile("t", "", server("s")));
        String style = html.replaceAll("(?s).*<style>(.*)</style>.*", "$1");
        String hash = Base64.getEncoder().encodeToString(Sha256Digests.sha256(style.getBytes(StandardCharsets.UTF_8)));

        assertThat(SubscriptionPage.POLICY).startsWith("default-src 'none'; style-src 'sha256-" + hash + "';");
        assertThat(html).doesNotContain("style=").doesNotContain("<script").doesNotContain("src=");
    }

    @Test
    void everyElementThatIsOpenedIsClosed() {
        String html = html(profile("t", "tg:covey", server("a"), server("b")));
        for (String tag : List.of("main", "section", "dl", "details", "p", "a", "svg", "code")) {
            long opened =
                    Pattern.compile("<" + tag + "[ >]").matcher(html).results().count();
            long closed =
                    Pattern.compile("</" + tag + ">").matcher(html).results().count();
            assertThat(opened).as(tag).isEqualTo(closed).isPositive();
        }
    }

    @Test
    void aVisitorAtAFormerAddressIsAskedToAddTheSubscriptionAgain() {
        var profile = profile("VPN", "", server("Berlin"));
        Function<String, String> at =
                host -> SubscriptionPage.html(profile, MessageCatalog.ENGLISH, "", Optional.of(host));

        assertThat(at.apply("192.0.2.99:8443")).contains("has a new address");
        assertThat(at.apply(URI.create(profile.url()).getAuthority())).doesNotContain("has a new address");
    }
}
