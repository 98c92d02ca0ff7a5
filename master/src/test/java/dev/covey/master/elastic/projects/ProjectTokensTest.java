package dev.covey.master.elastic.projects;

import static dev.covey.master.elastic.projects.ProjectFixture.definition;
import static dev.covey.master.elastic.projects.ProjectFixture.send;
import static dev.covey.master.elastic.projects.ProjectFixture.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.TestApiClient;
import dev.covey.master.wiring.TestApiClient.Answer;
import dev.covey.model.guests.storage.ImageSpec;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a token can do that has the highest role and is limited to the project 'shop'. */
@Timeout(120)
final class ProjectTokensTest {
    private static final String PLAIN = "services: {web: {image: a}}";

    /** These concern the token's own project, or the token itself. */
    private static final String OPEN = "GET /v1/clusters/self/(projects|time)|\\w+ /v1/session.*";

    @AutoClose
    private final ProjectFixture cluster = new ProjectFixture();

    private final TestApiClient token = cluster.api
            .caller()
            .with(
                    "Authorization",
                    "Bearer "
                            + succeeded(cluster.root.send(
                                            "POST /v1/tokens {'name': 'ci', 'role': 'admin', 'project': 'shop'}"))
                                    .path("token")
                                    .asString());

    private Answer ask(String yaml) {
        return ProjectFixture.takeOver(token, "shop", definition(yaml), "ci");
    }

    @Test
    void itDeploysReadsAndRollsBackItsOwnProjectFromAnySource() {
        cluster.deploy("blog", PLAIN);
        cluster.carryOut(ask(PLAIN));
        Answer started =
                send(token, "shop:deploy", definition(PLAIN.replace("image: a", "image: b")), "another runner");
        cluster.carryOut(started);
        cluster.carryOut(token.send("POST projects/shop:rollback {}"));

        succeeded(token.send("GET operations/" + started.json().path("id").asString()));
        succeeded(token.send("GET /v1/clusters/shop-web/"
                + cluster.project("shop").services().get("web")));
        succeeded(token.send("GET projects/shop"));
        assertThat(token.send("GET projects/blog").status()).isIn(403, 404);
        assertThat(succeeded(token.send("GET projects")).toString())
                .contains("shop")
                .doesNotContain("blog");
    }

    @Test
    void everyEndpointRefusesItForAnotherProjectAndItsParts() {
        cluster.deploy("shop", PLAIN);
        Answer started = cluster.ask("blog", PLAIN);
        cluster.carryOut(started);
        Map<String, String> values = Map.of(
                "{project}",
                "blog",
                "{operation}",
                started.json().path("id").asString(),
                "{service}",
                "blog-web",
                "{name}/{id}",
                "blog-web/" + cluster.project("blog").services().get("web"));
        Map<String, Long> before = cluster.api.rowRevisions();
        Map<String, String> answers = new TreeMap<>();

        succeeded(cluster.root.get("/v1/openapi.json"))
                .path("paths")
                .forEachEntry((template, methods) -> methods.forEachEntry((method, operation) -> {
                    String verb = method.toUpperCase(Locale.ROOT);
                    if (!operation.path("security").isEmpty() && !(verb + " " + template).matches(OPEN)) {
                        String path = values.entrySet().stream()
                                .reduce(
                                        template,
                                        (text, value) -> text.replace(value.getKey(), value.getValue()),
                                        (one, _) -> one)
                                .replaceAll("\\{\\w+}", "x");
                        Answer answer = token.send(verb, path, Optional.empty());
                        answers.put(
                                verb + " " + template,
                                answer.status() == 403 ? answer.code() : "status " + answer.status());
                    }
                }));

        assertThat(answers).hasSizeGreaterThan(200).containsKey("GET /v1/clusters/self/projects/{project}");
        answers.values().removeIf("token_scope"::equals);
        assertThat(answers).isEqualTo(Map.of("GET /v1/clusters/self/projects/{project}", "status 404"));
        assertThat(cluster.api.rowRevisions()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST projects/shop:restore {}",
                "PATCH services/shop-web {'minSize': 2}",
                "GET secrets",
                "POST /v1/tokens {'name': 'wider'}"
            })
    void itCannotGoAroundADeploy(String request) {
        cluster.deploy("shop", PLAIN);

        assertThat(token.send(request).code()).isEqualTo("token_scope");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{services: {web: {image: a, secrets: [key]}}, secrets: {key: {external: true}}}",
                "services: {web: {image: a, x-covey: {secrets: {KEY: key}}}}",
                "services: {web: {image: a, x-covey: {login: key}}}",
                "{services: {web: {image: a, volumes: ['v:/v']}}, volumes: {v: {name: loose, external: true}}}",
                "{services: {web: {image: a, volumes: ['v:/v']}}, volumes: {v: {name: loose}}}",
                "{services: {web: {image: a, volumes: ['loose:/v']}}, volumes: {loose: }}",
                "{services: {web: {image: a, volumes: ['v:/v:ro']}}, volumes: {v: {name: blog-data, external: true}}}",
                "services: {web: {image: a, x-covey: {domains: [{name: blog.example.org/admin, agree: true}]}}}"
            })
    void itCannotBeginToUseWhatIsOutsideItsProjectButKeepsWhatWasGranted(String yaml) {
        cluster.write("POST secrets {'name': 'key', 'user': 'anna', 'value': 'hush'}");
        List.of("loose", "shop-loose")
                .forEach(name -> cluster.write("POST volumes {'name': '%s', 'bytes': 1073741824}".formatted(name)));
        cluster.deploy("blog", """
                services:
                  web: {image: a, volumes: ["data:/data"], x-covey: {domains: [{name: blog.example.org, agree: true}]}}
                volumes: {data: }
                """);
        cluster.deploy("shop", PLAIN);

        Answer refused = ask(yaml);

        assertThat(refused.code()).as(refused.text()).isEqualTo("token_scope");
        assertThat(send(token, "shop:plan", definition(yaml), "ci").code()).isEqualTo("token_scope");
        cluster.carryOut(ProjectFixture.takeOver(cluster.root, "shop", definition(yaml), ProjectFixture.SOURCE));
        cluster.carryOut(ask(yaml));
    }

    @Test
    void itCannotBeginToUseAnImageOfTheCluster() {
        cluster.seed.create("private", new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true));

        Answer refused =
                send(token, "shop:deploy", definition(PLAIN).mapServices(web -> web.withImage("private")), "ci");

        assertThat(refused.code()).as(refused.text()).isEqualTo("token_scope");
    }
}
