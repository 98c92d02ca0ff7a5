package dev.covey.master.elastic.domains;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.resource.ResourceSeeder;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The domains of clusters and instances that share ports 80 and 443. */
@Timeout(60)
final class SitesApiTest {

    private static final String SELF = "/v1/clusters/self/";
    private static final String DOMAINS = SELF + "domains";

    private final ApiFixture fixture = new ApiFixture();
    private final TestApiClient root = fixture.start().root();

    @BeforeEach
    void seed() {
        new ResourceSeeder(fixture.store)
                .create("one", new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true))
                .create("small", new FlavorSpec(1000, 1L << 30, 0))
                .node("edge", NodeRole.WORKER);
        cluster("shop", "'port': 80");
        cluster("blog", "'port': 80");
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void aNameIsAllThatASiteNeedsAndHasOneOwner() {
        assertThat(add("Shop.example.org", "'cluster': 'shop'")
                        .json()
                        .path("acme")
                        .asBoolean(false))
                .isTrue();
        assertThat(add("shop.example.org/", "'cluster': 'blog'").text()).contains("already leads to cluster shop");
        assertThat(add("shop.example.org/blog", "'cluster': 'blog'").status()).isEqualTo(201);
        assertThat(add("*.example.org", "'cluster': 'blog'").text()).contains("required for a wildcard");
        assertThat(add("a.example.org", "'port': 0").text()).contains("or instance must be given");
        for (String bad :
                List.of("a.*.org", "*.org", "a.org/../b", "a.org//b", "a.org/b c", "a.org/b\\n", "a.org:80")) {
            assertThat(add(bad, "'cluster': 'blog'").text()).as(bad).contains("optional path");
        }
        var changed = root.patch(DOMAINS + "/shop.example.org", "{\"allowHttp\": true}");
        assertThat(changed.json().path("allowHttp").asBoolean(false)).isTrue();
        String shop = "/v1/clusters/shop/" + changed.json().path("cluster").asString();
        assertThat(root.delete(shop + "?plan=true").text()).contains("shop.example.org");
    }

    @Test
    void aRedirectNeedsAWholeHttpHostAndMustNotLoop() {
        cluster("mail", "'port': 9443, 'protocol': 'tcp'");
        String redirect = "'cluster': 'shop', 'redirectTo': 'example.org'";
        add("example.org", "'cluster': 'shop'");

        assertThat(add("www.example.org", redirect).json().path("redirectTo").asString())
                .isEqualTo("example.org");
        assertThat(add("a.example.org/x", redirect).text()).contains("without a path");
        assertThat(add("a.example.org", redirect.replace("shop", "mail")).code())
                .isEqualTo("no_redirect");
        for (String bad :
                List.of("https://a.org", "a.org/b", "a.org b", "a.org\\n", "a.org:0", "%[src].org", "*.a.org")) {
            assertThat(add("a.example.org", redirect.replace("example.org", bad))
                            .text())
                    .as(bad)
                    .contains("without a scheme");
        }
        String back = "{\"redirectTo\": \"www.example.org\"}";
        assertThat(root.patch(DOMAINS + "/example.org", back).text()).contains("in a loop");
        assertThat(root.patch(DOMAINS + "/www.example.org", "{\"redirectTo\": \"\"}")
                        .status())
                .isEqualTo(200);
        assertThat(root.patch(DOMAINS + "/example.org", back).status()).isEqualTo(200);
    }

    @Test
    void passThroughNeedsTcpAndAHostOfItsOwn() {
        cluster("mail", "'port': 9443, 'protocol': 'tcp'");
        String mail = "'cluster': 'mail', 'passthrough': true";
        add("shop.example.org/x", "'cluster': 'shop'");
        assertThat(add("a.example.org", mail.replace("mail", "shop")).code()).isEqualTo("no_passthrough");
        assertThat(add("a.example.org/x", mail).code()).isEqualTo("no_paths");
        assertThat(add("shop.example.org", mail).code()).isEqualTo("host_taken");
        var made = add("*.example.net", mail);
        assertThat(made.json().path("serves").asBoolean(false)).isTrue();
        assertThat(add("*.example.net/x", "'cluster': 'shop'").code()).isEqualTo("host_taken");
        String path = "/v1/clusters/mail/" + made.json().path("cluster").asString("");
        assertThat(root.patch(path, "{\"protocol\": \"http\"}").code()).isEqualTo("no_passthrough");
    }

    @Test
    void anInstanceIsServedAtAPublishedPort() {
        String instance = "{'name': '%s', 'image': 'one', 'flavor': 'small', 'ports': [%s]}";
        String ports = "{'outside': 8080, 'inside': 80}, {'outside': 8081, 'inside': 81}";
        post(SELF + "instances", instance.formatted("closed", ""));
        post(SELF + "instances", instance.formatted("wiki", ports));
        assertThat(add("a.example.org", "'instance': 'closed'").code()).isEqualTo("not_published");
        assertThat(add("a.example.org", "'instance': 'wiki'").text()).contains("[80, 81]");
        assertThat(add("a.example.org", "'instance': 'wiki', 'port': 81").status())
                .isEqualTo(201);
    }

    @Test
    void anInboundMasqueradesAsASiteThatThenCannotBeRemoved() {
        String inbound = "{'name': 'vpn', 'node': 'edge', 'masquerade': 'shop.example.org', 'ownSite': true}";
        assertThat(post(SELF + "inbounds", inbound).code()).isEqualTo("no_such_site");
        String shop = add("shop.example.org", "'cluster': 'shop'")
                .json()
                .path("cluster")
                .asString("");
        assertThat(post(SELF + "inbounds", inbound).json().path("port").asInt(0))
                .isEqualTo(443);
        assertThat(post(SELF + "inbounds", inbound.replace("vpn", "second")).code())
                .isEqualTo("port_taken");
        assertThat(root.delete(DOMAINS + "/shop.example.org").code()).isEqualTo("in_use");
        assertThat(root.delete("/v1/clusters/shop/" + shop).code()).isEqualTo("in_use");
        assertThat(root.delete(SELF + "inbounds/vpn").status()).isEqualTo(204);
        assertThat(root.delete(DOMAINS + "/shop.example.org").status()).isEqualTo(204);
    }

    private void cluster(String name, String fields) {
        var made =
                post("/v1/clusters", "{'name': '%s', 'image': 'one', 'flavor': 'small', %s}".formatted(name, fields));
        assertThat(made.status()).as(made.text()).isEqualTo(202);
    }

    private TestApiClient.Answer add(String name, String fields) {
        return post(DOMAINS, "{'name': '%s', %s}".formatted(name, fields));
    }

    private TestApiClient.Answer post(String path, String json) {
        return root.post(path, json.replace('\'', '"'));
    }
}
