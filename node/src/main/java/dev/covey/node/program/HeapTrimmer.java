package dev.covey.node.program;

import java.util.function.LongSupplier;

/**
 * Starts a full collection whenever the heap has grown by half. Otherwise the serial collector would first fill the old
 * generation with garbage up to {@code -Xmx}. Only a full collection gives memory back and fits the young generation to
 * the load. For one thread.
 */
public final class HeapTrimmer {

    /** Keeps an idle node, whose heap is small, from ever collecting. */
    private static final long SLACK_BYTES = 16 << 20;

    private final LongSupplier heapBytes;
    private final Runnable collect;
    private long trimmedBytes;

    /** Creates a trimmer for this JVM. */
    public HeapTrimmer() {
        this(Runtime.getRuntime()::totalMemory, System::gc);
    }

    HeapTrimmer(LongSupplier heapBytes, Runnable collect) {
        this.heapBytes = heapBytes;
        this.collect = collect;
        trimmedBytes = heapBytes.getAsLong();
    }

    /** Collects if that is due, which pauses all threads. Otherwise it costs nothing, so call it often. */
    public void trim() {
        long now = heapBytes.getAsLong();
        if (now > trimmedBytes + trimmedBytes / 2 + SLACK_BYTES) {
            collect.run();
            trimmedBytes = heapBytes.getAsLong();
        } else {
            trimmedBytes = Math.min(trimmedBytes, now);
        }
    }
}
