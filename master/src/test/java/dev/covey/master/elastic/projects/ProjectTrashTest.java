package dev.covey.master.elastic.projects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the simulator's stories do not show of a project and the trash. */
final class ProjectTrashTest {
    private static final String SHOP = """
      services:
        db: {image: postgres, volumes: ["data:/db"]}
        web: {image: nginx, secrets: [key], x-covey: {domains: [shop.example.org]}}
      volumes: {data: {}}
      secrets: {key: {content: hush}}
      """;

    private final ProjectFixture cluster = new ProjectFixture();

    @BeforeEach
    void deploy() {
        cluster.deploy("shop", SHOP);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Takes the job's second step too. */
    private void deleteAll() {
        ProjectSpec owned = cluster.project("shop");
        cluster.delete("shop", true);
        Stream.concat(owned.secrets().stream().map("secrets/"::concat), Stream.of("networks/" + owned.network()))
                .forEach(path ->
                        assertThat(cluster.root.send("DELETE " + path).status()).isEqualTo(204));
    }

    @Test
    void aVolumeThatAnotherJobMountsRefusesTheWholeDeletion() {
        cluster.write(
                "POST jobs {'name': 'dump', 'image': '%s', 'command': ['true'], 'volumes': [{'volume': 'shop-data', 'path': '/db'}]}"
                        .formatted(cluster.service("shop-db").member().image()));
        var before = cluster.revisions();

        assertThat(cluster.root.send("DELETE projects/shop?volumes=true").text())
                .contains("also mounted by job 'dump'");

        assertThat(cluster.revisions()).isEqualTo(before);
    }

    @Test
    void itReturnsWithItsVersionSecretsAndDomainsAfterItsNetworksRangeWasTaken() {
        ProjectSpec owned = cluster.project("shop");
        deleteAll();
        Stream.of(ElasticKinds.PROJECT, ElasticKinds.ELASTIC_CLUSTER, ElasticKinds.DOMAIN, GuestKinds.SECRET)
                .forEach(type -> assertThat(cluster.names(type)).isEmpty());
        cluster.write("POST networks {'name': 'other'}");

        cluster.write("POST trash/shop:restore {}");

        assertThat(cluster.project("shop")).isEqualTo(owned);
        assertThat(cluster.names(ElasticKinds.DOMAIN)).containsExactly("shop.example.org");
        assertThat(cluster.names(GuestKinds.VOLUME)).containsExactly("shop-data");
        assertThat(cluster.names(GuestKinds.SECRET)).hasSize(1);
        assertThat(cluster.root.send("GET projects/shop").json().path("version").asInt())
                .isOne();
    }

    @Test
    void aNewProjectOfItsNameStartsEmptyAndTheOldOneReturnsBesideIt() {
        String old = cluster.resources().find(GuestKinds.VOLUME, "shop-data").id();
        deleteAll();
        cluster.deploy("shop", SHOP);
        assertThat(cluster.project("shop").owns(old)).isFalse();

        assertThat(cluster.root
                        .send("POST trash/shop:restore {'name': 'before'}")
                        .text())
                .contains("'shop.example.org' does not return");

        assertThat(cluster.project("before").owns(old)).isTrue();
        assertThat(cluster.names(ElasticKinds.ELASTIC_CLUSTER)).contains("before-db", "shop-db");
    }

    @Test
    void aServiceDoesNotReturnToTheVolumeThatItsSuccessorHasOpen() {
        cluster.deploy("shop", SHOP.replace("db: {image", "postgres: {image"));

        assertThat(cluster.root.send("POST trash/shop-db:restore {}").text())
                .contains("is used by service 'shop-postgres' now");
    }

    @Test
    void aKeyThatGetsAnotherNameLeavesItsVolumeAndFindsItAgain() {
        String first = cluster.resources().find(GuestKinds.VOLUME, "shop-data").id();
        cluster.write("PATCH volumes/shop-data {'name': 'renamed'}");
        cluster.deploy("shop", SHOP.replace("{data: {}}", "{data: {name: second}}"));
        assertThat(cluster.project("shop").owns(first)).isFalse();

        cluster.deploy("shop", SHOP);

        assertThat(cluster.project("shop").owns(first)).isTrue();
    }

    @Test
    void aServiceWaitsInTheTrashForItsProject() {
        cluster.deploy("shop", SHOP.replace("web: {image", "front: {image"));
        deleteAll();
        assertThat(cluster.root.send("POST trash/shop-web:restore {}").text()).contains("project_in_trash");
    }

    @Test
    void theVolumesThatCoveyGaveAnErasedProjectAreTakenOverAndNotMadeAnew() {
        var named = cluster.resources().find(GuestKinds.VOLUME, "shop-data");
        var gaveDb = Optional.of(new VolumeSpec.DeclaredBy(AutomaticMounts.ownerIn("erased", "db"), "/db"));
        var gaveWeb = Optional.of(new VolumeSpec.DeclaredBy(AutomaticMounts.ownerIn("erased", "web"), "/www"));
        VolumeSpec filled = named.spec().withOrigin(new VolumeSpec.Origin("w1", "", "copy"));
        cluster.seed.create("blog-data", filled.withDeclaredBy(gaveDb));
        cluster.seed.create("blog-web-www", filled.withDeclaredBy(gaveWeb));

        String file =
                "{services: {db: {image: postgres, volumes: ['data:/db']}, web: {image: nginx}}, volumes: {data: {}}}";
        assertThat(cluster.ask("blog", file).text()).contains("takes_over", "'blog-data'", "'blog-web-www'");
        cluster.carryOut(
                ProjectFixture.takeOver(cluster.root, "blog", ProjectFixture.definition(file), ProjectFixture.SOURCE));

        assertThat(cluster.names(GuestKinds.VOLUME))
                .containsExactlyInAnyOrder("shop-data", "blog-data", "blog-web-www");
        assertThat(cluster.service("blog-db").member().onWorker().orElseThrow().mounts("blog-data"))
                .isTrue();
        assertThat(cluster.service("blog-web").member().onWorker().orElseThrow().mounts("blog-web-www"))
                .isTrue();
    }
}
