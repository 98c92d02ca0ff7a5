package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.subscription.format.ShareLinks;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Every kind of resource takes any printable name, and every output escapes it. */
final class HostileNamesTest {

    static final List<String> NAMES = List.of(
            "EU · production",
            "🇩🇪 Frankfurt | 1",
            "a+b@example.org",
            "bob (phone)",
            "a/b/../c//",
            "100% %2F %zz",
            "what?x=1&y#z;w",
            "x:revoke",
            "x:drain",
            "self",
            "...",
            "--force",
            "0dd00000-0000-4000-8000-00000000000f",
            "<script>alert(\"it's\")</script>",
            "$(id) `id` \\ ${HOME} %s {0}",
            "a,b: [c] *d &e user>>>1",
            "می\u200cخواهم 👩\u200d👩\u200d👧 東京",
            "🦆".repeat(128));

    private static final String SELF = "/v1/clusters/self";
    private static final String USERS = SELF + "/users";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient nobody = fixture.start();
    private final TestApiClient root = nobody.root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    /** Returns a JSON object with a name and more fields, in which {@code @} is that name too. */
    static String body(String name, String more) {
        String quoted = Json.text(name);
        return "{\"name\":" + quoted + more.replace("@", quoted) + "}";
    }

    static String at(String collection, String name) {
        return collection + "/" + ShareLinks.encoded(name);
    }

    private static JsonNode ok(TestApiClient.Answer answer) {
        assertThat(answer.status()).as(answer.text()).isBetween(200, 202);
        return answer.json();
    }

    private JsonNode create(String collection, String name, String more) {
        JsonNode made = ok(root.post(collection, body(name, more)));
        assertThat(ok(root.get(collection)).path("items"))
                .as(collection)
                .anyMatch(item -> item.path("name").asString().equals(name));
        return made;
    }

    private void delete(String collection, String name) {
        TestApiClient.Answer answer = root.delete(at(collection, name));
        assertThat(answer.status()).as("%s: %s", collection, answer.text()).isBetween(200, 204);
    }

    @ParameterizedTest
    @FieldSource("NAMES")
    void anyNameReachesEveryVpnClientFormat(String name) {
        ok(root.patch(SELF, body(name, ",\"profileTitle\":@")));
        ok(root.patch(SELF + "/nodes/master-1", body(name, ",\"zone\":@")));
        create(SELF + "/routes", name, "");
        String on = ",\"node\":@,\"route\":@,\"masquerade\":\"www.example.org\"";
        String inbound = create(SELF + "/inbounds", name, on).path("id").asString();
        create(USERS, name, ",\"routes\":[@],\"note\":\"%s\"".formatted("🦆".repeat(1000)));
        ResourceSeeder seed = new ResourceSeeder(fixture.store);
        seed.status(VpnKinds.INBOUND, inbound, new InboundStatus(InboundStatus.State.ACTIVE, "", 1));
        seed.status(
                CoreKinds.NODE,
                ApiFixture.NODE,
                new NodeStatus(NodeStatus.State.READY, fixture.time.instant(), "", "1", List.of()));

        ok(root.post(at(USERS, name) + ":revoke", "{}"));
        JsonNode links = ok(root.get(at(USERS, name) + "/link"));
        assertThat(URI.create(links.at("/links/0/link").asString()).getFragment())
                .isEqualTo(name);
        checkSubscription(
                name, URI.create(links.path("subscriptionUrl").asString()).getPath());
        assertThat(ok(root.get(USERS + "?q=" + ShareLinks.encoded(name))).path("items"))
                .hasSize(1);
        for (String kind : List.of("users", "inbounds", "routes", "nodes")) {
            assertThat(ok(root.get(at(SELF + "/" + kind, name))).path("name").asString())
                    .isEqualTo(name);
        }
        List.of("users", "inbounds", "routes").forEach(kind -> delete(SELF + "/" + kind, name));
    }

    private void checkSubscription(String name, String path) {
        TestApiClient.Answer mihomo = nobody.get(path + "?format=mihomo");
        assertThat(mihomo.json().at("/proxies/0/name").asString()).isEqualTo(name);
        assertThat(mihomo.text()).as("YAML has no surrogate escapes").doesNotContainIgnoringCase("\\ud");
        assertThat(mihomo.header("Profile-Title"))
                .isEqualTo("base64:" + Base64.getEncoder().encodeToString(name.getBytes(StandardCharsets.UTF_8)));
        assertThat(mihomo.header("Content-Disposition"))
                .matches("attachment; filename=\"[\\w.@-]+\"; filename\\*=UTF-8''[\\w.%-]+");
        assertThat(nobody.get(path + "?format=sing-box").json().findValuesAsString("tag"))
                .contains(name);
        assertThat(nobody.get(path + "?format=xray").json().at("/0/remarks").asString())
                .isEqualTo(name);
        assertThat(nobody.with("Accept", "text/html").get(path).text())
                .contains("<svg")
                .doesNotContain("<script>alert");
    }

