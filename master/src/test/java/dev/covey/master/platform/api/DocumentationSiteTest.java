package dev.covey.master.platform.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DocumentationSiteTest {
    private static final String USERS = "/v1/clusters/self/users";
    private static final String SEARCH = "assets/@localSearchIndexroot.BYTctxgs.js";

    private final ApiFixture fixture = new ApiFixture();
    private final Path folder;
    private final TestApiClient nobody;

    DocumentationSiteTest(@TempDir Path share) throws IOException {
        folder = share.resolve("docs");
        Files.createDirectories(folder.resolve("assets"));
        for (String name : List.of("introduction.html", "404.html", "vpn.html", SEARCH, "../outside.html")) {
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(folder.resolve(name + ".gz")))) {
                out.write(name.getBytes(StandardCharsets.UTF_8));
            }
        }
        fixture.documentation = folder;
        nobody = fixture.start().with("Accept", "text/html");
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private TestApiClient browser(String name, String password) {
        var login = nobody.post("/v1/session", "{\"name\":\"%s\",\"password\":\"%s\"}".formatted(name, password));
        return nobody.with("Cookie", login.header("Set-Cookie").split(";", 2)[0])
                .with("Covey-Csrf", login.json().path("csrf").asString());
    }

    private TestApiClient viewer() {
        return browser("victor", ApiFixture.PASSWORD);
    }

    @Test
    void aViewerReadsPagesAndAssetsThatNoSharedCacheKeeps() {
        TestApiClient viewer = viewer();
        TestApiClient.Answer page = viewer.get("/docs/vpn");
        assertThat(page.text()).isEqualTo("vpn.html");
        assertThat(page.header("Content-Type")).startsWith("text/html");
        assertThat(page.header("Content-Security-Policy")).contains("script-src 'self';");
        assertThat(page.header("Cache-Control")).isEqualTo("no-store");
        TestApiClient.Answer script = viewer.with("Accept-Encoding", "gzip").get("/docs/" + SEARCH);
        assertThat(script.status()).isEqualTo(200);
        assertThat(script.header("Content-Encoding")).isEqualTo("gzip");
        assertThat(script.header("Cache-Control")).startsWith("private");
        assertThat(viewer.get("/docs").header("Location")).isEqualTo("/docs/introduction.html");
        assertThat(viewer.get("/docs/").header("Location")).isEqualTo("/docs/introduction.html");
    }

    @Test
    void nothingOutsideTheSiteIsServed() {
        for (String path : List.of("missing", "assets", "../outside", "..%2Foutside", "%2E%2E/outside")) {
            TestApiClient.Answer answer = nobody.root().get("/docs/" + path);
            assertThat(answer.status()).as(path).isIn(400, 404);
            assertThat(answer.text()).as(path).doesNotContain("outside.html");
        }
    }

    @Test
    void whoeverIsNoAdministratorCannotTellTheSiteFromAnyOtherPath() {
        TestApiClient root = nobody.root();
        String temporary = root.post("/v1/admins", "{\"name\":\"ben\",\"role\":\"admin\"}")
                .json()
                .path("password")
                .asString();
        root.patch("/v1/admins/victor", "{\"role\":\"reseller\"}");
        TestApiClient forger = nobody.with("Authorization", "Bearer forged");
        for (TestApiClient client : List.of(nobody, forger, browser("ben", temporary), viewer())) {
            for (String path : List.of("", "/", "/vpn", "/vpn.html", "/" + SEARCH)) {
                TestApiClient.Answer docs = client.get("/docs" + path);
                TestApiClient.Answer other = client.get("/other" + path);
                assertThat(docs.status()).as(path).isEqualTo(other.status());
                assertThat(docs.text()).as(path).isEqualTo(other.text());
                assertThat(docs.header("Content-Security-Policy")).isEqualTo(other.header("Content-Security-Policy"));
            }
        }
    }

    @Test
    void aRefusalNamesItsPage() {
        var refusal = viewer().post(USERS, "{\"name\":\"ann\"}").json();
        assertThat(refusal.path("documentation").asString()).isEqualTo("/docs/access#give-somebody-a-role");
    }

    @Test
    void aWriteThatTheActiveMasterRefusesNamesItsPage() {
        var refusal = nobody.root().post("/v1/clusters/self/mail:test", "").json();
        assertThat(refusal.path("documentation").asString()).isEqualTo("/docs/servers#get-codes-and-alarms-by-mail");
    }

    @Test
    void aMasterWithoutTheSiteSaysSoAndLinksToNothing() throws IOException {
        Files.delete(folder.resolve("introduction.html.gz"));
        TestApiClient viewer = viewer();
        assertThat(viewer.get("/docs/vpn").text()).contains("does not have its documentation");
        assertThat(viewer.post(USERS, "{\"name\":\"ann\"}").text()).doesNotContain("/docs/");
    }
}
