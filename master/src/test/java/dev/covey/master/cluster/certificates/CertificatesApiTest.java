package dev.covey.master.cluster.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.certificates.ObservedCertificates.Item;
import dev.covey.master.cluster.certificates.ObservedCertificates.Use;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class CertificatesApiTest {

    private static final String ALL = "/v1/clusters/self/certificates";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    private void holds(String node, Use use, Duration left) {
        Instant now = fixture.time.instant();
        Item item = new Item(
                use,
                "CN=" + node,
                "CN=ca",
                ResourceSeeder.pin(node),
                ResourceSeeder.pin(node),
                now.minus(Duration.ofHours(20)),
                now.plus(left));
        TransactionBuilder builder = new TransactionBuilder(fixture.store.view());
        builder.put(
                ObservedCertificates.row(node), Json.bytes(new ObservedCertificates(node, List.of(item), List.of())));
        new ResourceSeeder(fixture.store).commit(builder);
    }

    private List<String> states() {
        return root.get(ALL)
                .json()
                .path("items")
                .valueStream()
                .map(i -> i.path("name").asString() + " " + i.path("state").asString())
                .toList();
    }

    @Test
    void eachCertificateShowsItsValidityState() {
        holds(ApiFixture.NODE, Use.NODE, Duration.ofHours(10));
        holds("gone", Use.NODE, Duration.ofHours(10));
        assertThat(states()).containsExactly("gone revoked", "master-1 valid");
        holds(ApiFixture.NODE, Use.NODE, Duration.ofHours(1));
        assertThat(states()).contains("master-1 expiresSoon");
        holds(ApiFixture.NODE, Use.NODE, Duration.ofHours(-1));
        assertThat(states()).contains("master-1 expired");
    }

    @Test
    void onlyOneValidRotationStartsAtATime() {
        String path = ALL + ":rotate";
        assertThat(root.post(path, "{\"what\":\"all\"}").status()).isEqualTo(400);
        assertThat(root.post(path, "{\"what\":\"authority\",\"node\":\"m1\"}").status())
                .isEqualTo(400);
        assertThat(root.post(path, "{\"what\":\"nodes\",\"node\":\"m9\"}").status())
                .isEqualTo(404);
        assertThat(root.post(path, "{\"what\":\"nodes\",\"node\":\"m1\"}").code())
                .isEqualTo("node_not_ready");
        TestApiClient.Answer begun = root.post(path, "{\"what\":\"authority\"}");
        assertThat(begun.status()).as(begun.text()).isEqualTo(202);
        assertThat(begun.json().path("type").asString()).isEqualTo("authority-rotation");
        assertThat(root.post(path, "{\"what\":\"nodes\"}").code()).isEqualTo("rotation_under_way");
    }
}
