package dev.covey.simulation.story;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.desired.DesiredStateLog;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.Epoch;
import dev.covey.model.json.EnumNames;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.SimulatedMachine;
import dev.covey.simulation.client.ScriptLine;
import dev.covey.simulation.store.MasterStore;
import dev.covey.simulation.worker.SimulatedContainers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BiConsumer;

/** What a story does to machines, the network, clocks and the store. For one thread. */
public final class StoryFaults {

    private final ClusterSimulation simulation;

    /** Acts on that cluster. */
    public StoryFaults(ClusterSimulation simulation) {
        this.simulation = simulation;
    }

    /** Does what a line says; false if its verb is none of these. */
    public boolean done(ScriptLine line) {
        switch (line.verb()) {
            case "cut" -> links(line, simulation.network()::cut);
            case "heal" -> links(line, simulation.network()::heal);
            case "slow" ->
                links(
                        line,
                        (from, to) -> simulation
                                .network()
                                .slow(
                                        from,
                                        to,
                                        ScriptLine.duration(line.after("by").orElseThrow())));
            case "move" -> machine(line).move(line.at(3));
            case "kill" -> machine(line).kill();
            case "stop" -> machine(line).stop();
            case "stop-agent" -> machine(line).stopAgent(() -> {});
            case "shut-down" -> machine(line).shutDown(() -> {});
            case "accept-loss" -> simulation.data().accept(line.at(1));
            case "fill-disk" -> machine(line).dock().volumes().fill();
            case "mkfs" -> machine(line).dock().setMovesData(!line.has("missing"));
            case "offer-update" ->
                machine(line)
                        .dock()
                        .offerUpdate(EnumNames.parse("damage", line.at(3), SimulatedContainers.Damage.class));
            case "start" -> machine(line).start();
            case "off" -> machine(line).powerOff();
            case "on" -> machine(line).powerOn();
            case "freeze" -> machine(line).freeze();
            case "thaw" -> machine(line).thaw();
            case "step" -> machine(line).clock().step(ScriptLine.duration(line.at(2)));
            case "run-clock" -> machine(line).clock().run(Double.parseDouble(line.at(2)));
            case "right" -> machine(line).clock().right();
            case "core" -> core(line);
            case "port" -> machine(line).core().take((int) line.number(2), line.has("taken"));
            case "traffic" -> traffic(line);
            case "used" -> used(line);
            case "lead" -> simulation.group().lead(line.at(1));
            case "lose-answers" -> simulation.group().cluster().loseAnswers((int) line.number(1));
            case "remember" -> remember(machine(line), line.at(3));
            case "renew" -> simulation.group().renew(line.number(1));
            case "recover" -> simulation.rescue().recover(machine(line));
            case "save" -> simulation.rescue().save();
            case "restore" -> simulation.rescue().restore(machine(line));
            case "diverged" -> simulation.rescue().traceDiverged(line.at(1));
            case "copy-disk" -> machine(line).disk().copy();
            case "old-disk" -> machine(line).disk().restore();
            case "chores" -> simulation.chores().fail(line.at(2), line.has("fail"));
            case "deafen" -> store(line).deafen();
            case "undeafen" -> store(line).undeafen();
            case "fall-behind" -> store(line).fallBehind();
            case "cut-off-watches" -> store(line).cutOffWatches();
            default -> {
                return false;
            }
        }
        return true;
    }

    private SimulatedMachine machine(ScriptLine line) {
        return simulation.machine(line.at(1));
    }

    private MasterStore store(ScriptLine line) {
        return machine(line).master().orElseThrow().store();
    }

    /** {@code A} from and to all, {@code A from B} both ways, {@code A to B} one way, {@code everybody} all. */
    private void links(ScriptLine line, BiConsumer<String, String> link) {
        String one = line.at(1);
        if (one.equals("everybody")) {
            simulation.machines().forEach(m -> links(line.instead(1, m.name()), link));
            return;
        }
        if (line.has("to")) {
            link.accept(one, line.after("to").orElseThrow());
            return;
        }
        List<String> others = line.after("from")
                .map(List::of)
                .orElseGet(() -> simulation.machines().stream()
                        .map(SimulatedMachine::name)
                        .toList());
        for (String other : others) {
            if (!other.equals(one)) {
                link.accept(one, other);
                link.accept(other, one);
            }
        }
    }

    private void core(ScriptLine line) {
        switch (line.at(2)) {
            case "dies" -> machine(line).core().die();
            case "vanishes" -> machine(line).core().miss(true);
            case "returns" -> machine(line).core().miss(false);
            default -> throw new IllegalArgumentException(line.line());
        }
    }

    /**
     * {@code remember MACHINE epoch 2.7}: its disk holds an epoch that these masters never had, as after a restore of
     * theirs that was undone.
     */
    private static void remember(SimulatedMachine machine, String text) {
        String[] parts = text.split("\\.", -1);
        Epoch epoch = new Epoch(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
        DesiredState desired = new DesiredState();
        try (DesiredStateLog log = new DesiredStateLog(machine.disk().log("desired"), desired)) {
            boolean _ = desired.acceptEpoch(epoch);
            ClusterTimeEstimate.Mark mark = log.time().orElseThrow();
            log.save(desired.drain().orElseThrow(), mark);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@code used USER BYTES}: the traffic of earlier weeks, which no worker could report in a moment. */
    private void used(ScriptLine line) {
        long bytes = line.number(2);
        RowMutation row = new UsageCounter(bytes / 10, bytes - bytes / 10, bytes)
                .put(simulation.names().number(line.at(1)));
        var _ = simulation
                .group()
                .cluster()
                .store(simulation.group().leader().orElseThrow())
                .commit(StoreTransaction.of(List.of(), List.of(row), "seed", "earlier traffic"));
    }

    /** {@code traffic USER BYTES at MACHINE}. */
    private void traffic(ScriptLine line) {
        String user = line.at(1);
        String where = line.after("at").orElseThrow();
        long bytes = line.number(2);
        String result = simulation
                .machine(where)
                .core()
                .carry(simulation.names().number(user), bytes)
                .map(inbound -> "moves "
                        + bytes
                        + " bytes through "
                        + simulation.names().of(VpnKinds.INBOUND, inbound))
                .orElse("is not let in");
        simulation.chronicle().say("user " + user, result + " at " + where);
    }
}
