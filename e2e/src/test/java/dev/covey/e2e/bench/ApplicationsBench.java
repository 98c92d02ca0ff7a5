package dev.covey.e2e.bench;

import static dev.covey.e2e.bench.VolumeBench.seconds;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.ApplicationLab;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.TwoTierImages;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Measures a Flask site with PostgreSQL on one server, beside plain Podman. Both use the overlay driver on one disk,
 * and pull from one registry. A time lasts until the command has returned and the site serves the new version.
 */
record ApplicationsBench(BenchReport report) {

    private static final int SMALL_SERVICES = 50;
    private static final int LARGE_MEGABYTES = 350;

    private static final String DISK = """
            mkdir -p /mnt/{covey,containers} /var/lib/{covey,containers}
            for each in covey containers; do mount --bind /mnt/$each /var/lib/$each; done
            sed -i s/vfs/overlay/ /etc/containers/storage.conf
            """;

    /** Each image has one layer with its program. A large one has a second with files of this machine. */
    private static final String IMAGES = """
            set -e
            cat >/root/postgres/app/start.sh <<'END'
            as='setpriv --reuid postgres --regid postgres --clear-groups'
            if [ ! -e /db/cluster ]; then
                mkdir /db/cluster && chown postgres /db/cluster
                $as initdb --auth trust --locale C -D /db/cluster
                echo 'host all all all trust' >>/db/cluster/pg_hba.conf
            fi
            exec $as postgres -D /db/cluster -h '*' -k /tmp
            END
            cat >/root/flask/app/site_app.py <<'END'
            import os, flask, psycopg2
            app = flask.Flask(__name__)
            @app.get("/")
            def page():
                psycopg2.connect(host="db", user="postgres").close()
                return "code-0 " + os.environ["GREETING"]
            END
            image() {
                echo $size >/root/$1/size
                tar -C /root/$1 -c . | podman import -q -c 'ENV PATH=/usr/lib/postgresql/15/bin:/usr/bin' \\
                    -c "STOPSIGNAL $3" -c "CMD $4" - $1
                mkdir -p /mnt/pad/files && cd /mnt/pad
                find $2 -type f -printf '%s %p\\n' |
                    awk -v left=$((megabytes - $(du -sm /root/$1 | cut -f1))) '(left -= $1 / 2^20) > 0 { print $2 }' |
                    tar -c -T - 2>/dev/null | tar -C files -x 2>/dev/null || :
                printf 'FROM %s\\nCOPY files /files\\n' $1 >Dockerfile
                podman build -q -t localhost:5000/$1:$size . && podman push -q localhost:5000/$1:$size
                cd / && rm -r /mnt/pad
            }
            image postgres /usr/lib/x86_64-linux-gnu SIGINT '["/bin/sh", "/app/start.sh"]'
            image flask '/usr/lib/python3 /usr/bin' SIGTERM \\
                '["gunicorn", "--chdir", "/app", "--bind", "0.0.0.0:8000", "site_app:app"]'
            """;

    private static final String COMPOSE = """
            services:
              db: {image: "localhost:5000/postgres:%s", volumes: ["data:/db"], restart: always}
              web:
                %s
                ports: ["8000:8000"]
                environment: [GREETING]
                depends_on: [db]
                restart: always
            volumes: {data: {}}
            """;

    private static final String SERVES =
            "timeout 40 sh -c 'until curl -fs 127.0.0.1:8000 | grep -q $PAGE; do sleep 0.05; done'";

    void run() {
        TestMachines.play(machines -> {
            LabHost server = machines.host("server", 1);
            PodmanSetup.prepare(server);
            VolumeBench.addDisk(server);
            server.run(DISK);
            ApplicationLab lab = ApplicationLab.start(machines, server);
            TwoTierImages.postgresWithTools(server, "/root/postgres");
            TwoTierImages.flask(server, "/root/flask");
            new Site(report, lab, "small").run(0);
            if (!report.quick()) {

                new Site(report, lab, "large").run(LARGE_MEGABYTES);
            }
            manyServices(lab);
        });
    }

    private void manyServices(ApplicationLab lab) {
        lab.write(
                "/root/many/compose.yaml",
                IntStream.range(0, SMALL_SERVICES)
                        .mapToObj(number -> "  s%d: {image: %s, command: httpd -f, stop_signal: SIGKILL}\n"
                                .formatted(number, ApplicationLab.IMAGE))
                        .collect(Collectors.joining("", "services:\n", "")));
        double podman = seconds(() -> lab.run(
                "many",
                "podman network create many; seq %d | xargs -P 4 -I {} podman run -d --network many --label plain %s httpd -f"
                        .formatted(SMALL_SERVICES, ApplicationLab.IMAGE)));
        lab.run("many", "podman rm --force --time 0 $(podman ps -q --filter label=plain)");
        double ours = seconds(() -> lab.run("many", "covey project deploy"));
        report.publish(
                new BenchResult(SMALL_SERVICES + "-services", ours, OptionalDouble.of(podman), "s", Optional.empty()));
    }

    /** The times of one way to run the site, in seconds. */
    private record Times(double first, double variable, double code) {}

    /** The site with images of one size. */
    private record Site(BenchReport report, ApplicationLab lab, String size) {

        private static final String WEB =
                "podman run -d --replace --name web --network plain -p 8000:8000 -e GREETING ";

