package dev.covey.master.vpn.devices;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.runtime.store.StoreRow;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class DevicesApiTest {
    private static final String USERS = "/v1/clusters/self/users";
    private static final String ANNA = USERS + "/anna";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient stranger = fixture.start();
    private final TestApiClient root = stranger.root();

    @BeforeEach
    void createUser() {
        assertThat(root.post(USERS, "{\"name\":\"anna\",\"deviceLimit\":2}").status())
                .isEqualTo(201);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private String link() {
        return URI.create(
                        root.get(ANNA + "/link").json().path("subscriptionUrl").asString())
                .getPath();
    }

    private boolean isServed(String device) {
        var answer = stranger.with("X-HWID", device)
                .with("X-Device-Model", "Pixel\t" + "9".repeat(500))
                .get(link() + "?format=links");
        assertThat(answer.status()).isEqualTo(200);
        return !answer.text().contains("Device%20limit");
    }

    private JsonNode devices() {
        return root.get(ANNA + "/devices").json().path("items");
    }

    /** The store's own revision also counts what controllers write meanwhile. */
    private List<Long> deviceRevisions() {
        return fixture.store.view().list("d/").stream()
                .map(StoreRow::modRevision)
                .toList();
    }

    @Test
    void devicesThatComeAtOnceTakeOnlyThePlacesThatThereAre() {
        assertThat(IntStream.range(0, 10)
                        .boxed()
                        .gather(Gatherers.mapConcurrent(10, i -> isServed("device-" + i)))
                        .filter(served -> served))
                .hasSize(2);
        assertThat(devices().toString()).contains("Pixel?999").doesNotContain("device-", "9".repeat(48));
        assertThat(stranger.get(link()).header("X-Hwid-Not-Supported")).isEqualTo("true");

        root.post(ANNA + ":revoke", "{}");
        assertThat(isServed("new")).isTrue();
        root.delete(ANNA);
        assertThat(fixture.store.view().list("d/")).isEmpty();
    }

    @Test
    void aLowerLimitKeepsTheOldestDeviceAndForgettingMakesRoom() {
        assertThat(Stream.of("a", "b", "c").map(this::isServed)).containsExactly(true, true, false);
        root.patch(ANNA, "{\"deviceLimit\":1}");
        assertThat(Stream.of("b", "a").map(this::isServed)).containsExactly(false, true);

        String forget = ANNA + "/devices/" + devices().at("/0/id").asString() + ":forget";
        assertThat(root.post(forget + "?plan=true", "{}").status()).isEqualTo(200);
        assertThat(root.post(forget, "{}").status()).isEqualTo(204);
        assertThat(root.post(forget, "{}").code()).isEqualTo("unknown_device");
        assertThat(Stream.of("a", "b").map(this::isServed)).containsExactly(false, true);

        root.post(ANNA + ":forget-devices", "{}");
        root.patch(ANNA, "{\"deviceLimit\":null}");
        assertThat(isServed("c")).isTrue();
        assertThat(devices()).isEmpty();
    }

    @Test
    void aKnownDeviceCausesOneWriteADay() {
        assertThat(isServed("a")).isTrue();
        List<Long> written = deviceRevisions();
        assertThat(written).isNotEmpty();
        fixture.time.advance(Duration.ofHours(23));
        assertThat(isServed("a")).isTrue();
        assertThat(devices().at("/0/lastSeenAt")).isEqualTo(devices().at("/0/firstSeenAt"));
        assertThat(deviceRevisions()).isEqualTo(written);

        fixture.time.advance(Duration.ofHours(2));
        assertThat(isServed("a")).isTrue();
        Awaitility.await()
                .until(() -> !devices().at("/0/lastSeenAt").equals(devices().at("/0/firstSeenAt")));
    }

    @Test
    void badQueriesAndStrangersAreRefused() {
        assertThat(root.get(ANNA + "/traffic?days=366").json().path("days")).hasSize(366);
        assertThat(List.of("0", "367", "x", "99999999999"))
                .allMatch(
                        days -> root.get(ANNA + "/traffic?days=" + days).text().contains("from 1 to 366"));
        assertThat(root.get(ANNA + "/traffic?node=none").status()).isEqualTo(404);
        assertThat(stranger.post("/v1/subscription-relay/device", "{}").status())
                .isEqualTo(401);
    }
}
