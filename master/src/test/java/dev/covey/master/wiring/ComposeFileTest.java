package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.TimeLimit;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans Compose files with the command line against the API of an in-memory cluster. */
@Timeout(120)
final class ComposeFileTest {
    @Test
    void thePlanShowsWhatEachPartBecomes(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve(".env"), "TAG=6\nPASSWORD='hush-hush'\n");
        Files.writeString(directory.resolve("php.ini"), "a=1\nb=2\n");
        String plan = plan(directory, """
                name: blog
                x-app: &app
                  image: wordpress:${TAG:-5}
                  user: root
                  env_file: .env
                  volumes: ["files:/var/www/html/", "./php.ini:/etc/php.ini:ro"]
                services:
                  web:
                    <<: *app
                    user: www-data
                    ports: ["127.0.0.1:8080:81"]
                    depends_on: {my_db: {condition: service_healthy}}
                    x-covey: {domains: [blog.example.org]}
                  cron: {<<: *app, entrypoint: php -f 'a b.php', x-covey: {cron: "30 2 * * *"}}
                  my_db:
                    image: mariadb
                    shm_size: 128mb
                    command: serve --password=$PASSWORD
                    secrets: [key]
                    ulimits: {nofile: {soft: 1024, hard: 2048}}
                    healthcheck: {test: [CMD, healthcheck.sh, --connect], interval: 1m30s}
                  debug: {image: busybox, profiles: [tools], privileged: true}
                secrets: {key: {environment: PASSWORD}}
                volumes:
                  files:
                """).succeeded();

