package dev.covey.master.elastic.projects;

import static dev.covey.master.elastic.projects.ProjectFixture.SOURCE;
import static dev.covey.master.elastic.projects.ProjectFixture.definition;
import static dev.covey.master.elastic.projects.ProjectFixture.send;
import static dev.covey.master.elastic.projects.ProjectFixture.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.wiring.TestApiClient.Answer;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.ResourceSeeder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A project changes only what it owns, and nothing else changes that. */
@Timeout(120)
final class ProjectOwnershipTest {
    private static final String DATABASE =
            "{services: {%s: {image: postgres, volumes: ['%2$s:/data']}}, volumes: {%2$s: %3$s}}";

    @AutoClose
    private final ProjectFixture cluster = new ProjectFixture();

    @Test
    void projectsWhoseNamesRunTogetherGetSeparateServicesAndVolumes() {
        cluster.deploy("shop", DATABASE.formatted("api-db", "api-data", "{}"));
        Map<String, Long> first = cluster.revisions();

        cluster.deploy("shop-api", DATABASE.formatted("db", "data", "{}"));

        assertThat(cluster.revisions()).containsAllEntriesOf(first);
        assertThat(cluster.names(ElasticKinds.ELASTIC_CLUSTER)).containsExactly("shop-api-db", "shop-api-db-2");
        assertThat(cluster.names(GuestKinds.VOLUME)).containsExactly("shop-api-data", "shop-api-data-2");
        assertThat(cluster.service("shop-api-db-2")
                        .member()
                        .onWorker()
                        .orElseThrow()
                        .options()
                        .volumes())
                .extracting(VolumeMount::volume)
                .containsExactly(cluster.resources()
                        .find(GuestKinds.VOLUME, "shop-api-data-2")
                        .id());
    }

    @Test
    void aFirstDeployLeavesAServiceAndANetworkThatWereMadeByHandAlone() {
        String network = cluster.write("POST networks {'name': 'shop'}");
        String service = cluster.write(
                "POST /v1/clusters {'name': 'shop-db', 'image': '%s', 'backendNetwork': 'shop', 'aliases': ['db'], 'minSize': 1, 'maxSize': 1}"
                        .formatted(cluster.pulled("docker.io/postgres:latest")));
        Map<String, Long> byHand = cluster.revisions();

        cluster.deploy("shop", "services: {web: {image: nginx}}");
        cluster.deploy("shop", "services: {web: {image: nginx}, db: {image: mysql}}");
        ProjectSpec project = cluster.project("shop");
        cluster.delete("shop", false);

        assertThat(project.owns(network)).isFalse();
        assertThat(project.owns(service)).isFalse();
        assertThat(cluster.revisions()).containsAllEntriesOf(byHand);
    }

