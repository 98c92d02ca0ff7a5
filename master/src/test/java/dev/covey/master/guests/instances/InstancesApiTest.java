package dev.covey.master.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.Sha256Digests;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class InstancesApiTest {

    private static final String CLUSTER = "/v1/clusters/self";
    private static final String IMAGES = CLUSTER + "/images";
    private static final String FLAVORS = CLUSTER + "/flavors";
    private static final String INSTANCES = CLUSTER + "/instances";
    private static final String CONTENT = "a tar file, so to say";
    private static final String DIGEST =
            HexFormat.of().formatHex(Sha256Digests.sha256(CONTENT.getBytes(StandardCharsets.UTF_8)));

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @AfterEach
    void stop() {
        fixture.close();
    }

    @BeforeEach
    void begin() {
        assertThat(root.post(
                                IMAGES,
                                "{\"name\":\"web\",\"digest\":\"%s\",\"bytes\":%d,\"layout\":\"root\"}"
                                        .formatted(DIGEST, CONTENT.length()))
                        .status())
                .isEqualTo(201);
        assertThat(root.post(FLAVORS, "{\"name\":\"small\",\"memoryBytes\":67108864}")
                        .status())
                .isEqualTo(201);
    }

    private long arrived(String offset, String part) {
        return root.put(IMAGES + "/web/content" + offset, part)
                .json()
                .path("arrived")
                .asLong(-1);
    }

    private static String instance(String more) {
        return "{\"name\":\"blog\",\"image\":\"web\",\"flavor\":\"small\"%s}".formatted(more);
    }

    @Test
    void anImageIsUploadedInPartsAndUsableOnlyWhenComplete() {
        assertThat(arrived("", "")).isZero();
        assertThat(arrived("?offset=0", CONTENT.substring(0, 5))).isEqualTo(5);
        assertThat(root.post(INSTANCES, instance("")).code()).isEqualTo("image_incomplete");
        assertThat(root.put(IMAGES + "/web/content?offset=9", "x").code()).isEqualTo("image_content");
        assertThat(root.put(IMAGES + "/web/content?offset=-1", "x").status()).isEqualTo(400);
        assertThat(arrived("", "")).as("it goes on there").isEqualTo(5);
        assertThat(arrived("?offset=5", CONTENT.substring(5))).isEqualTo(CONTENT.length());
        assertThat(root.get(IMAGES + "/web").json().path("complete").asBoolean())
                .isTrue();
        assertThat(root.get("/v1/image-contents/" + DIGEST).status())
                .as("only nodes are given it")
                .isEqualTo(404);
    }

    @Test
    void aPullTakesNoPasswordOfItsOwn() {
        TestApiClient.Answer refused = root.post(
                IMAGES + ":pull", "{\"name\":\"shop\",\"reference\":\"registry.test/shop:7\",\"password\":\"hush\"}");

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).doesNotContain("hush");
    }

    @Test
    void resourcesInUseCannotBeDeletedAndSecretsAreNotShown() {
        arrived("?offset=0", CONTENT);
        TestApiClient.Answer made = root.post(INSTANCES, instance(",\"environment\":{\"TOKEN\":\"hush-hush\"}"));
        assertThat(made.status()).as(made.text()).isEqualTo(201);
        assertThat(made.json().path("class").asString()).isEqualTo("keep");
        assertThat(made.text()).contains("TOKEN").doesNotContain("hush");
        assertThat(root.get(INSTANCES).text()).doesNotContain("hush");
        assertThat(root.delete(IMAGES + "/web").code()).isEqualTo("in_use");
        assertThat(root.delete(FLAVORS + "/small").code()).isEqualTo("in_use");
        TestApiClient.Answer stopped = root.patch(INSTANCES + "/blog", "{\"running\":false}");
        assertThat(stopped.json().path("running").asBoolean(true)).isFalse();
        assertThat(root.delete(INSTANCES + "/blog?destroyData=true").status()).isEqualTo(204);
        assertThat(root.delete(IMAGES + "/web").status()).isEqualTo(204);
    }

    @Test
    void conflictingPlacementConstraintsAreRefused() {
        arrived("?offset=0", CONTENT);
        String first = ",\"zone\":\"north\",\"apart\":\"web\",\"together\":\"shop\"";
        assertThat(root.post(INSTANCES, instance(first)).status()).isEqualTo(201);
        for (String other : new String[] {"\"zone\":\"south\"", "\"apart\":\"web\""}) {
            TestApiClient.Answer second = root.post(
                    INSTANCES, instance(",\"together\":\"shop\"," + other).replace("blog", "late"));
            assertThat(second.status()).as(second.text()).isEqualTo(400);
            assertThat(second.text()).contains(other.split("\"")[1], "instance 'blog'");
        }
        assertThat(root.post(INSTANCES, instance(",\"together\":\"shop\"").replace("blog", "late"))
                        .json()
                        .path("together")
                        .asString(""))
                .isEqualTo("shop");
    }

    @Test
    void badInputIsRefusedAndNamesTheField() {
        arrived("?offset=0", CONTENT);
        for (String[] bad : new String[][] {
            {",\"environment\":{\"A B\":\"x\"}", "environment"},
            {",\"ports\":[{\"outside\":80,\"inside\":0}]", "ports.inside"},
            {",\"ports\":[{\"outside\":80,\"inside\":1},{\"outside\":80,\"inside\":2}]", ""},
            {",\"command\":[7]", "command"},
            {",\"zone\":\"%s\"".formatted("z".repeat(129)), "zone"},
            {",\"class\":\"twin\"", "keep, replica, singleton"},
            {",\"prefer\":\"w\",\"together\":\"shop\"", "prefer cannot be combined"},
            {",\"sice\":1", "sice"}
        }) {
            TestApiClient.Answer answer = root.post(INSTANCES, instance(bad[0]));
            assertThat(answer.status()).as(bad[0]).isEqualTo(400);
            assertThat(answer.text()).contains(bad[1]);
        }
        assertThat(root.post(INSTANCES, instance(",\"node\":\"nobody\"")).status())
                .isEqualTo(404);
        assertThat(root.post(FLAVORS, "{\"name\":\"none\"}").text()).contains("memoryBytes");
        assertThat(root.post(IMAGES, "{\"name\":\"x\",\"digest\":\"x\",\"bytes\":1024," + " \"layout\":\"archive\"}")
                        .text())
                .contains("digest");
        assertThat(root.get(INSTANCES).json().path("items")).isEmpty();
    }
}
