package dev.covey.wire.server;

import dev.covey.wire.v1.FromAgent;

/** Accepts agents' session streams on a master. Its methods must not block. */
@FunctionalInterface
public interface AgentStreamAcceptor {
    /** Returns the listener for a new stream. No message arrives before {@link AgentStream#requestNext}. */
    Listener opened(AgentStream stream);

    /** Receives one agent's messages, one call at a time. */
    interface Listener {
        /** Handles a message. The next one arrives only after {@link AgentStream#requestNext}. */
        void onMessage(FromAgent message);

        /** Called when the stream becomes writable again. */
        void ready();

        /** Called once when the connection closes, even after a local close. */
        void closed();
    }
}
