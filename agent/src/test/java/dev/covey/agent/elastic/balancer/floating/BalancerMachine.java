package dev.covey.agent.elastic.balancer.floating;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.elastic.balancer.LoadBalancerException;
import dev.covey.agent.elastic.balancer.haproxy.HaproxyDriver;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.model.disk.DurableFiles;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.ItemStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A worker in a network namespace. Its agent is a process that applies the load balancer in a file. */
final class BalancerMachine implements AutoCloseable {

    final String address;
    private final String name;
    private final Path directory;
    private Optional<Process> agent = Optional.empty();

    BalancerMachine(String bridge, String suffix, String address, Path parent) throws IOException {
        this.name = bridge + suffix;
        this.address = address;
        this.directory = Files.createDirectory(parent.resolve(suffix));
        run("""
                ip netns add %1$s
                ip link add %1$s type veth peer name eth0 netns %1$s
                ip link set %1$s master %2$s up
                ip -n %1$s addr add %3$s/24 dev eth0
                ip -n %1$s link set eth0 up
                ip -n %1$s link set lo up
                """.formatted(name, bridge, address));
    }

    /** Runs the agent, given its directory. */
    public static void main(String[] arguments) throws IOException, LoadBalancerException {
        Path directory = Path.of(arguments[0]);
        HaproxyDriver haproxy = new HaproxyDriver(directory.resolve("balancers"), System.getenv(), Clock.system());
        HostState host = new HostState(HostPrograms.system(), new TaskRunner("host"), Clock.system());
        FloatingAddressDriver floating = new FloatingAddressDriver(directory.resolve("floating"), host);
        while (Files.exists(directory)) {
            BalancerItem item = BalancerItem.parseFrom(Files.readAllBytes(directory.resolve("item")));
            ItemStatus served = ItemStatus.newBuilder()
                    .setState(ItemStatus.State.ACTIVE)
                    .addAllMembers(haproxy.serve(item))
                    .build();
            Map<String, ItemStatus> statuses = new HashMap<>(Map.of(item.getId(), served));
            floating.keepOnly(List.of(item));
            floating.claim(List.of(item), statuses, "");
            DurableFiles.write(
                    directory.resolve("status"),
                    statuses.getOrDefault(item.getId(), served).toByteArray());
            TaskRunner.pause(Duration.ofMillis(500));
        }
    }

    /** Assigns the load balancer, and starts the agent unless it runs. */
    void assign(BalancerItem.Builder item) throws IOException {
        DurableFiles.write(directory.resolve("item"), item.build().toByteArray());
        if (agent.isEmpty()) {
            Files.deleteIfExists(directory.resolve("status"));
            String command = "exec ip netns exec %s %s/bin/java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC %s %s"
                    .formatted(name, System.getProperty("java.home"), getClass().getName(), directory);
            ProcessBuilder builder = new ProcessBuilder("sh", "-c", command)
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("log").toFile());
            builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
            agent = Optional.of(builder.start());
        }
    }

    /** Returns the agent's last report; empty before its first. */
    Optional<ItemStatus> status() throws IOException {
        Path file = directory.resolve("status");
        assertThat(agent.filter(Process::isAlive))
                .as(Files.readString(directory.resolve("log")))
                .isPresent();
        return Files.exists(file) ? Optional.of(ItemStatus.parseFrom(Files.readAllBytes(file))) : Optional.empty();
    }

    boolean has(String floating) throws IOException {
        return inside("ip -o addr show dev eth0").contains(floating + "/");
    }

    String inside(String command) throws IOException {
        return run("ip netns exec %s %s".formatted(name, command));
    }

    void killAgent() {
        agent.ifPresent(process -> process.destroyForcibly().onExit().join());
        agent = Optional.empty();
    }

    /** Kills the processes whose name matches. */
    void kill(String pattern) throws IOException {
        run("for p in $(ip netns pids %s); do ! grep -qs '%s' /proc/$p/comm || kill -9 $p || true; done"
                .formatted(name, pattern));
    }

    /** Keeps the machine from hearing other isolated ones; the rest still reach it. */
    void isolate(boolean on) throws IOException {
        run("bridge link set dev %s isolated %s".formatted(name, on ? "on" : "off"));
    }

    void losePower() throws IOException {
        run("ip link set %s down".formatted(name));
        killAgent();
        kill(".");
    }

    @Override
    public void close() throws IOException {
        losePower();
        run("ip link del %1$s; ip netns del %1$s".formatted(name));
    }

    static String run(String script) throws IOException {
        Process process = new ProcessBuilder("sh", "-ec", script)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(script + output).isZero();
        return output;
    }
}
