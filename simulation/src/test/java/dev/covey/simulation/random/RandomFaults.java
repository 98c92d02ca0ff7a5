package dev.covey.simulation.random;

import dev.covey.runtime.time.SingletonTimeouts;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.SimulatedMachine;
import dev.covey.simulation.store.MasterStore;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** What can go wrong with machines, clocks and the network. For one thread. */
final class RandomFaults {

    private final ClusterSimulation simulation;
    private final SeededRandom random;
    private final List<String> masters;
    private final List<String> all;

    RandomFaults(ClusterSimulation simulation, SeededRandom random) {
        this.simulation = simulation;
        this.random = random;
        this.masters = simulation.group().members();
        this.all = simulation.machines().stream().map(SimulatedMachine::name).toList();
    }

    /** One of them, to one machine or link. */
    void strike() {
        String name = random.of(all);
        SimulatedMachine machine = simulation.machine(name);
        switch (random.below(20)) {
            case 0 -> say("kill " + name, machine::kill);
            case 1 -> say("off " + name, machine::powerOff);
            case 2 -> say("freeze " + name, machine::freeze);
            case 3, 4 -> cutOneWay(name);
            case 5 -> isolate(name);
            case 6 -> slow(name);
            case 7 -> step(machine);
            case 8 -> loseAnswers();
            case 9, 10 -> handOver();
            case 11 -> say("core of " + name + " dies", machine.core()::die);
            case 12 -> store("deafen", MasterStore::deafen);
            case 13, 14 -> reelect();
            case 15 -> run(machine);
            case 16, 17 -> say("restart the agent of " + name, () -> machine.stopAgent(returnLater(machine)));
            case 18 -> say("reboot " + name, () -> machine.shutDown(returnLater(machine)));
            default -> store("fall-behind", MasterStore::fallBehind);
        }
    }

    /** Nobody hears a machine, and it hears nobody. */
    void isolate(String name) {
        say("isolate " + name, () -> links(name, this::cut));
    }

    /** Ends a machine's isolation. */
    void reconnect(String name) {
        say("reconnect " + name, () -> links(name, simulation.network()::heal));
    }

    /** Mends one machine, with its links. */
    void mend() {
        String name = random.of(all);
        say("mend " + name, () -> mend(simulation.machine(name)));
    }

    /** Mends everything. */
    void mendAll() {
        say("mend everything", () -> simulation.machines().forEach(this::mend));
    }

    private void mend(SimulatedMachine machine) {
        machine.thaw();
        machine.clock().right();
        links(machine.name(), simulation.network()::heal);
        machine.powerOn();
        machine.master().ifPresent(master -> {
            master.store().undeafen();
            master.store().cutOffWatches();
        });
    }

    private Runnable returnLater(SimulatedMachine machine) {
        Duration away = random.millis(500, 30_000);
        return () -> simulation.network().agenda().after(away, machine.name(), machine::powerOn);
    }

    private void say(String what, Runnable fault) {
        simulation.chronicle().say("chance", what);
        fault.run();
    }

    private interface Link {
        void change(String from, String to);
    }

    private void links(String name, Link change) {
        for (String other : all) {
            if (!other.equals(name)) {
                change.change(name, other);
                change.change(other, name);
            }
        }
    }

    private void cut(String from, String to) {
        simulation.network().cut(from, to);
    }

    private void cutOneWay(String name) {
        String other = random.of(all);
        if (!other.equals(name)) {
            say("cut %s to %s".formatted(name, other), () -> cut(name, other));
        }
    }

    private void slow(String name) {
        String other = random.of(all);
        Duration delay = random.millis(20, 3000);
        if (!other.equals(name)) {
            say(
                    "slow %s to %s by %d ms".formatted(name, other, delay.toMillis()),
                    () -> simulation.network().slow(name, other, delay));
        }
    }

    private void step(SimulatedMachine machine) {
        Duration by = Duration.ofSeconds(random.below(400_000) - 200_000L);
        say(
                "step %s by %d s".formatted(machine.name(), by.toSeconds()),
                () -> machine.clock().step(by));
    }

    /** As fast or as slow as a clock may be, or anything between. */
    private void run(SimulatedMachine machine) {
        int most = (int) (SingletonTimeouts.RATE_ERROR * 1000);
        double rate = 1 + (random.below(2 * most + 1) - most) / 1000.0;
        say(
                "clock of %s at %.3f".formatted(machine.name(), rate),
                () -> machine.clock().run(rate));
    }

    private void loseAnswers() {
        int count = 1 + random.below(3);
        say("lose-answers " + count, () -> simulation.group().cluster().loseAnswers(count));
    }

    private void handOver() {
        String to = random.of(masters);
        say("hand over to " + to, () -> simulation.group().leadIfAble(to));
    }

    /** The leader loses the lead, has it again, and is not told: its old reign goes on. */
    private void reelect() {
        String other = random.of(masters);
        simulation
                .group()
                .leader()
                .ifPresent(leader -> say("re-elect " + leader, () -> {
                    trick(leader, MasterStore::deafen);
                    simulation.group().leadIfAble(other);
                    simulation.group().leadIfAble(leader);
                }));
    }

    private void trick(String name, Consumer<MasterStore> trick) {
        simulation.machine(name).master().ifPresent(m -> trick.accept(m.store()));
    }

    private void store(String what, Consumer<MasterStore> trick) {
        String name = random.of(masters);
        say(what + " " + name, () -> trick(name, trick));
    }
}
