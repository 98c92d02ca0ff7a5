package dev.covey.agent.vpn.xray;

import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.AccountNumbers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Turns what happens to the VPN core into alerts, each of which stays as it is for ten minutes. Thread-safe. */
final class CoreAlerts {
    private static final Logger LOG = LoggerFactory.getLogger(CoreAlerts.class);
    private static final Duration LIFETIME = Duration.ofMinutes(10);
    private static final int MAX_LOG_BYTES = 4 << 20;
    private static final int MAX_TRACE_CHARACTERS = 16 << 10;

    /** The first line of a trace of Go's runtime. The core marks those from which it has recovered. */
    private static final Pattern CRASH =
            Pattern.compile("(?m)^(panic|fatal error|SIG[A-Z]+): (?!.*\\[recovered]$).{0,100}");

    private final CoreHome home;
    private final TaskRunner tasks;
    private final Runnable onChange;
    private final Map<HostAlert.Cause, HostAlert> alerts = new ConcurrentSkipListMap<>();

    CoreAlerts(CoreHome home, TaskRunner tasks, Runnable onChange) {
        this.home = home;
        this.tasks = tasks;
        this.onChange = onChange;
    }

    List<HostAlert> current() {
        return List.copyOf(alerts.values());
    }

    void raise(HostAlert.Cause cause, String text) {
        LOG.warn("{}", text);
        if (alerts.putIfAbsent(cause, new HostAlert(cause, text)) == null) {
            tasks.after(LIFETIME, () -> {
                alerts.remove(cause);
                onChange.run();
            });
            onChange.run();
        }
    }

    /** Takes a message of the type {@code incident} in {@code go/xray/agent.go}, and ignores any other. */
    void reported(JsonNode message) {
        switch (message.path("incident").asString("")) {
            case "panic" ->
                raise(
                        HostAlert.Cause.SESSION_FAULT,
                        "The VPN core ended a session of %s, whose data made a parser fail. The trace is in %s."
                                .formatted(client(message), home.daemon().log()));
            case "overload" ->
                raise(
                        HostAlert.Cause.CORE_OVERLOADED,
                        "The VPN core was full, and ended connections of %s, who had %d."
                                .formatted(
                                        client(message),
                                        message.path("connections").asInt(0)));
            default -> {}
        }
    }

    /** Describes the client of a {@code holding}. */
    static String client(JsonNode holding) {
        String account = holding.path("account").asString("");
        String network = holding.path("network").asString("");
        if (account.matches("[1-9][0-9]{0,17}")) {
            return AccountNumbers.mention(Long.parseLong(account));
        }
        if (network.matches("[0-9a-f.:/]{1,43}")) {
            return "a stranger at " + network;
        }
        return account.isEmpty() ? "an unknown client" : "another server of this cluster";
    }

    /**
     * Takes the end of a core that the agent has not stopped. Call it before the next start, which deletes the log.
     *
     * @param outdated whether the administrator was asked to end this core, whose version may not log that
     */
    void exited(boolean outdated) {
        String log = KernelFiles.read(home.daemon().log(), MAX_LOG_BYTES);
        Matcher crash = CRASH.matcher(log);
        if (crash.find()) {
            keep(log.substring(crash.start(), Math.min(log.length(), crash.start() + MAX_TRACE_CHARACTERS)));
            raise(
                    HostAlert.Cause.CORE_CRASHED,
                    "The VPN core crashed with '%s'. The trace is in %s."
                            .formatted(crash.group().replaceAll("[^ -~]", "?"), home.crashTrace()));
        } else if (!outdated && !log.contains("Stopped by a signal.")) {
            raise(
                    HostAlert.Cause.CORE_CRASHED,
                    "The VPN core was killed, perhaps for lack of memory. See 'journalctl -k' on that node.");
        }
    }

    private void keep(String trace) {
        LOG.warn("the VPN core's trace:\n{}", trace);
        try {
            SecretFile.write(home.crashTrace(), trace);
        } catch (ProblemException e) {
            LOG.warn("cannot save that trace: {}", e.getMessage());
        }
    }
}
