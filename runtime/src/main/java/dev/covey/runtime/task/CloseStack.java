package dev.covey.runtime.task;

import java.util.ArrayDeque;
import java.util.Deque;

/** Closes resources in reverse order, for example when a start fails halfway. For one thread. */
public final class CloseStack implements AutoCloseable {

    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    /** Registers a started component and returns it. */
    public <T extends AutoCloseable> T add(T part) {
        started.push(part);
        return part;
    }

    /** Keeps all components open after a successful start. */
    public void keep() {
        started.clear();
    }

    @Override
    public void close() {
        while (!started.isEmpty()) {
            try {
                started.pop().close();
            } catch (Exception e) {
                org.slf4j.LoggerFactory.getLogger(CloseStack.class).warn("failed to close a component", e);
            }
        }
    }
}
