package dev.covey.master.platform.dispatch;

import dev.covey.model.cluster.EventSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Limits the events that one node can cause, for each reason and hour. For one thread. */
public final class EventLimiter {

    private static final Duration WINDOW = Duration.ofHours(1);

    private record Window(long since, int events) {}

    private final DispatchContext context;
    private final int perHour;
    private final Map<String, Window> windows = new HashMap<>();

    public EventLimiter(DispatchContext context, int perHour) {
        this.context = context;
        this.perHour = perHour;
    }

    /** Writes the event, or drops it if its subject has had too many with this reason. */
    public void write(EventSpec event) {
        long now = context.now().getAsLong();
        windows.values().removeIf(window -> now - window.since() > WINDOW.toNanos());
        String key = event.subject() + " " + event.reason();
        Window window = windows.getOrDefault(key, new Window(now, 0));
        if (window.events() < perHour) {
            windows.put(key, new Window(window.since(), window.events() + 1));
            context.event(event);
        }
    }
}
