package dev.covey.master.elastic.projects;

import static dev.covey.master.elastic.projects.ProjectFixture.SOURCE;
import static dev.covey.master.elastic.projects.ProjectFixture.definition;
import static dev.covey.master.elastic.projects.ProjectFixture.send;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.wiring.TestApiClient.Answer;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectDefinition.FileDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A project adopts what release 0.1.0 made of the same Compose file. */
@Timeout(120)
final class ProjectAdoptionTest {
    private static final String COMPOSE = """
            services:
              db:
                image: postgres
                hostname: main
                environment: {USER: %s}
                volumes: ["data:/data", "/anonymous"]
                healthcheck: {test: [CMD, ready], interval: 5s}
              web:
                image: nginx
                hostname: front
                restart: unless-stopped
                mem_limit: 1g
                ports: ["8080:80"]
                depends_on: [db]
              app: {image: php, volumes: ["files:/files"], ports: ["2222:22", "53:53/udp"]}
              cron: {image: php, command: tick, volumes: ["files:/files:ro"], x-covey: {cron: "0 3 * * *"}}
            volumes: {data: , files: }
            """;

    @AutoClose
    private final ProjectFixture cluster = new ProjectFixture();

    /** Sends the requests that 'covey apply' of 0.1.0 sent for the file. */
    private void applyAsTheFirstRelease(int level) {
        if (level == 1) {
            cluster.seed.commit(cluster.transaction().delete(FeatureLevel.ROW));
        }
        cluster.write("POST networks {'name': 'shop'}");
        cluster.write("POST secrets {'name': 'shop-password.txt', 'value': 'hush'}");
        List.of("data", "files", "db/anonymous")
                .forEach(
                        name -> cluster.write("POST volumes {'name': 'shop-%s', 'bytes': 1073741824}".formatted(name)));
        create("db", "postgres", """
                'aliases': ['db', 'main'], 'environment': {'USER': 'anna'}, 'healthCommand': 'ready',
                'healthCommandIntervalSeconds': 5, 'secrets': {'/run/secrets/password': 'shop-password.txt'},
                'volumes': [{'volume': 'shop-data', 'path': '/data'},
                  {'volume': 'shop-db/anonymous', 'path': '/anonymous'}]""");
        create(
                "web",
                "nginx",
                "'aliases': ['web', 'front'], 'memoryBytes': 1073741824, 'port': 8080, 'instancePort': 80, 'protocol': 'tcp'");
        create("app", "php", """
                'aliases': ['app'], 'together': 'shop', 'volumes': [{'volume': 'shop-files', 'path': '/files'}],
                'hostPorts': [{'outside': 2222, 'inside': 22, 'protocol': 'tcp'},
                  {'outside': 53, 'inside': 53, 'protocol': 'udp'}]""");
        create("cron", "php", """
                'aliases': ['cron'], 'together': 'shop', 'job': true, 'cron': '0 3 * * *', 'command': ['tick'],
                'volumes': [{'volume': 'shop-files', 'path': '/files', 'readOnly': true}]""");
    }

    private void create(String service, String image, String fields) {
        cluster.write(
                "POST /v1/clusters {'name': 'shop-%s', 'image': '%s', 'backendNetwork': 'shop', 'minSize': 1, 'maxSize': 1, %s}"
                        .formatted(service, cluster.pulled("docker.io/%s:latest".formatted(image)), fields));
    }

    private Answer ask(String yaml) {
        var password = new FileDefinition("/run/secrets/password", "password.txt", "hush\n", "", "", "");
        return send(
                cluster.root,
                "shop:deploy",
                definition(yaml)
                        .mapServices(each -> each.name().equals("db") ? each.withFiles(List.of(password)) : each),
                SOURCE);
    }

    private Map<String, String> templates() {
        return cluster.resources().list(ElasticKinds.ELASTIC_CLUSTER).stream()
                .collect(Collectors.toMap(
                        Resource::name,
                        each -> each.spec().definition().version()
                                + Json.text(each.spec().definition().member())));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theSameFileMakesNoNewVersionOfAnyService(int level) {
        applyAsTheFirstRelease(level);
        Map<String, String> before = templates();

        for (int deploy = 0; deploy < 2; deploy++) {
            cluster.carryOut(ask(COMPOSE.formatted("anna")));
            assertThat(templates()).isEqualTo(before);
        }

        ProjectSpec project = cluster.project("shop");
        assertThat(project.services()).containsOnlyKeys("db", "web", "app", "cron");
        assertThat(project.volumes()).containsOnlyKeys("data", "files", "db/anonymous");
        assertThat(project.secrets()).hasSize(1);
        assertThat(cluster.names(GuestKinds.VOLUME)).hasSize(3);
        assertThat(cluster.names(GuestKinds.NETWORK)).containsOnlyOnce("shop").doesNotContain("shop-2");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRollbackReturnsToWhatRanBeforeTheAdoption(int level) {
        applyAsTheFirstRelease(level);
        Map<String, String> before = templates();
        var web = cluster.service("shop-web").member();
        cluster.carryOut(ask(COMPOSE.formatted("anna").replace("nginx", "caddy")));
        assertThat(cluster.service("shop-web").member()).isNotEqualTo(web);

        cluster.carryOut(cluster.root.send("POST projects/shop:rollback {}"));

        assertThat(cluster.service("shop-web").member()).isEqualTo(web);
        before.remove("shop-web");
        assertThat(templates()).containsAllEntriesOf(before);
    }

    @Test
    void aFileWithOtherVariablesNeedsAConfirmation() {
        applyAsTheFirstRelease(2);

        assertThat(ask(COMPOSE.formatted("ben")).text()).contains("exist with other variables");
    }

    @Test
    void aProjectWithALongerNameAdoptsNothingOfIt() {
        applyAsTheFirstRelease(2);
        Map<String, Long> before = cluster.revisions();

        cluster.deploy("shop-db", "services: {x: {image: a}}");

        assertThat(cluster.revisions()).containsAllEntriesOf(before);
        assertThat(cluster.project("shop-db").services()).containsOnlyKeys("x");
    }
}
