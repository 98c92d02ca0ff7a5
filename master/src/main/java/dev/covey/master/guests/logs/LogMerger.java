package dev.covey.master.guests.logs;

import dev.covey.master.platform.http.SseWriter;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.LoggedLine;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/**
 * Sends the lines of several workers to one client as server-sent events: {@code lines}, {@code notice} for what is
 * missing, {@code synced} after the lines from before the request, and {@code end}. Used once.
 */
final class LogMerger {
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final int POLLS_BETWEEN_CHECKS = 20;

    /** In waits of {@link #KEEP_ALIVE}. It is longer than a worker lets a search take. */
    private static final int MAX_SILENCE = 30;

    private static final int BATCH_CHARACTERS = 64 << 10;

    private final List<LogReplies> sources;
    private final SseWriter sse;
    private final List<LogLineView> batch = new ArrayList<>();
    private int batchCharacters;
    private boolean complete = true;

    /** One line as clients get it. */
    private record LogLineView(Instant time, String instance, String stream, String line) {}

    LogMerger(List<LogReplies> sources, SseWriter sse) {
        this.sources = new ArrayList<>(sources);
        this.sse = sse;
    }

    /** Says what is missing. Only the lack of a present instance's lines makes the answer incomplete. */
    void notice(String why, boolean incomplete) throws IOException {
        complete &= !incomplete;
        flush();
        sse.send("notice", Json.object().put("why", why));
    }

    /**
     * Sends everything. A client that follows asks again after the end.
     *
     * @param goesOn whether the workers that were asked are still the right ones
     */
    void run(boolean follow, BooleanSupplier goesOn) throws IOException, InterruptedException {
        history();
        sse.send("synced", Json.object());
        int silence = 0;
        for (int polls = 1;
                follow ? polls % POLLS_BETWEEN_CHECKS != 0 || goesOn.getAsBoolean() : !sources.isEmpty();
                polls++) {
            int open = sources.size();
            silence = poll() ? 0 : silence + 1;
            if (follow && sources.size() < open) {
                break;
            }
            if (silence > 0) {
                idle(silence, follow);
            }
        }
        sse.send("end", Json.object().put("code", complete ? 0 : 1));
        sse.flush();
    }

    private void idle(int polls, boolean follow) throws IOException {
        long perKeepAlive = KEEP_ALIVE.dividedBy(POLL_INTERVAL);
        if (polls % perKeepAlive == 0) {
            sse.comment();
        }
        if (!follow && polls > MAX_SILENCE * perKeepAlive) {
            sources.forEach(source -> source.fail("It no longer answers."));
        }
        TaskRunner.pause(POLL_INTERVAL);
    }

    private void history() throws IOException, InterruptedException {
        Queue<LogReplies> oldestFirst = new PriorityQueue<>(
                Comparator.comparingLong(source -> source.lines().getFirst().getTimeNanos()));
        for (LogReplies source : sources) {
            if (hasHistory(source)) {
                oldestFirst.add(source);
            }
        }
        while (!oldestFirst.isEmpty()) {
            LogReplies source = oldestFirst.remove();
            add(source.lines().removeFirst());
            if (hasHistory(source)) {
                oldestFirst.add(source);
            }
        }
        flush();
    }

    private boolean hasHistory(LogReplies source) throws IOException, InterruptedException {
        for (int silence = 0; source.lines().isEmpty() && source.state() == LogReplies.State.HISTORY; ) {
            if (source.await(KEEP_ALIVE)) {
                continue;
            }
            sse.comment();
            if (++silence == MAX_SILENCE) {
                source.fail("It no longer answers.");
            }
        }
        return !source.lines().isEmpty();
    }

    /** Sends what has arrived, and returns whether anything has. */
    private boolean poll() throws IOException, InterruptedException {
        boolean any = false;
        for (LogReplies source : List.copyOf(sources)) {
            any |= source.state() == LogReplies.State.FOLLOWING && source.await(Duration.ZERO);
            while (!source.lines().isEmpty()) {
                add(source.lines().removeFirst());
            }
            if (source.state() == LogReplies.State.BROKEN) {
                notice(source.failure(), true);
            }
            any |= source.state() != LogReplies.State.FOLLOWING && sources.remove(source);
        }
        flush();
        sse.flush();
        return any;
    }

    private void add(LoggedLine line) throws IOException {
        batch.add(new LogLineView(
                Instant.EPOCH.plusNanos(line.getTimeNanos()),
                line.getInstance(),
                line.getError() ? "stderr" : "stdout",
                line.getText()));
        batchCharacters += line.getText().length() + line.getInstance().length() + 64;
        if (batchCharacters >= BATCH_CHARACTERS) {
            flush();
        }
    }

    private void flush() throws IOException {
        if (!batch.isEmpty()) {
            sse.send("lines", batch);
            batch.clear();
            batchCharacters = 0;
        }
    }
}