        assertThat(plan)
                .containsSubsequence(
                        "volume 'blog-files'", "service 'blog-web'", "www-data", "domain 'blog.example.org'")
                .contains("job 'blog-cron'", "\"a b.php\"", "service 'blog-my_db'", "docker.io/mariadb:latest")
                .contains("134217728", "nofile=1024:2048", "healthcheck.sh --connect", "together")
                .contains("docker.io/wordpress:6", "/run/secrets/key", "/etc/php.ini", "environment.PASSWORD")
                .doesNotContain("hush-hush", "debug", "8080");
    }

    @Test
    void thePlanShowsTheDifferencesFromDocker(@TempDir Path directory) throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve("data")).resolve("first"), "1");

        assertThat(plan(directory, """
                        services:
                          web:
                            build: .
                            labels: [a=b]
                            environment: {spring.profile: $NOBODY_SET_THIS}
                            volumes: ["./data:/data"]
                        """).succeeded())
                .doesNotContain("512 MiB")
                .contains("'services.web.labels' is ignored", "NOBODY_SET_THIS is not set")
                .contains("starts with a copy of the folder", "is built on this machine", "environment.spring.profile");
    }

    @Test
    void theClusterAcceptsThePortsAndSettingsThatPeopleWrite(@TempDir Path directory) throws IOException {
        String plan = plan(directory, """
                name: lab
                services:
                  tls: {image: a, ports: ["443:443"], networks: [front]}
                  any: {image: a, ports: ["80"], networks: [front]}
                  local: {image: a, ports: ["127.0.0.1:5432:5432"], networks: [back]}
                  dns: {image: a, ports: ["5300:53", "5300:53/udp", "53/udp"], networks: [front, back]}
                  strict: {image: a, init: true, read_only: true, tmpfs: /run, hostname: box,
                    stop_signal: SIGINT, cap_drop: [ALL]}
                networks: {front: , back: }
                """).succeeded();

        assertThat(plan)
                .contains("port: 443", "127.0.0.1", "udp", "networkGroups", "init: true", "readOnlyRoot: true", "/run")
                .contains("hostname: \"box\"", "SIGINT", "droppedCapabilities")
                .doesNotContain("port: 5432");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {a: {image: a, x-covey: {maxSise: 2}}}        | Did you mean 'maxSize'
            {a: {image: a, x-covey: {maxSize: many}}}     | maxSize
            {a: {image: a, x-covey: &x {labels: *x}}}     | compose.yaml:1
            &s {<<: *s}                                   | compose.yaml:1
            {a: {image: a, ports: ["8443:80"]}}           | in use by Covey's HTTPS port
            {a: {image: a, x-covey: {cron: 61 * * * *}}}  | cron
            {a: {image: a, privileged: true, pid: host}}  | Found 2 errors
            """)
    void mistakesAreExplained(String services, String message, @TempDir Path directory) throws IOException {
        var ended = plan(directory, "services: " + services);

        assertThat(ended.exit()).isNotZero();
        assertThat(ended.err()).contains(message);
    }

    @Test
    void theOverrideFileIsReadUnlessFilesAreNamed(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("compose.yaml"), "services: {a: {image: first}}");
        Files.writeString(directory.resolve("compose.override.yaml"), "services: {a: {image: second}}");

        try (var cluster = new ApplyCommandTest.LocalCluster(directory)) {
            assertThat(cluster.covey("project", "deploy", "--plan", "-f", directory.toString())
                            .succeeded())
                    .contains("docker.io/second");
            assertThat(cluster.covey("project", "deploy", "--plan", "-f", file.toString())
                            .succeeded())
                    .contains("docker.io/first", "compose.override.yaml is not read");
        }
    }

    @Test
    void aFolderIsUploadedByteForByteBeforeTheDeployStarts(@TempDir Path directory) throws IOException {
        Path site = Files.createDirectory(directory.resolve("site"));
        Files.write(site.resolve("logo"), new byte[600_000]);
        Path file = Files.writeString(
                directory.resolve("compose.yaml"),
                "{name: shop, services: {a: {image: a, volumes: ['./site:/srv:ro']}}}");

        try (var cluster = new ApplyCommandTest.LocalCluster(directory)) {
            cluster.covey("apply", "-f", file.toString()).succeeded();

            var upload = new Resources(cluster.fixture.store.view())
                    .list(GuestKinds.IMAGE).stream()
                            .filter(image -> image.name().startsWith("shop/files@"))
                            .findFirst()
                            .orElseThrow()
                            .spec();
            assertThat(upload.complete()).isTrue();
            assertThat(Files.size(cluster.fixture.images.find(upload.digest()).orElseThrow()))
                    .isGreaterThan(600_000);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {include: [../private/compose.yaml], services: {a: {image: a}}}
            {include: [link/compose.yaml], services: {a: {image: a}}}
            {include: [{path: inner.yaml, project_directory: ../private}], services: {a: {image: a}}}
            {include: [{path: inner.yaml, env_file: link/.env}], services: {a: {image: a}}}
            services: {a: {extends: {file: ../private/compose.yaml, service: b}}}
            services: {a: {extends: {file: link/compose.yaml, service: b}}}
            services: {a: {build: ../private}}
            services: {a: {build: link}}
            services: {a: {build: {context: ., dockerfile: ../private/.env}}}
            services: {a: {build: {context: ., dockerfile: link/.env}}}
            services: {a: {image: a, volumes: ["../private:/a"]}}
            services: {a: {image: a, volumes: ["../private:/a:ro"]}}
            services: {a: {image: a, volumes: ["./link:/a"]}}
            services: {a: {image: a, volumes: ["./link/.:/a:ro"]}}
            services: {a: {image: a, volumes: ["..:/a:ro"]}}
            {services: {a: {image: a, configs: [c]}}, configs: {c: {file: link/.env}}}
            """)
    void noKeyReachesAFolderOutsideTheProjectWithoutConsent(String yaml, @TempDir Path directory) throws IOException {
        Path outside = Files.createDirectory(directory.resolve("private")).toRealPath();
        Files.writeString(outside.resolve(".env"), "KEY=hush-hush\n");
        Files.writeString(outside.resolve("compose.yaml"), "services: {b: {image: hush}}");
        Path project = Files.createDirectory(directory.resolve("cloned"));
        Files.createSymbolicLink(project.resolve("link"), outside);
        Files.writeString(project.resolve("inner.yaml"), "services: {b: {image: b}}");
        String file = Files.writeString(project.resolve("compose.yaml"), yaml).toString();

        try (var cluster = new ApplyCommandTest.LocalCluster(directory)) {
            var refused = cluster.covey("project", "deploy", "--yes", "-f", file);
            assertThat(refused.exit()).isEqualTo(2);
            assertThat(refused.err())
                    .contains("outside the project's directory")
                    .doesNotContain("hush");
            if (!yaml.contains("..:")) {
                assertThat(cluster.covey("project", "deploy", "--plan", "-f", file, "--read", outside.toString())
                                .succeeded())
                        .contains("outside the project: " + outside);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            link | services: {a: {image: a, env_file: link}}
            link | services: {a: {image: a, env_file: ../private}}
            .env | services: {a: {image: a}}
            link | services: {a: {image: a, x-covey: {userData: {fromFile: link}}}}
            link | services: {a: {image: a, volumes: ["./link:/a"]}}
            link | {services: {a: {image: a, secrets: [s]}}, secrets: {s: {file: link}}}
            link | {kind: secret, name: s, value: {fromFile: link}}
            """)
    void aFileOutsideTheProjectNeedsConsentAndIsListed(String link, String yaml, @TempDir Path directory)
            throws IOException {
        Path outside = Files.writeString(directory.resolve("private"), "KEY=hush-hush\n")
                .toRealPath();
        Path project = Files.createDirectory(directory.resolve("cloned"));
        Files.createSymbolicLink(project.resolve(link), outside);
        String file = Files.writeString(project.resolve("compose.yaml"), yaml).toString();
        try (var cluster = new ApplyCommandTest.LocalCluster(directory)) {
            assertThat(cluster.covey("apply", "--yes", "-f", file).err())
                    .contains("the project's directory")
                    .doesNotContain("hush");
            assertThat(cluster.covey("apply", "--plan", "-f", file, "--read", outside.toString())
                            .succeeded())
                    .contains("outside the project: " + outside);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            services: {a: {image: a, environment: {THEME: "${PATH}"}}}
            services: {a: {image: a, environment: [PATH]}}
            services: {a: {image: a, env_file: variables}}
            services: {a: {image: a, x-covey: {userData: {fromEnv: PATH}}}}
            {services: {a: {image: a, secrets: [s]}}, secrets: {s: {environment: PATH}}}
            {kind: secret, name: s, value: {fromEnv: PATH}}
            """)
    void thePlanNamesTheEnvironmentVariablesThatAProjectReads(String yaml, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("variables"), "THEME=$PATH\n");

        assertThat(plan(directory, yaml).succeeded())
                .containsOnlyOnce("Reads the environment variable")
                .contains("Reads the environment variable PATH");
    }

    @Test
    void aDirectoryNamedLikeTheVariablesIsIgnoredAndAPipeIsRefused(@TempDir Path directory) throws IOException {
        Files.createDirectory(directory.resolve(".env"));
        ExternalProgram.of("mkfifo", "pipe").directory(directory).run(TimeLimit.of(Duration.ofMinutes(1)));

        assertThat(plan(directory, "services: {a: {image: a, env_file: pipe}}").err())
                .contains("pipe' is not readable")
                .doesNotContain("/.env");
    }

    private static ApplyCommandTest.Ended plan(Path directory, String yaml) throws IOException {
        try (var cluster = new ApplyCommandTest.LocalCluster(directory)) {
            return cluster.covey(
                    "apply",
                    "--plan",
                    "-f",
                    Files.writeString(directory.resolve("compose.yaml"), yaml).toString());
        }
    }
}
