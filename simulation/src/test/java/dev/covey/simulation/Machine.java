package dev.covey.simulation;

import dev.covey.agent.driver.VpnDriver;
import dev.covey.model.HostPort;
import dev.covey.model.NodeRole;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.simulation.client.Client;
import dev.covey.simulation.master.Master;
import dev.covey.simulation.network.Connection;
import dev.covey.simulation.store.GroupDoor;
import dev.covey.simulation.store.MasterStore;
import dev.covey.simulation.time.NodeClock;
import dev.covey.simulation.time.NodeProcess;
import dev.covey.simulation.worker.Agent;
import dev.covey.simulation.worker.Core;
import dev.covey.simulation.worker.Disk;
import dev.covey.simulation.worker.Dock;
import dev.covey.simulation.worker.Hardware;
import dev.covey.simulation.worker.Porter;
import dev.covey.wire.client.MasterStream;
import dev.covey.wire.client.MasterStreamListener;
import dev.covey.wire.server.AuthenticatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One machine, with what runs on it. For one thread. */
public final class Machine {

    /** How long keys and files take. */
    private static final Duration TURN = Duration.ofMillis(500);

    private final World world;
    private final String name;
    private Set<NodeRole> roles;
    private final Hardware body;
    private final Disk disk = new Disk();
    private final Core core;
    private final Dock dock;
    private final Porter porter;
    private final NodeClock clock;
    private @Nullable NodeProcess process;
    private @Nullable Agent agent;
    private @Nullable Master master;

    /** A machine that is switched on and runs nothing yet. */
    Machine(World world, String name, Set<NodeRole> roles) {
        this.world = world;
        this.name = name;
        this.roles = Set.copyOf(roles);
        this.clock = new NodeClock(world.agenda(), name);
        this.core = new Core(name, world.chronicle(), world.names());
        this.dock =
                new Dock(
                        name,
                        world.agenda(),
                        clock,
                        world.chronicle(),
                        world.names(),
                        world.doubles(),
                        world.turnout());
        this.porter = new Porter(world.turnout());
        this.body =
                new Hardware(
                        name,
                        clock,
                        new SeededIdGenerator(world.seed() ^ name.hashCode()),
                        disk,
                        core,
                        dock,
                        porter);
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
    public Disk disk() {
        return disk;
    }

    /** Its core. */
    public Core core() {
        return core;
    }

    /** Its containers. */
    public Dock dock() {
        return dock;
    }

    /** Its agent while it lives. */
    public Optional<Agent> agent() {
        return Optional.ofNullable(agent);
    }

    /** Its master while it lives, if it is one. */
    public Optional<Master> master() {
        return Optional.ofNullable(master);
    }

    /** Whether its process lives and is not frozen. */
    public boolean runs() {
        return process != null && process.isRunning();
    }

    /** Its master with its process, where requests come in. */
    Optional<Client.Office> office() {
        NodeProcess now = process;
        return now == null || !now.isAlive()
                ? Optional.empty()
                : master().map(m -> new Client.Office(now, m));
    }

    /** Starts the process unless it runs. */
    public void start() {
        if (process != null && process.isAlive()) {
            return;
        }
        NodeProcess now = new NodeProcess(world.agenda(), name, clock, world.faults());
        process = now;
        if (roles.contains(NodeRole.MASTER)) {
            world.group().restarted(name);
            master = master(now);
        }
        agent =
                new Agent(
                        body, now, this::dial, world.chronicle(), roles, this::called, this::stop);
        world.group().review();
    }

    private Master master(NodeProcess now) {
        MasterStore store =
                new MasterStore(name, world.group(), now, world.chronicle(), world.reigns());
        GroupDoor door = new GroupDoor(name, world.group());
        return new Master(body, store, door, world.jobs(), now);
    }

    /** The active master says what this node is to be; it takes a moment to be so. */
    private void called(boolean toBeMaster, boolean member) {
        NodeProcess now = process;
        if (now != null && toBeMaster && master == null) {
            now.later(TURN, () -> standUp(now));
        } else if (now != null && !toBeMaster && !member && master != null) {
            now.later(TURN, this::standDown);
        }
    }

    private void standUp(NodeProcess now) {
        if (master == null) {
            world.chronicle().say("node " + name, "becomes a master");
            become(NodeRole.MASTER, NodeRole.WORKER);
            master = master(now);
        }
    }

    private void standDown() {
        Master former = master;
        if (former != null) {
            world.chronicle().say("node " + name, "is a master no longer");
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
        NodeProcess from = process;
        if (from == null) {
            throw new IllegalStateException(name + " does not run");
        }
        Connection connection =
                new Connection(
                        world.network(),
                        new AuthenticatedNode(name, ResourceSeeder.pin(name), name + ".example"),
                        new Connection.End(name, from),
                        to,
                        listener);
        world.connections().removeIf(Connection::isOver);
        world.connections().add(connection);
        boolean there = to.equals(name) || at.host().equals(world.network().host(to));
        return connection.dial(() -> world.machine(to).filter(_ -> there).flatMap(Machine::door));
    }

    /** Gives the machine another address. */
    public void move(String host) {
        world.network().move(name, host);
        List.copyOf(world.connections()).forEach(c -> c.moved(name));
    }

    private Optional<Connection.Port.Open> door() {
        return office().map(o -> new Connection.Port.Open(o.process(), o.master().reception()));
    }

    /** Ends the process as {@code kill -9} does. The core goes on. */
    public void kill() {
        NodeProcess ended = process;
        if (ended != null) {
            end();
            List.copyOf(world.connections()).forEach(c -> c.endedAt(ended));
        }
    }

    /** Ends the process in order, and the core with it. */
    public void stop() {
        agent().ifPresent(Agent::finish);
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
        core.onChange(() -> {});
        world.group().review();
    }

    /** Cuts the power. */
    public void powerOff() {
        end();
        disk.losePower();
        core.die();
        porter.losePower();
        dock.losePower();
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
