package dev.covey.master.platform.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ConsoleTest {
    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient browser = fixture.start().with("Accept", "text/html");

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void everyPageServesTheIndexWithAStrictContentSecurityPolicy() {
        for (String path : new String[] {"/", "/nodes", "/users/ann", "/index.html"}) {
            TestApiClient.Answer page = browser.get(path);
            assertThat(page.status()).as(path).isEqualTo(200);
            assertThat(page.text()).contains("Test console");
            assertThat(page.header("Content-Security-Policy"))
                    .contains("default-src 'none'", "script-src 'self'")
                    .doesNotContain("unsafe");
            assertThat(page.header("Cache-Control")).isEqualTo("no-cache");
            assertThat(page.header("X-Content-Type-Options")).isEqualTo("nosniff");
        }
    }

    @Test
    void hashedAssetsAreCachedAndCompressed() {
        TestApiClient.Answer script = browser.get("/assets/app-B1gHash9.js");
        assertThat(script.header("Cache-Control")).contains("immutable");
        assertThat(script.text()).contains("console.log");
        TestApiClient.Answer zipped = browser.with("Accept-Encoding", "gzip").get("/assets/app-B1gHash9.js");
        assertThat(zipped.header("Content-Encoding")).isEqualTo("gzip");
        TestApiClient.Answer same =
                browser.with("If-None-Match", script.header("ETag")).get("/assets/app-B1gHash9.js");
        assertThat(same.status()).isEqualTo(304);
    }

    @Test
    void unknownAssetsAndApiPathsDoNotFallBackToTheIndex() {
        assertThat(browser.get("/assets/other.js").status()).isEqualTo(404);
        assertThat(browser.get("/v1/nothing").status()).isEqualTo(404);
        assertThat(browser.post("/nodes", "{}").status()).isEqualTo(405);
        assertThat(browser.with("Accept", "application/json").get("/nodes").status())
                .isEqualTo(404);
    }

    @Test
    void theInstallScriptAndThePackageAreServedWithoutALogin() {
        assertThat(browser.get("/install.sh").text()).contains("fetch https://203.0.113.7:8443/package\n");
        assertThat(browser.get("/package/covey-linux-amd64.tar.gz").text()).isEqualTo("a package");
        assertThat(browser.get("/metrics").status()).as("also from loopback").isEqualTo(401);
        assertThat(browser.get("/healthz").status()).isEqualTo(200);
    }

    @Test
    void headIsGetWithoutABody() {
        TestApiClient root = browser.root();
        root.post("/v1/clusters/self/users", "{\"name\":\"ann\"}");
        String url = root.get("/v1/clusters/self/users/ann/link")
                .json()
                .path("subscriptionUrl")
                .asString();
        String path = url.substring(url.indexOf("/sub/"));
        TestApiClient app = browser.with("Accept", "*/*");
        for (String each : new String[] {path, "/healthz", "/", "/install.sh"}) {
            TestApiClient.Answer get = app.get(each);
            TestApiClient.Answer head = app.send("HEAD", each, Optional.empty());
            assertThat(head.status()).as(each).isEqualTo(200);
            assertThat(head.text()).isEmpty();
            assertThat(head.header("Content-Type")).isEqualTo(get.header("Content-Type"));
            assertThat(head.header("Content-Length"))
                    .isEqualTo(String.valueOf(get.response().body().length));
        }
        assertThat(app.send("HEAD", path, Optional.empty()).header("Subscription-Userinfo"))
                .contains("upload=", "download=", "total=", "expire=");
    }
}
