package dev.covey.simulation.network;

import dev.covey.simulation.time.SimulatedProcess;
import dev.covey.wire.client.MasterStream;
import dev.covey.wire.client.MasterStreamListener;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.server.AgentStream;
import dev.covey.wire.server.AgentStreamAcceptor;
import dev.covey.wire.server.AuthenticatedNode;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequestInput;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A connection of an agent to a master, with both its ends. For one thread. */
public final class SimulatedConnection {

    /** How many messages may be on their way to an agent before its line is full. */
    private static final int WINDOW = 32;

    /** One end: the process it belongs to, and the machine that runs it. */
    public record End(String machine, SimulatedProcess process) {}

    /** Where a machine listens. */
    @FunctionalInterface
    public interface Port {
        /** What listens there now, with the process it belongs to; empty if nothing does. */
        Optional<Open> now();

        /** A port that is listened on. */
        record Open(SimulatedProcess process, AgentStreamAcceptor acceptor) {}
    }

    private final AuthenticatedNode node;
    private final String machine;
    private final End agent;
    private final MasterStreamListener toAgent;
    private final SimulatedPipe up;
    private final SimulatedPipe down;
    private final Deque<FromAgent> inbox = new ArrayDeque<>();
    private @Nullable SimulatedProcess master;
    private AgentStreamAcceptor.@Nullable Listener toMaster;
    private boolean agentOpen = true;
    private boolean masterOpen = true;
    private int mayHear;
    private int onTheWay;

    /** Dials from an agent to a machine's port. */
    public SimulatedConnection(
            SimulatedNetwork network, AuthenticatedNode node, End agent, String machine, MasterStreamListener toAgent) {
        this.node = node;
        this.machine = machine;
        this.agent = agent;
        this.toAgent = toAgent;
        this.up = new SimulatedPipe(network, agent.machine(), machine, () -> agentHears("it was lost"));
        this.down = new SimulatedPipe(network, machine, agent.machine(), this::masterHears);
    }

    /** Begins; returns the agent's end. */
    public MasterStream dial(Port port) {
        up.send(() -> port.now().ifPresentOrElse(this::accept, () -> reset("nobody listens")));
        return new AgentLine();
    }

    private void accept(Port.Open open) {
        if (agentOpen) {
            master = open.process();
            open.process().enter(() -> toMaster = open.acceptor().opened(new MasterLine()));
        }
    }

    private void reset(String why) {
        masterOpen = false;
        down.send(() -> agentHears(why));
        down.end();
    }

    private void arrive(FromAgent message) {
        SimulatedProcess there = master;
        if (there != null && !there.isAlive()) {
            reset("the master's process is gone");
        } else if (there != null) {
            there.enter(() -> {
                inbox.addLast(message);
                pump();
            });
        }
    }

    private void pump() {
        while (mayHear > 0 && !inbox.isEmpty() && masterOpen && toMaster != null) {
            mayHear--;
            toMaster.onMessage(inbox.removeFirst());
        }
    }

    /** The process at one end has ended: its machine says good-bye, unless it is off. */
    public void endedAt(SimulatedProcess process) {
        if (process.equals(agent.process()) && agentOpen) {
            agentOpen = false;
            up.send(this::masterHears);
            up.end();
        }
        if (process.equals(master) && masterOpen) {
            reset("the master's process ended");
        }
    }

    /** A machine has another address, and no connection outlives that. */
    public void moved(String name) {
        if (name.equals(machine) || name.equals(agent.machine())) {
            agentHears("it was lost");
        }
    }

    /** Whether neither end is open any more. */
    public boolean isOver() {
        return !agentOpen && !masterOpen;
    }

    private void agentHears(String why) {
        if (agentOpen) {
            agentOpen = false;
            agent.process().later(Duration.ZERO, () -> toAgent.closed(why));
            if (master == null) {
                giveUp();
            } else {
                up.send(this::masterHears);
                up.end();
            }
        }
    }

    /** Nobody at the other end has heard of it, or will. */
    private void giveUp() {
        masterOpen = false;
        up.drop();
        down.drop();
    }

    private void masterHears() {
        SimulatedProcess there = master;
        if (masterOpen && there != null) {
            masterOpen = false;
            there.later(Duration.ZERO, () -> {
                if (toMaster != null) {
                    toMaster.closed();
                }
            });
            down.send(() -> agentHears("it was lost"));
            down.end();
        }
    }

    private final class AgentLine implements MasterStream {
        @Override
        public void send(FromAgent message) {
            if (agentOpen) {
                up.send(() -> arrive(message));
            }
        }

        @Override
        public BlockingBidiStream<NodeRequestInput, NodeReply> openReply() {
            throw new AssertionError("the simulation sends no node requests");
        }

        @Override
        public boolean isConnected() {
            return agentOpen && master != null;
        }

        @Override
        public void close() {
            agentHears("closed here");
        }
    }

    private final class MasterLine implements AgentStream {
        @Override
        public AuthenticatedNode caller() {
            return node;
        }

        @Override
        public void send(FromMaster message) {
            if (masterOpen) {
                onTheWay++;
                down.send(() -> agent.process().enter(() -> taken(message)));
            }
        }

        private void taken(FromMaster message) {
            onTheWay--;
            if (agentOpen) {
                toAgent.onMessage(message);
            }
            SimulatedProcess there = master;
            if (onTheWay == WINDOW - 1 && there != null) {
                there.later(Duration.ZERO, this::notifyReady);
            }
        }

        private void notifyReady() {
            if (masterOpen && toMaster != null) {
                toMaster.ready();
            }
        }

        @Override
        public boolean ready() {
            return onTheWay < WINDOW;
        }

        @Override
        public void requestNext() {
            mayHear++;
            SimulatedProcess there = master;
            if (there != null && !inbox.isEmpty()) {
                there.later(Duration.ZERO, SimulatedConnection.this::pump);
            }
        }

        @Override
        public void close() {
            if (masterOpen) {
                masterOpen = false;
                SimulatedProcess there = master;
                if (there != null) {
                    there.later(Duration.ZERO, this::notifyClosed);
                }
                down.send(() -> agentHears("the master hung up"));
                down.end();
            }
        }

        private void notifyClosed() {
            if (toMaster != null) {
                toMaster.closed();
            }
        }
    }
}
