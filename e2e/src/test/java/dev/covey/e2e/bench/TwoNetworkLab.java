package dev.covey.e2e.bench;

import dev.covey.e2e.acceptance.FirstWrite;
import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.NamespaceLab;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import dev.covey.node.bundle.PackageBuilder;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
import tools.jackson.databind.JsonNode;

/**
 * Hosts on two networks, 10.77.0.0/24 and 10.78.0.0/24, with the program on them. What is asked for is waited for, for
 * as long as it may take.
 */
final class TwoNetworkLab implements AutoCloseable {

    private static final Duration BOUND = Duration.ofMinutes(3);
    private static final String JAVA = System.getProperty("java.home");

    private final NamespaceLab lab = NamespaceLab.open();

    /** Packs the program once: otherwise each master would do so while something is measured. */
    TwoNetworkLab() {
        new PackageBuilder(BuiltProgram.home(), BuiltProgram.home().resolve("cache")).prepare();
    }

    /** A host without anything. */
    LabHost host(String name, int number) {
        LabHost host = lab.host(name, number);
        host.address(second(number) + "/24");
        return host;
    }

    /** The address of a host on the second network. */
    static String second(int number) {
        return "10.78.0." + number;
    }

    private static String command(String arguments) {
        return "env JAVA_HOME=%s COVEY_XRAY=%s %s/bin/covey %s"
                .formatted(JAVA, System.getenv("COVEY_XRAY"), BuiltProgram.home(), arguments);
    }

    /** Runs a command of Covey, again while it says that nothing was done; its last line. */
    static String covey(LabHost host, String arguments) {
        String printed = host.run(
                BOUND,
                "for try in {1..30}; do out=$(%s 2>/root/said); code=$?; [ $code = 6 ] || break;"
                                .formatted(command(arguments))
                        + " sleep 0.5; done; [ $code = 0 ] || cat /root/said;"
                        + " printf '%s\\n' \"$out\"; exit $code");
        return printed.strip().substring(printed.strip().lastIndexOf('\n') + 1);
    }

    /** Runs a command of Covey once, whatever comes of it; returns what it says. */
    static String tried(LabHost host, String arguments) {
        return host.tried(BOUND, command(arguments));
    }

    static JsonNode document(LabHost host, String arguments) {
        return Json.readTree(Json.utf8(covey(host, arguments + " -o json")));
    }

    /** Starts a node and waits until it is ready; milliseconds from the command on. */
    static double start(LabHost host, String arguments) {
        long began = System.nanoTime();
        RunningProcess node = host.start("node-" + began, command(arguments));
        until(() -> {
            if (!node.alive()) {
                throw new IllegalStateException(node.output());
            }
            return node.output().contains("The node is ready.");
        });
        return (System.nanoTime() - began) / 1e6;
    }

    static void until(BooleanSupplier holds) {
        long began = System.nanoTime();
        while (!holds.getAsBoolean()) {
            if (System.nanoTime() - began > BOUND.toNanos()) {
                throw new IllegalStateException("The condition did not hold within " + BOUND);
            }
            TaskRunner.pause(Duration.ofMillis(5));
        }
    }

    /** Clients that write to a user's notes through some masters. */
    static RunningProcess write(LabHost from, String token, List<String> masters) {
        return from.start(
                "writes-" + System.nanoTime(),
                "%s/bin/java -Xmx64m -XX:+UseSerialGC -cp %s %s anna %s %s"
                        .formatted(
                                JAVA,
                                System.getProperty("covey.bench.classes"),
                                FirstWrite.class.getName(),
                                token,
                                String.join(" ", masters)));
    }

    /** How many writes were accepted so far. */
    static long written(RunningProcess writes) {
        return writes.output().lines().filter(TwoNetworkLab::accepted).count();
    }

    private static boolean accepted(String line) {
        return line.endsWith(" 200");
    }

    /** The longest time between two accepted writes, after the first so many, milliseconds. */
    static double widest(RunningProcess writes, long after) {
        return writes.output()
                .lines()
                .filter(TwoNetworkLab::accepted)
                .map(line -> Long.parseLong(line.split(" ")[1]))
                .sorted()
                .skip(after)
                .gather(Gatherers.windowSliding(2))
                .mapToLong(two -> two.getLast() - two.getFirst())
                .max()
                .orElseThrow();
    }

    @Override
    public void close() {
        lab.close();
    }
}
