package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RegistryPullsTest {

    @ParameterizedTest
    @CsvSource({
        "nginx, https://index.docker.io/v1/",
        "docker.io/gitea/gitea:1, https://index.docker.io/v1/",
        "registry.example.org:5000/shop:7, registry.example.org:5000"
    })
    void aLoginNamesTheRegistryOfItsImage(String reference, String server) {
        assertThat(RegistryPulls.server(reference)).isEqualTo(server);
    }
}
