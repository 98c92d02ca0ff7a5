package dev.covey.node.unjoined;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.pki.join.JoinString;
import dev.covey.runtime.task.TaskRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Runs one join attempt at a time for the join page and keeps its result. */
final class JoinPageAttempt {

    private static final Logger LOG = LoggerFactory.getLogger(JoinPageAttempt.class);

    /** Performs the join, or throws with every problem found. */
    @FunctionalInterface
    interface Work {
        void join(JoinString string, Consumer<String> notes);
    }

    private enum Stage {
        IDLE,
        RUNNING,
        FAILED,
        JOINED
    }

    private final Work work;
    private final TaskRunner tasks;
    private final CountDownLatch joined = new CountDownLatch(1);
    private final CountDownLatch resultFetched = new CountDownLatch(1);
    private final List<String> notes = new ArrayList<>();
    private List<String> faults = List.of();
    private List<String> consoles = List.of();
    private Stage stage = Stage.IDLE;

    JoinPageAttempt(Work work, TaskRunner tasks) {
        this.work = work;
        this.tasks = tasks;
    }

    /** Starts a join in the background; throws if one is running or has succeeded. */
    synchronized void begin(JoinString string) {
        if (stage == Stage.RUNNING || stage == Stage.JOINED) {
            throw new ProblemException(new Problem.Conflict(
                    "join_running", "Another attempt to join is in progress. Wait for it to finish."));
        }
        notes.clear();
        faults = List.of();
        consoles = string.masters().stream()
                .map(master -> "https://" + master + "/")
                .toList();
        stage = Stage.RUNNING;
        note("Running checks on this machine and in the cluster.");
        tasks.execute(() -> run(string));
    }

    private void run(JoinString string) {
        try {
            work.join(string, this::note);
            end(Stage.JOINED, List.of());
            joined.countDown();
        } catch (ProblemException e) {
            end(Stage.FAILED, e.problem().message().lines().toList());
        } catch (RuntimeException e) {
            LOG.error("join attempt failed", e);
            end(Stage.FAILED, List.of("Internal error; see Covey's log."));
        }
    }

    private synchronized void end(Stage how, List<String> why) {
        stage = how;
        faults = why;
    }

    private synchronized void note(String sentence) {
        notes.add(sentence);
    }

    /** Returns a latch that opens when the machine has joined. */
    CountDownLatch joined() {
        return joined;
    }

    /** Returns a latch that opens when a client has fetched the successful result. */
    CountDownLatch resultFetched() {
        return resultFetched;
    }

    /** Returns the state for the join page. */
    synchronized ObjectNode shown() {
        ObjectNode shown = Json.object();
        shown.put("stage", stage.name().toLowerCase(java.util.Locale.ROOT));
        texts(shown.putArray("notes"), notes);
        texts(shown.putArray("faults"), faults);
        texts(shown.putArray("consoles"), stage == Stage.JOINED ? consoles : List.of());
        if (stage == Stage.JOINED) {
            resultFetched.countDown();
        }
        return shown;
    }

    private static void texts(ArrayNode array, List<String> texts) {
        texts.forEach(array::add);
    }
}
