package dev.covey.master.elastic.projects;

import static dev.covey.master.elastic.projects.ProjectFixture.SOURCE;
import static dev.covey.master.elastic.projects.ProjectFixture.definition;
import static dev.covey.master.elastic.projects.ProjectFixture.send;
import static dev.covey.master.elastic.projects.ProjectFixture.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.wiring.TestApiClient.Answer;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A definition is the whole desired state of its project. */
@Timeout(120)
final class DeployStepsTest {
    private static final String EVERYTHING = """
            services:
              web:
                image: nginx
                environment: {A: one}
                ports: ["80"]
                configs: [site]
                depends_on: [db]
                x-covey: {labels: {team: sales}, userData: data, rollout: {maxSurge: 2}}
              site: {image: nginx, x-covey: {domains: [{name: shop.example.org, agree: true}]}}
              db: {image: postgres, hostname: main, volumes: ["data:/data"], ports: ["127.0.0.1::5432", "53/udp"]}
              nightly: {image: postgres, volumes: ["data:/data:ro"], x-covey: {cron: "0 3 * * *"}}
            volumes: {data: {x-covey: {bytes: 2GiB}}}
            configs: {site: {content: text}}
            """;

    @AutoClose
    private final ProjectFixture cluster = new ProjectFixture();

    @Test
    void theSameDefinitionChangesNoRow() {
        cluster.deploy("shop", EVERYTHING);
        Map<String, Long> before = cluster.revisions();

        JsonNode plan = succeeded(send(cluster.root, "shop:plan", definition(EVERYTHING), SOURCE));
        cluster.deploy("shop", EVERYTHING);

        assertThat(plan.findValuesAsString("action")).as(plan.toString()).containsOnly("unchanged");
        assertThat(cluster.revisions()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mem_limit: 2g, cpus: 2, pids_limit: 99, shm_size: 1g",
                "command: serve, entrypoint: start, user: anna, working_dir: /srv",
                "environment: {A: one}",
                "secrets: [key]",
                "ports: ['8080:80']",
                "ports: ['443:443']",
                "ports: ['8080:80', '53:53/udp']",
                "volumes: ['data:/data']",
                "healthcheck: {test: check, interval: 7s, timeout: 3s, retries: 9, start_period: 1m}",
                "init: true, read_only: true, tmpfs: /run, hostname: box, stop_signal: SIGINT, stop_grace_period: 1m",
                "cap_drop: [ALL], ulimits: {nofile: 99}, stdin_open: true, container_name: other",
                "restart: always",
                "network_mode: none",
                "deploy: {replicas: 3}",
                "x-covey: {maxSize: 5, scaleOutThreshold: 0.9, releaseCommand: migrate, userData: data, labels: {a: b}}",
                "x-covey: {rollout: {maxSurge: 3}, diskBytes: 3GiB, zone: zone-a}",
                "x-covey: {domains: [{name: shop.example.org, agree: true}], healthPath: /up, stickySessions: true}"
            })
    void aRemovedSettingReturnsToItsDefault(String keys) {
        String yaml = "{services: {web: {image: a, %s}}, volumes: {data: }, secrets: {key: {content: hush}}}";
        cluster.deploy("shop", yaml.formatted(""));
        Map<String, String> plain = settings("shop-web");
        cluster.deploy("shop", yaml.formatted(keys));
        assertThat(settings("shop-web")).isNotEqualTo(plain);

        cluster.deploy("shop", yaml.formatted(""));

        Map<String, String> reset = settings("shop-web");
        assertThat(reset.entrySet())
                .filteredOn(each -> !plain.entrySet().contains(each))
                .isEmpty();
        assertThat(cluster.names(GuestKinds.SECRET)).isEmpty();
        assertThat(cluster.names(ElasticKinds.DOMAIN)).isEmpty();
    }

    /** Leaves out whether it is stateful, because a service that has kept data goes on doing so. */
    private Map<String, String> settings(String service) {
        ElasticSpec spec = cluster.service(service);
        WorkerInstanceSpec member = spec.member().onWorker().orElseThrow();
        Map<String, String> all = new TreeMap<>();
        Json.tree(ElasticSettings.of(spec)).forEachEntry((field, value) -> all.put(field, Json.text(value)));
        all.put("size", InstanceShape.size(cluster.resources(), member).toString());
        all.put(
                "sealed",
                member.environment().keySet() + " " + member.setting().secrets()
                        + member.setting().userData());
        all.put(
                "labels",
                cluster.resources()
                        .find(CoreKinds.CLUSTER, service)
                        .meta()
                        .labels()
                        .toString());
        all.remove("stateful");
        return all;
    }

    @Test
    void aRemovedServiceIsDeletedAndItsVolumeStays() {
        cluster.deploy("shop", EVERYTHING);

        cluster.deploy("shop", "services: {web: {image: nginx}}");

        assertThat(cluster.names(ElasticKinds.ELASTIC_CLUSTER)).containsExactly("shop-web");
        assertThat(cluster.project("shop").volumes()).containsOnlyKeys("data");
        assertThat(cluster.names(GuestKinds.VOLUME)).containsExactly("shop-data");
    }

