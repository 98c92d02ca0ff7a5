package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.runtime.store.memory.MemoryCluster;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** A master whose copy is empty or behind never denies what exists. */
@Timeout(120)
final class OutdatedCopyTest {
    private static final String USERS = "/v1/clusters/self/users";
    private static final String LOGIN = "{\"name\":\"bea\",\"password\":\"%s\"}";

    private final MemoryCluster cluster = MemoryCluster.of("m1", "m2", "m3");
    private final ApiFixture first = master("m1");
    private final ApiFixture second = master("m2");

    private ApiFixture master(String name) {
        return new ApiFixture(cluster.store(name), name, _ -> ActiveMasterForwarder.NONE);
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    private static TestApiClient withNewToken(TestApiClient issuer, TestApiClient client) {
        JsonNode token = issuer.root()
                .post("/v1/tokens", "{\"name\":\"ci\",\"role\":\"admin\"}")
                .json();
        return client.with("Authorization", "Bearer " + token.path("token").asString());
    }

    private static void awaitReady(TestApiClient master) {
        Awaitility.await().until(() -> master.get("/readyz").status() == 200);
    }

    @Test
    void aMasterWithoutACopyAnswers503UntilItHasOne() {
        cluster.cut("m2");
        cluster.elect("m1");
        TestApiClient active = first.found().start();
        TestApiClient joining = second.start();
        TestApiClient ci = withNewToken(active, joining);
        for (String path : List.of(USERS, USERS + "?watch=true", "/v1/clusters", "/v1/status", "/readyz")) {
            assertThat(ci.get(path).status()).as(path).isEqualTo(503);
            assertThat(joining.root().get(path).status()).as(path).isEqualTo(503);
        }
        assertThat(joining.get("/healthz").status()).isEqualTo(200);
        assertThat(joining.get("/").text()).as("the console may be restricted").isEmpty();

        cluster.heal("m2");
        awaitReady(joining);
        assertThat(ci.get(USERS).status()).isEqualTo(200);
    }

    @Test
    void aMasterIsReadyAsSoonAsItHasCaughtUp() {
        cluster.elect("m1");
        TestApiClient active = first.found().start();
        TestApiClient standby = second.start();
        cluster.cut("m2");
        active.root().post(USERS, "{\"name\":\"ann\"}");
        assertThat(standby.get("/readyz").status()).isEqualTo(503);

        cluster.heal("m2");
        Awaitility.await()
                .until(() ->
                        second.store.view().revision() == first.store.view().revision());
        assertThat(standby.get("/readyz").status()).isEqualTo(200);
    }

    @Test
    void aMasterThatIsCutOffDeniesNothingThatItMayHaveMissed() {
        cluster.elect("m1");
        TestApiClient behind = first.found().start();
        TestApiClient active = second.start();
        cluster.cut("m1");
        cluster.elect("m2");
        TestApiClient ci = withNewToken(active, behind);
        active.root().post(USERS, "{\"name\":\"ann\"}");
        String url = active.root()
                .get(USERS + "/ann/link")
                .json()
                .path("subscriptionUrl")
                .asString();
        String subscription = url.substring(url.indexOf("/sub/"));
        String password = active.root()
                .post("/v1/admins", "{\"name\":\"bea\",\"role\":\"admin\"}")
                .json()
                .path("password")
                .asString();
        var login = active.post("/v1/session", LOGIN.formatted(password));
        TestApiClient bea = behind.with("Cookie", login.header("Set-Cookie").replaceFirst(";.*", ""))
                .with("Covey-Csrf", login.json().path("csrf").asString());

        assertThat(List.of(
                        ci.get(USERS),
                        bea.get("/v1/session"),
                        behind.root().get(USERS + "/ann"),
                        behind.get(subscription),
                        behind.post("/v1/session", LOGIN.formatted(password)),
                        behind.root().delete(USERS + "/ann")))
                .extracting(TestApiClient.Answer::status)
                .containsOnly(503);
        assertThat(behind.root().get(USERS).header("Covey-Stale-Seconds")).isNotEmpty();

        cluster.heal("m1");
        awaitReady(behind);
        assertThat(List.of(ci.get(USERS + "/ann"), bea.get("/v1/session"), behind.get(subscription)))
                .extracting(TestApiClient.Answer::status)
                .containsOnly(200);
        assertThat(ci.get(USERS + "/nobody").status()).isEqualTo(404);
        assertThat(behind.with("Authorization", "Bearer wrong").get(USERS).status())
                .isEqualTo(401);
    }

    @Test
    void aMasterThatIsCutOffDeniesNoConfigurationFile() {
        cluster.elect("m1");
        TestApiClient active = first.found().start().root();
        TestApiClient behind = second.start().root();
        cluster.cut("m2");
        String files = "/v1/clusters/self/config-files";
        active.post(files + ":write", "{\"action\":\"put\",\"path\":\"a\",\"content\":\"\"}");
        List<String> reads = List.of("?path=a", "/content?path=a", "/content?path=a&version=1", "/history?path=a");

        assertThat(reads).map(read -> behind.get(files + read).status()).containsOnly(503);

        cluster.heal("m2");
        awaitReady(behind);
        assertThat(reads).map(read -> behind.get(files + read).status()).containsOnly(200);
        assertThat(behind.get(files + "/history?path=b").status()).isEqualTo(404);
    }
}