        void run(int megabytes) {
            lab.run(".", "size=%s megabytes=%d\n".formatted(size, megabytes) + IMAGES);
            lab.write(
                    "/root/%s/Dockerfile".formatted(size),
                    "FROM localhost:5000/flask:%s\nCOPY site_app.py /app/".formatted(size));
            Times podman = measure(
                    "podman network create plain && " + database("db", "plain-data") + " && " + WEB + flask(),
                    "podman stop web && " + WEB + flask(),
                    "podman build -q -t built . && podman stop web && " + WEB + "built",
                    false);
            shell("podman rm --force --volumes web db && podman network rm plain && podman volume rm plain-data");
            lab.write("/root/%s/compose.yaml".formatted(size), COMPOSE.formatted(size, "image: " + flask()));
            lab.write("/root/%s/built.yaml".formatted(size), COMPOSE.formatted(size, "build: ."));
            await("the node notices that Podman's port is free")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> lab.tried(size, "GREETING= covey project deploy --plan")
                                    .exit()
                            == 0);
            Times ours = measure(
                    "covey project deploy",
                    "covey project deploy",
                    "covey project deploy -f built.yaml --take-over",
                    true);
            publish("first-deploy", ours.first(), podman.first(), "s", BenchTarget.ratioAtMost(1.5));
            publish("changed-variable", ours.variable(), podman.variable(), "s", BenchTarget.peerPlus(3));
            publish("changed-code", ours.code(), podman.code(), "s", BenchTarget.peerPlus(3));
            report.publish(BenchResult.alone(
                    size + "/failed-requests",
                    Double.parseDouble(shell("wc -l <failures")),
                    "",
                    BenchTarget.atMost(0)));
            if (megabytes == 0) {
                transactions();
            }
            shell("covey project delete %s --volumes --yes && covey trash empty --forever".formatted(size));
        }

        private String flask() {
            return "localhost:5000/flask:" + size;
        }

        private String database(String name, String volume) {
            return "podman run -d --name %s --network plain -v %s:/db localhost:5000/postgres:%s"
                    .formatted(name, volume, size);
        }

        private Times measure(String first, String variable, String code, boolean probed) {
            shell("cp /root/flask/app/site_app.py . && podman rmi --all --force; sync");
            double firstSeconds = timed("first", first, "first");
            String probe =
                    "sh -c 'cd /root/%s; for _ in $(seq 20000); do curl -fs -m 10 -o /dev/null 127.0.0.1:8000 || echo; sleep 0.1; done >failures'"
                            .formatted(size);
            try (RunningProcess _ = lab.server().start("probe", probed ? probe : "true")) {
                double variableSeconds = median(round -> timed("v" + round, variable, "v" + round));
                // The first build sends all layers, and is not counted.
                var _ = timed("built", code, "built");
                return new Times(firstSeconds, variableSeconds, median(round -> {
                    shell("sed -i 's/code-[0-9]*/code-%d/' site_app.py".formatted(round));
                    return timed("built", code, "code-" + round);
                }));
            }
        }

        /** The pause before each round lets the last one's old instance end. */
        private double median(IntToDoubleFunction round) {
            return BenchReport.middle(IntStream.rangeClosed(1, 3)
                    .mapToObj(number -> {
                        TaskRunner.pause(Duration.ofSeconds(2));
                        return round.applyAsDouble(number);
                    })
                    .toList());
        }

        private double timed(String greeting, String command, String page) {
            return seconds(
                    () -> shell("export GREETING=%s PAGE=%s; %s && %s".formatted(greeting, page, command, SERVES)));
        }

        /** The third database is Podman's on a loop device, as Covey's volumes are. */
        private void transactions() {
            shell("""
                    set -e; podman network create plain; mkdir /mnt/loop
                    truncate -s 64G /mnt/loop.img && mkfs.xfs -qK /mnt/loop.img && mount -o loop /mnt/loop.img /mnt/loop
                    """ + database("db", "plain-data") + "\n" + database("loop", "/mnt/loop"));
            List<String> containers = List.of(
                    "covey-"
                            + TestMachines.asked(lab.server(), "instances/%s-db-1".formatted(size))
                                    .path("id")
                                    .asString(),
                    "db",
                    "loop");
            containers.forEach(each ->
                    shell("timeout 60 sh -c 'until %s -iq -s 10; do sleep 1; done'; sync".formatted(pgbench(each))));
            for (int clients : List.of(8, 1)) {
                Map<String, List<Double>> rates = new HashMap<>();
                for (int round = 0; round < report.times(3, 5); round++) {
                    containers.forEach(each -> rates.computeIfAbsent(each, _ -> new ArrayList<>())
                            .add(Double.valueOf(shell(pgbench(each)
                                    + " -n -T 2 -c %d | sed -n 's/^tps = \\([0-9.]*\\).*/\\1/p'".formatted(clients)))));
                }
                double[] medians = containers.stream()
                        .map(rates::get)
                        .mapToDouble(BenchReport::middle)
                        .toArray();
                publish("pgbench-" + clients, medians[0], medians[1], "1/s", BenchTarget.ratioAtLeast(0.9));
                report.publish(new BenchResult(
                        "%s/pgbench-%d/on-loop".formatted(size, clients),
                        medians[0],
                        OptionalDouble.of(medians[2]),
                        "1/s",
                        Optional.empty()));
            }
            shell(
                    "podman rm --force db loop && podman network rm plain && podman volume rm plain-data && umount /mnt/loop");
        }

        private static String pgbench(String container) {
            return "podman exec --env PGDATABASE=postgres %s pgbench -h 127.0.0.1 -U postgres".formatted(container);
        }

        private void publish(String name, double ours, double podman, String unit, BenchTarget aim) {
            report.publish(new BenchResult(size + "/" + name, ours, OptionalDouble.of(podman), unit, Optional.of(aim)));
        }

        private String shell(String script) {
            return lab.run(size, script);
        }
    }
}