    @Test
    void aRenamedServiceTakesTheVolumeAndThePortInTheTransactionThatDeletesItsPredecessor() {
        String yaml =
                "{services: {%s: {image: postgres, volumes: ['data:/data'], ports: ['5432:5432']}}, volumes: {data: }}";
        cluster.deploy("shop", yaml.formatted("db"));
        var volumes = cluster.project("shop").volumes();

        cluster.deploy("shop", yaml.formatted("postgres"));

        assertThat(cluster.names(ElasticKinds.ELASTIC_CLUSTER)).containsExactly("shop-postgres");
        assertThat(cluster.project("shop").volumes()).isEqualTo(volumes);
        // The last step has had nothing left to delete.
        assertThat(cluster.resources().find(ElasticKinds.PROJECT, "shop").revision())
                .isEqualTo(cluster.resources()
                        .find(CoreKinds.CLUSTER, "shop-postgres")
                        .revision());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "volumes: ['data:/data']",
                "ports: ['8080:80']",
                "ports: ['53:53/udp']",
                "x-covey: {domains: [{name: shop.example.org, agree: true}]}"
            })
    void aServiceGivesUpAVolumeAPortOrADomainBeforeAnotherTakesIt(String keys) {
        String yaml = "{services: {a: {image: a, %s}, b: {image: b, %s}}, volumes: {data: }}";
        cluster.deploy("shop", yaml.formatted("", keys));

        cluster.deploy("shop", yaml.formatted(keys, ""));

        assertThat(cluster.written)
                .containsExactly(keys.contains("domains") ? new String[] {"a", "b"} : new String[] {"b", "a"});
    }

    @Test
    void servicesCannotSwapTheirVolumesInOneDeploy() {
        String yaml =
                "{services: {a: {image: a, volumes: ['%s:/d']}, b: {image: b, volumes: ['%s:/d']}}, volumes: {x: , y: }}";
        cluster.deploy("shop", yaml.formatted("x", "y"));

        assertThat(cluster.ask("shop", yaml.formatted("y", "x")).code()).isEqualTo("no_order");
    }

    @Test
    void aServiceIsWrittenAfterThoseThatItDependsOn() {
        cluster.deploy("shop", EVERYTHING);

        assertThat(cluster.written).containsSubsequence("db", "web");
    }

    @Test
    void aMistakeInTheLastServiceChangesNothing() {
        cluster.deploy("shop", "services: {a: {image: a}}");
        Map<String, Long> before = cluster.revisions();

        Answer refused = cluster.ask("shop", "services: {a: {image: b}, z: {image: z, x-covey: {cron: never}}}");

        assertThat(refused.text()).contains("Service 'z'");
        assertThat(cluster.revisions()).isEqualTo(before);
    }

    @Test
    void aRollbackRestoresTheImageTheFileAndTheVariablesTogether() {
        String yaml =
                "{services: {web: {image: %1$s, environment: {A: %1$s}, configs: [c]}}, configs: {c: {content: %1$s}}}";
        cluster.deploy("shop", yaml.formatted("one"));
        cluster.deploy("shop", yaml.formatted("two"));

        cluster.carryOut(cluster.root.send("POST projects/shop:rollback {}"));

        WorkerInstanceSpec web = cluster.service("shop-web").member().onWorker().orElseThrow();
        assertThat(web.image()).isEqualTo(cluster.pulled("docker.io/one:latest"));
        assertThat(web.environment().values()).extracting(ResourceSeeder::open).containsExactly("one");
        assertThat(ResourceSeeder.open(web.setting().secrets().getFirst().value()))
                .isEqualTo("one");
    }

    private Answer paste(String verb, String yaml) {
        return cluster.root.post(
                ApiEndpoint.SELF + "/projects/shop:" + verb,
                Json.text(Map.of("compose", yaml, "variables", "PASSWORD=hush-hush", "source", "console")));
    }

    @Test
    void aFirstPlanShowsTheImageAndTheNetworksOfEachService() {
        ProjectDefinition definition = ProjectFixture.definition("""
                        services: {db: {image: postgres, networks: [back]}, web: {image: web, networks: [front]}}
                        networks: {back: {}, front: {}}
                        """)
                .mapServices(each -> each.name().equals("web") ? each.withBuilt(ProjectDefinition.UNBUILT) : each);

        var changes = succeeded(ProjectFixture.send(cluster.root, "shop:plan", definition, ProjectFixture.SOURCE))
                .path("changes");

        assertThat(changes.path(0).toString()).contains("shop-db", "postgres", "networkGroups", "back");
        assertThat(changes.path(1).toString())
                .contains("shop-web", "shop/to-be-built", "front")
                .doesNotContain("postgres");
    }

    @Test
    void aPastedFileIsPlannedWithoutItsVariablesAndDeployedWithThem() {
        String yaml = "services: {web: {image: a, labels: [a=b], environment: [PASSWORD]}}";

        assertThat(succeeded(paste("plan", yaml)).toString())
                .contains("shop-web", "environment.PASSWORD", "is ignored")
                .doesNotContain("hush", "512 MiB");
        assertThat(cluster.revisions().keySet()).noneMatch(row -> row.startsWith(Key.specPrefix(ElasticKinds.PROJECT)));
        Answer started = paste("deploy", yaml);
        cluster.carryOut(started);

        assertThat(started.text() + cluster.root.send("GET projects/shop").text())
                .doesNotContain("hush");
        assertThat(cluster.service("shop-web")
                        .member()
                        .onWorker()
                        .orElseThrow()
                        .environment()
                        .values())
                .extracting(ResourceSeeder::open)
                .containsExactly("hush-hush");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            services: {a: {build: .}}                          | needs a build
            services: {a: {image: a, env_file: /etc/passwd}}   | has no further files
            services: {a: {image: a, volumes: ["./a:/a:ro"]}}  | has no further files
            services: {a: {image: a, privileged: true}}        | needs the host
            """)
    void aPastedFileThatNeedsMoreIsRefused(String yaml, String message) {
        Answer refused = paste("deploy", yaml);

        assertThat(refused.status()).isBetween(400, 422);
        assertThat(refused.text()).contains(message);
    }
}
