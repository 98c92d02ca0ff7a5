package dev.covey.e2e.acceptance;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.NamespaceLab;
import dev.covey.e2e.lab.RunningProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Three voting masters that the tests of one JVM use in turn, because starting them costs more than most tests do.
 * {@code ./dev test} runs all classes with the tag {@code shared} in one JVM. The cluster ends with that JVM. For one
 * thread.
 */
public final class SharedCluster {

    private static @Nullable SharedCluster idle;

    private final NamespaceLab lab = NamespaceLab.open();
    private final Map<LabHost, RunningProcess> processes = new HashMap<>();

    public final TestMachines machines = new TestMachines(lab);
    public final LabHost one = machines.host("one", 1);
    public final LabHost two = machines.host("two", 2);
    public final LabHost three = machines.host("three", 3);

    private SharedCluster() {}

    /**
     * Runs a test that leaves three running masters and no other node. It begins with {@link #one} active. After a
     * failure the next test gets a new cluster.
     */
    public static void borrow(Consumer<SharedCluster> test) {
        idle = run(test);
    }

    /** Runs a test that damages the cluster; the next test gets a new one. */
    public static void consume(Consumer<SharedCluster> test) {
        run(test).lab.close();
    }

    private static SharedCluster run(Consumer<SharedCluster> test) {
        SharedCluster cluster = idle == null ? new SharedCluster() : idle;
        idle = null;
        try {
            cluster.prepare();
            test.accept(cluster);
            return cluster;
        } catch (RuntimeException | AssertionError e) {
            String outputs = cluster.machines.outputs();
            cluster.lab.close();
            throw new AssertionError(e.getMessage() + "\n" + outputs, e);
        }
    }

    private void prepare() {
        if (processes.isEmpty()) {
            start(one, "create lab");
            join(two, "master");
            join(three, "master");
        }
        until(
                "three vote",
                () -> TestMachines.asked(one, "masters").at("/quorum/reached").asInt() == 3);
        until("one is active", () -> {
            String _ = machines.tried(one, "master transfer one");
            return TestMachines.answer(one, "/readyz").path("role").asString().equals("active");
        });
    }

    public List<LabHost> masters() {
        return List.of(one, two, three);
    }

    /** Joins a host under its own name and waits until it is ready. */
    public void join(LabHost host, String role) {
        start(host, "join " + machines.value(one, "join-info --role " + role));
    }

    /** Runs a node with a command such as {@code server} and waits until it is ready. */
    public void start(LabHost host, String command) {
        processes.put(host, TestMachines.ready(host, machines.start(host, "node", command)));
    }

    public RunningProcess process(LabHost host) {
        return Objects.requireNonNull(processes.get(host));
    }
}
