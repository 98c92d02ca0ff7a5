package dev.covey.e2e.acceptance.elastic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.ApplicationLab;
import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.SmallMemory;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What projects share with their servers and with each other: ports, networks, folders and what ran there before. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ProjectOnServerTest {

    private static final Duration BOUND = Duration.ofMinutes(2);

    /** A site with the files in /data. Its page /cgi-bin/client says who asks. */
    private static final String SITE = """
            services:
              web:
                image: localhost:5000/box
                command: >
                  sh -c 'mkdir -p /data/cgi-bin; cd /data; echo "${NAME:-}" >name;
                  printf "#!/bin/sh\\\\necho; echo \\$$REMOTE_ADDR" >cgi-bin/client; chmod +x cgi-bin/client;
                  exec httpd -f -p 0.0.0.0:80'
                stop_signal: SIGKILL
                restart: always
                ports: ["8080:80"]
                volumes: ["data:/data", "./uploads:/data-uploads"]
            volumes: {data: {}}
            """;

    record Hosts(ApplicationLab lab, LabHost two, LabHost client) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<>(machines -> {
        TestMachines.needPodman();
        var _ = TestMachines.program("docker-compose", "COVEY_COMPOSE");
        LabHost one = machines.host("one", 1);
        LabHost two = machines.host("two", 2);
        List.of(one, two).forEach(PodmanSetup::prepare);
        return new Hosts(ApplicationLab.start(machines, one), two, machines.host("client", 3));
    });

    private final ApplicationLab lab = CLUSTER.get().lab();
    private final LabHost one = lab.server();
    private final LabHost two = CLUSTER.get().two();
    private final LabHost client = CLUSTER.get().client();

    @Test
    @Order(1)
    void anApplicationUnderComposeIsTakenOverWithItsData() {
        lab.write("/root/shop/compose.yaml", SITE);
        lab.run("shop", """
                set -e; export NAME=shop; mkdir uploads; compose up -d
                compose exec -T web sh -c 'echo order >/data/orders; chown 7:8 /data/orders; echo a >/data-uploads/a'
                """);
        awaitPage(one, "8080/orders", "order");

        var refused = lab.tried("shop", "NAME=shop covey project deploy");
        assertThat(refused.exit()).isEqualTo(2);
        assertThat(refused.output()).contains("under Compose", "--take-over");
        assertThat(page(one, "8080/orders")).isEqualTo("order");

        lab.run("shop", "NAME=shop covey project deploy --take-over");
        assertThat(page(one, "8080/orders")).isEqualTo("order");
        assertThat(
                        lab.run(
                                "shop",
                                "covey project exec shop web -- sh -c 'stat -c %u:%g /data/orders; cat /data-uploads/a; echo more >>/data/orders'"))
                .isEqualTo("7:8\na");
        assertThat(
                        lab.run(
                                "shop",
                                "podman ps -q --filter label=com.docker.compose.project; cat /var/lib/containers/storage/volumes/shop_data/_data/orders"))
                .isEqualTo("order");
    }

    @Test
    @Order(2)
    void aSingleInstanceSeesItsClientsAndOtherWorkersStillLeadToIt() {
        awaitPage(one, "8080/cgi-bin/client", client.address());
        assertThat(one.run("curl -sm 5 127.0.0.1:8080/name %s:8080/name".formatted(one.address())))
                .isEqualTo("shop\nshop\n");
        TestMachines.ready(
                two, lab.machines().start(two, "join", "join " + lab.machines().value(one, "join-info --role worker")));
        awaitPage(two, "8080/name", "shop");
        assertThat(page(one, "8080/cgi-bin/client")).isEqualTo(client.address());
    }

    @Test
    @Order(3)
    void theSameFileRunsOnAnotherPortOrAnotherWorker() {
        lab.run("shop", "NAME=other covey project deploy -p other --port 8080=8081");
        awaitPage(one, "8081/name", "other");

        assertThat(lab.tried("shop", "NAME=twin covey project deploy -p twin").output())
                .contains("--take-over", "--port");
        lab.run("shop", "NAME=twin covey project deploy -p twin --take-over");
        awaitPage(two, "8080/name", "twin");
        awaitPage(two, "8080/cgi-bin/client", client.address());
        assertThat(page(one, "8080/name")).isEqualTo("shop");
        lab.run("shop", "covey project delete other --volumes --yes && covey project delete twin --volumes --yes");
    }

    @Test
    @Order(4)
    void projectsShareANetworkAndNothingElse() {
        String box =
                "image: %s, command: httpd -f -h /var/seeded, stop_signal: SIGKILL".formatted(ApplicationLab.IMAGE);
        lab.write("/root/data/compose.yaml", """
                services: {db: {%1$s, networks: [shared]}, admin: {%1$s}}
                networks: {shared: {name: databases}}
                """.formatted(box));
        lab.write("/root/blog/compose.yaml", """
                services: {app: {%1$s, networks: [default, databases]}, cache: {%1$s}}
                networks: {databases: {external: true}}
                """.formatted(box));
        lab.run("data", "covey project deploy && cd ../blog && covey project deploy");

        await().atMost(BOUND)
                .untilAsserted(() -> assertThat(fetch("blog app", "db")).isEqualTo("seed"));
        assertThat(fetch("data db", "app")).isEqualTo("seed");
        assertThat(fetch("blog app", "cache")).isEqualTo("seed");
        assertThat(fetch("blog app", address("data-admin-1"))).isEmpty();
        assertThat(fetch("blog cache", address("data-db-1"))).isEmpty();
        lab.run("data", "covey project delete blog --yes && covey project delete data --yes");
    }

    @Test
    @Order(5)
    void aFolderOfTheHostNeedsAnAdministratorsPermission() {
        lab.write("/root/player/compose.yaml", """
                services:
                  app:
                    {image: %s, command: sleep 999, stop_signal: SIGKILL, user: "1000",
                     volumes: ["/mnt/media/films:/films", "/mnt/media/${OTHER:-music}:/music:ro"]}
                """.formatted(ApplicationLab.IMAGE));
        two.run(
                "mkdir -p /mnt/media/{films,music} && cd /mnt/media && chown 1000 * && echo film >films/a && ln -s /etc out");
        assertThat(lab.tried("player", "covey project deploy").output())
                .contains("--host-folder", "Nothing was changed");

        lab.run("player", "covey node update two --host-folder /mnt/media && covey project deploy");
        assertThat(lab.tried(
                                "player",
                                "covey project exec player app -- sh -c 'cat /films/a; echo >/films/b; echo >/music/b'")
                        .output())
                .contains("film", "/music/b: Read-only");
        assertThat(two.run("stat -c %u /mnt/media/films/b")).isEqualTo("1000\n");
        assertThat(lab.run("player", "covey project show player")).contains("not protected");
        assertThat(lab.tried("player", "covey instance migrate player-app-1 one")
                        .output())
                .contains("mounts a folder of its worker");
        assertThat(lab.tried("player", "OTHER=out covey project deploy").exit())
                .as("a symlink that leaves the folder")
                .isEqualTo(1);

        lab.run("player", "covey project delete player --volumes --yes && covey trash empty --forever");
        assertThat(two.run("ls /mnt/media/films")).isEqualTo("a\nb\n");
    }

    @Test
    @Order(6)
    void aContainerReachesAProgramOfItsWorkerOnceThatIsOpened() {
        lab.write("/root/local/compose.yaml", """
                services:
                  app:
                    {image: %s, command: sleep 999, stop_signal: SIGKILL,
                     extra_hosts: ["host.docker.internal:host-gateway"]}
                """.formatted(ApplicationLab.IMAGE));
        for (LabHost worker : List.of(one, two)) {
            worker.run("mkdir /root/www && echo host >/root/www/file");
        }
        try (var _ = one.start("www", "busybox httpd -f -p 8099 -h /root/www");
                var _ = two.start("www", "busybox httpd -f -p 8099 -h /root/www")) {
            assertThat(lab.run("local", "covey project deploy 2>&1")).contains("--guest-allow-network");
            assertThat(fetch("local app", "host.docker.internal:8099")).isEmpty();
            lab.run(".", "covey cluster update --guest-allow-network %s,%s".formatted(one.address(), two.address()));
            await().atMost(BOUND)
                    .untilAsserted(() -> assertThat(fetch("local app", "host.docker.internal:8099"))
                            .isEqualTo("host"));
        }
        lab.run("local", "covey project delete local --yes && covey cluster update --guest-allow-network ''");
    }

    @Test
    @Order(7)
    void aVersionThatCrashesAfterTheCommandHasReturnedIsRolledBack() {
        lab.write("/root/late/compose.yaml", """
                services:
                  web:
                    image: %s
                    command: sh -c 'echo $NAME >/www/name; $CRASH exec httpd -f -h /www'
                    stop_signal: SIGKILL
                    ports: ["8082:80"]
                """.formatted(ApplicationLab.IMAGE));
        lab.run("late", "NAME=good CRASH= covey project deploy");
        lab.run("late", "NAME=bad CRASH='httpd -h /www; sleep 6; exit 3;' covey project deploy");

        await().atMost(BOUND)
                .untilAsserted(() -> assertThat(
                                lab.run("late", "covey project history late; covey project show late; covey events"))
                        .contains("RolledBack", "rolled back"));
        awaitPage(one, "8082/name", "good");
    }

    @Test
    @Order(8)
    void underPressureTheServiceFurthestAboveItsReservationIsKilled() {
        lab.run(".", "covey project delete late --yes && covey project delete shop --yes && covey node drain two");
        lab.write("/root/greedy/compose.yaml", """
            services:
              db:
                image: %1$s
                command: sh -c '/bin/dd if=/dev/zero bs=220M count=1 | sleep 999'
                mem_reservation: 250m
                stop_signal: SIGKILL
              hog: {image: %1$s, command: sleep 999, stop_signal: SIGKILL, mem_reservation: 16m}
            """.formatted(ApplicationLab.IMAGE));
        lab.run("greedy", "covey project deploy");
        String database = one.run("pgrep -f '^/bin/dd if./dev/zero bs.220M'");

        try (var _ = new SmallMemory(one)) {
            // It is the smaller process, so the kernel alone would spare it.
            await().atMost(BOUND)
                    .untilAsserted(() -> assertThat(
                                    lab.run(
                                            ".",
                                            "covey project exec greedy hog -- sh -c 'dd if=/dev/zero of=/dev/null bs=200M count=1; echo $?'"))
                            .endsWith("137"));
        }
        assertThat(one.run("pgrep -f '^/bin/dd if./dev/zero bs.220M'")).isEqualTo(database);
    }

    private String address(String instance) {
        return TestMachines.asked(one, "instances/" + instance).path("address").asString();
    }

    private String fetch(String service, String host) {
        return lab.tried(
                        ".",
                        "covey project exec %s -- timeout 3 wget -qO- %s/file 2>/dev/null".formatted(service, host))
                .output()
                .strip();
    }

    private void awaitPage(LabHost server, String portAndPath, String text) {
        await().atMost(BOUND)
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(page(server, portAndPath)).isEqualTo(text));
    }

    private String page(LabHost server, String portAndPath) {
        return client.tried(BOUND, "curl -sm 5 %s:%s".formatted(server.address(), portAndPath))
                .strip();
    }
}
