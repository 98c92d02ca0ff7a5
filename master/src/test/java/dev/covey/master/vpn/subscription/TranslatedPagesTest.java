package dev.covey.master.vpn.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.subscription.profile.AccountDetails;
import dev.covey.master.vpn.subscription.profile.AccountSummary;
import dev.covey.master.vpn.subscription.profile.ProfileBranding;
import dev.covey.master.vpn.subscription.profile.ProfileUrls;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import dev.covey.model.cluster.LogoImages;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Renders the page in every language, and saves the responses for {@code ./dev screenshots pages}. */
final class TranslatedPagesTest {
    private static final Path FOLDER =
            Path.of(System.getProperty("covey.root", ".."), "master/target/subscription-pages");
    private static final String LOGO = """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 8 8">
            <rect width="8" height="8" rx="2" fill="#0b63ce"/><path d="M2 6V4l2-2 2 2v2z" fill="#fff"/></svg>
            """;
    private static final Map<String, String> ANNOUNCEMENTS = Map.of(
            "en",
            "We have a new server in Riga.",
            "ru",
            "У нас появился сервер в Риге.",
            "fa",
            "سرور جدید ریگا اضافه شد.",
            "zh",
            "新增里加节点。");

    @ParameterizedTest
    @MethodSource("dev.covey.model.language.MessageCatalog#languages")
    void everySectionIsTranslated(String language) throws IOException {
        SubscriptionProfile active = profile(language, UserStatus.State.ACTIVE);
        String longName = "W".repeat(64);
        String pages = save("active", active)
                + save("expired", profile(language, UserStatus.State.EXPIRED))
                + save(
                        "long",
                        active.withTitle(longName)
                                .withUser(longName)
                                .withSupportUrl("@" + longName)
                                .withDetails(new AccountDetails(3, List.of("phone"), List.of())));

        assertThat(pages).contains("<html lang=\"" + language + "\"");
        assertThat(List.of(
                        "Expired on",
                        "Scan the code",
                        "Or add",
                        "Save these",
                        "Day by day",
                        "Get help",
                        "Help:",
                        "Your app must",
                        " of "))
                .allMatch(english -> pages.contains(english) == language.equals("en"));
    }

    private static String save(String name, SubscriptionProfile profile) throws IOException {
        var request = new SubscriptionRequest("", Optional.of("html"), Optional.empty(), Optional.empty());
        SubscriptionResponse response = SubscriptionService.render(request, profile);
        String html = SubscriptionFixture.text(response);
        Files.write(
                Files.createDirectories(FOLDER)
                        .resolve(name + "-" + profile.branding().defaultLanguage() + ".json"),
                Json.bytes(Map.of("headers", response.headers(), "body", html)));
        return html;
    }

    private static SubscriptionProfile profile(String language, UserStatus.State state) {
        SubscriptionFixture fixture = new SubscriptionFixture();
        fixture.seed.route("west");
        fixture.worker("w1").inbound("i1", "Riga (fast)", "w1", "west").user(1);
        String token = SubscriptionFixture.token(1);
        Instant expiry = Instant.parse("2030-01-31T20:29:00Z");
        List<AccountDetails.DailyTraffic> traffic = IntStream.rangeClosed(1, 30)
                .mapToObj(day -> new AccountDetails.DailyTraffic(LocalDate.of(2030, 1, day), day % 7 * 200_000_000L))
                .toList();
        String logo = LogoImages.dataUrl("logo", Json.utf8(LOGO));
        return fixture.subscriptions
                .find(fixture.store.view(), token, SubscriptionClient.UNKNOWN)
                .orElseThrow()
                .withUrls(
                        new ProfileUrls("https://a.example/sub/" + token, true, List.of("https://b.example/" + token)))
                .withAccount(new AccountSummary(
                        state,
                        0,
                        17_400_000_000L,
                        50_000_000_000L,
                        Optional.of(expiry),
                        Optional.of(ZoneId.of("Asia/Tehran"))))
                .withDetails(new AccountDetails(0, List.of(), traffic))
                .withBranding(new ProfileBranding(language, logo, ANNOUNCEMENTS.getOrDefault(language, ""), List.of()));
    }
}
