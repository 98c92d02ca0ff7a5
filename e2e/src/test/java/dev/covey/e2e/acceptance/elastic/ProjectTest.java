package dev.covey.e2e.acceptance.elastic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.TwoTierImages;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Takes a project with a real PostgreSQL through renames, bad versions, a failover and a restore into a new cluster.
 */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ProjectTest {

    private static final Duration BOUND = Duration.ofMinutes(5);
    static final String BIN = "/usr/lib/postgresql/15/bin";

    /** Like the official image, it declares its data directory as a VOLUME, and takes its time to stop. */
    static final String IMAGES = """
            set -e; cd /root/postgres; mkdir -p db
            cat >app/start.sh <<'END'
            as='setpriv --reuid postgres --regid postgres --clear-groups'
            if [ ! -e /db/cluster ]; then
                mkdir /db/cluster && chown postgres /db/cluster
                $as initdb --auth trust --locale C --wal-segsize 1 -D /db/cluster
                echo 'host all all all trust' >>/db/cluster/pg_hba.conf
            fi
            exec $as postgres -D /db/cluster -h '*' -k /tmp -c shared_buffers=16MB
            END
            tar -c . | podman import -q -c 'ENV PATH=%s:/usr/bin' -c 'VOLUME /db' -c 'STOPSIGNAL SIGINT' \\
                -c 'CMD ["/bin/sh", "/app/start.sh"]' - localhost:5000/postgres
            podman push -q --creds ci:its-secret localhost:5000/postgres
            """.formatted(BIN);

    private static final String FILES = """
            set -e; mkdir -p /root/shop/{pages,uploads,proxy}; cd /root/shop
            echo first >pages/index.html; echo logo >uploads/logo; echo one >motd; head -c 99999 /dev/urandom >blob
            echo PASSWORD=hush-hush >.env; echo private >tls.key; chown 999:998 tls.key; chmod 600 tls.key
            podman import -q /root/web.tar base
            echo proxied >proxy/index.html
            printf '%s\\n' 'FROM base' 'COPY index.html /www/' 'VOLUME /state' \\
                'CMD ["httpd", "-f", "-p", "443", "-h", "/www"]' >proxy/Dockerfile
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=shop.example.org \\
                -addext subjectAltName=DNS:shop.example.org -keyout key.pem -out cert.pem 2>/dev/null
            """;

    private static final String COMPOSE = """
            x-common: &common {login: registry, rollout: {minReady: 1}}
            services:
              db:
                image: localhost:5000/postgres
                restart: always
                volumes: ["data:/db"]
                networks: [back]
                ports: ["127.0.0.1:5432:5432"]
                healthcheck: {test: psql -h db -U postgres -c ''}
                x-covey: {<<: *common}
              web:
                image: localhost:5000/web:${TAG:-1}
                command: [sh, -c, "[ -z '${CRASH:-}' ] && exec httpd -f -p 80 -h /www"]
                init: true
                read_only: true
                tmpfs: ["/scratch:size=1m"]
                hostname: front-desk
                cap_drop: [ALL]
                cap_add: [NET_BIND_SERVICE]
                labels: {owner: anna}
                environment: {discovery.type: single-node, PASSWORD: $PASSWORD}
                volumes: ["./pages:/www:ro", "./uploads:/uploads", "./motd:/etc/motd", "./blob:/blob:ro",
                  "./tls.key:/tls.key:ro"]
                secrets: [token]
                networks: [front, back]
                depends_on: {db: {condition: service_healthy}}
                x-covey:
                  <<: *common
                  domains: [{name: shop.example.org, certificate: {fromFile: cert.pem}, key: {fromFile: key.pem}}]
              proxy:
                build: proxy
                stop_signal: SIGKILL
                networks: [front]
                ports: ["443"]
                healthcheck: {test: busybox wget -qO- http://proxy:443/}
                x-covey: {rollout: {minReady: 1}}
              seed:
                image: localhost:5000/web:1
                command: sh -c 'echo ran >>/uploads/runs; sleep 4'
                volumes: ["./uploads:/uploads"]
                networks: [back]
                x-covey: {<<: *common}
              twin:
                image: shop-proxy
                restart: "no"
                stop_signal: SIGKILL
                networks: [front]
                x-covey: {rollout: {minReady: 1}}
            networks: {front: {}, back: {}}
            secrets: {token: {external: true}}
            volumes:
              data: {x-covey: {bytes: 400MiB}}
            """;

    record Hosts(TestMachines machines, LabHost master, LabHost one, LabHost two) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<Hosts>(ProjectTest::hosts).skipAfterFailure();

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost master = CLUSTER.get().master();
    private final LabHost one = CLUSTER.get().one();
    private final LabHost two = CLUSTER.get().two();

    private static Hosts hosts(TestMachines machines) {
        TestMachines.needPodman();
        Assumptions.assumeTrue(Files.exists(Path.of(BIN)), "needs Debian 12's postgresql-15");
        var hosts = new Hosts(machines, machines.host("master", 1), machines.host("one", 2), machines.host("two", 3));
        LabHost master = hosts.master();
        List.of(master, hosts.one(), hosts.two()).forEach(PodmanSetup::prepare);
        RunningProcess first = machines.start(master, "first", "create lab --no-worker");
        PodmanSetup.image(master, "/root/web.tar");
        master.run(BOUND, FILES);
        PodmanSetup.image(hosts.one(), "/root/web.tar");
        PodmanSetup.registry(hosts.one(), "/root/web.tar", "its-secret");
        TwoTierImages.postgresWithTools(hosts.one(), "/root/postgres");
        hosts.one().run(BOUND, IMAGES);
        TestMachines.ready(master, first);
        join(machines, master, hosts.one());
        machines.covey(master, "node update one --label image-pulls=always");
        machines.covey(master, "secret create registry --user ci --from-file - <<<its-secret");
        machines.covey(master, "secret create token --from-file - <<<t0ken");
        master.run("cat >/root/shop/compose.yaml <<'END'\n%sEND".formatted(COMPOSE));
        return hosts;
    }

    private static void join(TestMachines machines, LabHost master, LabHost worker) {
        TestMachines.ready(
                worker, machines.start(worker, "join", "join " + machines.value(master, "join-info --role worker")));
    }

    @Test
    @Order(1)
    void aComposeFileRunsAsItIsWritten() {
        assertThat(shell("covey project deploy"))
                .contains("'services.web.labels' is ignored", "runs version 1")
                .doesNotContain("hush-hush")
                .endsWith("exit 0\n");
        assertThat(
                        exec(
                                "web",
                                "hostname; cat /proc/1/comm /www/index.html /uploads/logo /run/secrets/token; busybox grep CapEff /proc/self/status; echo >/scratch/a && echo scratch; echo >/a; echo >/www/a; busybox md5sum /etc/motd /blob"))
                .contains(
                        "front-desk",
                        "init",
                        "first",
                        "logo",
                        "t0ken",
                        "0000000000000400",
                        "scratch",
                        "/a: Read-only",
                        "/www/a: Read-only")
                .contains(master.run("cd /root/shop; md5sum motd blob | cut -c1-32")
                        .lines()
                        .toList());
        assertThat(shell("covey instance exec shop-web-1 -- env")).contains("discovery.type=single-node");
        assertThat(exec("web", "busybox stat -c %a:%u:%g /tls.key; busybox date -r /www/index.html +%Y"))
                .startsWith("600:999:998")
                .doesNotContain("1970");
        assertThat(page(one)).isEqualTo("first");
        sql("db", "CREATE TABLE t AS SELECT generate_series(1, 1000)");
    }

    @Test
    @Order(2)
    void separateNetworksAndAPortOnLoopbackKeepOthersOut() {
        String address = shell("covey instance show shop-db-1 -o json")
                .replaceAll("(?s).*\"address\" ?: ?\"(10\\.2[0-9.]+)\".*", "$1");
        for (String target : List.of("db", address)) {
            String probe = "busybox nc -w 2 %s 5432 </dev/null && echo reached".formatted(target);
            assertThat(exec("web", probe)).contains("reached");
            assertThat(exec("proxy", probe)).doesNotContain("reached");
        }
        assertThat(exec("proxy", "busybox wget -qO- web")).contains("first");
        String count = BIN + "/psql -U postgres -Atc 'SELECT count(*) FROM t' 'connect_timeout=3 host=%s'";
        assertThat(one.run(count.formatted("127.0.0.1")).strip()).isEqualTo("1000");
        assertThat(master.exitOf(BOUND, count.formatted(one.address()))).isNotZero();
    }

    @Test
    @Order(3)
    void theSameFilesChangeNothingAndACompletedServiceDoesNotRunAgain() {
        VpnTestCluster.until(
                "it completes", () -> shell("covey project show shop").contains("It has completed"));
        exec("web", "echo written >/uploads/logo");
        assertThat(shell("covey apply -f compose.yaml"))
                .contains("Sent 0 of its 2 layers", "stays at version 1")
                .endsWith("exit 0\n");
        assertThat(exec("web", "cat /uploads/logo /uploads/runs")).startsWith("written\nran\nexit 0");
    }

    @Test
    @Order(4)
    void theDailyCommandsWork() {
        assertThat(shell("covey project exec shop twin -- cat /www/index.html")).startsWith("proxied\nexit 0");
        assertThat(shell(
                                "head -c 3000000 /dev/urandom >/root/input; md5sum </root/input; covey service run shop-twin -- busybox md5sum </root/input")
                        .lines()
                        .limit(2)
                        .distinct())
                .hasSize(1);
        assertThat(
                        shell(
                                ": | covey service run shop-twin -- cat && echo unread | covey service run shop-twin -- busybox true"))
                .isEqualTo("exit 0\n");

        try (RunningProcess forward = machines.start(master, "forward", "project forward shop db 15432:5432")) {
            VpnTestCluster.until("it listens", () -> forward.output().contains("leads to port 5432"));
            assertThat(master.run(BIN + "/psql -h 127.0.0.1 -p 15432 -U postgres -Atc 'TABLE t' | wc -l")
                            .strip())
                    .isEqualTo("1000");
        }

        String started = "SELECT pg_postmaster_start_time()";
        String before = sql("db", started);
        assertThat(shell("covey project restart shop db")).endsWith("exit 0\n").doesNotContain("attempt", "epoch");
        assertThat(sql("db", started)).isNotEqualTo(before);

        one.run("podman kill covey-"
                + TestMachines.asked(master, "instances/shop-twin-1").path("id").asString());
        awaitOutput("covey project show shop", "Its restart policy leaves it stopped");
        assertThat(shell("covey project deploy && covey project exec shop twin -- busybox true"))
                .endsWith("exit 0\n");

        assertThat(shell("covey project stop shop twin && covey project exec shop twin -- busybox true"))
                .contains("has no running instance");
        assertThat(shell("covey project start shop && covey project exec shop twin -- busybox true"))
                .contains("stays at version 1")
                .endsWith("exit 0\n");
    }

    @Test
    @Order(5)
    void aRenamedDatabaseStopsBeforeItsSuccessorStarts() {
        RunningProcess counter = one.start(
                "counter",
                "sh -c 'while sleep 0.05; do ps -C postgres -o pidns= | sort -u | wc -l; done >/root/servers'");
        assertThat(
                        shell(
                                "sed -i -E 's/^  db:/  postgres:/; s/\\{db:/{postgres:/; s/-h db/-h postgres/' compose.yaml && covey project deploy"))
                .contains("- service 'shop-db'", "+ service 'shop-postgres'")
                .endsWith("exit 0\n");
        sql("postgres", "INSERT INTO t SELECT generate_series(1, 1000)");
        assertThat(one.run("sort -u /root/servers").lines()).containsOnly("0", "1");
        counter.close();
        assertThat(shell("covey service list")).doesNotContain("shop-db");
        assertThat(sql("postgres", "SELECT count(*) FROM t")).startsWith("2000\n");
    }

    @Test
    @Order(6)
    void aVolumeThatTheFileDropsStaysAtTheImagesVolume() {
        assertThat(
                        shell(
                                "grep -v data:/db compose.yaml >bare.yaml && covey project deploy -f bare.yaml --take-over --plan"))
                .contains("Nothing was changed")
                .doesNotContain("shop-postgres", "shop-data")
                .endsWith("exit 0\n");
    }

    @Test
    @Order(7)
    void anotherProjectTakesNothingOver() {
        String other = """
                mkdir -p /root/bob/shop && cd /root/bob/shop && cat >compose.yaml <<'END'
                services: {%s: {image: localhost:5000/postgres, volumes: ["%2$s:/db"], x-covey: {login: registry}}}
                volumes: {%2$s: {x-covey: {bytes: 300MiB}}}
                END
                covey project deploy""";
        assertThat(shell(other.formatted("postgres", "data")))
                .contains("was last deployed from", "--take-over")
                .endsWith("exit 2\n");
        assertThat(shell(other.formatted("api-db", "api-data") + " -p lab")).endsWith("exit 0\n");
        assertThat(shell("covey instance exec lab-api-db-1 -- psql -h /tmp -U postgres -c 'CREATE TABLE mine ()'"))
                .endsWith("exit 0\n");
        assertThat(shell(other.formatted("db", "data") + " -p lab-api"))
                .contains("'lab-api-db-2'", "'lab-api-data-2'")
                .endsWith("exit 0\n");
        assertThat(shell("covey instance exec lab-api-db-2-1 -- psql -h /tmp -U postgres -c 'TABLE mine'"))
                .contains("does not exist");
        assertThat(
                        shell(
                                "covey project delete lab --yes && covey project delete lab-api --volumes --yes && covey volume list"))
                .containsPattern("(?m)^lab-api-data ")
                .doesNotContainPattern("(?m)^lab-api-data-2");
    }

    @Test
    @Order(8)
    void aFullVolumeSaysSoAndGrowsOnceItHasNoSize() {
        String deploy = """
        mkdir -p /root/bulk && cd /root/bulk && cat >compose.yaml <<'END'
        services: {db: {image: localhost:5000/postgres, volumes: ["data:/db"], x-covey: {login: registry}}}
        volumes: {data: {%s}}
        END
        covey project deploy""";
        String insert =
                "covey instance exec bulk-db-1 -- psql -h /tmp -U postgres -c \"CREATE UNLOGGED TABLE %s WITH (fillfactor = 10) AS SELECT repeat('x', 1000) FROM generate_series(1, %d * 128)\"";
        assertThat(shell(deploy.formatted("x-covey: {bytes: 400MiB}"))).endsWith("exit 0\n");
        awaitOutput(insert.formatted("a", 250), "exit 0");
        awaitOutput("covey events", "Volume 'bulk-data' is nearly full");

        shell("covey instance exec bulk-db-1 -- sh -c 'cat /dev/zero >/db/rest'");
        assertThat(shell(insert.formatted("b", 100))).doesNotEndWith("exit 0\n");
        awaitOutput("covey volume show bulk-data", "Degraded");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(shell("covey project show bulk; covey events"))
                        .contains("Volume 'bulk-data' is full"));

        assertThat(shell(deploy.formatted(""))).endsWith("exit 0\n");
        awaitOutput("covey volume show bulk-data", "Ready");
        awaitOutput(insert.formatted("c", 1), "exit 0");
        assertThat(shell(insert.formatted("d", 300))).endsWith("exit 0\n");
        assertThat(shell("covey volume list; covey project delete bulk --volumes --yes"))
                .containsPattern("bulk-data +Ready +auto")
                .endsWith("exit 0\n");
    }

    private void awaitOutput(String commands, String text) {
        VpnTestCluster.until(text, BOUND, () -> shell(commands).contains(text));
    }

    @Test
    @Order(9)
    void imagesAndFilesChangeTogetherOrNotAtAll() {
        one.run(
                BOUND,
                "cd /root/image && echo 2 >release && tar -c . | podman import -q - localhost:5000/web:2 && podman push -q --creds ci:its-secret localhost:5000/web:2");
        master.run("cd /root/shop; echo second >pages/index.html; echo two >motd");
        assertThat(shell("TAG=mistyped covey project deploy")).endsWith("exit 1\n");
        assertThat(running()).isEqualTo("first one");
        assertThat(shell("echo changed >proxy/index.html; TAG=2 CRASH=yes covey project deploy"))
                .contains("Sent 1 of its 2 layers", "rolled back to version 2")
                .endsWith("exit 1\n");
        assertThat(running()).isEqualTo("first one");
        assertThat(exec("proxy", "cat /www/index.html")).startsWith("proxied");
        assertThat(shell("covey service update shop-web --env A=b")).contains("belongs to project 'shop'");
    }

    @Test
    @Order(10)
    void theMasterFinishesADeployAloneAndAfterItsOwnRestart() {
        assertThat(shell("echo TAG=2 >>.env; covey project deploy --no-wait")).endsWith("exit 0\n");
        VpnTestCluster.until(
                "the deploy has begun",
                BOUND,
                () -> machines.covey(master, "project history shop").contains("Deploying"));
        master.reboot();
        PodmanSetup.prepare(master);
        TestMachines.ready(master, machines.start(master, "again", "server"));
        VpnTestCluster.until(
                "it ends",
                BOUND,
                () -> machines.covey(master, "project history shop").contains("4 (current)"));
        assertThat(running()).isEqualTo("second two 2");
        assertThat(shell("covey project rollback shop && covey project history shop"))
                .contains("Repeats version 2")
                .endsWith("exit 0\n");
        assertThat(running()).isEqualTo("first one");
    }

    @Test
    @Order(11)
    void oneCommandBacksItUpAndOneRestoresACopyBesideIt() {
        exec("proxy", "echo kept >/state/file");
        assertThat(
                        shell(
                                "echo passphrase >/root/pass; covey backup repository add far --to /root/backups --on one --passphrase-file /root/pass && covey project backup shop && covey project backups shop"))
                .endsWith("exit 0\n");
        assertThat(shell("covey project restore copy --from shop"))
                .contains("Port 5432 is in use", "stays with the service that has it")
                .endsWith("exit 0\n");
        assertThat(
                        shell(
                                "covey instance exec copy-proxy-1 -- cat /state/file; covey project delete copy --volumes --yes"))
                .startsWith("kept\n")
                .endsWith("exit 0\n");
    }

    @Test
    @Order(12)
    void aProtectedDatabaseFailsOverAndStillGetsNewVersions() {
        join(machines, master, two);
        String protect =
                "sed -i '0,/x-covey: {<<: \\*common}/s//x-covey: {<<: *common, protect: true}/' compose.yaml && covey project deploy";
        assertThat(shell(protect)).endsWith("exit 0\n");
        VpnTestCluster.until(
                "it is replicated",
                BOUND,
                () -> machines.covey(master, "project show shop").contains("It starts on its replicas' worker"));
        shell("covey project show shop");
        one.powerOff();
        VpnTestCluster.until(
                "it runs on the other worker",
                BOUND,
                () -> two.exitOf(BOUND, BIN + "/psql -h 127.0.0.1 -U postgres -c '' connect_timeout=3") == 0);
        assertThat(sql("postgres", "SELECT count(*) FROM t")).startsWith("2000\n");
        one.boot();
        PodmanSetup.prepare(one);
        one.start("registry-again", "docker-registry serve /root/registry.yml");
        TestMachines.ready(one, machines.start(one, "again", "server"));
        assertThat(
                        shell(
                                "sed -i 's/    restart: always/&\\n    environment: {NEW: version}/' compose.yaml && covey project deploy"))
                .endsWith("exit 0\n");
        assertThat(exec("postgres", "echo $NEW; psql -h /tmp -U postgres -Atc \"SELECT count(*) FROM t\""))
                .startsWith("version\n2000\n");
    }

    /** The worker that has the repository becomes a cluster of its own, without the registry. */
    @Test
    @Order(13)
    void oneCommandRestoresItIntoANewClusterWithItsSecretsAndDomains() {
        List.of(master, two).forEach(LabHost::powerOff);
        one.reboot();
        one.run(BOUND, "rm -rf /var/lib/covey /var/lib/containers/*; echo passphrase >/root/pass; mkdir -p /root/shop");
        PodmanSetup.prepare(one);
        TestMachines.ready(one, machines.start(one, "new", "create new"));
        machines.covey(one, "backup repository add old --to /root/backups --passphrase-file /root/pass");
        assertThat(shell(one, "covey project restore shop")).endsWith("exit 0\n");
        assertThat(shell(one, "covey instance exec shop-web-1 -- cat /run/secrets/token /etc/motd /uploads/logo"))
                .startsWith("t0kenone\nwritten\n");
        assertThat(one.run(BIN + "/psql -h 127.0.0.1 -U postgres -Atc 'SELECT count(*) FROM t'")
                        .strip())
                .isEqualTo("2000");
        VpnTestCluster.until("the domain is served", BOUND, () -> page(one).equals("first"));
    }

    /** Returns the site's page, its message of the day and its image's release. */
    private String running() {
        return exec("web", "echo $(cat /www/index.html /etc/motd /release 2>/dev/null)")
                .lines()
                .findFirst()
                .orElseThrow();
    }

    private String page(LabHost balancer) {
        return balancer.tried(
                        BOUND,
                        "curl -sk -m 20 --resolve shop.example.org:443:%s https://shop.example.org/"
                                .formatted(balancer.address()))
                .strip();
    }

    private String sql(String service, String statement) {
        String output = exec(service, "psql -h /tmp -U postgres -Atqc \"%s\"".formatted(statement));
        assertThat(output).endsWith("exit 0\n");
        return output;
    }

    private String exec(String service, String script) {
        return shell("covey instance exec shop-%s-1 -- sh -c '%s'".formatted(service, script));
    }

    private String shell(String commands) {
        return shell(master, commands);
    }

    private String shell(LabHost host, String commands) {
        return shell(machines, host, commands);
    }

    /** Runs commands in the project's directory, and returns their output followed by the exit code. */
    static String shell(TestMachines machines, LabHost host, String commands) {
        String output = host.run(
                BOUND,
                "cd /root/shop; covey() { %s; }; { %s\n} 2>&1 && echo exit 0 || echo exit $?"
                        .formatted(machines.command("\"$@\""), commands));
        System.out.println("$ " + commands + "\n" + output);
        return output;
    }
}
