package dev.covey.master.elastic.clusters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

@Timeout(60)
final class ElasticClustersTest {

    private static final String CLUSTERS = "/v1/clusters";
    private static final String SHOP = """
            {"name": "shop", "image": "one", "flavor": "small", "port": 80, "minSize": 2,
             "environment": {"KEY": "hush"}}\
            """;

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @BeforeEach
    void seed() {
        ResourceSeeder seed = new ResourceSeeder(fixture.store);
        seed.create("one", new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true));
        seed.create("two", new ImageSpec("b".repeat(64), 1, ImageSpec.Layout.ROOT, true));
        seed.create("half", new ImageSpec("c".repeat(64), 1, ImageSpec.Layout.ROOT, false));
        seed.create("small", new FlavorSpec(1000, 1L << 30, 0));
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    private JsonNode shop() {
        return cluster("shop");
    }

    private JsonNode cluster(String name) {
        return root.get(CLUSTERS)
                .json()
                .path("items")
                .valueStream()
                .filter(c -> c.path("name").asString("").equals(name))
                .findFirst()
                .orElseThrow();
    }

    private String made() {
        TestApiClient.Answer made = root.post(CLUSTERS, SHOP);
        assertThat(made.status()).as(made.text()).isEqualTo(202);
        assertThat(made.json().path("type").asString("")).isEqualTo("cluster-rollout");
        return CLUSTERS + "/shop/" + shop().path("id").asString("");
    }

