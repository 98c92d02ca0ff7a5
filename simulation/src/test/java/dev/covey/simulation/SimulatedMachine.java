package dev.covey.simulation;

import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.simulation.client.SimulatedClient;
import dev.covey.simulation.master.SimulatedMaster;
import dev.covey.simulation.network.SimulatedConnection;
import dev.covey.simulation.store.MasterStore;
import dev.covey.simulation.store.SimulatedQuorum;
import dev.covey.simulation.time.NodeClock;
import dev.covey.simulation.time.SimulatedProcess;
import dev.covey.simulation.worker.SimulatedAgent;
import dev.covey.simulation.worker.SimulatedBalancers;
import dev.covey.simulation.worker.SimulatedContainers;
import dev.covey.simulation.worker.SimulatedCore;
import dev.covey.simulation.worker.SimulatedDisk;
import dev.covey.simulation.worker.SimulatedHardware;
import dev.covey.simulation.worker.SimulatedVolumes;
import dev.covey.wire.client.MasterStream;
import dev.covey.wire.client.MasterStreamListener;
import dev.covey.wire.server.AuthenticatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One machine, with what runs on it. For one thread. */
public final class SimulatedMachine {

    /** How long keys and files take. */
    private static final Duration TURN = Duration.ofMillis(500);

    private final SimulatedWorld world;
    private final String name;
    private Set<NodeRole> roles;
    private final SimulatedHardware body;
    private final SimulatedDisk disk = new SimulatedDisk();
    private final SimulatedCore core;
    private final SimulatedContainers containers;
    private final SimulatedBalancers balancers;
    private final NodeClock clock;
    private @Nullable SimulatedProcess process;
    private @Nullable SimulatedAgent agent;
    private @Nullable SimulatedMaster master;
    private boolean departing;

    /** A machine that is switched on and runs nothing yet. */
    SimulatedMachine(SimulatedWorld world, String name, Set<NodeRole> roles) {
        this.world = world;
        this.name = name;
        this.roles = Set.copyOf(roles);
        this.clock = new NodeClock(world.scheduler(), name);
        this.core = new SimulatedCore(name, world.trace(), world.names());
        this.containers = new SimulatedContainers(
                name,
                world.scheduler(),
                clock,
                world.trace(),
                world.names(),
                world.detector(),
                world.tracker(),
                new SimulatedVolumes(name, world.data(), world.images()));
        this.balancers = new SimulatedBalancers(world.tracker());
        this.body = new SimulatedHardware(
                name, clock, new SeededIdGenerator(world.seed() ^ name.hashCode()), disk, core, containers, balancers);
    }

    /** Its name, which is its node's id as well. */
    public String name() {
        return name;
    }

    /** What its node is. */
    public Set<NodeRole> roles() {
        return roles;
    }

    /** Its clocks. */
    public NodeClock clock() {
        return clock;
    }

    /** How long its certificate is still valid. */
    public Duration certified() {
        return Duration.between(clock.instant(), body.papers().expiry());
    }

    /** Its disk. */
    public SimulatedDisk disk() {
        return disk;
    }

    /** Its core. */
    public SimulatedCore core() {
        return core;
    }

    /** Its containers. */
    public SimulatedContainers dock() {
        return containers;
    }

    /** Its agent while it lives. */
    public Optional<SimulatedAgent> agent() {
        return Optional.ofNullable(agent);
    }

    /** Its master while it lives, if it is one. */
    public Optional<SimulatedMaster> master() {
        return Optional.ofNullable(master);
    }

    /** Whether its process lives and is not frozen. */
    public boolean runs() {
        return process != null && process.isRunning();
    }

    /** Its master with its process, where requests come in. */
    Optional<SimulatedClient.RunningMaster> runningMaster() {
        SimulatedProcess now = process;
        return now == null || !now.isAlive()
                ? Optional.empty()
                : master().map(m -> new SimulatedClient.RunningMaster(now, m));
    }

    /** Starts the process unless it runs. */
    public void start() {
        if (process != null && process.isAlive()) {
            return;
        }
        SimulatedProcess now = new SimulatedProcess(world.scheduler(), name, clock, world.faults());
        process = now;
        if (roles.contains(NodeRole.MASTER)) {
            world.group().restarted(name);
            master = master(now);
        }
        agent = new SimulatedAgent(body, now, this::dial, world.trace(), roles, this::called, this::peer, this::stop);
        world.group().review();
    }

