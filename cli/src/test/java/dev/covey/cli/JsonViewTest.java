package dev.covey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.api.Api;
import dev.covey.model.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JsonViewTest {

    @Test
    void anAnswerOfAnotherVersionIsReadAndKeptAsItIs() {
        String answer = "{\"novel\":1,\"availability\":\"hibernating\",\"live\":null}";
        Api.Node node = Api.Node.of(Json.readTree(Json.utf8(answer)));

        assertThat(node.availability()).isEqualTo("hibernating");
        assertThat(node.status().state()).isEmpty();
        assertThat(node.links()).isEmpty();
        assertThat(node.live().online()).isZero();
        assertThat(node.hasLive()).isFalse();
        assertThat(Json.text(node.json())).isEqualTo(answer);
    }

    @Test
    void aRequestHasOnlyTheFieldsThatAreGiven() {
        Api.UpdateClusterRequest body = new Api.UpdateClusterRequest()
                .name(null)
                .minSize(2)
                .scaleOutThreshold(0.5)
                .command(List.of());
        body.editRollout().mode("lazy");

        assertThat(Json.text(body.json()))
                .isEqualTo("{\"minSize\":2,\"scaleOutThreshold\":0.5,\"command\":[],\"rollout\":{\"mode\":\"lazy\"}}");
    }
}
