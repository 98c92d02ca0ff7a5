package dev.covey.agent.vpn.xray;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link EgressScenario} in namespaces where a neighbour answers on every address. */
@Tag("integration")
final class EgressTest {
    private static final String NETWORK = """
            set -e
            for file in hosts resolv.conf; do : >$file; mount --bind $file /etc/$file; done
            echo nameserver 127.0.0.1 >/etc/resolv.conf
            mkdir -p /run/netns && mount -t tmpfs netns /run/netns
            ip netns add world
            ip link add eth0 type veth peer eth0 netns world
            ip link set lo up && ip link set eth0 up
            ip -n world link set lo up && ip -n world link set eth0 up
            ip addr add 11.0.0.1/24 dev eth0 && ip -n world addr add 11.0.0.2/24 dev eth0
            ip addr add 2a00::1/64 dev eth0 nodad && ip -n world addr add 2a00::2/64 dev eth0 nodad
            ip route add default via 11.0.0.2 && ip route add default via 2a00::2
            ip -n world route add local 0.0.0.0/0 dev lo table main
            ip -n world route add local ::/0 dev lo table main
            ip netns exec world sysctl -qw net.ipv6.ip_nonlocal_bind=1
            ip netns exec world "$@" dev.covey.agent.vpn.xray.AddressEcho &
            "$@" dev.covey.agent.vpn.xray.EgressScenario
            """;

    /** Optimizes cryptography, because each of hundreds of connections makes a handshake with the masquerade site. */
    private static final Path JIT =
            Path.of("../node/src/main/package/share/jit").toAbsolutePath();

    @TempDir
    Path directory;

    @Test
    void usersReachTheInternetAndNothingElse() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "namespaces need root");
        var _ = RealCore.xray();
        Path log = directory.resolve("log");
        Process process = new ProcessBuilder(
                        "unshare",
                        "-nmp",
                        "--kill-child",
                        "--mount-proc",
                        "sh",
                        "-c",
                        NETWORK,
                        "sh",
                        System.getProperty("java.home") + "/bin/java",
                        "@" + JIT + ".options",
                        "-XX:CompilerDirectivesFile=" + JIT + ".json",
                        "-XX:-UsePerfData",
                        "-cp",
                        System.getProperty("java.class.path"))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            boolean passed = process.waitFor(5, TimeUnit.MINUTES) && process.exitValue() == 0;
            assertThat(passed).as(Files.readString(log)).isTrue();
        } finally {
            process.destroyForcibly();
        }
    }
}
