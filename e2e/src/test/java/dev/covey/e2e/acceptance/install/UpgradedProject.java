package dev.covey.e2e.acceptance.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.UpgradeLab;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import java.util.List;

/** A Compose project that the previous release and this build deploy in turn. */
final class UpgradedProject {

    /** The last argument of the project's processes, as a pattern for pgrep that does not match its own shell. */
    static final String PROCESSES = "-r [n]otes-";

    private static final String IN_DB = "covey instance exec notes-db-1 -- sh -c '%s'";

    private final UpgradeLab lab;
    private final LabHost master;
    private final List<LabHost> workers;
    private String motd = "";
    private List<String> db = List.of();
    private List<String> web = List.of();

    UpgradedProject(UpgradeLab lab, LabHost master, List<LabHost> workers) {
        this.lab = lab;
        this.master = master;
        this.workers = workers;
    }

    /** Starts a registry on the last worker, and returns the reference of its image. */
    String startRegistry() {
        LabHost registry = workers.getLast();
        PodmanSetup.image(registry, "/root/web.tar");
        String image = PodmanSetup.registry(registry, "/root/web.tar", "its-secret");
        lab.run(master, "covey node update %s --label image-pulls=trusted".formatted(registry.name()));
        lab.run(master, "covey secret create registry --user ci --from-file - <<<its-secret");
        return image;
    }

    /** Applies the file for the first time, and writes to its volume. */
    void create() {

        master.run("""
                mkdir /root/notes && cd /root/notes && cat >compose.yaml <<'END'
                services:
                  db:
                    image: %1$s
                    command: httpd -f -p 80 -h /data -r notes-db
                    hostname: store
                    stop_grace_period: 1s
                    volumes: ["data:/data"]
                    x-covey: {login: registry}
                  web:
                    image: %1$s
                    command: httpd -f -p 80 -h /www -r notes-web
                    hostname: front
                    stop_grace_period: 1s
                    volumes: ["./motd:/www/motd:ro"]
                    depends_on: [db]
                    x-covey: {login: registry}
                volumes:
                  data: {x-covey: {bytes: 300MiB}}
                END
                """.formatted(startRegistry()));
        apply("first");
        lab.run(master, IN_DB.formatted("echo kept >/data/note"));
        db = processes("db");
        web = processes("web");
        assertRunsOn();
    }

    /** Applies the same file with this build, which restarts nothing. */
    void repeat() {
        apply(motd);
        assertThat(TestMachines.asked(master, "projects/notes").path("services"))
                .extracting(service -> service.path("name").asString())
                .containsExactlyInAnyOrder("db", "web");
        assertRunsOn();
    }

    /** Applies another text for the mounted file, which replaces only the container that has it. */
    void change(String text) {
        apply(text);
        VpnTestCluster.until(
                "the old container has ended", () -> processes("web").stream().noneMatch(web::contains));
        web = processes("web");
        assertRunsOn();
    }

    /** Checks that the processes are the same as before, and that each serves its file under its host name. */
    void assertRunsOn() {
        assertThat(processes("db")).hasSize(1).isEqualTo(db);
        assertThat(processes("web")).hasSize(1).isEqualTo(web);
        assertThat(lab.run(master, IN_DB.formatted("busybox wget -qO- http://store/note http://front/motd")))
                .isEqualToIgnoringNewLines("kept" + motd);
    }

    private void apply(String text) {
        motd = text;
        System.out.print(
                lab.run(master, "cd /root/notes && echo %s >motd && covey apply -f compose.yaml".formatted(text)));
    }

    /** Returns the worker and the process id of each container of a service. The server's children are left out. */
    private List<String> processes(String service) {
        String command = "pgrep -P \"$(pgrep -d, -x conmon)\" -f -- '%s%s'".formatted(PROCESSES, service);
        return workers.stream()
                .flatMap(worker -> worker.run(command + " || :")
                        .lines()
                        .filter(line -> line.matches("\\d+"))
                        .map(pid -> worker.name() + " " + pid))
                .toList();
    }
}
