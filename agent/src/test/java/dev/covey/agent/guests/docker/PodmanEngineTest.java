package dev.covey.agent.guests.docker;

final class PodmanEngineTest extends ContainerEngineConformance {

    @Override
    String program() {
        return "podman";
    }

    @Override
    String script() {
        return """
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
        mount -t tmpfs run /run
        export CONTAINERS_CONF=$PWD/containers.conf
        exec podman --root "$PWD/storage" --runroot /run/storage system service --time=300 "unix://$PWD/api"
        """;
    }
}
