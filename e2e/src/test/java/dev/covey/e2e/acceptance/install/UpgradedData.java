package dev.covey.e2e.acceptance.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.acceptance.UpgradeLab;
import dev.covey.e2e.lab.LabHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A single container and a service with data wherever the previous release keeps it: in the container's own root, in
 * the engine's volume for the image's {@code VOLUME}, and in a volume of Covey.
 */
final class UpgradedData {
    /** The directories with data, by instance. A service's root is scratch. */
    private static final Map<String, String> DIRECTORIES =
            new TreeMap<>(Map.of("keeper", "/db /files /own", "rows-store-1", "/db /files"));

    private static final String IMAGE = "localhost:5000/rows:1";

    /** Its last argument marks it as one of {@link UpgradedProject#PROCESSES}, which may restart. */
    private static final String SERVER = "sh -c 'trap exit TERM; httpd -f -h /db & wait' -r notes-rows";

    private static final String WRITE = """
            for each in %s; do
                busybox mkdir -p $each/table && cd $each/table
                busybox seq 10000 >rows && busybox head -c 8000000 /dev/urandom >index
                busybox chown -R 33:34 . && busybox chmod 600 rows
            done && busybox sync
            """;

    private static final String DESCRIBE = """
            for each in %s; do
                busybox md5sum $each/table/* && busybox stat -c "%%n %%u:%%g %%a" $each/table $each/table/* || exit
            done
            """;

    private final UpgradeLab lab;
    private final LabHost master;
    private final List<LabHost> workers;
    private List<String> written = List.of();

    UpgradedData(UpgradeLab lab, LabHost master, List<LabHost> workers) {
        this.lab = lab;
        this.master = master;
        this.workers = workers;
    }

    /** Creates both and writes their data. It needs the registry of an {@link UpgradedProject} on the last worker. */
    void create() {
        workers.getLast().run("""
                podman import -q -c 'VOLUME /db' /root/web.tar %1$s
                podman push -q --creds ci:its-secret %1$s && podman rmi %1$s
                """.formatted(IMAGE));
        lab.run(master, """
                set -e; mkdir /root/rows; cd /root/rows; cat >compose.yaml <<'END'
                services:
                  store:
                    image: %1$s
                    command: %2$s
                    cpus: 0.1
                    mem_limit: 64m
                    volumes: ["files:/files"]
                    x-covey: {login: registry}
                volumes:
                  files: {x-covey: {bytes: 300MiB}}
                END
                covey apply -f compose.yaml
                covey image pull keeper %1$s --login registry
                covey volume create keeper-files --size 300M
                covey instance create keeper --image keeper --cpu 0.1 --memory 64M --volume keeper-files:/files -- %2$s
                """.formatted(IMAGE, SERVER));
        runInEach(WRITE);
        written = runInEach(DESCRIBE);
        assertInEngine();
    }

    /** Checks that all data is there, and that the engine still has that of the {@code VOLUME}s. */
    void assertInEngine() {
        assertThat(runInEach(DESCRIBE)).isEqualTo(written);
        assertThat(engineVolumes()).hasSize(2);
    }

    /** Waits until both run with a volume at their {@code VOLUME}, with all data and without a copy in the engine. */
    void awaitInVolumes() {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions()
                .untilAsserted(() -> {
                    assertThat(lab.run(master, "covey volume list")).contains("keeper-db", "rows-store-db");
                    assertThat(engineVolumes()).isEmpty();
                    assertThat(runInEach("busybox grep \" /db \" /proc/mounts"))
                            .allMatch(mount -> mount.startsWith("/dev/loop"));
                    assertThat(runInEach(DESCRIBE)).isEqualTo(written);
                });
    }

    private List<String> runInEach(String script) {
        return DIRECTORIES.entrySet().stream()
                .map(each -> lab.run(
                        master,
                        "covey instance exec %s -- sh -c '%s'"
                                .formatted(each.getKey(), script.formatted(each.getValue()))))
                .toList();
    }

    private List<String> engineVolumes() {
        return workers.stream()
                .flatMap(worker -> worker.run("podman volume ls -q").lines())
                .toList();
    }
}
