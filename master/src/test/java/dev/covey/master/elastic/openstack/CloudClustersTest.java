package dev.covey.master.elastic.openstack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

@Timeout(60)
final class CloudClustersTest {

    private static final String CLOUDS = "/v1/clusters/self/clouds";
    private static final String CLUSTERS = "/v1/clusters";
    private static final String SHOP = """
            {"name": "shop", "provider": "openstack", "image": "app-v1", "flavor": "small",
             "port": 80, "userData": "#!/bin/sh hush"}\
            """;

    private final CloudStub stub = new CloudStub();
    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @AfterEach
    void stop() {
        fixture.close();
        stub.close();
    }

    private String north() {
        return """
        {"name": "north", "authUrl": "%s", "user": "%s", "domain": "Default",
         "project": "demo", "secret": "right", "network": "backend"}\
        """.formatted(stub.login().authUrl(), stub.login().user());
    }

    private void added() {
        TestApiClient.Answer answer = root.post(CLOUDS, north());
        assertThat(answer.status()).as(answer.text()).isEqualTo(201);
        assertThat(answer.text()).doesNotContain("right");
    }

    private String made() {
        TestApiClient.Answer answer = root.post(CLUSTERS, SHOP);
        assertThat(answer.status()).as(answer.text()).isEqualTo(202);
        return CLUSTERS + "/shop/" + answer.json().at("/parameters/cluster").asString("");
    }

    @Test
    void aCloudIsAddedOnlyIfItsLoginAndNetworksAreValid() {
        for (List<String> bad : List.of(
                List.of("\"right\"", "\"wrong\"", "cloud_login"),
                List.of("\"backend\"", "\"moon\"", "network"),
                List.of("http://", "ftp://", "authUrl"),
                List.of("\"demo\", \"secret\"", "\"\", \"secret\"", "project"))) {
            TestApiClient.Answer answer = root.post(CLOUDS, north().replace(bad.get(0), bad.get(1)));
            assertThat(answer.status()).as(answer.text()).isGreaterThanOrEqualTo(400);
            assertThat(answer.text()).contains(bad.get(2)).doesNotContain("\"wrong\"");
        }
        assertThat(root.get(CLOUDS).json().path("items")).isEmpty();
        added();
        assertThat(root.get(CLOUDS + "/north/inventory").text()).contains("app-v1", "small");
        assertThat(root.delete(CLOUDS + "/north").status()).isEqualTo(204);
    }

    @Test
    void aClusterDefaultsToTheOnlyCloudAndIsValidatedAgainstIt() {
        assertThat(root.post(CLUSTERS, SHOP).text()).contains("cloud", "There are 0");
        added();
        for (List<String> bad : List.of(
                List.of("app-v1", "app-v9", "image"),
                List.of("\"small\"", "\"m9\"", "flavor"),
                List.of("\"port\"", "\"zone\": \"a\", \"port\"", "zone"),
                List.of("\"port\"", "\"command\": [\"a\"], \"port\"", "command"),
                List.of("\"port\"", "\"maxSize\": 4, \"scaleBy\": \"requests:5\", \"port\"", "scaleBy"),
                List.of("openstack", "workers", "image"))) {
            TestApiClient.Answer answer = root.post(CLUSTERS, SHOP.replace(bad.get(0), bad.get(1)));
            assertThat(answer.status()).as(answer.text()).isBetween(400, 409);
            assertThat(answer.text()).contains(bad.get(2)).doesNotContain("hush");
        }
        TestApiClient.Answer shop = root.get(made());
        JsonNode elastic = shop.json().path("elastic");
        assertThat(elastic.path("cloudName").asString("")).isEqualTo("north");
        assertThat(elastic.path("imageName").asString("")).isEqualTo("app-v1");
        assertThat(elastic.path("backendNetwork").asString("")).isEqualTo("backend");
        assertThat(elastic.path("userData").asBoolean(false)).isTrue();
        assertThat(shop.text()).doesNotContain("hush");
        assertThat(root.delete(CLOUDS + "/north").code()).isEqualTo("in_use");
    }

    @Test
    void aVpnClusterInACloudRefusesOptionsThatDoNotApply() {
        added();
        assertThat(root.post("/v1/clusters/self/routes", "{\"name\": \"pool\"}").status())
                .isEqualTo(201);
        String crowd = """
                {"name": "crowd", "provider": "openstack", "image": "app-v1", "flavor": "small",
                 "maxSize": 4, "vpnRoute": "pool", "masquerade": "www.example.com"}\
                """;
        for (List<String> bad : List.of(
                List.of("\"maxSize\"", "\"userData\": \"#!/bin/sh\", \"maxSize\"", "userData"),
                List.of("\"maxSize\"", "\"scaleBy\": \"requests:5\", \"maxSize\"", "scaleBy"))) {
            TestApiClient.Answer answer = root.post(CLUSTERS, crowd.replace(bad.get(0), bad.get(1)));
            assertThat(answer.status()).as(answer.text()).isEqualTo(400);
            assertThat(answer.text()).contains(bad.get(2));
        }
        assertThat(root.post(CLUSTERS, crowd).status()).isEqualTo(202);
    }

    @Test
    void imageAndUserDataCanChangeButTheCloudCannot() {
        added();
        String shop = made();
        assertThat(root.patch(shop, "{\"minSize\": 4, \"maxSize\": 4}").status())
                .isEqualTo(200);
        assertThat(root.patch(shop, "{\"image\": \"app-v9\"}").text()).contains("image");
        assertThat(root.patch(shop, "{\"image\": \"app-v2\"}").status()).isEqualTo(202);
        assertThat(root.patch(shop, "{\"userData\": \"\"}").status()).isEqualTo(202);
        assertThat(root.patch(shop, "{\"cloud\": \"\"}").status()).isBetween(400, 409);
        JsonNode elastic = root.get(shop).json().path("elastic");
        assertThat(elastic.path("userData").asBoolean(true)).isFalse();
        assertThat(elastic.path("imageName").asString("")).isEqualTo("app-v2");
    }

    @Test
    void serversGetTheCpuReporterOnceTheClusterScalesByCpuAndKeepIt() {
        added();
        String shop = made();
        assertThat(cpuReporting()).isEqualTo(LaunchSettings.CpuReporting.NONE);
        String tooLong = "{\"maxSize\": 4, \"userData\": \"%s\"}".formatted("#".repeat(45_000));
        assertThat(root.patch(shop, tooLong).text()).contains("32 KiB");
        assertThat(root.patch(shop, "{\"maxSize\": 4}").status()).isEqualTo(202);
        assertThat(root.patch(shop, "{\"maxSize\": 1}").status()).isEqualTo(200);
        assertThat(cpuReporting()).isEqualTo(LaunchSettings.CpuReporting.CONSOLE);
    }

    private LaunchSettings.CpuReporting cpuReporting() {
        var shop = new Resources(fixture.store.view()).find(CoreKinds.CLUSTER, "shop");
        return ElasticSpec.of(shop.spec()).orElseThrow().member().setting().cpuReporting();
    }
}
