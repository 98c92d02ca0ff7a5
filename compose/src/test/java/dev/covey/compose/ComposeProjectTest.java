package dev.covey.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the keys of a service are translated or refused. ComposeReferenceTest compares the syntax with compose-go. */
final class ComposeProjectTest {
    private final MemoryProject project = new MemoryProject();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ports: ["443:443"]                         | /port                   | 443
            ports: ["443:443"]                         | /tlsPort                | 4443
            ports: ["80"]                              | /port                   | 0
            ports: ["80"]                              | /instancePort           | 80
            ports: ["53/udp"]                          | /hostPorts/0/outside    | 0
            ports: ["1:1", "7001-7002:6001-6002/udp"]  | /hostPorts/2/inside     | 6002
            ports: ["192.0.2.1:80:80"]                 | /hostPorts/0/address    | 192.0.2.1
            init: true                                 | /init                   | true
            tmpfs: "/run/:size=1m"                     | /tmpfs/0                | /run:size=1m
            read_only: true                            | /readOnlyRoot           | true
            hostname: box                              | /hostname               | box
            stop_signal: sigint                        | /stopSignal             | SIGINT
            cap_drop: [CAP_CHOWN]                      | /droppedCapabilities/0  | CHOWN
            environment: [discovery.type=single]       | /environment/discovery.type | single
            user: anna                                 | /restartPolicy          | onFailure
            restart: "no"                              | /restartPolicy          | never
            restart: unless-stopped                    | /restartPolicy          | always
            ports: ["80"]                              | /restartPolicy          | always
            healthcheck: {test: "true"}                | /restartPolicy          | always
            healthcheck: {test: [CMD, ping, web]}      | /aliases/0              | web
            x-covey: {memoryBytes: 1GB}                | /memoryBytes            | 1000000000
            """)
    void aKeyBecomesASetting(String keys, String field, String value) {
        assertThat(project.service(keys).settings().at(field).asString()).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'127.0.0.1:81:80'",
                "'127.0.0.1::80'",
                "'[::1]:81:80'",
                "{host_ip: 127.0.0.1, published: 81, target: 80}",
                "{host_ip: 127.0.0.1, target: 80}"
            })
    void aPortOnLoopbackNeverBecomesPublic(String port) {
        var settings = project.service("ports: [%s]".formatted(port)).settings();

        assertThat(settings.has("port")).isFalse();
        assertThat(settings.path("hostPorts").findValuesAsString("address")).containsExactly("127.0.0.1");
    }

    @Test
    void aSitePublishesAllPortsButItsWebPort() {
        var settings = project.service(
                        "ports: ['2222:22', '3999:3000'], x-covey: {domains: [example.org], instancePort: 3000}")
                .settings();

        assertThat(settings.path("port").asInt()).isEqualTo(80);
        assertThat(settings.path("hostPorts").findValuesAsString("outside")).containsExactly("2222");
    }

    @Test
    void networksBecomeGroupsOnlyIfTheyKeepServicesApart() {
        String yaml = """
                services:
                  proxy: {image: a, networks: [front]}
                  db: {image: a, networks: [%s], ports: ["5432:5432"]}
                networks: {front: , back: {internal: true}}
                """;
        var apart = project.accepted(yaml.formatted("back"))
                .definition()
                .services()
                .getLast()
                .settings();
        var together = project.accepted(yaml.formatted("back, front"))
                .definition()
                .services()
                .getLast()
                .settings();

        assertThat(apart.path("networkGroups")).hasToString("[\"back\"]");
        assertThat(apart.propertyNames()).contains("internalOnly").doesNotContain("port", "hostPorts");
        assertThat(together.propertyNames()).contains("port").doesNotContain("networkGroups", "internalOnly");
    }

    @Test
    void aBuildNeedsNoImageAndAnImageIsPulledFirst() {
        var builds =
                project.with("app/Dockerfile", "FROM scratch").accepted("""
                services:
                  own: {build: {context: app, dockerfile: Dockerfile, args: {TOKEN: hush}}}
                  both: {build: app, image: example/app}
                """).builds();

        assertThat(builds.values())
                .containsExactly(
                        new ComposeBuild(
                                "/home/anna/shop/app",
                                "/home/anna/shop/app/Dockerfile",
                                "",
                                "",
                                Map.of("TOKEN", "hush"),
                                false),
                        new ComposeBuild("/home/anna/shop/app", "", "", "", Map.of(), true));
        assertThat(builds.toString()).doesNotContain("hush");
    }

    @Test
    void aServiceThatOthersAwaitIsAJobOfEachDeploy() {
        var migrate = project.accepted("""
                services:
                  migrate: {image: a}
                  web: {image: a, depends_on: {migrate: {condition: service_completed_successfully}}}
                """).definition().services().getFirst();

        assertThat(migrate.runsOnDeploy()).isTrue();
        assertThat(migrate.settings().path("job").asBoolean()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            labels: [a=b]                 | services.web.labels' is ignored
            logging: {driver: none}       | services.web.logging' is ignored
            user: $UNSET                  | UNSET is not set
            command: [a, "${PASS:-b}"]    | viewers can read commands
            ulimits: {rtprio: 99}         | is ignored
            ports: ["81:80"], scale: 2    | is served by the load balancers
            """)
    void whatIsHarmlessGetsAWarning(String keys, String warning) {
        assertThat(project.accepted("services: {web: {image: a, %s}}".formatted(keys))
                        .warnings())
                .singleElement()
                .asString()
                .contains(warning);
    }

    @Test
    void everyMistakeIsRefusedByNameAndLine() {
        List<String> lines = List.of(
                "privileged: true",
                "pull_policy: never",
                "devices: [/dev/dri]",
                "network_mode: host",
                "volumes: ['/proc:/x']",
                "ports: ['1:1/sctp']",
                "cap_add: [SYS_ADMIN]",
                "depends_on: [web]",
                "user: ${UNSET:?}",
                "env_file: missing",
                "shm_size: much",
                "volumes_from: [other]",
                "command: echo 'a");

        var errors = project.translate("services:\n  web:\n    image: nginx\n"
                        + String.join("\n", lines).indent(4))
                .errors();

        for (int i = 0; i < lines.size(); i++) {
            assertThat(String.join("\n", errors))
                    .contains("compose.yaml:%d: 'services.web.%s'"
                            .formatted(i + 4, lines.get(i).split(":", 2)[0]));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {a: {image: a, networks: [x]}}                                            | not among the file's networks
            {a: {user: a}}                                                            | needs an image or a build
            [a]                                                                       | must be a mapping
            {a: {image: a, depends_on: [b]}, b: {image: b, links: [a]}}               | leads back to this service
            {a: {image: a, depends_on: [b]}, b: {image: b, profiles: [x]}}            | no active service
            {a: {image: a, ports: ["81:1"]}, b: {image: b, ports: ["81:2"]}}          | published already
            {a: {image: a, ports: ["1-3:1-2"]}}                                       | the same length
            {a: {image: a, ports: ["localhost:1:1"]}}                                 | is refused
            {a: {image: a, ports: ["1:1", "2:2"], deploy: {replicas: 2}}}             | must be 1
            {a: {image: a, ports: ["1:1", "2:2"], x-covey: {domains: [example.org]}}} | instancePort
            {a: {image: a, x-covey: {backendNetwork: other}}}                         | is not supported
            """)
    void otherMistakesAreExplained(String services, String message) {
        assertThat(project.translate("services: " + services).errors()).anyMatch(error -> error.contains(message));
    }

    @Test
    void theValuesOfVariablesCanBeHidden() {
        var read = project.with(".env", "PASSWORD=hush-hush")
                .accepted("services: {a: {image: a, command: login $PASSWORD}}");

        assertThat(read.redacted("login hush-hush")).isEqualTo("login (hidden)");
        assertThat(read + " " + read.definition()).doesNotContain("hush");
    }

    @Test
    void namedFilesOfVariablesReplaceTheUsualOne() {
        var service = project.with(".env", "A=usual\nC=usual")
                .with("one.env", "A=one\nB=one")
                .with("two.env", "B=two")
                .withVariable("COMPOSE_ENV_FILES", "one.env,two.env")
                .service("hostname: '$A-$B-${C:-none}'");

        assertThat(service.settings().path("hostname").asString()).isEqualTo("one-two-none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            build: ., image: app                     | image: "docker.io/library/app:latest" | true
            build: ., image: app, pull_policy: build | image: app                            | false
            build: ., image: app                     | image: app, pull_policy: never        | false
            build: .                                 | image: shop-web                       | false
            """)
    void aServiceThatNamesTheImageOfABuildRunsThatBuild(String web, String worker, boolean pullsFirst) {
        var translation = project.translate(
                "name: shop\nservices: {web: {%s}, worker: {%s}, db: {image: \"app:2\"}}".formatted(web, worker));

        assertThat(translation.errors()).isEmpty();
        assertThat(translation.builds()).containsOnlyKeys("web", "worker");
        assertThat(Set.copyOf(translation.builds().values()))
                .singleElement()
                .returns(pullsFirst, ComposeBuild::pullsFirst);
    }
}
