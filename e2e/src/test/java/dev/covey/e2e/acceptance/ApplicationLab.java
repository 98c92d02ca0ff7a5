package dev.covey.e2e.acceptance;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.node.fixtures.ShellRunner;
import java.time.Duration;
import java.util.List;

/**
 * A server that is master and worker, and has a registry and Docker Compose. The registry has BusyBox as
 * {@link #IMAGE}.
 */
public record ApplicationLab(TestMachines machines, LabHost server) {

    /** The name of an image with a shell and all of BusyBox's programs. */
    public static final String IMAGE = "localhost:5000/box";

    private static final Duration BOUND = Duration.ofMinutes(15);

    /** Compose gets a service of its own from Podman, as it does on a user's server. */
    private static final String COMPOSE_SOCKET = "unix:///run/compose.sock";

    /** Starts everything on a host for which {@link PodmanSetup#prepare} has run. */
    public static ApplicationLab start(TestMachines machines, LabHost server) {
        RunningProcess node = machines.startOptimized(server, "create", "create lab --node-name " + server.name());
        PodmanSetup.openRegistry(server);
        server.start("podman", "podman system service --time 0 " + COMPOSE_SOCKET);
        server.run(BOUND, """
                set -e; mkdir -p /root/box/{bin,etc,www,tmp}; cd /root/box; chmod 1777 tmp
                cp "$(command -v busybox)" bin/ && chroot . /bin/busybox --install -s /bin
                printf '%%s\\n' root:x:0:0::/root:/bin/sh app:x:1000:1001::/home/app:/bin/sh >etc/passwd
                printf '%%s\\n' root:x:0: app:x:1001: media:x:44:app >etc/group
                mkdir -p home/app var/seeded; echo seed >var/seeded/file; chown -R 1000:1001 home/app var/seeded
                tar -c . | podman import -q -c 'ENV PATH=/bin' -c 'ENV FROM_IMAGE=image' - %1$s
                podman push -q %1$s
                """.formatted(IMAGE));
        TestMachines.ready(server, node);

        return new ApplicationLab(machines, server);
    }

    /** Writes a file on the server, with its directories. */
    public void write(String file, String text) {
        server.run("mkdir -p $(dirname %1$s) && cat >%1$s <<'END'\n%2$s\nEND".formatted(file, text.stripTrailing()));
    }

    /** Runs a script, which has the commands {@code covey} and {@code compose}, in a directory below /root. */
    public ShellRunner.Result tried(String directory, String script) {
        return server.result(BOUND, """
                cd /root/%s || exit
                covey() { %s; }
                compose() { DOCKER_HOST=%s docker-compose --no-ansi "$@"; }
                %s
                """.formatted(directory, machines.command("\"$@\""), COMPOSE_SOCKET, script));
    }

    /** Like {@link #tried}, for a script that must succeed. Returns both of its streams. */
    public String run(String directory, String script) {
        return tried(directory, script).orThrow(List.of(script)).strip();
    }
}
