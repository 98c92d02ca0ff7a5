package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.TimeLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code covey apply --plan} with Compose files against the API of an in-memory cluster. */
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
                        "secret 'blog-php.ini'",
                        "network 'blog'",
                        "volume 'blog-files'",
                        "cluster 'blog-my_db'",
                        "docker.io/mariadb:latest",
                        "134217728",
                        "nofile=1024:2048",
                        "healthcheck.sh --connect",
                        "90",
                        "cluster 'blog-web'",
                        "www-data",
                        "81",
                        "together",
                        "cluster 'blog-cron'",
                        "\"a b.php\"",
                        "domain 'blog.example.org'")
                .contains("docker.io/wordpress:6", "/run/secrets/key", "PASSWORD")
                .doesNotContain("hush-hush", "debug", "8080");
    }

    @Test
    void whatCannotBeHonouredIsRefusedByNameAndLine(@TempDir Path directory) throws IOException {
        List<String> lines = List.of(
                "privileged: true",
                "devices: [/dev/dri]",
                "network_mode: host",
                "volumes: ['/etc/passwd:/x']",
                "ports: ['127.0.0.1:80:80']",
                "cap_add: [SYS_ADMIN]",
                "depends_on: [web]",
                "user: $NOBODY_SET_THIS",
                "env_file: missing",
                "shm_size: much",
                "ulimits: {rtprio: 99}",
                "command: echo 'a");
        var ended = plan(
                directory,
                "services:\n  web:\n    image: nginx\n"
                        + String.join("\n", lines).indent(4));

        assertThat(ended.exit()).isEqualTo(2);
        for (int i = 0; i < lines.size(); i++) {
            assertThat(ended.err())
                    .contains("compose.yaml:%d: 'services.web.%s'"
                            .formatted(i + 4, lines.get(i).split(":", 2)[0]));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {a: {image: a, networks: [x]}, b: {image: b}} | keeps it apart
            {a: {image: a, volumes: ["./:/app"]}}         | host path
            {a: {image: a, x-covey: {maxSise: 2}}}        | Did you mean 'maxSize'
            {a: {image: a, x-covey: &x {labels: *x}}}     | too many values
            {a: {build: .}}                               | needs an image
            [a]                                           | must be a mapping
            {a: {image: a, ports: ["81:1"]}, b: {image: b, ports: ["81:2"]}} | published already
            {a: {image: a, ports: ["8443:80"]}}           | in use by Covey's HTTPS port
            {a: {image: a, x-covey: {cron: 61 * * * *}}}  | cron
            {a: {image: a, ports: ["1-3:1-2"]}}           | the same length
            {a: {image: a, ports: ["53/udp"]}}            | must name a published port
            {a: {image: a, ports: ["1:1/sctp"]}}          | must be a port such as
            {a: {image: a, ports: ["1:1", "2:2"], deploy: {replicas: 2}}}            | must be 1
            {a: {image: a, ports: ["1:1", "2:2"], x-covey: {domains: [example.org]}}} | instancePort
            """)
    void otherMistakesAreExplained(String services, String message, @TempDir Path directory) throws IOException {
        assertThat(plan(directory, "services: " + services).err()).contains(message);
    }

    @Test
    void udpAndFurtherPortsBecomeHostPorts(@TempDir Path directory) throws IOException {
        String plan = plan(directory, """
                name: lab
                services:
                  dns:
                    image: dns
                    ports: ["5300:53", {published: 5300, target: 53, protocol: udp}, "7001-7002:6001-6002/udp"]
                  git:
                    image: git
                    ports: ["2222:22", "3999:3000"]
                    x-covey: {domains: [git.example.org], instancePort: 3000}
                """).succeeded();

        assertThat(plan)
                .containsSubsequence("'lab-dns'", "hostPorts", "5300", "5300", "7001", "7002", "'lab-git'", "2222")
                .contains("udp", "6002")
                .doesNotContain("3999");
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
                .contains("pipe' is not a readable text file")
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
