package dev.covey.master.vpn.subscription.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.subscription.SubscriptionFixture;
import dev.covey.master.vpn.subscription.SubscriptionRequest;
import dev.covey.model.cluster.BrandingSettings;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.LogoImages;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

final class RelayedBrandingTest {
    private static final String LOGO = LogoImages.dataUrl("logo", Json.utf8("<svg/>"));

    private final SubscriptionFixture fixture = new SubscriptionFixture();
    private final List<String> replies = new ArrayList<>();
    private final Path directory;

    RelayedBrandingTest(@TempDir Path directory) {
        this.directory = directory;
        fixture.seed.route("west");
        fixture.worker("w1").inbound("i1", "Berlin", "w1", "west").user(1);
        fixture.user(2, 1500, Optional.empty()).counted(2, 0, 2000, 2000);
        configure(new BrandingSettings("fa", LOGO, "News", List.of("a: b")));
    }

    private void configure(BrandingSettings settings) {
        fixture.seed.change(CoreKinds.CLUSTER, "village", spec -> ((OwnClusterSpec) spec).withBranding(settings));
    }

    private ObjectNode lookup(byte[] request) {
        ObjectNode reply = Json.tree(new RelayResponder(fixture.subscriptions)
                .lookup(fixture.store.view(), Json.read(request, RelayProtocol.LookupRequest.class)));
        replies.add(reply.toString());
        return reply;
    }

    private SubscriptionRelay boot(MasterChannel masters) {
        return new SubscriptionRelay(
                masters, new ProfileCache(directory, 4, fixture.clock, IdGenerator.secure()::secret));
    }

    private static SubscriptionRequest request(int user, String format, String language) {
        Optional<String> none = Optional.empty();
        return new SubscriptionRequest(
                SubscriptionFixture.token(user),
                Optional.of(format),
                none,
                none,
                none,
                Optional.empty(),
                Optional.empty(),
                none,
                Optional.of(language),
                "/sub");
    }

    private void assertSameAsMaster(SubscriptionRelay relay, SubscriptionRequest request) {
        assertThat(relay.answer(request)).usingRecursiveComparison().isEqualTo(fixture.subscriptions.answer(request));
    }

    @Test
    void aSavedCopyServesEveryLanguageWithTheLatestSettings() {
        SubscriptionRelay online = boot((_, json) -> Optional.of(Json.bytes(lookup(json))));
        assertSameAsMaster(online, request(1, "links", "en"));
        assertSameAsMaster(online, request(2, "xray", "ru"));
        assertThat(replies).filteredOn(reply -> reply.contains(LOGO)).hasSize(1);

        SubscriptionRelay offline = boot((_, _) -> Optional.empty());
        assertSameAsMaster(offline, request(1, "links", ""));
        assertSameAsMaster(offline, request(1, "html", "zh"));
        assertThat(SubscriptionFixture.text(offline.answer(request(1, "html", ""))))
                .contains(LOGO, "News", "dir=\"rtl\"");

        configure(BrandingSettings.NONE);
        assertSameAsMaster(online, request(1, "links", ""));
        assertSameAsMaster(boot((_, _) -> Optional.empty()), request(1, "html", ""));
    }

    @Test
    void theNoticeOfAnEarlierMasterIsTranslated() {
        SubscriptionRelay relay = boot((_, json) -> {
            ObjectNode reply = lookup(json);
            reply.remove("logo");
            reply.withObjectProperty("profile").remove("branding");
            return Optional.of(Json.bytes(reply));
        });

        assertThat(SubscriptionFixture.text(relay.answer(request(2, "xray", "ru"))))
                .contains("Трафик исчерпан: 1,5 кБ");
    }

    @Test
    void anEarlierWorkerGetsAnEnglishNoticeAndNoLogo() {
        ObjectNode reply = lookup(Json.bytes(Map.of("token", SubscriptionFixture.token(2))));

        assertThat(reply.at("/profile/notices/0/name").asString()).isEqualTo("Data used up: 1.5 kB");
        assertThat(reply.toString()).doesNotContain(LOGO);
    }
}
