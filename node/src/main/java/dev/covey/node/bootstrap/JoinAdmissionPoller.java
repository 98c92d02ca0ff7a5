package dev.covey.node.bootstrap;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.JoinRequest;
import dev.covey.model.net.HostPort;
import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Repeats a join request until a master admits or rejects this machine. A machine may repeat the request any number of
 * times, to any master. The masters recognize the machine by its key and admit it only once.
 */
final class JoinAdmissionPoller {

    /** The error code for an unanswered join, which may have succeeded. */
    static final String UNANSWERED = "join_unanswered";

    private static final String AWAITED = "approval_awaited";
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    /** Shorter than a join request's lifetime, so that a retry never creates a second one. */
    private static final Duration MAX_WAIT = JoinRequest.LIFETIME.minusMinutes(1);

    private final JoinClient client;
    private final List<HostPort> masters;
    private final Clock clock;
    private final Runnable waiting;
    private final Consumer<String> notes;

    /**
     * Creates a requester for these masters.
     *
     * @param waiting called once if an administrator must approve
     * @param notes receives progress messages
     */
    JoinAdmissionPoller(
            JoinClient client, List<HostPort> masters, Clock clock, Runnable waiting, Consumer<String> notes) {
        this.client = client;
        this.masters = List.copyOf(masters);
        this.clock = clock;
        this.waiting = waiting;
        this.notes = notes;
    }

    /** Returns the accepting response; rethrows a rejection. */
    JsonNode ask(ObjectNode request) {
        long begun = clock.nanos();
        long heard = begun;
        boolean notified = false;
        int failures = 0;
        for (int i = 0; ; i++) {
            HostPort master = masters.get(failures % masters.size());
            String why;
            try {
                request.put("clockMillis", clock.millis());
                return client.ask(master, "/v1/join", request);
            } catch (IOException e) {
                why = NodeHttpsClient.reason(e);
                failures++;
            } catch (ProblemException e) {
                why = e.problem().message();
                if (awaited(e.problem())) {
                    notified = notifyOnce(notified);
                    heard = clock.nanos();
                } else if (!isTransient(e.problem())) {
                    throw e;
                } else {
                    failures++;
                }
            }
            if (clock.since(heard).compareTo(MAX_SILENCE) > 0) {
                throw unanswered(master, why);
            }
            if (clock.since(begun).compareTo(MAX_WAIT) > 0) {
                throw undecided();
            }
            if (heard == begun && i == 0) {
                notes.accept("No response yet (%s). Retrying.".formatted(why));
            }
            TaskRunner.pause(PAUSE);
        }
    }

    private boolean notifyOnce(boolean notified) {
        if (!notified) {
            waiting.run();
        }
        return true;
    }

    private static boolean awaited(Problem problem) {
        return problem.code().equals(AWAITED);
    }

    /** Returns whether a retry may succeed. */
    private static boolean isTransient(Problem problem) {
        return problem instanceof Problem.Unavailable || problem instanceof Problem.Unknown;
    }

    private static ProblemException unanswered(HostPort master, String why) {
        return new ProblemException(new Problem.Failed(
                UNANSWERED,
                "No answer from %s: %s. This machine may have been admitted. Repeat the same command to resume, even if the join string is now used up."
                        .formatted(master, why)));
    }

    private static ProblemException undecided() {
        return new ProblemException(new Problem.Failed(
                UNANSWERED,
                "No administrator approved this machine within %d minutes; the request is still pending. Repeat the same command to ask again."
                        .formatted(MAX_WAIT.toMinutes())));
    }
}
