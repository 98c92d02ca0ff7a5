package dev.covey.master.cluster.administrators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.MasterApi;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.Sha256Digests;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class AccessTest {
    private static final String USERS = "/v1/clusters/self/users";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient nobody = fixture.start();
    private final TestApiClient root = nobody.root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    private TestApiClient.Answer login(String name, String password) {
        return nobody.post("/v1/session", "{\"name\":\"%s\",\"password\":\"%s\"}".formatted(name, password));
    }

    private TestApiClient browser(TestApiClient.Answer login) {
        return nobody.with("Cookie", cookie(login))
                .with("Covey-Csrf", login.json().path("csrf").asString());
    }

    private static String cookie(TestApiClient.Answer login) {
        String cookie = login.header("Set-Cookie");
        return cookie.substring(0, cookie.indexOf(';'));
    }

    @Test
    void anonymousClientsReachOnlyPublicEndpoints() {
        for (String path : List.of(USERS, "/v1/clusters", "/v1/session", "/v1/admins", "/v1/audit")) {
            TestApiClient.Answer answer = nobody.get(path);
            assertThat(answer.status()).as(path).isEqualTo(401);
            assertThat(answer.code()).isEqualTo("unauthenticated");
            assertThat(answer.header("Content-Type")).isEqualTo("application/problem+json");
        }
        for (String path : List.of("/healthz", "/readyz", "/v1/epoch", "/v1/openapi.json")) {
            assertThat(nobody.get(path).status()).as(path).isEqualTo(200);
        }
    }

    @Test
    void aBrowserLogsInWritesWithItsTokenAndLogsOut() {
        TestApiClient.Answer login = login("anna", ApiFixture.PASSWORD);
        assertThat(login.status()).isEqualTo(201);
        assertThat(login.header("Set-Cookie")).contains("HttpOnly", "Secure", "SameSite=Strict");
        assertThat(fixture.loggedIn).containsExactly("anna");
        TestApiClient browser = browser(login);
        String csrf = login.json().path("csrf").asString();
        assertThat(browser.get("/v1/session").json().path("csrf").asString()).isEqualTo(csrf);

        assertThat(browser.post(USERS, "{\"name\":\"a\"}").status()).isEqualTo(201);
        assertThat(root.get("/v1/audit").text()).contains("admin:anna", "user.create");

        assertThat(browser.delete("/v1/session").status()).isEqualTo(204);
        assertThat(browser.get("/v1/session").status()).isEqualTo(401);
    }

    /** A site on another port of the console's host name gets the cookie. */
    @Test
    void theCookieAloneOpensNoEndpoint() {
        TestApiClient.Answer login = login("anna", ApiFixture.PASSWORD);
        TestApiClient site = nobody.with("Cookie", cookie(login));
        for (ApiEndpoint endpoint : MasterApi.endpoints(fixture.dependencies())) {
            String path = endpoint.route()
                    .template()
                    .replaceFirst("^/v1/clusters/\\{\\w+}", "/v1/clusters/self")
                    .replaceAll("\\{\\w+}", "x");
            if (endpoint.access() != AccessLevel.PUBLIC) {
                assertThat(site.send(endpoint.route().method().name(), path, Optional.empty())
                                .status())
                        .as(path)
                        .isEqualTo(401);
            }
        }
        String ofAnotherSession =
                login("anna", ApiFixture.PASSWORD).json().path("csrf").asString();
        String derived = Sha256Digests.hex("covey csrf\0" + cookie(login).split("=", 2)[1]);
        for (String token : List.of(ofAnotherSession, derived)) {
            assertThat(site.with("Covey-Csrf", token).get("/v1/session").status())
                    .isEqualTo(401);
        }
        assertThat(browser(login).get(USERS).status()).isEqualTo(200);
    }

    @Test
    void theSessionIsFoundAmongCookiesOfOtherServersOnTheSameHost() {
        TestApiClient.Answer login = login("anna", ApiFixture.PASSWORD);
        String session = cookie(login);
        assertThat(browser(login)
                        .with("Cookie", "a=1; " + session)
                        .get("/v1/session")
                        .status())
                .isEqualTo(200);
        // As HTTP/2 splits them: one field each.
        TestApiClient split = browser(login).with("Cookie", "a=1").with("cookie", session);
        assertThat(split.get("/v1/session").status()).isEqualTo(200);
    }

    @Test
    void aSessionExpires() {
        TestApiClient browser = browser(login("anna", ApiFixture.PASSWORD));
        fixture.time.advance(Duration.ofHours(25));
        assertThat(browser.get("/v1/session").status()).isEqualTo(401);
    }

    @Test
    void aViewerCanReadButNotWriteOrSeeSecrets() {
        TestApiClient.Answer login = login("victor", ApiFixture.PASSWORD);
        TestApiClient viewer = browser(login);
        root.post(USERS, "{\"name\":\"ann\"}");
        assertThat(viewer.get(USERS).status()).isEqualTo(200);
        assertThat(viewer.get("/v1/clusters/self/nodes").status()).isEqualTo(200);
        List<TestApiClient.Answer> refused = List.of(
                viewer.post(USERS, "{\"name\":\"x\"}"),
                viewer.patch(USERS + "/ann", "{\"note\":\"x\"}"),
                viewer.delete(USERS + "/ann"),
                viewer.get(USERS + "/ann/link"),
                viewer.get(USERS + "/ann/qr"),
                viewer.get("/v1/admins"),
                viewer.get("/v1/tokens"),
                viewer.get("/v1/audit"),
                viewer.post("/v1/clusters/self/join-strings", "{}"),
                viewer.delete("/v1/clusters/self/nodes/m1"));
        assertThat(refused).allMatch(a -> a.status() == 403 && a.code().equals("viewer"));
    }

    @Test
    void aTokenWorksUntilItExpiresOrIsDeleted() {
        JsonNode made = root.post(
                        "/v1/tokens",
                        "{\"name\":\"ci\",\"role\":\"admin\"," + "\"expiresAt\":\"2030-01-02T00:00:00Z\"}")
                .json();
        String text = made.path("token").asString();
        TestApiClient ci = nobody.with("Authorization", "Bearer " + text);
        assertThat(ci.post(USERS, "{\"name\":\"a\"}").status()).isEqualTo(201);
        assertThat(root.get("/v1/tokens").text()).doesNotContain(text).doesNotContain("Hash");
        assertThat(nobody.with("Authorization", "Bearer " + text + "x")
                        .get(USERS)
                        .status())
                .isEqualTo(401);
        fixture.time.advance(Duration.ofDays(2));
        assertThat(ci.get(USERS).status()).isEqualTo(401);

        String other = root.post("/v1/tokens", "{\"name\":\"cd\",\"role\":\"viewer\"}")
                .json()
                .path("token")
                .asString();
        TestApiClient cd = nobody.with("Authorization", "Bearer " + other);
        assertThat(cd.get(USERS).status()).isEqualTo(200);
        assertThat(root.delete("/v1/tokens/cd").status()).isEqualTo(204);
        assertThat(cd.get(USERS).status()).isEqualTo(401);
    }

    @Test
    void passwordGuessingIsThrottled() {
        for (int i = 0; i < 5; i++) {
            assertThat(login("anna", "wrong password " + i).status()).isEqualTo(401);
        }
        assertThat(login("anna", "wrong").status()).isIn(401, 429);
        TestApiClient.Answer slowed = login("anna", ApiFixture.PASSWORD);
        assertThat(slowed.status()).isEqualTo(429);
        assertThat(slowed.code()).isEqualTo("too_many_logins");
        assertThat(login("nobody", ApiFixture.PASSWORD).status()).isEqualTo(401);
    }

    @Test
    void failedLoginsReachTheAuditWithoutUnknownNames() {
        assertThat(login("anna", "wrong").status()).isEqualTo(401);
        assertThat(login("typed-password", "anna").status()).isEqualTo(401);
        fixture.time.advance(Duration.ofMinutes(1));
        await().atMost(Duration.ofSeconds(30))
                .until(() -> root.get("/v1/audit").text().contains("session.fail"));
        assertThat(root.get("/v1/audit").text())
                .contains("network:127.0.0.1", "2 failed logins", "for anna")
                .doesNotContain("typed-password");
    }

    @Test
    void aGeneratedPasswordMustBeChangedFirst() {
        JsonNode made =
                root.post("/v1/admins", "{\"name\":\"ben\",\"role\":\"admin\"}").json();
        TestApiClient.Answer login = login("ben", made.path("password").asString());
        assertThat(login.json().path("mustChangePassword").asBoolean()).isTrue();
        TestApiClient ben = browser(login);
        assertThat(ben.get(USERS).code()).isEqualTo("password_change_required");
        String change = "{\"old\":\"%s\",\"new\":\"%s\"}";
        String old = made.path("password").asString();
        assertThat(ben.post("/v1/session:password", change.formatted(old, "short"))
                        .status())
                .isEqualTo(400);
        assertThat(ben.post("/v1/session:password", change.formatted(old, old)).text())
                .contains("must differ");
        TestApiClient.Answer changed = ben.post("/v1/session:password", change.formatted(old, "a long new password"));
        assertThat(changed.status()).isEqualTo(200);
        assertThat(ben.get(USERS).status()).isEqualTo(200);
        assertThat(login("ben", old).status()).isEqualTo(401);
    }

    @Test
    void resettingAPasswordEndsItsSessionsAndTheLastAdministratorStays() {
        TestApiClient browser = browser(login("anna", ApiFixture.PASSWORD));
        JsonNode reset = root.post("/v1/admins/anna:reset", "").json();
        assertThat(reset.path("password").asString()).isNotEmpty();
        assertThat(browser.get("/v1/session").status()).isEqualTo(401);
        assertThat(root.delete("/v1/admins/anna").code()).isEqualTo("last_admin");
        assertThat(root.patch("/v1/admins/anna", "{\"role\":\"viewer\"}").code())
                .isEqualTo("last_admin");
        assertThat(root.delete("/v1/admins/victor").status()).isEqualTo(204);
    }

    @Test
    void forwardedIdentityHeadersRequireAMastersCertificate() {
        TestApiClient.Answer claimed =
                nobody.with("Covey-Actor", "admin%3Aanna;role=admin").get(USERS);
        assertThat(claimed.status()).isEqualTo(403);
        assertThat(claimed.code()).isEqualTo("not_a_master");
        TestApiClient.Answer login = nobody.with("Covey-Forwarded-For", "198.51.100.1")
                .send("POST", "/v1/session", Optional.of("{\"name\":\"anna\",\"password\":\"x\"}"));
        assertThat(login.code()).isEqualTo("not_a_master");
    }
}
