package dev.covey.node.program;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes log lines on a thread of its own, so that a frozen disk or journal stops nothing else. Callers wait briefly
 * for their line, so no line is lost when the process exits. While the output is stalled, callers do not wait, and
 * lines beyond the queue's capacity are dropped. Thread-safe.
 */
final class StallTolerantAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

    private static final long WAIT_MILLIS = 200;
    private static final int MAX_QUEUED = 1_024;

    private static final Duration IDLE = Duration.ofHours(1);

    private record QueuedLine(ILoggingEvent event, CountDownLatch written) {}

    private final Consumer<ILoggingEvent> output;
    private final BlockingQueue<QueuedLine> queue = new ArrayBlockingQueue<>(MAX_QUEUED);
    private @Nullable StepLoop writer;
    private volatile boolean stalled;

    StallTolerantAppender(Consumer<ILoggingEvent> output) {
        this.output = output;
    }

    /** Starts with the first line, because most commands log nothing. */
    private synchronized StepLoop writer() {
        if (writer == null) {
            writer = new StepLoop("log", _ -> drain(), Clock.system()).start();
        }
        return writer;
    }

    private Duration drain() {
        for (QueuedLine line = queue.poll(); line != null; line = queue.poll()) {
            output.accept(line.event());
            line.written().countDown();
        }
        stalled = false;
        return IDLE;
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.prepareForDeferredProcessing();
        CountDownLatch written = new CountDownLatch(1);
        if (!queue.offer(new QueuedLine(event, written))) {
            return;
        }
        writer().wake();
        try {
            if (!stalled && !written.await(WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                stalled = true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
