package dev.covey.master.cluster.administrators;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Logs in through a real OpenID provider. */
@Tag("integration")
final class OidcLoginTest {

    private static final String USERS = "/v1/clusters/self/users";

    @SuppressWarnings("NullAway.Init") // set before the first test
    private static TestOidcProvider provider;

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient nobody = fixture.start();
    private final TestApiClient root = nobody.root();

    /** A browser that has been sent to the provider. */
    private record Started(String cookie, String url) {

        TestApiClient.Answer finish(TestApiClient master, Map<String, String> back) {
            ObjectNode body = origin().put("code", back.get("code")).put("state", back.get("state"));
            return master.with("Cookie", cookie).post("/v1/session/oidc:finish", body.toString());
        }
    }

    @BeforeAll
    static void startProvider() throws IOException {
        provider = new TestOidcProvider(Map.of());
    }

    @AfterAll
    static void stopProvider() {
        Optional.ofNullable(provider).ifPresent(TestOidcProvider::close);
    }

    @BeforeEach
    void setUp() {
        save(settings(provider.issuer, "ops=admin", "desk=support"));
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private static ObjectNode settings(String issuer, String... roles) {
        ObjectNode body = Json.object()
                .put("issuer", issuer)
                .put("clientId", "covey")
                .put("clientSecret", TestOidcProvider.SECRET);
        for (String role : roles) {
            body.withArrayProperty("roles")
                    .addObject()
                    .put("group", role.split("=", 2)[0])
                    .put("role", role.split("=", 2)[1]);
        }
        return body;
    }

    private void save(ObjectNode settings) {
        TestApiClient.Answer saved = root.put("/v1/oidc", settings.toString());
        assertThat(saved.status()).as(saved.text()).isEqualTo(200);
    }

    private static ObjectNode origin() {
        return Json.object().put("origin", TestOidcProvider.ORIGIN);
    }

    private static String cookie(TestApiClient.Answer answer) {
        return answer.header("Set-Cookie").split(";", 2)[0];
    }

    private Started start() {
        TestApiClient.Answer answer = nobody.post("/v1/session/oidc:start", origin().toString());
        return new Started(cookie(answer), answer.json().path("url").asString());
    }

    private TestApiClient.Answer logIn(String user) {
        Started started = start();
        return started.finish(nobody, provider.logIn(started.url(), user));
    }

    private TestApiClient browser(TestApiClient.Answer login) {
        assertThat(login.status()).as(login.text()).isEqualTo(201);
        return nobody.with("Cookie", cookie(login))
                .with("Covey-Csrf", login.json().path("csrf").asString());
    }

    private static String session(TestApiClient browser, String field) {
        return browser.get("/v1/session").json().path(field).asString("");
    }

    private TestApiClient token(TestApiClient browser) {
        String token = browser.post("/v1/tokens", "{\"name\":\"own\"}")
                .json()
                .path("token")
                .asString();
        TestApiClient client = nobody.with("Authorization", "Bearer " + token);
        assertThat(client.get(USERS).status()).isEqualTo(200);
        return client;
    }

    @Test
    void groupsDecideTheRoleAtEachLogin() {
        assertThat(logIn("1 maria guests").code()).isEqualTo("oidc_no_role");
        TestApiClient browser = browser(logIn("1 maria desk ops"));
        TestApiClient token = token(browser);
        assertThat(root.get("/v1/audit").text())
                .contains("admin:oidc-maria", "admin.oidc")
                .doesNotContain(TestOidcProvider.SECRET);

        assertThat(session(browser(logIn("1 renamed desk")), "admin")).isEqualTo("oidc-maria");
        assertThat(session(browser, "role")).isEqualTo("support");

        assertThat(logIn("1 maria").code()).isEqualTo("oidc_no_role");
        assertThat(List.of(browser.get(USERS), token.get(USERS))).allMatch(answer -> answer.status() == 401);
    }

    @Test
    void groupsThatTheProviderLeavesOutDeleteNoAccount() throws IOException {
        try (TestOidcProvider other = new TestOidcProvider(Map.of("CLAIMS_IN_TOKEN", "yes"))) {
            save(settings(other.issuer, "ops=admin"));
            Started first = start();
            TestApiClient token = token(browser(first.finish(nobody, other.logIn(first.url(), "1 olga ops"))));
            Started second = start();

            assertThat(second.finish(nobody, other.logIn(second.url(), "1 olga too-many"))
                            .text())
                    .contains("left out the user's groups");
            assertThat(token.get(USERS).status()).isEqualTo(200);
        }
    }

    @Test
    void withoutGroupsAVerifiedAddressGivesTheRole() {
        save(settings(provider.issuer, "maria@example.org=admin")
                .put("groupsClaim", OidcSettings.usualClaim("https://accounts.google.com")));
        assertThat(logIn("2 maria unverified").code()).isEqualTo("oidc_no_role");
        assertThat(logIn("3 sam").code()).isEqualTo("oidc_no_role");
        assertThat(session(browser(logIn("1 maria")), "role")).isEqualTo("admin");
    }

    @Test
    void aProvidersUserGetsNoOtherAccountAndNoPassword() {
        root.post("/v1/admins", "{\"name\":\"oidc-anna\"}");
        List<TestApiClient> browsers = Stream.of("a1 anna desk", "2 anna desk", "3 ../\u202e:reset desk")
                .map(user -> browser(logIn(user)))
                .toList();
        List<String> names =
                browsers.stream().map(browser -> session(browser, "admin")).toList();

        assertThat(names)
                .doesNotHaveDuplicates()
                .doesNotContain("anna", "oidc-anna")
                .allMatch(name -> name.matches("oidc-[\\w.-]+"));
        assertThat(browsers).allMatch(browser -> session(browser, "role").equals("support"));
        String account = "/v1/admins/" + names.getFirst();
        assertThat(root.post(account + ":reset", "{}").code()).isEqualTo("oidc_account");
        assertThat(root.patch(account, "{\"role\":\"admin\"}").code()).isEqualTo("oidc_account");
        assertThat(nobody.post("/v1/session", "{\"name\":\"%s\",\"password\":\"x\"}".formatted(names.getFirst()))
                        .status())
                .isEqualTo(401);
        assertThat(fixture.loggedIn).isEmpty();
    }

    @Test
    void aDeletedAccountStaysOutUntilItIsReadmitted() {
        TestApiClient browser = browser(logIn("1 maria ops"));
        TestApiClient token = token(browser);
        assertThat(root.delete("/v1/admins/oidc-maria").status()).isEqualTo(204);

        assertThat(List.of(browser.get(USERS), token.get(USERS))).allMatch(answer -> answer.status() == 401);
        assertThat(logIn("1 renamed ops").code()).isEqualTo("oidc_removed");
        assertThat(root.get("/v1/oidc").text()).contains("oidc-maria").doesNotContain("ecret");
        assertThat(root.post("/v1/oidc:readmit", "{\"name\":\"anna\"}").status())
                .isEqualTo(400);
        assertThat(root.post("/v1/oidc:readmit", "{\"name\":\"oidc-maria\"}").status())
                .isEqualTo(200);
        assertThat(logIn("1 maria ops").status()).isEqualTo(201);
        assertThat(token.get(USERS).status()).isEqualTo(401);
    }

    @Test
    void newSettingsApplyToOpenSessions() {
        TestApiClient maria = browser(logIn("1 maria ops"));
        TestApiClient sam = browser(logIn("2 sam desk"));
        save(settings(provider.issuer, "ops=viewer").without("clientSecret"));
        assertThat(session(maria, "role")).isEqualTo("viewer");
        assertThat(sam.get(USERS).status()).isEqualTo(401);
        assertThat(logIn("1 maria ops").status()).isEqualTo(201);

        assertThat(root.delete("/v1/oidc").status()).isEqualTo(204);
        assertThat(maria.get(USERS).status()).isEqualTo(401);
        assertThat(nobody.post("/v1/session/oidc:start", origin().toString()).code())
                .isEqualTo("no_oidc");
    }

    @Test
    void turningItOffDeletesMoreAccountsThanOneTransactionHolds() {
        TransactionBuilder rows = new TransactionBuilder(fixture.store.view());
        for (int i = 0; i < 500; i++) {
            var user = new AdminSpec.OidcIdentity(provider.issuer, "hash" + i, List.of("ops"));
            rows.create(
                    ResourceMeta.first("id" + i, "oidc-" + i, fixture.time.instant()),
                    AdminSpec.of(AccessRole.ADMIN, user));
        }
        new ResourceSeeder(fixture.store).commit(rows);

        assertThat(logIn("1 maria ops").code()).isEqualTo("too_many_accounts");
        assertThat(root.delete("/v1/oidc").status()).isEqualTo(204);
        assertThat(root.get("/v1/admins").json().path("items")).hasSize(2);
    }

    @Test
    void anotherProviderInheritsNeitherAccountsNorTheSecretNorLogins() throws IOException {
        TestApiClient before = browser(logIn("1 maria ops"));
        Started old = start();
        try (TestOidcProvider other = new TestOidcProvider(Map.of("CLAIMS_IN_TOKEN", "yes"))) {
            assertThat(root.put(
                                    "/v1/oidc",
                                    settings(other.issuer, "ops=admin")
                                            .without("clientSecret")
                                            .toString())
                            .text())
                    .contains("is required");
            save(settings(other.issuer, "ops=admin"));
            assertThat(before.get(USERS).status()).isEqualTo(401);
            assertThat(old.finish(nobody, provider.logIn(old.url(), "1 maria ops"))
                            .code())
                    .isEqualTo("oidc_state");

            Started started = start();
            assertThat(session(browser(started.finish(nobody, other.logIn(started.url(), "1 olga ops"))), "admin"))
                    .isEqualTo("oidc-olga");
        }
    }

    @Test
    void aCodeWorksOnceAndOnlyInTheBrowserThatAskedForIt() {
        Started victim = start();
        Started thief = start();
        Map<String, String> back = provider.logIn(victim.url(), "1 maria ops");
        Map<String, String> injected = new TreeMap<>(TestOidcProvider.parameters(thief.url()));
        injected.put("code", back.getOrDefault("code", ""));

        assertThat(thief.finish(nobody, back).code()).isEqualTo("oidc_state");
        assertThat(new Started("none=", "").finish(nobody, back).code()).isEqualTo("oidc_state");
        assertThat(thief.finish(nobody, injected).text()).contains("invalid_grant");
        assertThat(victim.finish(nobody, back).status()).isEqualTo(201);
        assertThat(victim.finish(nobody, back).text()).contains("invalid_grant");
        assertThat(Stream.generate(() -> thief.finish(nobody, injected).code()).limit(20))
                .contains("too_many_logins");
    }

    @Test
    void aTokenWithAnotherNonceOrSignatureIsRefused() {
        Started started = start();
        assertThat(started.finish(nobody, provider.logIn(started.url().replace("nonce=", "nonce=x"), "1 maria ops"))
                        .text())
                .contains("ID token is invalid", "nonce");
        provider.toggleForgery();
        try {
            assertThat(logIn("1 maria ops").text()).contains("ID token is invalid", "signature");
        } finally {
            provider.toggleForgery();
        }
        assertThat(root.get("/v1/admins").text()).doesNotContain("maria");
    }

    @Test
    void aMasterThatDidNotSeeTheStartFinishesALogin() {
        Started started = start();
        try (ApiFixture successor = new ApiFixture(fixture.store, ApiFixture.NODE, _ -> ActiveMasterForwarder.NONE)) {
            TestApiClient.Answer login =
                    started.finish(successor.start(), provider.logIn(started.url(), "1 maria ops"));
            assertThat(browser(login).get(USERS).status()).isEqualTo(200);
        }
    }

    @Test
    void aLocalAdministratorStaysAndOnlyTheyNeedASecondFactor() {
        TestApiClient maria = browser(logIn("1 maria ops"));
        assertThat(maria.delete("/v1/admins/anna").code()).isEqualTo("last_admin");
        assertThat(maria.put("/v1/login-policy", "{\"requireTotp\":true}").status())
                .isEqualTo(200);
        assertThat(maria.get(USERS).status()).isEqualTo(200);

        String password =
                root.post("/v1/admins/anna:reset", "{}").json().path("password").asString();
        TestApiClient.Answer login = nobody.post(
                "/v1/session",
                Json.object().put("name", "anna").put("password", password).toString());
        assertThat(session(browser(login), "mustSetUpTotp")).isEqualTo("true");
    }

    @Test
    void wrongSettingsAreRefusedAndChangeNothing() {
        String saved = root.get("/v1/oidc").text();
        assertThat(Stream.of(
                                settings("http://id.example.org", "ops=admin"),
                                settings(provider.issuer + "/", "ops=admin"),
                                settings(provider.issuer + "/other", "ops=admin"),
                                settings("http://" + fixture.address(), "ops=admin"),
                                settings("https://[::1]:1", "ops=admin"),
                                settings(provider.issuer, "ops=root"),
                                settings(provider.issuer, "ops=admin", "ops=viewer"),
                                settings(provider.issuer))
                        .map(body -> root.put("/v1/oidc", body.toString())))
                .allSatisfy(answer -> assertThat(
                                answer.status() == 400 || answer.code().equals("oidc_failed"))
                        .as(answer.text())
                        .isTrue());
        assertThat(root.get("/v1/oidc").text()).isEqualTo(saved);
        assertThat(nobody.post("/v1/session/oidc:start", "{\"origin\":\"https://a.example/b\"}")
                        .status())
                .isEqualTo(400);

        save(settings(provider.issuer, "ops=admin").put("clientSecret", "wrong"));
        assertThat(logIn("1 maria ops").text()).contains("invalid_client");
    }
}
