package dev.covey.master.platform.dispatch;

import dev.covey.model.Epoch;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.wire.server.AgentStream;
import dev.covey.wire.server.AuthenticatedNode;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Masters;
import dev.covey.wire.v1.Refused;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The active master's state for one agent connection. Any error closes the whole session. Not thread-safe. */
public final class AgentSession {

    /** The session's lifecycle state. */
    enum State {
        GREETING,
        OPEN,
        CLOSED
    }

    final String id;
    final AgentStream line;
    private final AssignmentFeed feed;
    private final Map<Class<?>, Object> attachments = new HashMap<>();
    long opened;
    State state = State.GREETING;
    long heard;
    long asked = Long.MIN_VALUE;

    /** The time of the agent's last message before one of its assignments was last withdrawn. */
    long lostAssignmentAt = Long.MIN_VALUE;

    /** The alerts that the node reported last. */
    private List<HostAlert> alerts = List.of();

    /** Whether reading is paused for back-pressure. */
    boolean paused;

    AgentSession(String id, AgentStream stream, Epoch epoch, AssignmentCatalog catalog) {
        this.id = id;
        this.line = stream;
        this.feed = new AssignmentFeed(stream.caller().node(), catalog, stream, epoch);
    }

    AssignmentFeed feed() {
        return feed;
    }

    public AuthenticatedNode caller() {
        return line.caller();
    }

    public String node() {
        return caller().node();
    }

    /** Returns the key for a deferred action of this session. */
    public String key(String what) {
        return "session/" + id + "/" + what;
    }

    public boolean isOpen() {
        return state == State.OPEN;
    }

    public void send(FromMaster.Builder message) {
        if (state != State.CLOSED) {
            line.send(message.build());
        }
    }

    /** Sends a refusal and closes the session. */
    public void refuse(String code, String message, boolean permanent, @Nullable Masters masters) {
        Refused.Builder refused =
                Refused.newBuilder().setCode(code).setMessage(message).setPermanent(permanent);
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

    /** Returns a feature's own state for this session, and creates it on first use. */
    public <T> T attachment(Class<T> type, Supplier<T> initial) {
        return type.cast(attachments.computeIfAbsent(type, _ -> initial.get()));
    }

    /** Returns when the agent's last message arrived, in monotonic nanoseconds. */
    public long heard() {
        return heard;
    }

    /** Returns the alerts that the node reported last. */
    public List<HostAlert> alerts() {
        return alerts;
    }

    /** Sets the node's alerts. One that slows the node extends the session's timeout. */
    public void setAlerts(List<HostAlert> current) {
        alerts = List.copyOf(current);
    }

    /** Reads on if the session was paused for back-pressure. */
    public void resume() {
        if (paused) {
            paused = false;
            if (state != State.CLOSED) {
                line.requestNext();
            }
        }
    }
}
