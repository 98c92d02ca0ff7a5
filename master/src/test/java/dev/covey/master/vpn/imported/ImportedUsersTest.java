package dev.covey.master.vpn.imported;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.vpn.subscription.format.ShareLinks;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Imports users through the API, and fetches their imported subscription URLs from the ports that the master opens. */
@Timeout(120)
final class ImportedUsersTest {
    private static final String UUID = "4f1115f5-c51c-4d70-a5a2-49a6252abe58";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @BeforeEach
    void aPanelWithTwoRoutes() {
        post("/routes", "{'name': 'west'}");
        post("/routes", "{'name': 'east'}");
        post("/panels", "{'name': 'old', 'software': 'xui'}");
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void aRepeatAddsThePanelsNewTrafficAndKeepsWhatChangedInCovey() {
        String first = "'downBytes': 1000, 'settings': {'note': 'a', 'dataLimitBytes': 5000}, " + secret(UUID, "west");
        assertThat(load("old", "мама", first)).isEqualTo("changed");
        new ResourceSeeder(fixture.store)
                .commit(new TransactionBuilder(fixture.store.view())
                        .addAll(List.of(), List.of(new UsageCounter(0, 30, 30).put(1))));
        root.patch(SELF + "/users/" + ShareLinks.encoded("мама"), "{\"note\": \"mine\", \"name\": \"mum\"}");
        assertThat(load("old", "мама", first)).isEqualTo("unchanged");

        load("old", "мама", "'downBytes': 1200, 'settings': {'note': 'a', 'dataLimitBytes': null}");
        assertThat(user("mum", "/usedBytes", "/note", "/dataLimitBytes")).containsExactly("1230", "mine", "0");
        load("old", "мама", "'downBytes': 100");
        assertThat(user("mum", "/usedBytes")).as("after a reset in the panel").containsExactly("130");
        post("/users/mum:reset", "");
        load("old", "мама", "'downBytes': 105");
        assertThat(user("mum", "/usedBytes")).as("after a reset in Covey").containsExactly("5");
    }

    @Test
    void whatWouldBreakTheCoreOrMixUpUsersIsRefused() {
        post("/panels", "{'name': 'other', 'software': 'xui'}");
        load("old", "anna", "'link': {'token': 't'}, " + secret(UUID, "west"));
        String sameToVless = UUID.replace("4d70", "0001").toUpperCase(Locale.ROOT);

        assertThat(load("old", "Anna", secret(sameToVless, "west"))).isEqualTo("secret_taken");
        assertThat(load("old", "Anna", "'link': {'token': 't'}")).isEqualTo("link_taken");
        assertThat(load("other", "Anna", secret(UUID, "west"))).isEqualTo("route_taken");
        assertThat(load("other", "anna", "'upBytes': 0")).isEqualTo("already_exists");
        assertThat(load("old", "Anna", secret("text", "west"))).startsWith("invalid");
        assertThat(load(
                        "old",
                        "Anna",
                        "'secrets': [{'protocol': 'shadowsocks', 'method': '2022-blake3-aes-256-gcm', 'secret': '%s==', 'routes': ['west']}]"
                                .formatted("A".repeat(22))))
                .startsWith("invalid");
        assertThat(load("old", "Anna", secret(UUID, "east"))).isEqualTo("changed");
    }

    @Test
    void onlyAnAdminImports() {
        String token = root.post("/v1/tokens", "{\"name\": \"desk\", \"role\": \"support\"}")
                .json()
                .path("token")
                .asString();
        TestApiClient support = root.with("Authorization", "Bearer " + token);
        assertThat(support.post(SELF + "/users/a:import", "{\"panel\": \"old\", \"id\": \"1\"}")
                        .status())
                .isEqualTo(403);
    }

    /** The real panels have issued these links to invented users, and have accepted or refused them. */
    @Test
    void signedTokensAreVerifiedAsThePanelsDid() throws IOException {
        JsonNode panels;
        try (InputStream in = getClass().getResourceAsStream("signed-links.json")) {
            panels = Json.readTree(Objects.requireNonNull(in).readAllBytes());
        }
        TestApiClient app = takeOver(url -> panels.forEach(panel -> post(
                "/panels",
                "{'name': %s, 'software': %1$s, 'urls': ['%s/sub'], 'signingSecrets': ['x', %s]}"
                        .formatted(panel.get("software"), url, panel.get("secret")))));
        for (JsonNode panel : panels) {
            String software = panel.path("software").asString();
            for (JsonNode user : panel.path("users")) {
                String name = software + user.at("/link/name").asString();
                load(software, name, "'link': " + user.get("link"));
                assertThat(user.path("paths"))
                        .isNotEmpty()
                        .allSatisfy(path -> assertThat(app.get(path.asString() + "/info")
                                        .json()
                                        .path("username")
                                        .asString())
                                .isEqualTo(name));
            }
            assertThat(panel.path("refused"))
                    .isNotEmpty()
                    .allMatch(path -> app.get(path.asString()).status() == 404);
        }
        String link = panels.at("/0/users/0/paths/0").asString();
        assertThat(app.get(link + "/clash-meta").header("Content-Type")).startsWith("text/yaml");
        assertThat(statuses(app, link + "/", link + "/clash_meta", "/sub/a.b.c", "/v1/clusters"))
                .containsExactly(200, 404, 404, 404);
    }

    @Test
    void noImportRevivesWhatWasRevokedRetiredOrDeleted() throws IOException {
        TestApiClient app = takeOver(url ->
                root.patch(SELF + "/panels/old", "{\"urls\": [\"%s\", \"%1$s/a/json?format=xray\"]}".formatted(url)));
        List<String> names = List.of("revoke", "rotate", "retire-link", "retire-secrets", "gone");
        Function<String, String> load = name -> load(
                "old",
                name,
                "'upBytes': 1, 'downBytes': 2, 'link': {'token': '%s'}, ".formatted(name)
                        + secret(names.indexOf(name) + UUID.substring(1), "west"));
        assertThat(names).map(load).containsOnly("changed");
        assertThat(app.get("/gone").header("Subscription-Userinfo")).startsWith("upload=1; download=2;");
        assertThat(app.get("/a/json/gone").json().isArray()).isTrue();

        await().until(() ->
                root.get(SELF + "/panels/old").json().path("linksInUse").asInt() == 1);
        names.subList(0, 4).forEach(verb -> post("/users/" + verb + ":" + verb, ""));
        root.delete(SELF + "/users/gone");

        assertThat(names).map(load).containsExactly("unchanged", "unchanged", "unchanged", "unchanged", "user_deleted");
        assertThat(names).map(name -> app.get("/" + name).status()).containsExactly(404, 200, 404, 200, 404);
        assertThat(names.subList(0, 4))
                .flatMap(name -> user(name, "/imported/secrets"))
                .containsExactly("0", "0", "1", "0");

        assertThat(root.delete(SELF + "/panels/old?destroyData=true").status()).isEqualTo(204);
        assertThat(user("retire-link", "/usedBytes", "/imported/id")).containsExactly("3", "");
        assertThat(fixture.store.view().list("x/panel/")).isEmpty();
    }

    @Test
    void anImportedUrlHasTheLanguageAndTheSellersHeaders() throws IOException {
        TestApiClient app = takeOver(url -> root.patch(SELF + "/panels/old", "{\"urls\": [\"%s\"]}".formatted(url)));
        load("old", "anna", "'link': {'token': 't'}");
        root.patch(SELF, "{\"subscriptionHeaders\": [\"a: b\"]}");

        TestApiClient.Answer answer = app.with("Accept-Language", "zh").get("/t?format=xray");

        assertThat(answer.text()).contains("暂无可用节点");
        assertThat(answer.header("a")).isEqualTo("b");
    }

    /** Gives panels a URL whose port was in use until now, and waits until the master has it. */
    private static TestApiClient takeOver(Consumer<String> configure) throws IOException {
        String url;
        try (ServerSocket panel = new ServerSocket(0)) {
            url = "http://127.0.0.1:" + panel.getLocalPort();
            configure.accept(url);
        }
        TestApiClient app = new TestApiClient(url);
        await().atMost(Duration.ofSeconds(60))
                .ignoreExceptions()
                .until(() -> app.get("/").status() == 404);
        return app;
    }

    private static List<Integer> statuses(TestApiClient app, String... paths) {
        return Stream.of(paths).map(path -> app.get(path).status()).toList();
    }

    private static String secret(String uuid, String route) {
        return "'secrets': [{'protocol': 'vless', 'secret': '%s', 'routes': ['%s']}]".formatted(uuid, route);
    }

    /** Returns the outcome, or the code of the refusal. */
    private String load(String panel, String name, String fields) {
        JsonNode item = post(
                        "/users:bulk",
                        "{'action': 'import', 'items': [{'name': '%s', 'body': {'panel': '%s', 'id': '%1$s', %s}}]}"
                                .formatted(name, panel, fields))
                .at("/items/0");
        return item.at("/problem/code").asString(item.path("outcome").asString());
    }

    private List<String> user(String name, String... fields) {
        JsonNode user = root.get(SELF + "/users/" + name).json();
        return Stream.of(fields).map(field -> user.at(field).asString("")).toList();
    }

    private JsonNode post(String path, String json) {
        TestApiClient.Answer answer = root.post(SELF + path, json.replace('\'', '"'));
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return answer.json();
    }
}
