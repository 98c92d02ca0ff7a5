package dev.covey.simulation.random;

import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.SimulatedMachine;
import dev.covey.simulation.client.ScriptLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What administrators do to a healthy cluster at the end of a random story, at random moments and for random times.
 * Each method returns what did not hold. For one thread.
 */
final class PlannedWork {

    /** The volume of the singleton "db". */
    static final String VOLUME = "data";

    private static final List<String> WORKERS = List.of("w1", "w2");
    private static final Duration SETTLE = Duration.ofSeconds(15);
    private static final Pattern SUGGESTED_WORKER = Pattern.compile("--from (\\w+)");

    private static final Pattern SUGGESTED_RECOVERY = Pattern.compile("instance recover (\\S+) --from (\\w+)");

    private final ClusterSimulation simulation;
    private final SeededRandom random;
    private final Consumer<Duration> pass;

    /** {@code pass} lets time pass. */
    PlannedWork(ClusterSimulation simulation, SeededRandom random, Consumer<Duration> pass) {
        this.simulation = simulation;
        this.random = random;
        this.pass = pass;
    }

    /** Lets all workers take instances again. */
    List<String> resume() {
        WORKERS.forEach(worker -> ask("node resume " + worker));
        pass.accept(SETTLE);
        return simulation.breaches();
    }

    /** Restarts every agent in turn, as an upgrade does. No watchdog may stop anything, and no alarm may be raised. */
    List<String> upgrade() {
        int began = say("upgrade");
        for (SimulatedMachine machine : simulation.machines()) {
            away(machine, machine::stopAgent);
        }
        return check(began, " event: alarm ", ": its watchdog ends ", ": starts ");
    }

    /** Reboots a worker. No write may be lost, and no alarm may be raised. */
    List<String> reboot() {
        Duration lost = simulation.data().lost(VOLUME);
        SimulatedMachine machine = simulation.machine(random.of(WORKERS));
        ask("cluster set covey shutdown " + random.of(List.of("migrate", "wait")));
        int began = say("reboot " + machine.name());
        away(machine, machine::shutDown);
        List<String> breaches = check(began, " event: alarm ", ": its watchdog ends ");
        if (!simulation.data().lost(VOLUME).equals(lost)) {
            breaches.add("a reboot lost writes");
        }
        return breaches;
    }

    /** Restores a backup that the volume may have outgrown, and follows the advice of the alarms. */
    List<String> restore(RandomFaults faults) {
        int began = say("back up");
        simulation.rescue().save();
        for (int moves = random.below(3); moves > 0; moves--) {
            SimulatedMachine machine = simulation.machine(volume().location().node());
            if (random.percent(50)) {
                faults.isolate(machine.name());
                pass.accept(Duration.ofSeconds(40));
            } else {
                ask("cluster set covey shutdown migrate");
                away(machine, machine::shutDown);
            }
            // The old worker may stay away, and then never learns that its copy is superseded.
            if (moves > 1 || random.percent(50)) {
                faults.mendAll();
                pass.accept(SETTLE);
            }
        }
        List.of("n1", "n2", "n3").forEach(master -> simulation.machine(master).powerOff());
        pass.accept(random.millis(1, 40_000));
        say("restore");
        simulation.machine("n1").powerOn();
        simulation.rescue().restore(simulation.machine("n1"));
        pass.accept(random.millis(1, 40_000));
        WORKERS.forEach(faults::reconnect);
        pass.accept(SETTLE);
        SUGGESTED_WORKER
                .matcher(volume().why())
                .results()
                .forEach(advice -> ask("volume recover %s from %s".formatted(VOLUME, advice.group(1))));
        simulation.newest().list(GuestKinds.INSTANCE).stream()
                .flatMap(instance -> instance.status().stream())
                .flatMap(status -> SUGGESTED_RECOVERY.matcher(status.why()).results())
                .forEach(advice -> ask("instance recover %s from %s".formatted(advice.group(1), advice.group(2))));
        pass.accept(Duration.ofMinutes(1));
        return check(began);
    }

    private void away(SimulatedMachine machine, Consumer<Runnable> leave) {
        leave.accept(() -> {});
        while (machine.isDeparting()) {
            pass.accept(Duration.ofSeconds(1));
        }
        pass.accept(random.millis(1, 45_000));
        machine.powerOn();
        pass.accept(SETTLE);
    }

    private VolumeStatus volume() {
        return simulation.newest().require(GuestKinds.VOLUME, VOLUME).status().orElseThrow();
    }

    private void ask(String words) {
        String id = "planned-" + simulation.chronicle().lines().size();
        simulation.ask(id, simulation.group().leader().orElseThrow(), ScriptLine.of(words), _ -> {});
        pass.accept(Duration.ofSeconds(1));
    }

    /** Returns the number of the line that it adds to the log. */
    private int say(String what) {
        simulation.chronicle().say("admin", what);
        return simulation.chronicle().lines().size();
    }

    private List<String> check(int since, String... forbidden) {
        List<String> breaches = new ArrayList<>(simulation.breaches());
        breaches.addAll(ConvergenceChecks.instanceBreaches(simulation));
        simulation.errors().forEach(error -> breaches.add("logged as an error: " + error));
        simulation.chronicle().lines().stream()
                .skip(since)
                .filter(line -> Stream.of(forbidden).anyMatch(line::contains))
                // The story's earlier faults may have left cluster time ahead. Each new active master says so.
                .filter(line -> !line.contains("clock is behind cluster time"))
                .forEach(line -> breaches.add("during planned work: " + line));
        return breaches;
    }
}
