package dev.covey.agent.guests.docker;

import org.junit.jupiter.api.Tag;

@Tag("long")
@Tag("integration")
final class DockerEngineTest extends ContainerEngineConformance {

    static final String SCRIPT = """
        mount -t tmpfs run /run
        exec dockerd --data-root "$PWD/storage" --host "unix://$PWD/api" --iptables=false \\
            --exec-opt native.cgroupdriver=cgroupfs --default-ulimit nofile=4096:4096 --default-ulimit nproc=4096:4096
        """;

    @Override
    String program() {
        return "dockerd";
    }

    @Override
    String script() {
        return SCRIPT;
    }
}
