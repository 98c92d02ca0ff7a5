package dev.covey.master.elastic.projects;

import static dev.covey.master.elastic.projects.ProjectFixture.SOURCE;
import static dev.covey.master.elastic.projects.ProjectFixture.definition;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.elastic.upgrade.FirstReleaseMigration;
import dev.covey.master.guests.placement.VolumeContact;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.MigrationMarker;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.master.wiring.TestApiClient.Answer;
import dev.covey.model.Resource;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.control.CommittedPlan;
import dev.covey.runtime.control.ControllerEngine;
import dev.covey.runtime.control.ControllerRegistry;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.time.FakeClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The migration's controller runs in a real engine, on what the requests of release 0.1.0 have stored. */
@Timeout(120)
final class FirstReleaseMigrationTest {
    private static final FeatureLevel FIRST = new FeatureLevel(1, new ReleaseVersion(0, 1, 0), "", "3.7");

    private static final String COMPOSE = """
            services:
              db: {image: postgres, hostname: main, environment: {USER: anna}, volumes: ["data:/data", "/anonymous"]}
              web: {image: nginx, mem_limit: 1g, ports: ["8080:80"], depends_on: [db]}
              cron: {image: php, command: tick, x-covey: {cron: "0 3 * * *"}}
            volumes: {data: }
            """;

    @AutoClose
    private final ProjectFixture cluster = new ProjectFixture();

    private final FakeClock clock = new FakeClock();
    private final List<CommittedPlan> committed = new ArrayList<>();

    private void setLevel(FeatureLevel level) {
        cluster.seed.commit(cluster.transaction().put(FeatureLevel.ROW, level));
    }

    /** Sends the requests that 'covey apply' of 0.1.0 sent for the file. */
    private void applyAsTheFirstRelease() {
        setLevel(FIRST);
        cluster.write("POST networks {'name': 'shop'}");
        cluster.write("POST secrets {'name': 'shop-password.txt', 'value': 'hush'}");
        List.of("data", "db/anonymous")
                .forEach(
                        name -> cluster.write("POST volumes {'name': 'shop-%s', 'bytes': 1073741824}".formatted(name)));
        create("shop", "db", "postgres", """
                'aliases': ['db', 'main'], 'environment': {'USER': 'anna'},
                'secrets': {'/run/secrets/password': 'shop-password.txt'},
                'volumes': [{'volume': 'shop-data', 'path': '/data'},
                    {'volume': 'shop-db/anonymous', 'path': '/anonymous'}]""");
        create(
                "shop",
                "web",
                "nginx",
                "'aliases': ['web'], 'memoryBytes': 1073741824, 'port': 8080, 'instancePort': 80, 'protocol': 'tcp'");
        create("shop", "cron", "php", "'aliases': ['cron'], 'job': true, 'cron': '0 3 * * *', 'command': ['tick']");
    }

    private void create(String network, String service, String image, String fields) {
        cluster.write(
                "POST /v1/clusters {'name': '%1$s-%2$s', 'image': '%3$s', 'backendNetwork': '%1$s', 'minSize': 1, 'maxSize': 1, %4$s}"
                        .formatted(network, service, cluster.pulled("docker.io/%s:latest".formatted(image)), fields));
    }

    private void createApplication(String name) {
        cluster.write("POST networks {'name': '%s'}".formatted(name));
        create(name, "db", "postgres", "'aliases': ['db']");
    }

    /** Runs the controller as a newly active master does, for a number of the engine's steps. */
    private void lead(int steps, StoreSealer seals) {
        var store = cluster.api.store;
        ClusterTime time = new ClusterTime(clock);
        time.begin(store.view(), false);
        ControllerEngine engine = new ControllerEngine(
                        store.leadershipState().epoch().orElseThrow(),
                        new ControllerRegistry(List.of(new FirstReleaseMigration(seals))),
                        new ControllerEngine.Dependencies(
                                store,
                                new ResourceCache(),
                                time,
                                IdGenerator.secure(),
                                (_, _) -> new CompletableFuture<>()),
                        () -> {},
                        committed::add)
                .start();
        for (int step = 0; step < steps; step++) {
            engine.step(clock.nanos());
            clock.advance(Duration.ofMillis(100));
        }
        engine.stop();
        engine.step(clock.nanos());
    }

    private StoreSealer seals() {
        return cluster.api.dependencies().trust().seals();
    }

    private void migrate() {
        lead(50, seals());
        assertThat(MigrationMarker.isPending(cluster.api.store.view())).isFalse();
    }

    private Answer takeOver(String yaml) {
        return ProjectFixture.takeOver(cluster.root, "shop", definition(yaml), SOURCE);
    }

