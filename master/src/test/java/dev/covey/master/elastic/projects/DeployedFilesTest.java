package dev.covey.master.elastic.projects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.json.Json;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DeployedFilesTest {
    private static final String SHOP = ApiEndpoint.SELF + "/projects/shop";
    private static final String FILE = """
            # the shop
            services: {web: {image: example.org/web:1, environment: {PASSWORD: $SECRET, MODE: "${MODE:-plain}"}}}
            """;

    private final ProjectFixture fixture = new ProjectFixture();

    @BeforeEach
    void deployed() {
        fixture.carryOut(deploy("SECRET='hush $ hush'\nMODE=fancy"));
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private TestApiClient.Answer deploy(String variables) {
        return send(":deploy", variables);
    }

    private TestApiClient.Answer send(String verb, String variables) {
        return fixture.root.post(
                SHOP + verb, Json.text(Map.of("compose", FILE, "variables", variables, "source", "here")));
    }

    @Test
    void theFileIsShownWithoutItsValuesAndNotToAViewer() {
        TestApiClient.Answer answer = fixture.root.get(SHOP + "/files");
        assertThat(answer.json().at("/files/0/text").asString()).isEqualTo(FILE);
        assertThat(answer.text()).contains("SECRET").doesNotContain("hush", "fancy");

        String token = fixture.root
                .post("/v1/tokens", "{\"name\":\"v\",\"role\":\"viewer\"}")
                .json()
                .path("token")
                .asString();
        assertThat(fixture.root
                        .with("Authorization", "Bearer " + token)
                        .get(SHOP + "/files")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void aNameAloneKeepsItsValueAndAMissingOneReturnsToItsDefault() {
        assertThat(send(":plan", "SECRET\r\nMODE\r\n").text())
                .contains("unchanged")
                .doesNotContain("environment.");
        assertThat(send(":plan", "SECRET").text()).contains("environment.MODE").doesNotContain("environment.PASSWORD");
    }

    @Test
    void aForgottenVariableDoesNotBecomeEmpty() {
        assertThat(deploy("MODE").text()).contains("variables", "lack SECRET");
        assertThat(deploy("MODE\nSECRET=").status()).isEqualTo(202);
    }
}
