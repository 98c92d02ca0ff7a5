package dev.covey.agent.platform.requests;

import dev.covey.runtime.task.OnDemandTimer;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This worker's resumable requests, by key. If no master is attached to a request, this class asks the active master
 * whether the request is still needed, because its operation may have been cancelled while the session was down.
 * Thread-safe.
 */
final class ResumableRequests {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

    /** After this long without a master, a task is cancelled and its output is dropped. */
    private static final Duration MAX_UNATTENDED = Duration.ofMinutes(30);

    /** The results of this many requests stay for a master that has not recorded them. */
    private static final int MAX_RESULTS = 256;

    private final TaskRunner tasks;
    private final OnDemandTimer timer;
    private final Map<String, ResumableRequest> byKey = new LinkedHashMap<>();
    private volatile @Nullable Supplier<BlockingBidiStream<NodeRequestInput, NodeReply>> session;

    ResumableRequests(TaskRunner tasks) {
        this.tasks = tasks;
        this.timer = tasks.whileNeeded(CHECK_INTERVAL, this::check);
    }

    void onSession(Supplier<BlockingBidiStream<NodeRequestInput, NodeReply>> calls) {
        session = calls;
    }

    /** Attaches a master. Returns the request if it is new, so that the caller runs its task. */
    synchronized Optional<ResumableRequest> attach(
            NodeRequest request, Supplier<BlockingBidiStream<NodeRequestInput, NodeReply>> answer) {
        String key = request.getAttachment().getKey();
        boolean isNew = !byKey.containsKey(key);
        if (isNew && request.getAttachment().getStarted()) {
            try (var master = answer.get()) {
                master.sendNow(NodeReply.newBuilder()
                        .setRequestId(request.getId())
                        .setUnknownKey(true)
                        .build());
            }
            return Optional.empty();
        }
        ResumableRequest resumable = byKey.computeIfAbsent(key, _ -> new ResumableRequest(tasks));
        timer.start();
        resumable.attach(request, answer);
        return isNew ? Optional.of(resumable) : Optional.empty();
    }

    private synchronized boolean check() {
        List<String> over = byKey.entrySet().stream()
                .filter(each -> each.getValue().isOver())
                .map(Map.Entry::getKey)
                .toList();
        over.subList(0, Math.max(0, over.size() - MAX_RESULTS)).forEach(byKey::remove);
        byKey.forEach((key, request) -> {
            Duration unattended = request.countUnattended(CHECK_INTERVAL);
            if (unattended.compareTo(MAX_UNATTENDED) > 0) {
                request.release();
            } else if (unattended.isPositive() && !request.isCancelled()) {
                tasks.execute(() -> releaseIfUnwanted(key, request));
            }
        });
        return !byKey.isEmpty();
    }

    private void releaseIfUnwanted(String key, ResumableRequest request) {
        var calls = session;
        if (calls == null) {
            return;
        }
        try (var master = calls.get()) {
            master.sendNow(NodeReply.newBuilder().setUnattended(key).build());
            if (master.next(ANSWER_TIMEOUT).filter(NodeRequestInput::hasRelease).isPresent()) {
                request.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
