package dev.covey.compose;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PortOverridesTest {

    private static final String FILE = "services: {web: {image: a, ports: ['8080:80']}}";

    @Test
    void anOverrideReplacesThePublishedPortOnly() {
        var settings = new MemoryProject()
                .with(".env", "COVEY_PORTS=8080=9090")
                .service("ports: ['8080:80']")
                .settings();

        assertThat(settings.path("port").asInt()).isEqualTo(9090);
        assertThat(settings.path("instancePort").asInt()).isEqualTo(80);
    }

    @ParameterizedTest
    @CsvSource({"8080:9090, such as 8080=8081", "80=81, the file does not publish it", "8080=, such as 8080=8081"})
    void anOverrideWithoutEffectIsRefused(String overrides, String message) {
        assertThat(new MemoryProject()
                        .withVariable(PortOverrides.VARIABLE, overrides)
                        .translate(FILE)
                        .errors())
                .singleElement()
                .asString()
                .contains(message);
    }
}
