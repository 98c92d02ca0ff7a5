package dev.covey.e2e.acceptance.elastic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.FencedCodeBlock;
import dev.covey.e2e.acceptance.PebbleServer;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.e2e.lab.TestImages;
import dev.covey.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Follows the tutorial in {@code docs/compose.md} with real WordPress and MariaDB. A local registry stands in for
 * Docker Hub, and Pebble for Let's Encrypt.
 */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class WordPressTest {
    private static final Duration BOUND = Duration.ofMinutes(8);
    private static final Path TUTORIAL = Path.of(System.getProperty("covey.root", ".."), "docs/compose.md");
    private static final String SITE = "https://blog.example.org/";
    private static final String CURL = "curl -sS -m 100 --cacert /root/root.pem ";
    private static final String PASSPHRASE = "COVEY_BACKUP_PASSPHRASE='an iron, often' ";

    private static final String REGISTRY = """
            printf '%s\\n' 'version: 0.1' 'storage: {filesystem: {rootdirectory: /root/hub}}' \\
                'http: {addr: "127.0.0.1:5000"}' >/root/hub.yml
            mkdir -p /etc/containers/registries.conf.d
            printf '[[registry]]\\nprefix = "%s"\\nlocation = "localhost:5000"\\ninsecure = true\\n' \\
                docker.io localhost:5000 >/etc/containers/registries.conf.d/lab.conf
            """;

    record Hosts(TestMachines machines, LabHost master, LabHost worker, LabHost visitor) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<Hosts>(WordPressTest::hosts).skipAfterFailure();

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost master = CLUSTER.get().master();
    private final LabHost worker = CLUSTER.get().worker();
    private final LabHost visitor = CLUSTER.get().visitor();

    private static Hosts hosts(TestMachines machines) {
        TestMachines.needPodman();
        String _ = TestImages.path("wordpress.tar");
        var hosts = new Hosts(machines, machines.host("master", 1), machines.host("one", 2), machines.host("out", 3));
        for (LabHost host : List.of(hosts.master(), hosts.worker(), hosts.visitor())) {
            host.run("printf '%s blog.example.org\\n%s pebble\\n' >>/etc/hosts"
                    .formatted(hosts.worker().address(), hosts.visitor().address()));
        }
        PodmanSetup.prepare(hosts.worker());
        hosts.worker().run(REGISTRY);
        hosts.worker().start("registry", "docker-registry serve /root/hub.yml");
        PebbleServer.start(hosts.visitor());
        TestMachines.ready(hosts.master(), machines.startOptimized(hosts.master(), "first", "create lab --no-worker"));
        String join = "join " + machines.value(hosts.master(), "join-info --role worker");
        TestMachines.ready(hosts.worker(), machines.startOptimized(hosts.worker(), "join", join));
        machines.covey(hosts.master(), "node update one --label image-pulls=always");
        return hosts;
    }

    @Test
    @Order(1)
    void theTutorialEndsWithASiteThatHasACertificate() {
        importBase("mariadb", "/var/lib/mysql", "[\"mariadbd\"]", "SIGTERM");
        importBase("wordpress", "/var/www/html", "[\"apache2\", \"-DFOREGROUND\"]", "SIGWINCH");
        worker.run(BOUND, "podman push -q base/mariadb localhost:5000/library/mariadb:11");
        push("one", "");
        List<FencedCodeBlock> blocks = FencedCodeBlock.of(TUTORIAL);
        String domain = "[{name: blog.example.org, directory: \"%s\"}]".formatted(PebbleServer.DIRECTORY);
        master.run("cat >/root/compose.yaml <<'END'\n%s\nEND"
                .formatted(String.join("\n", blocks.getFirst().body()).replace("[blog.example.org]", domain)));

        assertThat(shell(String.join(" && ", blocks.get(1).body()))).endsWith("exit 0\n");

        awaitSite();
        assertThat(visitor.run(
                        BOUND,
                        CURL
                                + "-d 'weblog_title=Lab&user_name=anna&admin_password=pw&admin_password2=pw&admin_email=a@example.org' '%swp-admin/install.php?step=2'"
                                        .formatted(SITE)))
                .contains("Success!");
        publish("first");
        assertPublished("first");
    }

    @Test
    @Order(2)
    void aGoodAndABadVersionUnderTheSameTagLoseNoRequestAndNoUpload() {
        String request = CURL + "-o /dev/null -w \"%{http_code} %{time_total}\\n\" " + SITE;
        RunningProcess client =
                visitor.start("client", "sh -c 'while sleep 0.1; do %s; done >/root/visits'".formatted(request));
        push("two", "");
        assertThat(shell("covey apply -f compose.yaml")).endsWith("exit 0\n");
        System.out.println("The longest request: " + visitor.run("sort -k2 -n /root/visits | tail -n 1"));
        publish("second");
        push("bad", "CMD [\"apache2\", \"-DFOREGROUND\", \"-c\", \"NoSuchDirective\"]");
        assertThat(shell("covey apply -f compose.yaml"))
                .contains("Invalid command 'NoSuchDirective'", "The project was rolled back to version 2")
                .endsWith("exit 1\n");

        assertThat(release()).isEqualTo("two");
        assertPublished("first", "second");
        List<String> answers = visitor.run("cut -c1-3 /root/visits").lines().toList();
        client.close();
        System.out.println("Requests: " + answers.size());
        assertThat(answers).hasSizeGreaterThan(10).containsOnly("200");
    }

    @Test
    @Order(3)
    void aRestoreOfTheMasterDoesNotPutAnOlderVersionOntoTheData() {
        master.run(PASSPHRASE + machines.command("backup schedule --to /root/backups --every 0h --no-data"));
        master.run(BOUND, machines.command("backup save"));
        push("three", "");
        assertThat(shell("covey apply -f compose.yaml")).endsWith("exit 0\n");
        publish("third");

        master.reboot();
        master.run("rm -r /var/lib/covey && printf 'an iron, often' >/root/passphrase");
        TestMachines.ready(
                master,
                machines.startOptimized(
                        master, "restored", "backup restore /root/backups --passphrase-file /root/passphrase"));
        VpnTestCluster.until(
                "the worker keeps its version",
                BOUND,
                () -> machines.covey(master, "instance list").contains("keeps its newer version"));

        assertThat(release()).isEqualTo("three");
        assertPublished("first", "second", "third");
    }

    @Test
    @Order(4)
    void theSiteReturnsAfterAPowerCutOfItsWorker() {
        worker.reboot();
        PodmanSetup.prepare(worker);
        TestMachines.ready(worker, machines.startOptimized(worker, "again", "server"));

        VpnTestCluster.until(
                "the blog answers",
                BOUND,
                () -> visitor.tried(BOUND, CURL + SITE).contains("third"));
        assertThat(release()).isEqualTo("three");
        assertPublished("first", "second", "third");
    }

    /** The restored cluster gives it the number of the version that runs. */
    @Test
    @Order(5)
    void theNextDeployReplacesTheKeptVersion() {
        worker.start("registry-again", "docker-registry serve /root/hub.yml");
        push("four", "");
        assertThat(shell("covey apply -f compose.yaml")).endsWith("exit 0\n");

        assertThat(release()).isEqualTo("four");
        assertThat(machines.covey(master, "instance list")).doesNotContain("keeps its newer version");
        assertPublished("first", "second", "third");
    }

    private void importBase(String name, String volume, String command, String stopSignal) {
        worker.run(BOUND, """
                podman import -q -c 'ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' -c 'VOLUME %s' \\
                    -c 'ENTRYPOINT ["docker-entrypoint.sh"]' -c 'CMD %s' -c 'STOPSIGNAL %s' %s base/%s
                """.formatted(volume, command, stopSignal, TestImages.path(name + ".tar"), name));
    }

    /** Pushes WordPress with one more layer, which names the release, and with a further instruction. */
    private void push(String release, String instruction) {
        worker.run(BOUND, """
                set -e
                mkdir -p /root/build && cd /root/build
                echo %s >release
                printf '%%s\\n' 'FROM base/wordpress' 'COPY release /' '%s' >Containerfile
                podman build -q --layers=false -t next .
                podman push -q next localhost:5000/library/wordpress:6
                podman rmi next
                """.formatted(release, instruction));
    }

    private String release() {
        return master.run(BOUND, machines.command("instance exec blog-web-1 -- cat /release"))
                .strip();
    }

    private void awaitSite() {
        VpnTestCluster.until("the certificate is issued", BOUND, () -> visitor.exitOf(BOUND, CURL + SITE) == 0);
    }

    /** Writes a post into the database, and uploads a file of the same name. */
    private void publish(String word) {
        String content = Base64.getEncoder().encodeToString(word.getBytes(StandardCharsets.UTF_8));
        call("wp.newPost", member("post_title", word) + member("post_status", "publish"));
        call(
                "wp.uploadFile",
                member("name", word + ".txt")
                        + member("type", "text/plain")
                        + member("bits", "<base64>%s</base64>".formatted(content)));
    }

    private static String member(String name, String value) {
        return "<member><name>%s</name><value>%s</value></member>".formatted(name, value);
    }

    private void call(String method, String members) {
        String body = "<methodCall><methodName>%s</methodName><params>%s</params></methodCall>"
                .formatted(
                        method,
                        "<param><value>%s</value></param>"
                                .repeat(4)
                                .formatted("1", "anna", "pw", "<struct>" + members + "</struct>"));
        assertThat(visitor.run(BOUND, CURL + "-H 'Content-Type: text/xml' -d '%s' %sxmlrpc.php".formatted(body, SITE)))
                .contains("<params>")
                .doesNotContain("fault");
    }

    private void assertPublished(String... words) {
        assertThat(visitor.run(BOUND, CURL + "'%s?rest_route=/wp/v2/posts&_fields=title'".formatted(SITE)))
                .contains(words);
        for (String word : words) {
            String media = visitor.run(BOUND, CURL + "'%s?rest_route=/wp/v2/media&search=%s'".formatted(SITE, word));
            String file = Json.readTree(Json.utf8(media)).at("/0/source_url").asString();
            assertThat(visitor.run(BOUND, CURL + file)).isEqualTo(word);
        }
    }

    /** Runs commands in the directory of the Compose file, and returns their output followed by the exit code. */
    private String shell(String commands) {
        String output = master.run(
                BOUND,
                "cd /root; covey() { %s; }; { %s; } 2>&1 && echo exit 0 || echo exit $?"
                        .formatted(machines.command("\"$@\""), commands));
        System.out.println(output);
        return output;
    }
}