    private Map<String, String> templates() {
        return cluster.resources().list(ElasticKinds.ELASTIC_CLUSTER).stream()
                .collect(Collectors.toMap(
                        Resource::name,
                        each -> Json.text(each.spec().definition().member())));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anApplicationBecomesAProjectAndNoneOfItsPartsChanges(boolean finalizedBefore) {
        applyAsTheFirstRelease();
        if (finalizedBefore) {
            setLevel(FeatureLevel.oldest());
        }
        Map<String, Long> before = cluster.revisions();

        migrate();

        assertThat(cluster.api.store.view().get(FeatureLevel.ROW).orElseThrow().decode(FeatureLevel.class))
                .isEqualTo(FeatureLevel.oldest());
        assertThat(cluster.revisions()).containsAllEntriesOf(before);
        assertThat(cluster.project("shop").services()).containsOnlyKeys("db", "web", "cron");
        assertThat(cluster.project("shop").volumes()).containsOnlyKeys("data", "db/anonymous");
        assertThat(cluster.root.send("GET projects/shop").text()).contains("Covey 0.1.0", "shop-web");
    }

    @Test
    void theFirstDeployAsksAndThenUsesTheSameServicesAndVolumes() {
        applyAsTheFirstRelease();
        migrate();
        ProjectSpec converted = cluster.project("shop");

        assertThat(cluster.ask("shop", COMPOSE).text()).contains("last deployed from Covey 0.1.0");
        cluster.carryOut(takeOver(COMPOSE));

        assertThat(cluster.project("shop")).isEqualTo(converted.withSource(SOURCE));
        assertThat(cluster.service("shop-db").member().setting().process().hostname())
                .isEqualTo("main");
    }

    @Test
    void aRollbackReturnsToWhatRanBeforeTheFirstDeploy() {
        applyAsTheFirstRelease();
        migrate();
        var web = cluster.service("shop-web").member();
        var db = cluster.service("shop-db").member().onWorker().orElseThrow();
        cluster.carryOut(takeOver(COMPOSE.replace("nginx", "caddy")));
        assertThat(cluster.service("shop-web").member()).isNotEqualTo(web);

        cluster.carryOut(cluster.root.send("POST projects/shop:rollback {}"));

        assertThat(cluster.service("shop-web").member()).isEqualTo(web);
        var returned = cluster.service("shop-db").member().onWorker().orElseThrow();
        assertThat(returned.options()).isEqualTo(db.options());
        assertThat(returned.setting().process()).isEqualTo(db.setting().process());
        assertThat(SecretBindings.ids(returned)).isEqualTo(SecretBindings.ids(db));
    }

    @Test
    void aDeployOfTheApplicationAndFinalizingWaitForTheMigration() {
        applyAsTheFirstRelease();

        assertThat(takeOver(COMPOSE).code()).isEqualTo("migration_pending");
        assertThat(cluster.root.send("POST upgrade:finalize {}").code()).isEqualTo("migration_pending");
        cluster.deploy("blog", "services: {web: {image: nginx}}");
    }

    @Test
    void eachNewMasterContinuesTheMigrationAndNoneRepeatsIt() {
        applyAsTheFirstRelease();
        createApplication("wiki");

        int terms = 0;
        for (; terms < 20 && MigrationMarker.isPending(cluster.api.store.view()); terms++) {
            lead(1, seals());
        }
        assertThat(terms).isBetween(2, 19);
        assertThat(cluster.names(ElasticKinds.PROJECT)).containsExactly("shop", "wiki");

        createApplication("later");
        setLevel(FeatureLevel.oldest());
        long revision = cluster.api.store.view().revision();
        migrate();
        assertThat(cluster.api.store.view().revision()).isEqualTo(revision);
    }

    @Test
    void whatWasCreatedAtLevel2WasMadeByHandAndStaysOutside() {
        applyAsTheFirstRelease();
        create("shop", "tool", "php", "'aliases': ['other']");
        setLevel(FeatureLevel.oldest());
        create("shop", "cache", "redis", "'aliases': ['cache']");
        createApplication("wiki");

        migrate();

        assertThat(cluster.names(ElasticKinds.PROJECT)).containsExactly("shop");
        assertThat(cluster.project("shop").services()).containsOnlyKeys("db", "web", "cron");
    }

    @Test
    void anApplicationThatCannotBeConvertedGetsAWarningAndHoldsNoOtherBack() {
        applyAsTheFirstRelease();
        createApplication("wiki");
        Map<String, String> before = templates();

        lead(50, new StoreSealer() {
            @Override
            public SealedSecret seal(String row, String secret) {
                return seals().seal(row, secret);
            }

            @Override
            public String open(String row, SealedSecret sealed) {
                return seals().open(row, new SealedSecret("damaged"));
            }
        });

        assertThat(MigrationMarker.isPending(cluster.api.store.view())).isFalse();
        assertThat(cluster.names(ElasticKinds.PROJECT)).containsExactly("wiki");
        assertThat(templates()).isEqualTo(before);
        assertThat(cluster.root.send("GET events").text()).contains("network 'shop' have not become a project");
    }

    @Test
    void anUnreadableServiceHoldsTheMigrationBackUntilItIsRepaired() {
        applyAsTheFirstRelease();
        String row =
                cluster.resources().find(CoreKinds.CLUSTER, "shop-db").key().specRow();
        byte[] intact = cluster.api.store.view().get(row).orElseThrow().value();
        cluster.seed.commit(cluster.transaction().put(row, Json.utf8("{")));

        lead(50, seals());
        assertThat(cluster.names(ElasticKinds.PROJECT)).isEmpty();

        cluster.seed.commit(cluster.transaction().put(row, intact));
        migrate();
        assertThat(cluster.project("shop").services()).containsKey("db");
    }

    @Test
    void volumesFromDiskImagesAreMarkedAndOutdatedContactsAreForgotten() {
        setLevel(FIRST);
        for (int number = 0; number < 130; number++) {
            cluster.seed.create("disk" + number, VolumeSpec.of(1, "", new VolumeSpec.Origin("", "debian", "")));
            cluster.seed.commit(cluster.transaction().put(VolumeContact.PREFIX + "disk" + number, Json.utf8("{}")));
        }
        cluster.seed.create("empty", VolumeSpec.of(1, "", new VolumeSpec.Origin("", "", "")));

        migrate();

        assertThat(cluster.resources().list(GuestKinds.VOLUME))
                .filteredOn(volume -> volume.spec().untrusted().isEmpty())
                .extracting(Resource::name)
                .containsExactly("empty");
        assertThat(cluster.api.store.view().list(VolumeContact.PREFIX)).isEmpty();
    }

    @Test
    void aClusterOfThisReleaseIsLeftAlone() {
        createApplication("wiki");

        migrate();

        assertThat(committed).isEmpty();
    }
}
