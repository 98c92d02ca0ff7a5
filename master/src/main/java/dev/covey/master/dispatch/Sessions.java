package dev.covey.master.dispatch;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tracks agent sessions, with at most one open session for each node. For one thread. */
final class Sessions {
    private final Map<String, Session> all = new LinkedHashMap<>();
    private final Map<String, Session> open = new HashMap<>();
    private final Set<Session> touched = new LinkedHashSet<>();

    void add(Session session) {
        all.put(session.id, session);
    }

    /** Opens a session and returns the one it replaces. */
    Optional<Session> open(Session session) {
        session.state = Session.State.OPEN;
        return Optional.ofNullable(open.put(session.node(), session));
    }

    void remove(Session session) {
        session.state = Session.State.CLOSED;
        all.remove(session.id);
        open.remove(session.node(), session);
    }

    /** The open session of a node. */
    Optional<Session> of(String node) {
        return Optional.ofNullable(open.get(node));
    }

    /** Returns a session's feed and marks it for flushing at the end of the step. */
    Feed touch(Session session) {
        touched.add(session);
        return session.feed();
    }

    /** Flushes the changed feeds as far as flow control allows. */
    void pump() {
        touched.stream().filter(Session::isOpen).forEach(s -> s.feed().pump());
        touched.clear();
    }

    /** Returns the open sessions. */
    Collection<Session> open() {
        return open.values();
    }

    /** Returns a copy of all sessions in any state. */
    List<Session> all() {
        return List.copyOf(all.values());
    }
}
