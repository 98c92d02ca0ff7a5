package dev.covey.master.vpn.subscription.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.devices.DeviceInfo;
import dev.covey.master.vpn.devices.UserDevices;
import dev.covey.master.vpn.subscription.SubscriptionFixture;
import dev.covey.master.vpn.subscription.SubscriptionRequest;
import dev.covey.master.vpn.subscription.SubscriptionResponse;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.CheckRequest;
import dev.covey.master.vpn.subscription.relay.RelayProtocol.LookupRequest;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.ExposureSettings;
import dev.covey.model.cluster.StableAddress;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.model.net.VirtualIp;
import dev.covey.model.vpn.RouteSpec;
import dev.covey.model.vpn.SplitListSpec;
import dev.covey.model.vpn.SplitMode;
import dev.covey.model.vpn.UserSettings;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SubscriptionRelayTest {

    private final SubscriptionFixture fixture = new SubscriptionFixture();
    private final List<CheckRequest> checks = new ArrayList<>();
    private final Path directory;
    private SubscriptionRelay relay;
    private boolean masterUp = true;

    SubscriptionRelayTest(@TempDir Path directory) {
        this.directory = directory;
        fixture.seed.route("west");
        fixture.worker("w1")
                .inbound("i1", "Berlin", "w1", "west")
                .user(1)
                .user(2)
                .user(3)
                .user(4);
        relay = boot();
    }

    private SubscriptionRelay boot() {
        return new SubscriptionRelay(
                this::post, new ProfileCache(directory, 4, fixture.clock, IdGenerator.secure()::secret));
    }

    private Optional<byte[]> post(String path, byte[] json) {
        if (!masterUp) {
            return Optional.empty();
        }
        RelayResponder master = new RelayResponder(fixture.subscriptions);
        StoreView view = fixture.store.view();
        if (path.equals(RelayProtocol.LOOKUP)) {
            return Optional.of(Json.bytes(master.lookup(view, Json.read(json, LookupRequest.class))));
        }
        if (path.equals(RelayProtocol.LIST)) {
            return Optional.of(Json.bytes(master.list(Json.read(json, RelayProtocol.ListRequest.class))));
        }
        checks.add(Json.read(json, CheckRequest.class));
        return Optional.of(Json.bytes(master.check(new Resources(view), checks.getLast())));
    }

    private SubscriptionResponse get(int user, Optional<String> format) {
        return relay.answer(
                new SubscriptionRequest(SubscriptionFixture.token(user), format, Optional.empty(), Optional.empty()));
    }

    private List<Integer> statuses(Integer... users) {
        return Stream.of(users)
                .map(user -> get(user, Optional.empty()).status())
                .toList();
    }

    private Path file(int user) {
        return directory.resolve(BearerTokens.hash(SubscriptionFixture.token(user)));
    }

    private void assertSameAsMaster(String format) {
        assertThat(get(1, Optional.of(format))).usingRecursiveComparison().isEqualTo(fixture.get(1, format));
    }

    @Test
    void oneRequestIsEnoughToServeEveryFormatAfterARebootWithoutMasters() {
        assertSameAsMaster("links");
        assertThat(statuses(99)).containsExactly(404);
        masterUp = false;
        relay = boot();

        List.of("base64", "sing-box", "xray", "mihomo", "html", "unknown").forEach(this::assertSameAsMaster);
        assertThat(statuses(2, 99)).containsExactly(503, 503);
        assertThat(file(1)).content().doesNotContain(SubscriptionFixture.token(1), SubscriptionFixture.credential(1));
    }

    @Test
    void splitListsAreRelayedAndKeptForTheAppsAndRoutesThatCanUseThem() {
        fixture.seed.create("home", new SplitListSpec(List.of("bank.example"), List.of(), List.of(), List.of(), 60));
        fixture.seed.create("east", new RouteSpec(RouteSpec.Algorithm.ROUND_ROBIN, SplitMode.EXCEPT, "home"));
        fixture.inbound("i2", "Riga", "w1", "east");
        assertSameAsMaster("xray");
        masterUp = false;
        relay = boot();

        assertThat(asApp("Happ/3.1", Optional.empty())).contains("domain:bank.example");
        assertThat(asApp("mihomo", Optional.empty()))
                .as("the routes disagree")
                .contains("Berlin")
                .doesNotContain("bank.example");
        assertThat(asApp("mihomo", Optional.of("east")))
                .contains("+.bank.example")
                .doesNotContain("Berlin");
        assertThat(asApp("mihomo", Optional.of("north"))).contains("not available");
    }

    private String asApp(String agent, Optional<String> route) {
        return SubscriptionFixture.text(relay.answer(new SubscriptionRequest(
                SubscriptionFixture.token(1),
                Optional.empty(),
                Optional.empty(),
                Optional.of(agent),
                Optional.empty(),
                Optional.empty(),
                route)));
    }

    @Test
    void copiesOfRevokedDeletedAndDisabledUsersAreDroppedWithoutARequest() {
        assertThat(statuses(1, 2, 3, 4)).containsOnly(200);
        fixture.change(1, user -> user.withSecrets(user.credential(), user.subscription(), "other"));
        fixture.seed.commit(new TransactionBuilder(fixture.store.view()).delete(fixture.found(2)));
        fixture.change(
                3,
                user -> user.withSettings(
                        Json.read(Json.tree(user.settings()).put("enabled", false), UserSettings.class)));

        relay.dropInvalidCopies();
        masterUp = false;
        relay = boot();

        assertThat(statuses(1, 2, 3, 4)).containsExactly(503, 503, 503, 200);
    }

    @Test
    void hashesAreSentOnceAfterARebootAndThenOnlyAfterChanges() {
        assertThat(statuses(1)).containsOnly(200);
        relay = boot();
        relay.dropInvalidCopies();
        fixture.counted(1, 1, 1, 2);
        relay.dropInvalidCopies();

        assertThat(checks).map(check -> check.hashes().size()).containsExactly(0, 1, 0);
    }

    @Test
    void aNoticeIsRelayedAndDeletesTheCopy() {
        assertSameAsMaster("links");
        fixture.node("w1", NodeStatus.State.LOST);

        assertSameAsMaster("links");
        assertThat(file(1)).doesNotExist();
    }

    @Test
    void evictedDamagedExpiredAndOldCopiesAreNotServed() throws IOException {
        fixture.user(5, 0, Optional.of(fixture.clock.instant().plusSeconds(60)));
        assertThat(statuses(1, 2, 3, 4, 5)).containsOnly(200);
        masterUp = false;
        Files.writeString(file(2), Files.readString(file(3)));
        fixture.clock.advance(Duration.ofDays(1));

        assertThat(statuses(1, 2, 3, 5)).containsExactly(503, 503, 200, 503);
        fixture.clock.advance(Duration.ofDays(7));
        assertThat(statuses(3)).containsExactly(503);
    }

    @Test
    void linksAndRedirectHeadersUseOnlyANamedStableAddress() {
        assertThat(get(1, Optional.empty()).headers()).doesNotContainKey("New-Url");
        StableAddress virtualIp = StableAddress.NONE.withVirtualIp(Optional.of(new VirtualIp("192.0.2.9", "eth0")));
        fixture.seed.change(CoreKinds.OWN_CLUSTER, "village", cluster -> cluster.with(virtualIp));
        assertThat(link()).as("the certificate is for the name").startsWith("https://m1.example:8443/");
        setPublicAddress("m1", "192.0.2.1");
        assertThat(link()).startsWith("https://192.0.2.9:8443/sub/");

        StableAddress named = virtualIp.withBalancer(Optional.of(new HostPort("vpn.example", 443)));
        fixture.seed.change(CoreKinds.OWN_CLUSTER, "village", cluster -> cluster.with(named));
        assertThat(link()).startsWith("https://vpn.example/sub/");
        assertThat(get(1, Optional.empty()).headers())
                .containsEntry("New-Url", link())
                .containsEntry("Moved-Permanently-To", link());
    }

    @Test
    void withoutPublishedUrlsAUserLearnsOnlyTheAddressThatTheyUsed() {
        String path = "/sub/" + SubscriptionFixture.token(1);

        assertThat(headersAt("cdn.example"))
                .containsEntry("Profile-Web-Page-Url", "https://cdn.example" + path)
                .doesNotContainKeys("Fallback-Url", "New-Url");
        assertThat(headersAt("[2001:db8::1]:8443"))
                .containsEntry("Profile-Web-Page-Url", "https://[2001:db8::1]:8443" + path);
        assertThat(SubscriptionFixture.text(at("cdn.example", Optional.of("html"))))
                .contains("cdn.example" + path)
                .doesNotContain("m1.example", ":8443/sub");
    }

    @Test
    void onlyPublishedUrlsAreHandedOut() {
        var published = new ExposureSettings(
                List.of("https://cdn.example/a/b/", "https://[2001:db8::1]:2053"), 0, List.of(), List.of());
        fixture.seed.change(CoreKinds.OWN_CLUSTER, "village", cluster -> cluster.withExposure(published));
        String first = "https://cdn.example/a/b/" + SubscriptionFixture.token(1);
        String second = "https://[2001:db8::1]:2053/" + SubscriptionFixture.token(1);

        assertThat(link()).isEqualTo(first);
        assertThat(headersAt("cdn.example:443")).containsEntry("Fallback-Url", second);
        assertThat(headersAt("w1.example:8443"))
                .containsEntry("Fallback-Url", first)
                .containsEntry("Profile-Web-Page-Url", first)
                .containsEntry("New-Url", first);
        assertThat(SubscriptionFixture.text(at("cdn.example", Optional.of("html"))))
                .contains(first, second)
                .doesNotContain("m1.example", ":8443/sub");
    }

    @Test
    void withoutMastersOnlyKnownDevicesGetTheCopyAndThePageHasNoDirectLinks() {
        assertThat(statuses(1)).containsOnly(200);
        fixture.change(
                1,
                user -> user.withSettings(
                        Json.read(Json.tree(user.settings()).put("deviceLimit", 1), UserSettings.class)));
        TransactionBuilder builder = new TransactionBuilder(fixture.store.view());
        UserDevices.addAll(
                builder,
                fixture.store.view(),
                fixture.found(1).id(),
                List.of(DeviceInfo.ofHardwareId("phone", "", "")),
                fixture.clock.instant());
        fixture.seed.commit(builder);
        assertThat(SubscriptionFixture.text(onDevice("tablet")))
                .contains("limit")
                .doesNotContain("Berlin");

        masterUp = false;
        relay = boot();

        assertThat(SubscriptionFixture.text(onDevice("phone"))).contains("Berlin");
        assertThat(onDevice("tablet").status()).isEqualTo(503);
        assertThat(statuses(1)).containsOnly(503);
        assertThat(SubscriptionFixture.text(get(1, Optional.of("html"))))
                .contains("1 of 1")
                .doesNotContain("vless:");
    }

    private SubscriptionResponse onDevice(String id) {
        Optional<String> none = Optional.empty();
        return relay.answer(new SubscriptionRequest(
                SubscriptionFixture.token(1),
                Optional.of("links"),
                none,
                none,
                none,
                Optional.of(DeviceInfo.ofHardwareId(id, "", "")),
                Optional.empty()));
    }

    private Map<String, String> headersAt(String host) {
        return at(host, Optional.empty()).headers();
    }

    private SubscriptionResponse at(String host, Optional<String> format) {
        Optional<String> none = Optional.empty();
        return relay.answer(new SubscriptionRequest(
                SubscriptionFixture.token(1),
                format,
                none,
                none,
                Optional.of(host),
                Optional.empty(),
                Optional.empty()));
    }

    private String link() {
        return fixture.subscriptions.links(fixture.found(1)).subscriptionUrl();
    }

    private void setPublicAddress(String id, String host) {
        fixture.seed.change(
                CoreKinds.NODE, id, node -> Json.read(Json.tree(node).put("publicAddress", host), NodeSpec.class));
    }
}
