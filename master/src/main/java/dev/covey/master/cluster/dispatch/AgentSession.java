package dev.covey.master.cluster.dispatch;

import dev.covey.model.Epoch;
import dev.covey.model.HostAlert;
import dev.covey.wire.server.AgentStream;
import dev.covey.wire.server.AuthenticatedNode;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Masters;
import dev.covey.wire.v1.Refused;
import dev.covey.wire.v1.RoleAssignment;
import dev.covey.wire.v1.Trust;
import dev.covey.wire.v1.UsageBatch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The active master's state for one agent connection. Any error closes the whole session. Not thread-safe. */
final class AgentSession {
    private static final int MAX_RIVALS = 64;

    /** The session's lifecycle state. */
    enum State {
        GREETING,
        OPEN,
        CLOSED
    }

    final String id;
    final AgentStream line;
    private final AssignmentFeed feed;
    long opened;
    State state = State.GREETING;
    String bootId = "";
    long heard;
    long asked = Long.MIN_VALUE;

    /** Whether the agent's machine has one of the node's link addresses. */
    boolean hasNodeAddress;

    /** Whether the agent answers probe requests. */
    boolean probes;

    /** The alerts that the node reported last. */
    List<HostAlert> alerts = List.of();

    /** When other processes first registered as this node, by boot id. */
    private final LinkedHashMap<String, Long> rivals = new LinkedHashMap<>();

    /** The role assignment last sent to the node. */
    @Nullable
    RoleAssignment roles;

    /** The trusted CAs and key rotation request last sent to the node. */
    Trust trust = Trust.getDefaultInstance();

    /** Batches that wait until they can be counted, oldest first. */
    final Deque<UsageBatch> held = new ArrayDeque<>();

    /** Whether reading is paused for back-pressure. */
    boolean paused;

    AgentSession(String id, AgentStream stream, Epoch epoch, AssignmentCatalog catalog) {
        this.id = id;
        this.line = stream;
        this.feed = new AssignmentFeed(stream.caller().node(), catalog, stream, epoch);
    }

    /** Notes that another process registers as this node; returns when it first did. */
    long contestedSince(String otherBootId, long now) {
        if (rivals.size() > MAX_RIVALS) {
            rivals.pollFirstEntry();
        }
        return rivals.computeIfAbsent(otherBootId, _ -> now);
    }

    AssignmentFeed feed() {
        return feed;
    }

    AuthenticatedNode caller() {
        return line.caller();
    }

    String node() {
        return caller().node();
    }

    /** Returns the key for a deferred action of this session. */
    String key(String what) {
        return "session/" + id + "/" + what;
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    void send(FromMaster.Builder message) {
        if (state != State.CLOSED) {
            line.send(message.build());
        }
    }

    /** Sends a refusal and closes the session. */
    void refuse(String code, String message, boolean forEver, @Nullable Masters masters) {
        Refused.Builder refused =
                Refused.newBuilder().setCode(code).setMessage(message).setForEver(forEver);
        if (masters != null) {
            refused.setMasters(masters);
        }
        send(FromMaster.newBuilder().setRefused(refused));
        end();
    }

    void end() {
        state = State.CLOSED;
        line.close();
    }
}
