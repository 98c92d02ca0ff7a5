package dev.covey.master.vpn.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.net.URI;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change that ends an address at which users fetch their subscriptions needs a confirmation. */
final class EndedAddressesTest {

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient stranger = fixture.start();
    private final TestApiClient root = stranger.root();
    private final ResourceSeeder seed = new ResourceSeeder(fixture.store);
    private String anna = "";

    @BeforeEach
    void createUserAndWorker() {
        anna = root.send("POST users {'name': 'anna'}").json().path("id").asString();
        seed.node("old", NodeRole.WORKER);
        root.send("PATCH nodes/old {'publicAddress': '198.51.100.7'}");
        String urls = "['https://a.example/feed', 'https://b.example:8443/sub']";
        assertThat(root.send("PATCH /v1/clusters/self {'subscriptionUrls': %s, 'subscriptionPort': 443}"
                                .formatted(urls))
                        .status())
                .isEqualTo(200);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private void fetchedAt(String url, String node) {
        String id =
                new Resources(fixture.store.view()).find(CoreKinds.NODE, node).id();
        seed.commit(new TransactionBuilder(fixture.store.view())
                .put(LastFetch.row(anna), new LastFetch(new FetchAddress(url, false, id), fixture.time.instant())));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            198.51.100.7:8443/sub | old | DELETE nodes/old                                  | Keep 'old' at this
            198.51.100.7:8443/sub | old | PATCH nodes/old {'publicAddress': '198.51.100.8'} | a name that moves
            198.51.100.7:8443/sub | old | PATCH nodes/old {'publicAddress': 'c.example'}    |
            198.51.100.7:8443/sub | old | PATCH nodes/old {'zone': 'b'}                     |
            b.example:8443/sub    | old | DELETE nodes/old                                  | Point it at a master
            b.example:8443/sub    | m1  | DELETE nodes/old                                  |
            a.example/feed        | m1  | PATCH SELF {'subscriptionPort': 444}              | subscription port
            a.example/feed        | m1  | PATCH SELF {'subscriptionUrls': ['https://c/c']}  | Keep the old URL
            b.example:8443/sub    | m1  | PATCH SELF {'subscriptionUrls': ['https://c/c']}  |
            """)
    void aChangeSaysWhoDependsOnTheAddressThatItEnds(
            String address, String node, String change, @Nullable String advice) {
        String url = "https://" + address;
        String request = change.replace("SELF", "/v1/clusters/self");
        fetchedAt(url, node);

        var answer = root.send(request);

        if (advice == null) {
            assertThat(answer.status()).as(answer.text()).isBetween(200, 204);
        } else {
            assertThat(answer.code()).as(answer.text()).isEqualTo("destroys_data");
            assertThat(answer.text()).contains("1 user has the subscription at " + url, advice);
            assertThat(root.send(request.replaceFirst("^\\S+ \\S+", "$0?destroyData=true"))
                            .status())
                    .isBetween(200, 204);
        }
    }

    @Test
    void aUserWhoHasMovedOnIsCountedForAnotherWeek() {
        fetchedAt("https://198.51.100.7:8443/sub", "old");
        assertThat(root.send("DELETE nodes/old?plan=true").json().path("destroys"))
                .hasSize(1);
        assertThat(root.send("GET subscription-addresses").json().at("/items/0").toString())
                .contains("198.51.100.7", "old", "\"users\":1");
        String link = URI.create(root.send("GET users/anna/link")
                        .json()
                        .path("subscriptionUrl")
                        .asString())
                .getPath();
        fixture.time.advance(Duration.ofMinutes(1));

        assertThat(stranger.get(link).status()).isEqualTo(200);

        Awaitility.await()
                .until(() -> root.send("GET users/anna")
                        .json()
                        .path("fetchedFrom")
                        .asString()
                        .endsWith("/feed"));
        assertThat(root.send("DELETE nodes/old").code())
                .as("another device may still be there")
                .isEqualTo("destroys_data");
        fixture.time.advance(Duration.ofDays(7));
        root.send("PATCH users/anna {'note': 'a week later'}");
        assertThat(root.send("DELETE nodes/old").status()).isEqualTo(204);
        root.send("DELETE users/anna");
        assertThat(fixture.store.view().list(LastFetch.PREFIX)).isEmpty();
    }

    @Test
    void aUserWhoWasGivenAUrlCountsBeforeTheirFirstRequest() {
        root.send("GET users/anna/link");
        Awaitility.await()
                .until(() -> root.send("GET subscription-addresses")
                                .json()
                                .at("/items/0/waitingUsers")
                                .asInt(0)
                        == 1);

        assertThat(root.send("PATCH /v1/clusters/self {'subscriptionUrls': ['https://c/c']}")
                        .text())
                .contains("https://a.example/feed, and 1 never fetched it");
        assertThat(root.send("GET users/anna").json().has("lastFetch")).isFalse();
    }

    @Test
    void aUserShowsTheirAppAndWhyItGotNoServers() {
        root.send("PATCH users/anna {'deviceLimit': 1}");
        String link = URI.create(root.send("GET users/anna/link")
                        .json()
                        .path("subscriptionUrl")
                        .asString())
                .getPath();
        TestApiClient app = stranger.with("User-Agent", "Happ/3.1");

        app.with("X-HWID", "phone").get(link);
        app.with("X-HWID", "laptop").get(link);
        awaitRefusals("deviceLimit");
        app.get(link);
        awaitRefusals("noDeviceId", "deviceLimit");
        root.send("PATCH users/anna {'expiresAt': '2001-01-01T00:00:00Z'}");
        app.get(link);
        awaitRefusals("expired", "noDeviceId", "deviceLimit");

        assertThat(root.send("GET users/anna").json().at("/lastFetch/app").asString())
                .isEqualTo("Happ/3.1");
    }

    private void awaitRefusals(String... reasons) {
        Awaitility.await()
                .untilAsserted(() -> assertThat(root.send("GET users/anna")
                                .json()
                                .path("refusals")
                                .findValuesAsString("reason"))
                        .containsExactly(reasons));
    }

    @Test
    void aUrlWithAnIpAddressComesWithAWarning() {
        assertThat(root.send("GET users/anna/link").json().has("addressWarning"))
                .isFalse();

        root.send("PATCH /v1/clusters/self {'subscriptionUrls': ['https://198.51.100.7/feed']}");

        assertThat(root.send("GET users/anna/link")
                        .json()
                        .path("addressWarning")
                        .asString())
                .contains("Give the cluster a name");
    }
}
