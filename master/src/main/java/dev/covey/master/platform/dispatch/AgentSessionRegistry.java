package dev.covey.master.platform.dispatch;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tracks agent sessions, with at most one open session for each node. For one thread. */
public final class AgentSessionRegistry {
    private final Map<String, AgentSession> all = new LinkedHashMap<>();
    private final Map<String, AgentSession> open = new HashMap<>();
    private final Set<AgentSession> touched = new LinkedHashSet<>();

    void add(AgentSession session) {
        all.put(session.id, session);
    }

    /** Opens a session and returns the one it replaces. */
    Optional<AgentSession> open(AgentSession session) {
        session.state = AgentSession.State.OPEN;
        return Optional.ofNullable(open.put(session.node(), session));
    }

    void remove(AgentSession session) {
        session.state = AgentSession.State.CLOSED;
        all.remove(session.id);
        open.remove(session.node(), session);
    }

    /** The open session of a node. */
    public Optional<AgentSession> of(String node) {
        return Optional.ofNullable(open.get(node));
    }

    /** Returns a session's feed and marks it for flushing at the end of the step. */
    public AssignmentFeed touch(AgentSession session) {
        touched.add(session);
        return session.feed();
    }

    /** Flushes the changed feeds as far as flow control allows. */
    void pump() {
        touched.stream().filter(AgentSession::isOpen).forEach(s -> s.feed().pump());
        touched.clear();
    }

    /** Returns the open sessions. */
    public Collection<AgentSession> open() {
        return open.values();
    }

    /** Returns a copy of all sessions in any state. */
    List<AgentSession> all() {
        return List.copyOf(all.values());
    }
}
