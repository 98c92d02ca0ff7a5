package dev.covey.master.vpn.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.UserCredentials;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SubscriptionServiceTest {
    private final SubscriptionFixture fixture = new SubscriptionFixture();

    private SubscriptionFixture twoRoutes() {
        fixture.worker("w1").worker("w2");
        fixture.seed.route("a").route("b");
        return fixture.inbound("i1", "🇩🇪 Berlin", "w1", "a").inbound("i2", "🇫🇮 Oulu", "w2", "b");
    }

    private static String berlin(long user) {
        return UserCredentials.forInbound(UserCredentials.nodeKey(SubscriptionFixture.credential(user), "w1"), "i1");
    }

    @Test
    void eachInboundHasItsOwnCredentialAndNoneIsTheUsersSecret() {
        twoRoutes().user(1);

        assertThat(fixture.links(1))
                .extracting(link -> URI.create(link).getUserInfo())
                .hasSize(2)
                .doesNotHaveDuplicates()
                .contains(berlin(1))
                .doesNotContain(SubscriptionFixture.credential(1));
    }

    private static List<String> names(List<String> links) {
        return links.stream().map(link -> URI.create(link).getFragment()).toList();
    }

    @Test
    void aUserGetsOneLineForEachRoute() {
        twoRoutes().user(1);

        assertThat(names(fixture.links(1))).containsExactly("🇩🇪 Berlin", "🇫🇮 Oulu");
    }

    @Test
    void aDualStackServerIsOfferedAtBothAddresses() {
        twoRoutes().user(1, "a");
        NodeLink link = NodeLink.parse(0, "203.0.113.7,ipv6=2001:db8::7");
        fixture.seed.change(
                CoreKinds.NODE,
                "w1",
                was -> new NodeSpec(
                        was.roles(),
                        "",
                        List.of(link),
                        link.address(),
                        was.ports(),
                        was.keyPin(),
                        was.availability(),
                        1000));

        assertThat(names(fixture.links(1))).containsExactly("🇩🇪 Berlin", "🇩🇪 Berlin (IPv6)");
        assertThat(fixture.links(1))
                .map(text -> URI.create(text).getHost())
                .containsExactly("203.0.113.7", "[2001:db8::7]");
    }

    @Test
    void aUserGetsOnlyTheRoutesAllowed() {
        twoRoutes().user(1, "b");

        assertThat(names(fixture.links(1))).containsExactly("🇫🇮 Oulu");
    }

    @Test
    void anEmptyRouteIsLeftOut() {
        twoRoutes().user(1);
        fixture.seed.route("c");

        assertThat(fixture.links(1)).hasSize(2);
    }

    @Test
    void anInactiveInboundIsLeftOutUntilItIsActive() {
        twoRoutes().user(1);
        for (InboundStatus.State dead :
                Set.of(InboundStatus.State.PENDING, InboundStatus.State.FAILED, InboundStatus.State.UNAVAILABLE)) {
            fixture.inbound("i1", dead);
            assertThat(names(fixture.links(1))).as("%s", dead).containsExactly("🇫🇮 Oulu");
        }
        fixture.inbound("i1", InboundStatus.State.ACTIVE);
        assertThat(fixture.links(1)).hasSize(2);
    }

    @Test
    void anInboundOfANodeThatIsNotReadyIsLeftOut() {
        twoRoutes().user(1);

        fixture.node("w1", NodeStatus.State.LOST);

        assertThat(names(fixture.links(1))).containsExactly("🇫🇮 Oulu");
    }

    @Test
    void anInboundOfADrainedNodeIsLeftOut() {
        twoRoutes().user(1);

        fixture.seed.change(CoreKinds.NODE, "w2", n -> n.withAvailability(NodeSpec.Availability.DRAINED));

        assertThat(names(fixture.links(1))).containsExactly("🇩🇪 Berlin");
    }

    @Test
    void anInboundOfANodeThatIsNoWorkerAnyMoreIsLeftOut() {
        twoRoutes().user(1);

        fixture.seed.change(CoreKinds.NODE, "w2", n -> n.withRoles(Set.of(NodeRole.MASTER)));

        assertThat(names(fixture.links(1))).containsExactly("🇩🇪 Berlin");
    }

    @Test
    void anInboundMovedToAnotherRouteLeavesItsOldRoutesUsers() {
        twoRoutes().user(1, "b");

        fixture.seed.change(VpnKinds.INBOUND, "i2", (InboundSpec i) -> i.inRoute("a"));

        assertThat(names(fixture.links(1))).containsExactly("No server is available now");
    }

    @Test
    void anEntryNeverTakesANameThatAFormatReserves() {
        fixture.worker("w1").user(1);
        fixture.seed.route("a").route("b");
        fixture.inbound("i1", "direct", "w1", "a").inbound("i2", "Fastest", "w1", "b");

        assertThat(names(fixture.links(1))).containsExactly("direct (2)", "Fastest (2)");
    }

    @ParameterizedTest
    @CsvSource({
        "disabled, Access is switched off",
        "expired, Expired on 2030-01-01 01:00 (UTC)",
        "limited, Data used up: 1 kB",
        "lost, No server is available now"
    })
    void aUserWithoutServersGetsANoticeWithTheReason(String state, String notice) {
        twoRoutes();
        boolean expires = state.equals("expired");
        fixture.user(1, 1000, Optional.of(fixture.clock.instant().plus(Duration.ofHours(expires ? 1 : 99))));
        fixture.clock.advance(Duration.ofHours(1));
        if (state.equals("limited")) {
            fixture.counted(1, 400, 600, 1000);
        }
        if (state.equals("disabled")) {
            fixture.change(1, SubscriptionServiceTest::disabled);
        }
        if (state.equals("lost")) {
            fixture.node("w1", NodeStatus.State.LOST).node("w2", NodeStatus.State.LOST);
        }

        assertThat(names(fixture.links(1))).containsExactly(notice);
        assertThat(fixture.links(1).getFirst()).doesNotContain(SubscriptionFixture.credential(1), berlin(1));
        for (String format : List.of("sing-box", "sing-box-tun", "xray", "mihomo", "html")) {
            assertThat(SubscriptionFixture.text(fixture.get(1, format)))
                    .as(format)
                    .contains(notice)
                    .doesNotContain(SubscriptionFixture.credential(1), berlin(1));
        }
    }

    private static UserSpec disabled(UserSpec spec) {
        return new UserSpec(
                spec.number(),
                new UserSettings(
                        false,
                        spec.settings().dataLimitBytes(),
                        spec.settings().expiresAt(),
                        spec.settings().routes(),
                        spec.settings().note()),
                spec.usedOffsetBytes(),
                spec.credential(),
                spec.subscription(),
                spec.subscriptionHash());
    }

    @Test
    void headersReportUsageExpiryAndProfile() {
        twoRoutes().user(1, 10_000, Optional.of(fixture.clock.instant().plusSeconds(60)));
        fixture.counted(1, 100, 300, 800);

        Map<String, String> headers = fixture.get(1).headers();

        assertThat(headers)
                .containsEntry("Subscription-Userinfo", "upload=200; download=600; total=10000; expire=1893456060")
                .containsEntry("Profile-Title", "base64:VmlsbGFnZSBWUE4=")
                .containsEntry("Profile-Update-Interval", "1")
                .containsEntry("Support-Url", "https://example.com/?a=%C3%BC")
                .containsEntry("Profile-Web-Page-Url", "https://m1.example:8443/sub/" + SubscriptionFixture.token(1))
                .containsEntry(
                        "Content-Disposition", "attachment; filename=\"user-1.txt\"; filename*=UTF-8''user-1.txt")
                .containsEntry("Cache-Control", "no-store");
    }

    @Test
    void theUserinfoHeaderHasAllFourKeysWithoutLimits() {
        twoRoutes().user(1);

        assertThat(fixture.get(1).headers())
                .containsEntry("Subscription-Userinfo", "upload=0; download=0; total=0; expire=0");
    }

    @Test
    void headersAreAlwaysAscii() {
        fixture.seed.delete(CoreKinds.CLUSTER, "village");

        twoRoutes().user(1);

        for (String format : List.of("links", "html")) {
            assertThat(fixture.get(1, format).headers().values())
                    .allMatch(value -> value.chars().allMatch(c -> c >= ' ' && c < 0x7f));
        }
    }

    @Test
    void theDefaultIsBase64OfAllLinks() {
        twoRoutes().user(1);

        byte[] plain = Base64.getDecoder().decode(fixture.get(1).body());

        assertThat(new String(plain, StandardCharsets.UTF_8).lines().toList()).isEqualTo(fixture.links(1));
    }

    static Stream<String> hostile() {
        Random random = new Random(1);
        return Stream.concat(
                Stream.of(
                        "",
                        " ",
                        "../../r/user/user-1",
                        "T".repeat(100_000),
                        SubscriptionFixture.token(1).toLowerCase(java.util.Locale.ROOT),
                        SubscriptionFixture.token(1) + "0",
                        SubscriptionFixture.token(1).substring(1),
                        SubscriptionFixture.token(1).replace('T', 'Τ'),
                        SubscriptionFixture.token(1).substring(0, 23) + "\u0000",
                        SubscriptionFixture.token(9)),
                Stream.generate(() -> garbage(random)).limit(200));
    }

    private static String garbage(Random random) {
        return random.ints(random.nextInt(40), 0, 0x3000)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    @Test
    void anInvalidTokenGetsAPlain404() {
        twoRoutes().user(1);
        hostile().forEach(token -> {
            SubscriptionResponse response = fixture.subscriptions.answer(new SubscriptionRequest(
                    token, Optional.of("nonsense"), Optional.of("text/html"), Optional.empty()));
            assertThat(response.status()).isEqualTo(404);
            assertThat(SubscriptionFixture.text(response)).isEmpty();
            assertThat(response.headers()).isEmpty();
        });
    }

    @Test
    void aRevokedTokenIsRefusedEvenIfItsRowRemains() {
        twoRoutes().user(1);
        fixture.change(1, spec -> withHash(spec, "0".repeat(64)));

        assertThat(fixture.get(1).status()).isEqualTo(404);
    }

    @Test
    void theTokenOfADeletedUserIsRefused() {
        twoRoutes().user(1);
        fixture.seed.commit(new TransactionBuilder(fixture.store.view()).delete(fixture.found(1)));

        assertThat(fixture.get(1).status()).isEqualTo(404);
    }

    private static UserSpec withHash(UserSpec spec, String hash) {
        return new UserSpec(
                spec.number(),
                new UserSettings(
                        spec.settings().enabled(),
                        spec.settings().dataLimitBytes(),
                        spec.settings().expiresAt(),
                        spec.settings().routes(),
                        spec.settings().note()),
                spec.usedOffsetBytes(),
                spec.credential(),
                spec.subscription(),
                hash);
    }

    @Test
    void anUnknownFormatIsRefusedWithTheValidOnes() {
        twoRoutes().user(1);

        SubscriptionResponse response = fixture.get(1, "<script>");

        assertThat(response.status()).isEqualTo(400);
        assertThat(SubscriptionFixture.text(response))
                .isEqualTo(
                        "The format must be one of base64, links, sing-box, sing-box-tun, xray," + " mihomo, html.\n");
    }

    @ParameterizedTest
    @MethodSource("agents")
    void malformedRequestHeadersGetTheDefaultFormat(String agent) {
        twoRoutes().user(1);

        SubscriptionResponse response = fixture.subscriptions.answer(new SubscriptionRequest(
                SubscriptionFixture.token(1),
                Optional.empty(),
                Optional.of("*/*\u0000" + agent.replace("text/html", "")),
                Optional.of(agent)));

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.body()).isEqualTo(fixture.get(1).body());
    }

    static Stream<String> agents() {
        return Stream.of("", "\u0000", "a".repeat(1 << 20), "clas".repeat(1 << 16), "((((((*", "🙂");
    }

    @Test
    void administratorsGetTheLinksOfAnyUser() {
        twoRoutes().user(1, 1, Optional.empty());
        fixture.counted(1, 1, 1, 2);

        UserLinks links = fixture.subscriptions.links(fixture.found(1));

        assertThat(links.subscriptionUrl()).isEqualTo("https://m1.example:8443/sub/" + SubscriptionFixture.token(1));
        assertThat(links.links())
                .extracting(UserLinks.Link::route, UserLinks.Link::name)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("a", "🇩🇪 Berlin"),
                        org.assertj.core.groups.Tuple.tuple("b", "🇫🇮 Oulu"));
        assertThat(links.links().getFirst().link()).contains(berlin(1));
    }

    @Test
    void toStringHidesTheTokenAndTheCredential() {
        twoRoutes().user(1);
        UserLinks links = fixture.subscriptions.links(fixture.found(1));

        assertThat(links + " " + links.links())
                .doesNotContain(SubscriptionFixture.token(1))
                .doesNotContain(SubscriptionFixture.credential(1), berlin(1));
    }
}