    @Test
    void aFieldThatWouldHaveNoEffectIsRefused() {
        String shop = made();
        Map.of(
                        "provider", "\"nonsense\"",
                        "bastionPort", "2222",
                        "bastionImage", "\"one\"",
                        "masquerade", "\"www.example.org\"",
                        "blockTorrents", "true")
                .forEach((field, value) -> {
                    String body = "{\"%s\": %s".formatted(field, value);
                    String other = SHOP.replace("shop", "other").replace("80", "81");
                    assertThat(List.of(
                                    root.patch(shop, body + "}"), root.post(CLUSTERS, body + "," + other.substring(1))))
                            .allSatisfy(answer -> assertThat(
                                            answer.json().path("field").asString())
                                    .as(answer.text())
                                    .isEqualTo(field));
                });
        assertThat(root.patch(shop, "{\"provider\": \"workers\", \"bastionPort\": 0}")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aPlanNamesTheNestedFieldsThatChange() {
        String shop = made();
        JsonNode plan = root.patch(shop + "?plan=true", "{\"maxSize\": 9}").json();
        assertThat(plan.at("/updates/0/fields").findValuesAsString("field")).containsExactly("elastic.maxSize");
    }

    @Test
    void nullRemovesAllLabels() {
        for (String cluster : List.of(made(), CLUSTERS + "/self")) {
            assertThat(root.patch(cluster, "{\"labels\": {\"team\": \"a\"}}")
                            .json()
                            .path("labels"))
                    .hasSize(1);
            assertThat(root.patch(cluster, "{\"labels\": null}").json().path("labels"))
                    .hasToString("{}");
        }
    }

    @Test
    void theDnsNameIsALabelOrAFullName() {
        String shop = made();
        assertThat(root.put("/v1/clusters/self/address/dns-zone", "{\"name\": \"covey.example.org\"}")
                        .status())
                .isEqualTo(200);
        Map.of("", "shop", "www", "www", "www.covey.example.org", "www", "www.example.net", "shop")
                .forEach((name, label) -> {
                    root.patch(shop, "{\"dnsName\": \"" + name + "\"}");
                    assertThat(shop().at("/elastic/dnsName").asString()).isEqualTo(name);
                    assertThat(shop().at("/elastic/publishedName").asString()).isEqualTo(label + ".covey.example.org");
                });
        for (String bad : List.of("a..org", "a b.org", "-a.org", "a.".repeat(127) + "org")) {
            assertThat(root.patch(shop, "{\"dnsName\": \"" + bad + "\"}").text())
                    .contains("such as shop or shop.example.org");
        }
    }

    @Test
    void thePeriodOfTheMetricsIsBoundedAndDecidesTheirStep() {
        String metrics = made() + "/history";
        assertThat(root.get(metrics).json().path("stepSeconds").asInt()).isEqualTo(10);
        assertThat(root.get(metrics + "?seconds=86400")
                        .json()
                        .path("stepSeconds")
                        .asInt())
                .isEqualTo(300);
        for (String bad : List.of("0", "604801", "-1", "hour")) {
            assertThat(root.get(metrics + "?seconds=" + bad).status()).as(bad).isEqualTo(400);
        }
        assertThat(root.get(CLUSTERS + "/none/none/history").status()).isEqualTo(404);
    }

    @Test
    void aClusterIsShownAsCreatedWithoutItsSecrets() {
        TestApiClient.Answer shop = root.get(made());
        JsonNode elastic = shop.json().path("elastic");
        assertThat(elastic.path("minSize").asInt(0)).isEqualTo(2);
        assertThat(elastic.path("maxSize").asInt(0)).isEqualTo(2);
        assertThat(elastic.path("instancePort").asInt(0)).isEqualTo(80);
        assertThat(elastic.path("environment").path(0).asString("")).isEqualTo("KEY");
        assertThat(shop.text()).doesNotContain("hush");
    }

    @Test
    void loadBalancerSettingsAreValidatedAndKept() {
        String shop = made();
        String patch = "{\"requestTimeoutSeconds\": 5, \"trustedProxies\": [\"%s\"]}";
        for (String bad : List.of("a.example", "10.1", "010.0.0.1", "1.2.3.4/33", "::1\\nx", "")) {
            assertThat(root.patch(shop, patch.formatted(bad)).text()).contains("an IP address or");
        }
        assertThat(root.patch(shop, patch.formatted("2001:db8::/32")).status()).isEqualTo(200);
        assertThat(root.patch(shop, "{\"maxConnectionsPerClient\": 7}").status())
                .isEqualTo(200);
        JsonNode elastic = root.get(shop).json().path("elastic");
        assertThat(elastic.path("drainSeconds").asInt(0)).isEqualTo(60);
        assertThat(elastic.path("requestTimeoutSeconds").asInt(0)).isEqualTo(5);
        assertThat(elastic.path("maxConnectionsPerClient").asInt(0)).isEqualTo(7);
        assertThat(elastic.at("/trustedProxies/0").asString("")).isEqualTo("2001:db8::/32");
    }

    @Test
    void backendSettingsAreValidatedAndKept() {
        String shop = made();
        Map.of(
                        "\"healthHost\": \"a.example\"", "needs a health path",
                        "\"healthPath\": \"/\", \"healthHost\": \"a\\n b\"", "a host name such as",
                        "\"healthPath\": \"/\", \"healthStatus\": \"399-200\"", "statuses or ranges",
                        "\"healthIntervalSeconds\": 0", "from 1 to 300",
                        "\"proxyProtocol\": \"v2\"", "needs protocol tcp",
                        "\"protocol\": \"tcp\", \"stickySessions\": true", "cannot be used with protocol tcp",
                        "\"floatingAddress\": \"224.0.0.1\"", "a free IPv4 address")
                .forEach((fields, refusal) ->
                        assertThat(root.patch(shop, "{" + fields + "}").text()).contains(refusal));
        String patch = """
                {"healthPath": "/", "healthHost": "a.example", "healthStatus": "200,401", "stickySessions": true}""";
        assertThat(root.patch(shop, patch).status()).isEqualTo(200);
        assertThat(root.patch(shop, "{\"healthTimeoutSeconds\": 9}").status()).isEqualTo(200);
        assertThat(root.get(shop).text())
                .contains("\"healthHost\":\"a.example\"", "\"healthTimeoutSeconds\":9", "\"stickySessions\":true");
    }

    @Test
    void clustersShareAFloatingAddressButNotARouterId() {
        assertThat(root.patch(made(), "{\"floatingAddress\": \"10.9.0.60\"}").text())
                .contains("No worker holds it yet");
        String blog = """
                {"name": "blog", "image": "one", "flavor": "small", "port": 81, "floatingAddress": "%s"}""";
        assertThat(root.post(CLUSTERS, blog.formatted("10.9.1.60")).text()).contains("address_in_use");
        assertThat(root.post(CLUSTERS, blog.formatted("10.9.0.60")).status()).isEqualTo(202);
    }

    @Test
    void onlyAChangedInstanceTemplateStartsAnOperation() {
        String shop = made();
        assertThat(root.patch(shop, "{\"maxSize\": 5}").status()).isEqualTo(200);
        assertThat(root.patch(shop, "{\"image\": \"one\"}").status()).isEqualTo(200);
        assertThat(root.patch(shop, "{\"image\": \"two\"}").status()).isEqualTo(202);
        assertThat(root.patch(shop, "{\"environment\": {\"KEY\": null}}").status())
                .isEqualTo(202);
        JsonNode elastic = root.get(shop).json().path("elastic");
        assertThat(elastic.path("imageName").asString("")).isEqualTo("two");
        assertThat(elastic.path("maxSize").asInt(0)).isEqualTo(5);
        assertThat(elastic.path("environment")).isEmpty();
    }

    @Test
    void aVersionNumberIsNotReusedAfterARollback() {
        String shop = made();
        String id = shop().path("id").asString("");
        ElasticState state = ElasticState.first(2).rolledBack(2, new ElasticState.Refusal(Instant.EPOCH, "It failed."));
        new ResourceSeeder(fixture.store).commit(new TransactionBuilder(fixture.store.view()).put(state.put(id)));
        assertThat(root.patch(shop, "{\"image\": \"one\"}").status()).isEqualTo(200);
        assertThat(root.patch(shop, "{\"image\": \"two\"}")
                        .json()
                        .at("/parameters/version")
                        .asString(""))
                .isEqualTo("3");
    }

    @Test
    void zeroSurgeRequiresMaxUnavailable() {
        String shop = made();
        assertThat(shop().at("/elastic/rebalance").asBoolean(false)).isTrue();
        root.patch(shop, "{\"rebalance\": false, \"rollout\": {\"mode\": \"rolling\"}}");
        assertThat(root.patch(shop, "{\"rollout\": {\"maxSurge\": 0}}").text())
                .contains("at least 1 when the maximum surge is 0");
        String inPlace = "{\"rollout\": {\"maxSurge\": 0, \"maxUnavailable\": 1}}";
        assertThat(root.patch(shop, inPlace).status()).isEqualTo(202);
        assertThat(shop().at("/elastic/rollout/maxUnavailable").asInt(0)).isEqualTo(1);
        assertThat(shop().at("/elastic/rebalance").asBoolean(true)).isFalse();
    }

    @Test
    void badInputIsRefusedAndNamesTheField() {
        for (List<String> bad : List.of(
                List.of("\"port\": 80", "\"port\": 0, \"instancePort\": 80", "port"),
                List.of("\"port\": 80", "\"port\": \"x\"", "port"),
                List.of("\"port\": 80", "\"port\": 80, \"colour\": 1", "colour"),
                List.of("\"minSize\": 2", "\"minSize\": 101", "minSize"),
                List.of("\"minSize\": 2", "\"minSize\": 3, \"maxSize\": 2", "maxSize"),
                List.of("\"port\": 80", "\"port\": 80, \"protocol\": \"udp\"", "protocol"),
                List.of("\"port\": 80", "\"port\": 80, \"healthPath\": \"a b\"", "health"),
                List.of("\"port\": 80", "\"port\": 80, \"provider\": \"moon\"", "provider"),
                List.of("\"one\"", "\"half\"", "half"),
                List.of("\"one\"", "\"none\"", "none"))) {
            TestApiClient.Answer answer = root.post(CLUSTERS, SHOP.replace(bad.get(0), bad.get(1)));
            assertThat(answer.status()).as(answer.text()).isBetween(400, 409);
            assertThat(answer.text()).contains(bad.get(2)).doesNotContain("hush");
        }
        assertThat(root.get(CLUSTERS).text()).doesNotContain("\"shop\"");
    }

    @Test
    void aTcpClusterCannotSharePort80AndAClustersImageCannotBeDeleted() {
        String shop = made();
        String other = SHOP.replace("shop", "other").replace("80", "80, \"protocol\": \"tcp\"");
        assertThat(root.post(CLUSTERS, other).code()).isEqualTo("port_taken");
        assertThat(root.delete("/v1/clusters/self/images/one").code()).isEqualTo("in_use");
        assertThat(root.delete(shop + "?plan=true").text()).contains("Port 80");
        assertThat(root.delete(shop).status()).isEqualTo(204);
        assertThat(root.delete("/v1/clusters/self/images/one").status()).isEqualTo(204);
    }

    @Test
    void aDomainBelongsToItsClusterAndNeedsFreePorts() {
        String domains = made() + "/domains";
        String www = "{\"name\": \"www.example.org\", \"agree\": true}";
        assertThat(root.post(domains, www.replace("true", "false")).text()).contains("agree");
        assertThat(root.post(domains, www.replace("www.example.org", "a b")).text())
                .contains("name");
        assertThat(root.post(domains, www).status()).isEqualTo(201);
        assertThat(root.post(domains, www).status()).isEqualTo(409);

        String other = SHOP.replace("shop", "other");
        assertThat(root.post(CLUSTERS, other.replace("80", "443, \"tlsPort\": 444"))
                        .code())
                .isEqualTo("port_taken");
        assertThat(root.post(CLUSTERS, other.replace("80", "81, \"tlsPort\": 444"))
                        .status())
                .isEqualTo(202);
        String theirs = CLUSTERS + "/other/" + cluster("other").path("id").asString("");
        assertThat(root.post(theirs + "/domains", www.replace("www", "w3")).code())
                .isEqualTo("no_http");
        assertThat(root.delete(theirs + "/domains/www.example.org").status()).isEqualTo(404);
        assertThat(root.delete(domains + "/www.example.org").status()).isEqualTo(204);
    }

    @Test
    void aVpnClusterHasNoPortAndItsRouteCannotBeDeleted() {
        assertThat(root.post("/v1/clusters/self/routes", "{\"name\": \"pool\"}").status())
                .isEqualTo(201);
        String crowd = SHOP.replace("\"port\": 80", "\"vpnRoute\": \"pool\", \"masquerade\": \"example.com\"");
        assertThat(root.post(CLUSTERS, crowd).status()).isEqualTo(202);
        assertThat(shop().at("/elastic/port").asInt(-1)).isZero();
        String here = CLUSTERS + "/shop/" + shop().path("id").asString("");
        assertThat(root.delete(here + "?plan=true").text()).contains("route").doesNotContain("Port");
        String www = "{\"name\": \"www.example.org\", \"agree\": true}";
        assertThat(root.post(here + "/domains", www).code()).isEqualTo("not_on_workers");
        assertThat(root.delete("/v1/clusters/self/routes/pool").code()).isEqualTo("in_use");
        assertThat(root.delete(here).status()).isEqualTo(204);
        assertThat(root.delete("/v1/clusters/self/routes/pool").status()).isEqualTo(204);
    }

    @Test
    void anElasticClusterHasNoNodesEndpoint() {
        assertThat(root.get(made() + "/nodes").status()).isEqualTo(404);
    }

    @Test
    void aWriteWithAReferenceIsCheckedBeforeThePullAndKeptOutOfTheOperation() {
        String pulled = SHOP.replace("one", "registry.example.org/shop");
        assertThat(root.post(CLUSTERS, pulled.replace("small", "none")).status())
                .isEqualTo(404);
        assertThat(root.post(CLUSTERS, pulled.replace("registry.example.org", "169.254.169.254"))
                        .text())
                .contains("metadata service");
        assertThat(root.post(CLUSTERS, SHOP.replace("one", "nginx")).status())
                .as("a single word")
                .isEqualTo(404);
        assertThat(root.post(CLUSTERS + "?plan=true", pulled).text()).contains("shop:latest is pulled first");
        JsonNode operation = root.post(CLUSTERS, pulled).json();
        assertThat(operation.path("parameters").propertyNames()).containsOnly("cluster", "pull");
        assertThat(root.get(CLUSTERS).text()).as("until the pull has succeeded").doesNotContain("\"shop\"");
        var _ = made();
        assertThat(root.post(CLUSTERS, pulled.replace("80", "81")).status())
                .as("a taken name")
                .isEqualTo(409);
    }
}
