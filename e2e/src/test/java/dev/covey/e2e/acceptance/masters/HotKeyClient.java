package dev.covey.e2e.acceptance.masters;

import dev.covey.e2e.acceptance.masters.RecordedAttempt.Request;
import dev.covey.e2e.acceptance.masters.RecordedAttempt.User;
import dev.covey.e2e.lab.LabHost;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Sends random requests about a few users that other clients change at the same time. It stays with one master, so that
 * a master that hangs holds up only its own clients, and repeats requests through any master. For one thread.
 */
final class HotKeyClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration BACKOFF = Duration.ofMillis(200);
    private static final int MAX_RESENDS = 5;

    private final int number;
    private final List<LabHost> masters;
    private final HistoryRecorder recorder;
    private final Map<String, User> seen;
    private final Random random;
    private final Executor threads;
    private Optional<Request> acknowledged = Optional.empty();

    /** All clients share {@code seen}, the last answer about each key, so that several send the same ETag at once. */
    HotKeyClient(
            int number,
            List<LabHost> masters,
            HistoryRecorder recorder,
            Map<String, User> seen,
            Random random,
            Executor threads) {
        this.number = number;
        this.masters = masters;
        this.recorder = recorder;
        this.seen = seen;
        this.random = random;
        this.threads = threads;
    }

    /** Sends one request about one of the keys, or repeats an earlier one. */
    void step(List<String> keys) {
        String key = keys.get(random.nextInt(keys.size()));
        Optional<User> last = Optional.ofNullable(seen.get(key));
        switch (random.nextInt(16)) {
            case 0, 1, 2 -> write(recorder.write("POST", key, Optional.empty()));
            case 3, 4 -> write(recorder.write("PATCH", key, Optional.empty()));
            case 5, 6, 7 -> write(recorder.write("PATCH", key, last));
            case 8 -> write(recorder.request("DELETE", key, Optional.empty()));
            case 9 -> write(recorder.request("DELETE", key, last));
            // The cluster does not remember a request that changed nothing, so this one is never repeated.
            case 10, 11 -> last.ifPresent(user -> send(home(), recorder.restore(user)));
            case 12 -> acknowledged.ifPresent(request -> send(anyMaster(), request));
            default -> send(home(), recorder.request("GET", key, Optional.empty()));
        }
    }

    private void write(Request request) {
        // Two attempts at once, as after a timeout: both may wait for the same commit.
        CompletableFuture<?> duplicate = CompletableFuture.completedFuture(request);
        if (random.nextInt(8) == 0) {
            LabHost other = anyMaster();
            duplicate = CompletableFuture.supplyAsync(() -> send(other, request), threads);
        }
        RecordedAttempt attempt = send(home(), request);
        duplicate.join();
        // Some outcomes stay unknown.
        int resends = random.nextInt(4) == 0 ? 0 : MAX_RESENDS;
        for (int i = 0; i < resends && attempt.failed(); i++) {
            attempt = send(anyMaster(), request);
        }
        if (attempt.succeeded()) {
            acknowledged = Optional.of(request);
        }
    }

    private RecordedAttempt send(LabHost master, Request request) {
        RecordedAttempt attempt = recorder.send(number, master, request, TIMEOUT);
        attempt.answerUser().ifPresent(user -> seen.put(request.key(), user));
        if (attempt.failed()) {
            TaskRunner.pause(BACKOFF);
        }
        return attempt;
    }

    private LabHost home() {
        return masters.get(number % masters.size());
    }

    private LabHost anyMaster() {
        return masters.get(random.nextInt(masters.size()));
    }
}
