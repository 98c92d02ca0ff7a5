package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.host.ContentionReader;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.wire.v1.InstanceLoad;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Notices what goes wrong inside one container that its engine still shows as running. For one thread at a time. */
final class DistressDetector {
    /** Longer than Covey pauses a container or freezes a volume for a snapshot. */
    private static final Duration HUNG_AFTER = Duration.ofSeconds(25);

    private static final Duration KILL_REPORTED = Duration.ofMinutes(1);

    private final String container;
    private final ControlGroups groups;
    private final ContentionReader threads;

    /** For how long each wait has lasted. A wait is a thread with the number of its context switches. */
    private Map<String, Duration> waits = Map.of();

    private Duration paused = Duration.ZERO;
    private Duration sinceKill = KILL_REPORTED;

    /** Empty until the first reading, because kills from before this agent's start have no time. */
    private OptionalLong kills = OptionalLong.empty();

    DistressDetector(String container, ControlGroups groups, ContentionReader threads) {
        this.container = container;
        this.groups = groups;
        this.threads = threads;
    }

    /** Looks again, after some time has passed. */
    InstanceLoad.Distress read(Duration elapsed) {
        long killed = groups.oomKills(container);
        sinceKill = killed > kills.orElse(killed) ? Duration.ZERO : sinceKill.plus(elapsed);
        kills = OptionalLong.of(killed);
        Map<String, Character> states = new HashMap<>();
        groups.threads(container).forEach(thread -> states.put(thread, threads.state(thread)));
        boolean stopped =
                groups.isFrozen(container) || Set.copyOf(states.values()).equals(Set.of('T'));
        paused = stopped ? paused.plus(elapsed) : Duration.ZERO;
        Map<String, Duration> before = waits;
        waits = states.keySet().stream()
                .filter(thread -> states.getOrDefault(thread, 'X') == 'D' && !stopped)
                .map(thread -> thread + " " + threads.contextSwitches(thread))
                .collect(Collectors.toMap(
                        wait -> wait,
                        wait -> before.getOrDefault(wait, Duration.ZERO).plus(elapsed)));
        if (paused.compareTo(HUNG_AFTER) >= 0) {
            return InstanceLoad.Distress.PAUSED;
        }
        if (waits.values().stream().anyMatch(wait -> wait.compareTo(HUNG_AFTER) >= 0)) {
            return InstanceLoad.Distress.BLOCKED_ON_DISK;
        }
        return sinceKill.compareTo(KILL_REPORTED) < 0
                ? InstanceLoad.Distress.OUT_OF_MEMORY
                : InstanceLoad.Distress.NONE;
    }
}
