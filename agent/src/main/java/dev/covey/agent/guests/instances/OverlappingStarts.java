package dev.covey.agent.guests.instances;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Runs the steps of several lifecycles so that their waits for the engine overlap. Only one step runs at a time, so the
 * objects that the lifecycles share need no locks of their own. A step gives up its turn only in
 * {@link #whileOthersGoOn}.
 */
final class OverlappingStarts {

    /** More starts at once would only queue in the engine, which sets up one network attachment at a time. */
    private static final int AT_ONCE = 4;

    private final Executor helpers;
    private final ReentrantLock turn = new ReentrantLock();
    private final Condition stepEnded = turn.newCondition();
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int running;

    /** The calling thread takes steps too, so nothing depends on when {@code helpers} runs its tasks. */
    OverlappingStarts(Executor helpers) {
        this.helpers = helpers;
    }

    /** Runs all steps, and returns when they have ended. For one thread. */
    void runAll(List<Runnable> steps) {
        turn.lock();
        try {
            waiting.addAll(steps);
            for (int threads = 1; threads < Math.min(AT_ONCE, steps.size()); threads++) {
                helpers.execute(this::takeSteps);
            }
        } finally {
            turn.unlock();
        }
        try {
            takeSteps();
        } finally {
            awaitOthers();
        }
    }

    private void takeSteps() {
        turn.lock();
        running++;
        try {
            for (Runnable step = waiting.poll(); step != null; step = waiting.poll()) {
                step.run();
            }
        } finally {
            running--;
            stepEnded.signalAll();
            turn.unlock();
        }
    }

    private void awaitOthers() {
        turn.lock();
        try {
            waiting.clear(); // after a step that has thrown
            while (running > 0) {
                stepEnded.awaitUninterruptibly();
            }
        } finally {
            turn.unlock();
        }
    }

    /** Makes a call that touches nothing but the engine. Outside {@link #runAll}, it simply makes the call. */
    void whileOthersGoOn(BackgroundCall.EngineCall call) throws InstanceException {
        if (!turn.isHeldByCurrentThread()) {
            call.run();
            return;
        }
        turn.unlock();
        try {
            call.run();
        } finally {
            turn.lock();
        }
    }
}