    private SimulatedMaster master(SimulatedProcess now) {
        MasterStore store = new MasterStore(name, world.group(), now, world.trace(), world.checker());
        SimulatedQuorum quorum = new SimulatedQuorum(name, world.group());
        return new SimulatedMaster(body, store, quorum, world.jobs(), world.products(), now);
    }

    /** The active master says what this node is to be; it takes a moment to be so. */
    private void called(boolean toBeMaster, boolean member) {
        SimulatedProcess now = process;
        if (now != null && toBeMaster && master == null) {
            now.later(TURN, () -> standUp(now));
        } else if (now != null && !toBeMaster && !member && master != null) {
            now.later(TURN, this::standDown);
        }
    }

    private void standUp(SimulatedProcess now) {
        if (master == null) {
            world.trace().say("node " + name, "becomes a master");
            become(NodeRole.MASTER, NodeRole.WORKER);
            master = master(now);
        }
    }

    private void standDown() {
        SimulatedMaster former = master;
        if (former != null) {
            world.trace().say("node " + name, "is a master no longer");
            become(NodeRole.WORKER);
            former.plane().close();
            master = null;
        }
    }

    private void become(NodeRole... others) {
        roles = Set.of(others);
    }

    /** Who dials an address at which a machine no longer is finds nobody. */
    private MasterStream dial(String to, HostPort at, MasterStreamListener listener) {
        SimulatedProcess from = process;
        if (from == null) {
            throw new IllegalStateException(name + " does not run");
        }
        SimulatedConnection connection = new SimulatedConnection(
                world.network(),
                new AuthenticatedNode(name, ResourceSeeder.pin(name), name + ".example"),
                new SimulatedConnection.End(name, from),
                to,
                listener);
        world.connections().removeIf(SimulatedConnection::isOver);
        world.connections().add(connection);
        boolean there = to.equals(name) || at.host().equals(world.network().host(to));
        return connection.dial(() -> world.machine(to).filter(_ -> there).flatMap(SimulatedMachine::agentPort));
    }

    /** Gives the machine another address. */
    public void move(String host) {
        world.network().move(name, host);
        List.copyOf(world.connections()).forEach(c -> c.moved(name));
    }

    private Optional<SimulatedConnection.Port.Open> agentPort() {
        return runningMaster()
                .map(o -> new SimulatedConnection.Port.Open(
                        o.process(), o.master().reception()));
    }

    /** Ends the process as {@code kill -9} does. The core goes on. */
    public void kill() {
        SimulatedProcess ended = process;
        if (ended != null) {
            end();
            List.copyOf(world.connections()).forEach(c -> c.endedAt(ended));
        }
    }

    private Optional<SimulatedAgent> peer(String other) {
        return world.machine(other)
                .filter(machine -> runs() && machine.runs() && world.network().joined(name, other))
                .flatMap(SimulatedMachine::agent);
    }

    /** Stops the process as {@code systemctl stop covey} does, and then runs {@code afterwards}. */
    public void stopAgent(Runnable afterwards) {
        depart(false, () -> {
            world.trace().say("machine " + name, "its agent stops");
            kill();
            afterwards.run();
        });
    }

    /** Powers the machine off as {@code systemctl poweroff} does, and then runs {@code afterwards}. */
    public void shutDown(Runnable afterwards) {
        depart(true, () -> {
            world.trace().say("machine " + name, "powers off");
            stop();
            powerOff();
            afterwards.run();
        });
    }

    private void depart(boolean withMachine, Runnable leave) {
        if (agent != null && !departing) {
            departing = true;
            agent.depart(withMachine, leave);
        }
    }

    /** Whether its process has announced an absence and still runs. */
    public boolean isDeparting() {
        return departing;
    }

    /** Ends the process in order, and the core with it. */
    public void stop() {
        agent().ifPresent(SimulatedAgent::finish);
        kill();
        core.stop(VpnDriver.StopMode.ENDS);
    }

    private void end() {
        if (process != null) {
            process.end();
        }
        process = null;
        agent = null;
        master = null;
        departing = false;
        core.onChange(() -> {});
        world.group().review();
    }

    /** Cuts the power. */
    public void powerOff() {
        end();
        disk.losePower();
        core.die();
        balancers.losePower();
        containers.losePower();
        world.network().switchOff(name);
    }

    /** Switches the machine on, which starts the process. */
    public void powerOn() {
        world.network().switchOn(name);
        start();
    }

    /** The process does nothing while time goes on. */
    public void freeze() {
        if (process != null) {
            process.freeze();
            world.group().review();
        }
    }

    /** The process goes on where it was. */
    public void thaw() {
        if (process != null) {
            process.thaw();
            world.group().review();
        }
    }
}
