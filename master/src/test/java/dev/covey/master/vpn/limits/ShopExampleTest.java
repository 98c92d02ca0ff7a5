package dev.covey.master.vpn.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.runtime.resource.ResourceSeeder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs {@code examples/vpn-shop} against the real API, with the token that its README describes. */
@Timeout(120)
@Tag("integration")
final class ShopExampleTest {
    private static final Path SCRIPT = Path.of(System.getProperty("covey.root", ".."), "examples/vpn-shop/shop.py");

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();
    private String token = "";

    @BeforeEach
    void createToken() {
        root.send("POST plans {'name': 'basic', 'dataLimitBytes': 100, 'reset': 'monthly'}");
        new ResourceSeeder(fixture.store).create("shop", new AdminSpec(AccessRole.RESELLER, "", false));
        token = root.send("POST /v1/tokens {'name': 'shop', 'owner': 'shop', 'role': 'reseller',"
                        + " 'kinds': ['users'], 'verbs': ['read', 'create', 'update']}")
                .json()
                .path("token")
                .asString();
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void itSellsRemindsOnceAndCountsEachPaymentOnce() throws Exception {
        String url = shop(0, "paid order-1 anna basic 2");
        Instant first = expiry();
        assertThat(url).contains("/sub/");
        assertThat(shop(0, "remind")).startsWith("anna expires at " + first);
        assertThat(shop(0, "remind")).isEmpty();

        for (String payment : List.of("order-2", "order-2", "order-1")) {
            assertThat(shop(0, "paid %s anna basic 30".formatted(payment))).isEqualTo(url);
            assertThat(expiry()).isEqualTo(first.plus(Duration.ofDays(30)));
        }
        assertThat(shop(0, "remind")).isEmpty();
    }

    @Test
    void itCannotTakeOverAUserWhomItDidNotCreate() throws Exception {
        root.send("POST users {'name': 'boss'}");

        assertThat(shop(1, "paid order-1 boss basic 30")).contains("already_exists");
    }

    private Instant expiry() {
        return Instant.parse(
                root.send("GET users/anna").json().path("expiresAt").asString());
    }

    private String shop(int exitCode, String arguments) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("python3", SCRIPT.toString()).redirectErrorStream(true);
        builder.command().addAll(List.of(arguments.split(" ", -1)));
        builder.environment()
                .putAll(Map.of("COVEY_URL", "http://" + fixture.address(), "COVEY_TOKEN", token, "no_proxy", "*"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
