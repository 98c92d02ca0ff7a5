package dev.covey.agent.elastic.balancer.haproxy;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;

/** An instance on a network of its own, which takes connections and never answers. Needs root, ip and busybox. */
final class UnresponsiveBackend implements AutoCloseable {

    static final String ADDRESS = "10.213.11.2";
    static final int PORT = 80;

    private final String name = "cvi" + ProcessHandle.current().pid();
    private final Process server;

    UnresponsiveBackend() throws IOException {
        this("sleep 60");
    }

    /** One that runs a command for each connection. */
    UnresponsiveBackend(String command) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        assumeTrue(
                run("ip netns add %1$s && busybox true".formatted(name)) == 0, "no network namespaces, or no busybox");
        int made = run("""
                        set -e
                        ip link add %1$s type veth peer name far netns %1$s
                        ip addr add 10.213.11.1/24 dev %1$s && ip link set %1$s up
                        ip -n %1$s addr add %2$s/24 dev far && ip -n %1$s link set far up
                        """.formatted(name, ADDRESS));
        server = start("exec ip netns exec %s busybox nc -ll -p %d -e %s".formatted(name, PORT, command));
        if (made != 0) {
            close();
            throw new IOException("no network could be made");
        }
    }

    /** Packets to it are dropped without an error, as after a power failure. */
    void losePower() throws IOException {
        run("ip -n %s addr flush dev far".formatted(name));
    }

    @Override
    public void close() throws IOException {
        server.descendants().forEach(ProcessHandle::destroyForcibly);
        server.destroyForcibly().onExit().join();
        run("ip link del %1$s; ip netns del %1$s".formatted(name));
    }

    private static int run(String script) throws IOException {
        return start(script).onExit().join().exitValue();
    }

    private static Process start(String script) throws IOException {
        return new ProcessBuilder("sh", "-c", script)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }
}