    @Test
    void aDeployFromAnotherSourceNeedsItsOwnConsentOnce() {
        String yaml = DATABASE.formatted("db", "data", "{}");
        cluster.deploy("shop", yaml);

        Answer refused = send(cluster.root, "shop:deploy?destroyData=true", definition(yaml), "other:/shop");

        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.text()).contains("takes_over", "was last deployed from " + SOURCE);
        cluster.carryOut(ProjectFixture.takeOver(cluster.root, "shop", definition(yaml), "other:/shop"));
        cluster.carryOut(send(cluster.root, "shop:deploy", definition(yaml), "other:/shop"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{name: shop-data}", "{name: shop-data, external: true}"})
    void theVolumeOfAnotherProjectCannotBeWritten(String volume) {
        cluster.deploy("shop", DATABASE.formatted("db", "data", "{}"));

        Answer answer = send(
                cluster.root,
                "blog:deploy?destroyData=true",
                definition(DATABASE.formatted("db", "data", volume)),
                SOURCE);

        assertThat(answer.code()).as(answer.text()).isEqualTo("owned_by_project");
    }

    @Test
    void aPlanNamesWhatAProjectReadsOfOthers() {
        cluster.deploy("shop", DATABASE.formatted("db", "data", "{}"));
        cluster.write("POST secrets {'name': 'key', 'value': 'hush'}");
        var peek = definition("""
                services: {web: {image: a, volumes: ["data:/d:ro"], secrets: [key]}}
                volumes: {data: {name: shop-data, external: true}}
                secrets: {key: {external: true}}
                """);

        var plan = succeeded(send(cluster.root, "peek:plan", peek, SOURCE));

        assertThat(plan.path("takeovers").toString()).contains("Volume 'shop-data' belongs to project 'shop'");
        assertThat(plan.path("notes").toString()).contains("gets the cluster's secret 'key'");
        assertThat(send(cluster.root, "peek:deploy", peek, SOURCE).status()).isEqualTo(409);
    }

    @Test
    void theVolumeOfAnotherProjectCannotBeWrittenThroughItsId() {
        cluster.deploy("shop", DATABASE.formatted("db", "data", "{}"));
        String id = cluster.resources().find(GuestKinds.VOLUME, "shop-data").id();

        for (String volume : List.of("{name: '%s'}", "{name: '%s', external: true}")) {
            assertThat(cluster.ask("blog", DATABASE.formatted("db", "data", volume.formatted(id)))
                            .status())
                    .isEqualTo(409);
        }
    }

    @Test
    void aProjectFindsTheVolumeThatItHasLeftWhateverItsName() {
        String yaml = DATABASE.formatted("db", "data", "{}");
        cluster.deploy("shop", yaml);
        String volume = cluster.resources().find(GuestKinds.VOLUME, "shop-data").id();
        cluster.write("PATCH volumes/shop-data {'name': 'shop-data-2'}");
        cluster.write("POST volumes {'name': 'shop-data', 'bytes': 1073741824}");
        cluster.delete("shop", false);

        cluster.deploy("shop", yaml);

        assertThat(cluster.project("shop").owns(volume)).isTrue();
    }

    @Test
    void aProjectRunsOneOperationAtATime() {
        succeeded(cluster.ask("shop", "services: {web: {image: a}}"));

        assertThat(cluster.ask("shop", "services: {web: {image: b}}").code()).isEqualTo("project_busy");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PATCH services/shop-web {'command': ['other']}",
                "PATCH services/shop-web {'environment': {'A': '2'}}",
                "PATCH services/shop-web {'memoryBytes': 1073741824}",
                "PATCH services/shop-web {'image': 'docker.io/other:1'}",
                "POST services/shop-web:rollback {'version': 1}",
                "PATCH secrets/SECRET {'value': 'other'}"
            })
    void onlyADeployChangesWhatAProjectRuns(String request) {
        String yaml = "{services: {web: {image: a, command: %s, configs: [c]}}, configs: {c: {content: text}}}";
        cluster.deploy("shop", yaml.formatted("first"));

        cluster.deploy("shop", yaml.formatted("second"));

        Answer answer = cluster.root.send(
                request.replace("SECRET", cluster.project("shop").secrets().getFirst()));

        assertThat(answer.code()).as(answer.text()).isEqualTo("owned_by_project");
    }

    @Test
    void aServiceCanBeScaledAndGetsTheNewValueOfAnExternalSecret() {
        cluster.write("POST secrets {'name': 'key', 'value': 'old'}");
        cluster.deploy("shop", "{services: {web: {image: a, secrets: [key]}}, secrets: {key: {external: true}}}");

        cluster.write("PATCH services/shop-web {'minSize': 2, 'maxSize': 3}");
        cluster.write("PATCH secrets/key {'value': 'new'}");

        ElasticSpec web = cluster.service("shop-web");
        assertThat(web.scale().minSize()).isEqualTo(2);
        assertThat(ResourceSeeder.open(
                        web.member().setting().secrets().getFirst().value()))
                .isEqualTo("new");
    }
}
