package dev.covey.master.cluster.administrators;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.json.Json;
import dev.covey.pki.password.OneTimePasswords;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class TotpTest {
    private static final String USERS = "/v1/clusters/self/users";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient nobody = fixture.start();
    private final TestApiClient root = nobody.root();
    private String key = "";

    @AfterEach
    void stop() {
        fixture.close();
    }

    private static String body(String code) {
        return Json.object()
                .put("password", ApiFixture.PASSWORD)
                .put("code", code)
                .toString();
    }

    private static String with(String body, String field, String value) {
        return Json.readObject(Json.utf8(body)).put(field, value).toString();
    }

    private TestApiClient.Answer login(String code) {
        return nobody.post("/v1/session", with(body(code), "name", "anna"));
    }

    private TestApiClient browser(TestApiClient.Answer login) {
        return nobody.with("Cookie", login.header("Set-Cookie").split(";", 2)[0])
                .with("Covey-Csrf", login.json().path("csrf").asString());
    }

    private String nextCode() {
        fixture.time.advance(Duration.ofSeconds(30));
        return OneTimePasswords.code(key, fixture.time.instant());
    }

    /** Returns the recovery codes. */
    private List<String> setUp(TestApiClient browser) {
        key = browser.post("/v1/session/totp:generate", "{}").json().path("key").asString();
        assertThat(browser.put("/v1/session/totp", with(body("wrong"), "key", key))
                        .status())
                .isEqualTo(400);
        return browser.put("/v1/session/totp", with(body(nextCode()), "key", key))
                .json()
                .path("recoveryCodes")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    @Test
    void aLoginNeedsACodeAndEachCodeWorksOnce() {
        TestApiClient other = browser(login(""));
        TestApiClient browser = browser(login(""));
        List<String> recovery = setUp(browser);
        assertThat(other.get(USERS).status()).isEqualTo(401);
        assertThat(login("").code()).isEqualTo("totp_required");
        for (String code : List.of(nextCode(), recovery.getFirst().toLowerCase(Locale.ROOT))) {
            assertThat(login(code).status()).isEqualTo(201);
            assertThat(login(code).status()).isEqualTo(400);
        }
        assertThat(root.get("/v1/admins").text() + root.get("/v1/audit").text())
                .doesNotContain(key, recovery.getLast());

        assertThat(browser.post("/v1/session/totp:remove", body("wrong")).status())
                .isEqualTo(400);
        assertThat(browser.post("/v1/session/totp:remove", body(nextCode())).status())
                .isEqualTo(204);
        assertThat(login("").status()).isEqualTo(201);
    }

    @Test
    void guessingCodesIsThrottledAlthoughThePasswordIsRight() {
        var _ = setUp(browser(login("")));

        assertThat(Stream.generate(() -> login("wrong").code()).limit(20)).contains("too_many_logins");
    }

    @Test
    void aRequiredFactorComesFirstAndRootCanRemoveALostOne() {
        TestApiClient before = browser(login(""));
        assertThat(root.put("/v1/login-policy", "{\"requireTotp\":true}").status())
                .isEqualTo(200);
        assertThat(before.get(USERS).status()).isEqualTo(401);
        TestApiClient browser = browser(login(""));
        assertThat(browser.get(USERS).code()).isEqualTo("totp_setup_required");
        assertThat(setUp(browser)).hasSize(10);
        assertThat(browser.get(USERS).status()).isEqualTo(200);

        String password =
                root.post("/v1/admins/anna:reset", "{}").json().path("password").asString();
        JsonNode session = nobody.post("/v1/session", with(with("{}", "name", "anna"), "password", password))
                .json();
        assertThat(session.path("mustSetUpTotp").asBoolean()).isTrue();
    }

    @Test
    void aNewPasswordGivesNoNewGuesses() {
        TestApiClient browser = browser(login(""));
        setUp(browser);
        for (int i = 0; i < 5; i++) {
            assertThat(login("wrong").status()).isEqualTo(400);
        }
        String next = ApiFixture.PASSWORD + " again";
        assertThat(browser.post("/v1/session:password", Json.text(Map.of("old", ApiFixture.PASSWORD, "new", next)))
                        .status())
                .isEqualTo(200);

        // A new count would allow five guesses. The old one allows one after 1 s, 2 s, 4 s and so on.
        String guess = with(with(body("wrong"), "name", "anna"), "password", next);
        assertThat(Stream.generate(() -> nobody.post("/v1/session", guess).code())
                        .limit(5))
                .contains("too_many_logins");
    }
}
