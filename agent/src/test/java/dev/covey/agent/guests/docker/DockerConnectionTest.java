package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class DockerConnectionTest {

    @Test
    void anImageThatWasNamedButNotUnpackedIsNotLoaded() throws IOException {
        String named = "Loaded image: shop:7\n";

        assertThat(DockerConnection.loadedImage(named)).isEqualTo("shop:7");
        assertThatThrownBy(() -> DockerConnection.loadedImage(named + "Error unpacking image shop:7: no space left\n"))
                .hasMessageContaining("no space left");
    }
}
