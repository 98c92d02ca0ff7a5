package dev.covey.e2e.acceptance.elastic;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Takes a real PostgreSQL, whose file names no volume, through a rename, a failed deploy, a deletion, the trash and a
 * backup.
 */
@Tag("acceptance")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class DataJourneyTest {
    private static final Duration BOUND = Duration.ofMinutes(5);

    private static final String FILES = """
            mkdir -p /root/shop; cd /root/shop; cat >compose.yaml <<'END'
            services:
              db:
                image: localhost:5000/postgres
                restart: always
                healthcheck: {test: psql -h db -U postgres -c ''}
                x-covey: {login: registry, rollout: {minReady: 1}}
              web:
                image: localhost:5000/web:1
                command: [sh, -c, "[ -z '${CRASH:-}' ] && exec httpd -f -p 80 -h /www"]
                stop_signal: SIGKILL
                restart: always
                depends_on: {db: {condition: service_healthy}}
                x-covey: {login: registry, rollout: {minReady: 1}}
            END
            sed -E 's/^  db:/  postgres:/; s/[{]db:/{postgres:/; s/-h db/-h postgres/' compose.yaml >renamed.yaml
            sed -E 's|^(.*image: localhost:5000/postgres)|\\1\\n    volumes: ["data:/db"]|' compose.yaml |
                sed '0,/login: registry/s//&, protect: true/' >named.yaml
            echo 'volumes: {data: {}}' >>named.yaml
            """;

    record Server(TestMachines machines, LabHost host) {}

    @RegisterExtension
    static final ClassCluster<Server> CLUSTER = new ClassCluster<Server>(DataJourneyTest::server).skipAfterFailure();

    private final TestMachines machines = CLUSTER.get().machines();
    private final LabHost host = CLUSTER.get().host();

    private static Server server(TestMachines machines) {
        TestMachines.needPodman();
        Assumptions.assumeTrue(Files.exists(Path.of(ProjectTest.BIN)), "needs Debian 12's postgresql-15");
        LabHost host = machines.host("one", 1);
        PodmanSetup.prepare(host);
        RunningProcess node = machines.start(host, "first", "create lab");
        PodmanSetup.image(host, "/root/web.tar");
        PodmanSetup.registry(host, "/root/web.tar", "its-secret");
        TwoTierImages.postgresWithTools(host, "/root/postgres");
        host.run(BOUND, ProjectTest.IMAGES);
        host.run(FILES);
        TestMachines.ready(host, node);
        machines.covey(host, "node update one --label image-pulls=always");
        machines.covey(host, "secret create registry --user ci --from-file - <<<its-secret");
        return new Server(machines, host);
    }

    @Test
    @Order(1)
    void theImagesVolumeIsAVolumeBeforeTheFirstStart() {

        succeeds("covey project deploy");
        sql("shop-db-1", "CREATE TABLE t AS SELECT generate_series(1, 1000)");

        assertThat(succeeds("covey volume list")).containsPattern("shop-db-db +Ready");
        assertThat(host.run("podman volume ls -q")).isBlank();
    }

    @Test
    @Order(2)
    void aRenameLeavesTheDataInTheTrashAndARollbackTakesItOut() {
        assertThat(succeeds("covey project deploy -f renamed.yaml --take-over --yes"))
                .contains("'shop-db-db' goes to the trash");
        assertThat(succeeds("covey trash list")).containsPattern("shop-db +service");

        succeeds("covey project rollback shop");

        assertThat(rows()).isEqualTo("1000");
        assertThat(succeeds("covey trash list")).contains("shop-postgres").doesNotContain("shop-db ");
    }

    @Test
    @Order(3)
    void aFailedDeployThatAddsAVolumeAndProtectionKeepsEveryRow() {
        succeeds("CRASH=yes covey project deploy -f named.yaml --take-over --no-wait");
        VpnTestCluster.until(
                "the new database is healthy",
                BOUND,
                () -> succeeds("covey service history shop-web").contains("command"));
        sql(database(), "INSERT INTO t VALUES (0)");
        VpnTestCluster.until(
                "it is rolled back",
                BOUND,
                () -> succeeds("covey project history shop").contains("RolledBack"));
        assertThat(rows()).isEqualTo("1001");

        succeeds("covey project deploy -f named.yaml");

        assertThat(rows()).isEqualTo("1001");
        assertThat(succeeds("covey volume list")).contains("shop-data").doesNotContain("shop-db-db");
    }

    @Test
    @Order(4)
    void aDeletedProjectRunsNothingAndReturnsWithItsRows() {
        succeeds("covey project delete shop --volumes");
        awaitNoContainer();
        assertThat(succeeds("covey volume list")).doesNotContain("shop");

        succeeds("covey trash restore project/shop");

        assertThat(rows()).isEqualTo("1001");
        assertThat(succeeds("covey project deploy -f named.yaml")).contains("stays at version");
    }

    @Test
    @Order(5)
    void aScheduleSavesTheProjectWhichReturnsAfterTheTrashWasEmptied() {
        succeeds(
                "echo passphrase >/root/pass; covey backup repository add local --to /root/backups --passphrase-file /root/pass");
        succeeds("covey backup repository schedule local --every 1h");
        VpnTestCluster.until(
                "the schedule runs", () -> succeeds("covey operations").contains("instance-backup"));
        succeeds("covey project backup shop");
        sql(database(), "INSERT INTO t VALUES (0)");
        succeeds("covey project backup shop");
        succeeds("covey project delete shop --volumes && covey trash empty --forever");
        awaitNoContainer();
        assertThat(succeeds("covey backup list").lines().filter(line -> line.matches(".* project +shop +local .*")))
                .hasSize(3);
        succeeds("covey project restore shop");
        assertThat(rows()).isEqualTo("1002");
    }

    @Test
    @Order(6)
    void aContainerGetsItsFilesBackAfterANewImageAndAfterItsDeletion() {
        succeeds(
                "covey image import web /root/web.tar && covey network create own && covey instance create box --image web --network own --shutdown-timeout 1s -- sleep 1000 && covey instance exec box -- sh -c 'echo mine >/note'");
        succeeds(
                "tar -rf /root/web.tar compose.yaml && covey image import next /root/web.tar && covey instance update box --image next --restart now");
        assertThat(shell("covey instance exec box -- cat /note")).doesNotContain("mine");
        succeeds("covey trash restore instance/box && covey instance restart box");
        VpnTestCluster.until(
                "it has its earlier files",
                Duration.ofMinutes(1),
                () -> shell("covey instance exec box -- cat /note").startsWith("mine"));

        // The next network takes the range that the container's has given up.
        succeeds(
                "covey instance delete box && covey network delete own --yes && covey network create other && covey instance create next --image next --network other --shutdown-timeout 1s --no-wait -- sleep 1000");
        VpnTestCluster.until(
                "it runs", () -> shell("covey instance exec next -- sh -c :").endsWith("exit 0\n"));
        succeeds("covey trash restore instance/box");

        assertThat(succeeds("covey instance exec box -- cat /note")).startsWith("mine");
    }

    @Test
    @Order(7)
    void onlyAnEmptiedTrashErasesData() {
        succeeds("covey instance delete box && covey instance delete next && covey project delete shop --volumes");
        assertThat(shell("covey trash empty --yes")).doesNotContain("exit 0");
        assertThat(host.run("ls /var/lib/covey/guests/volumes/data")).isNotBlank();

        succeeds("covey trash empty --forever");

        VpnTestCluster.until(
                "the worker has nothing left",
                BOUND,
                () -> host.run(
                                "podman ps -aq; find /var/lib/covey/guests -path '*/volumes/data/*' -o -path '*/kept.roots/*'")
                        .isBlank());
    }

    @Test
    @Order(8)
    void aDeployLeavesADatabaseAloneThatWasMadeByHand() {
        succeeds(
                "covey network create shop && covey service create shop-db --image localhost:5000/postgres --login registry --stateful --network shop --alias db --min-ready 1 --health-command 'psql -h db -U postgres -l'");
        sql(database(), "CREATE TABLE t AS SELECT generate_series(1, 7)");
        succeeds(
                "sed '/^  db:/,/x-covey/d; /depends_on/d' compose.yaml >alone.yaml && covey project deploy -f alone.yaml --yes");
        assertThat(rows()).isEqualTo("7");
    }

    private void awaitNoContainer() {
        VpnTestCluster.until(
                "its containers have stopped",
                BOUND,
                () -> host.run("podman ps -q").isBlank());
    }

    private String database() {
        return succeeds("covey instance list").replaceAll("(?s).*\\b(shop-db-[0-9]+) .*", "$1");
    }

    private String rows() {
        return sql(database(), "SELECT count(*) FROM t").lines().findFirst().orElseThrow();
    }

    private String sql(String instance, String statement) {
        return succeeds("covey instance exec %s -- psql -h /tmp -U postgres -Atqc '%s'".formatted(instance, statement));
    }

    private String succeeds(String commands) {
        String output = shell(commands);
        assertThat(output).as(commands).endsWith("exit 0\n");
        return output;
    }

    private String shell(String commands) {
        return ProjectTest.shell(machines, host, commands);
    }
}
