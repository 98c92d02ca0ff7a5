package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.wire.v1.InstanceItem;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
final class PodmanEngineTest extends ContainerEngineConformance {
    static final String SCRIPT = """
    cat >containers.conf <<END
    [containers]
    default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
    [network]
    network_backend = "netavark"
    network_config_dir = "$PWD/networks"
    [engine]
    runtime = "runc"
    cgroup_manager = "cgroupfs"
    events_logger = "file"
    END
    mount --make-rprivate / && mount --make-rshared /
    mount -t tmpfs run /run
    export CONTAINERS_CONF=$PWD/containers.conf
    exec podman --root "$PWD/storage" --runroot /run/storage system service --time=300 "unix://$PWD/api"
    """;

    @Override
    String program() {
        return "podman";
    }

    @Override
    String script() {
        return SCRIPT;
    }

    @Test
    void aContainersRootIsNotTheWorkersAndItsFilesKeepTheirOwners() throws Exception {
        InstanceItem first = instance("mapped", IDLE).setAuthorizedKey("key").build();
        start(first);
        start(instance("second", "set -e; echo out >/dev/stdout; echo err >/dev/stderr; " + IDLE)
                .build());
        run("mapped", "chown 100000:8 /app/same /data/seed");
        engine().stop("mapped", 30);
        InstanceItem changed = first.toBuilder().addEnvironment("NEW=1").build();
        engine().rebuild(changed);
        engine().start(changed);

        for (String instance : List.of("mapped", "second")) {
            assertThat(run(instance, "echo $(cat /proc/1/uid_map /proc/1/gid_map)"))
                    .isEqualTo("0 1610612736 268435456 0 1610612736 268435456\n");
        }
        assertThat(run("mapped", "stat -c %u:%g /app/same /data/seed /app /root/.ssh/authorized_keys"))
                .isEqualTo("100000:8\n100000:8\n0:0\n0:0\n");
    }
}