    @ParameterizedTest
    @FieldSource("NAMES")
    void guestsAndTheirResourcesAcceptAnyName(String name) {
        String digest = ",\"digest\":\"%s\"".formatted(Sha256Digests.hex("x"));
        create(SELF + "/images", name, digest + ",\"bytes\":1,\"layout\":\"root\"");
        ok(root.put(at(SELF + "/images", name) + "/content?offset=0", "x"));
        create(SELF + "/flavors", name, ",\"memoryBytes\":67108864");
        create(SELF + "/networks", name, "");
        String key = "AAAAC3NzaC1lZDI1NTE5AAAAI" + "A".repeat(43);
        create(SELF + "/keypairs", name, ",\"publicKey\":\"ssh-ed25519 " + key + "\"");
        String parts = ",\"image\":@,\"flavor\":@,\"keypair\":@";
        create(SELF + "/instances", name, parts + ",\"backendNetwork\":@");
        create("/v1/clusters", name, parts + ",\"minSize\":1,\"maxSize\":1,\"port\":80");

        ok(root.patch(at(SELF + "/instances", name), "{\"running\":false}"));
        assertThat(root.delete(at(SELF + "/instances", name) + "?destroyData=true")
                        .status())
                .isEqualTo(204);
    }

    @ParameterizedTest
    @FieldSource("NAMES")
    void anyAdministratorNameWorksLocallyAndInALinkedCluster(String name) {
        String password = create("/v1/admins", name, ",\"role\":\"admin\"")
                .path("password")
                .asString();
        ok(nobody.post("/v1/session", Json.text(Map.of("name", name, "password", password))));
        String token =
                create("/v1/tokens", name, ",\"role\":\"admin\"").path("token").asString();
        TestApiClient caller = nobody.with("Authorization", "Bearer " + token);
        try (LinkedClusterFixture other = new LinkedClusterFixture()) {
            String there = ok(other.root().post("/v1/tokens", body(name, ",\"role\":\"admin\"")))
                    .path("token")
                    .asString();
            ok(caller.post("/v1/clusters", other.link(there).replace("\"other\"", Json.text(name))));
            String users = at("/v1/clusters", name) + "/" + LinkedClusterFixture.ID + "/users";

            ok(caller.post(users, body(name, "")));
            assertThat(ok(caller.post(at(users, name) + ":reset", "{}"))
                            .path("name")
                            .asString())
                    .isEqualTo(name);
            assertThat(other.root().get("/v1/audit").json().findValuesAsString("actor"))
                    .contains("token:" + name + " for token:" + name);
        }
        delete("/v1/tokens", name);
        delete("/v1/admins", name);
    }

    @Test
    void namesAreUnicodeNormalized() {
        assertThat(ok(root.post(USERS, body("Zoe\u0308", ""))).path("name").asString())
                .isEqualTo("Zoë");
        assertThat(root.post(USERS, body("Zoë", "")).code()).isEqualTo("already_exists");
        ok(root.get(at(USERS, "Zoe\u0308")));
    }

    @Test
    void aNameNeverStandsForAnotherResource() {
        String id = create(USERS, "x", "").path("id").asString();
        create(USERS, "x:revoke", "");

        assertThat(root.post(USERS, body(id, "")).code()).isEqualTo("name_is_an_id");
        assertThat(root.post(at(USERS, "x:revoke"), "{}").status()).isEqualTo(405);
        delete(USERS, "x:revoke");
        ok(root.get(USERS + "/x"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " a",
                "a ",
                ".",
                "..",
                "a\\nb",
                "a\\u001b[31m",
                "a\\u0085",
                "a\\u2028b",
                "a\\u202egpj",
                "a\\u2066b",
                "\\u200d",
                "a\\ufeff"
            })
    void unprintableNamesAreRefused(String json) {
        TestApiClient.Answer answer = root.post(USERS, "{\"name\":\"" + json + "\"}");
        assertThat(answer.code()).as(answer.text()).isEqualTo("invalid");
        assertThat(answer.json().path("detail").asString()).doesNotContainPattern("[\\p{Cc}\\u2028\\u202e\\u2066]");
    }

    @Test
    void namesAndNotesHaveALimit() {
        assertThat(root.post(USERS, body("🦆".repeat(129), "")).text()).contains("1-128 characters");
        assertThat(root.post(USERS, body("a", ",\"note\":\"%s\"".formatted("x".repeat(4001))))
                        .text())
                .contains("0-4000 characters");
    }
}
