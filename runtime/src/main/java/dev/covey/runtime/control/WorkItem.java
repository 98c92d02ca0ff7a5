package dev.covey.runtime.control;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The queue state of one key of one controller. A key is never processed concurrently or queued twice, and is requeued
 * if it becomes dirty while being processed.
 */
final class WorkItem {
    /** Maximum number of effect updates per key; beyond it the oldest progress line is dropped. */
    private static final int MAX_NEWS = 256;

    final Controller controller;
    final String key;
    boolean queued;
    boolean busy;
    boolean dirty;
    int failures;
    long timer = Long.MAX_VALUE;
    private final Deque<EffectUpdate> news = new ArrayDeque<>(0);

    WorkItem(Controller controller, String key) {
        this.controller = controller;
        this.key = key;
    }

    void addUpdate(EffectUpdate one) {
        if (news.size() >= MAX_NEWS) {
            news.stream()
                    .filter(n -> n instanceof EffectUpdate.Progress)
                    .findFirst()
                    .ifPresent(news::removeFirstOccurrence);
        }
        news.addLast(one);
    }

    List<EffectUpdate> news() {
        return new ArrayList<>(news);
    }

    /** Drops the updates that a committed plan has handled. */
    void markHandled(List<EffectUpdate> handled) {
        handled.forEach(news::removeFirstOccurrence);
    }

    /** True if nothing would be lost by forgetting this key. */
    boolean isIdle() {
        return !queued && !busy && !dirty && news.isEmpty() && timer == Long.MAX_VALUE;
    }

    @Override
    public String toString() {
        return controller.name() + " " + key;
    }
}
