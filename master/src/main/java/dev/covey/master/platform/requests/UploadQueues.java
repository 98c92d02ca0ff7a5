package dev.covey.master.platform.requests;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Hands the chunks of a client's upload to the operation that reads them. Thread-safe. */
public final class UploadQueues {
    private static final int QUEUED_CHUNKS = 8;

    private final Map<String, Upload> byOperation = new ConcurrentHashMap<>();

    /** One file on its way. The reader must close it. */
    public final class Upload implements AutoCloseable {
        private final String operation;
        private final BlockingQueue<byte[]> chunks = new ArrayBlockingQueue<>(QUEUED_CHUNKS);
        private long arrived;

        private Upload(String operation, long arrived) {
            this.operation = operation;
            this.arrived = arrived;
        }

        /** Takes the chunk if it is the next and finds room in time. Returns the bytes taken so far. */
        public synchronized long offer(long offset, byte[] chunk, Duration within) throws InterruptedException {
            if (offset == arrived
                    && chunk.length > 0
                    && chunks.offer(chunk, within.toMillis(), TimeUnit.MILLISECONDS)) {
                arrived += chunk.length;
            }
            return arrived;
        }

        /** Returns the next chunk, if it arrives in time. */
        public Optional<byte[]> next(Duration within) throws InterruptedException {
            return Optional.ofNullable(chunks.poll(within.toMillis(), TimeUnit.MILLISECONDS));
        }

        @Override
        public void close() {
            byOperation.remove(operation, this);
        }
    }

    /** Starts accepting chunks for an operation, from an offset in bytes. */
    public Upload open(String operation, long offset) {
        Upload upload = new Upload(operation, offset);
        byOperation.put(operation, upload);
        return upload;
    }

    /** Returns the upload that an operation is reading now. */
    public Optional<Upload> of(String operation) {
        return Optional.ofNullable(byOperation.get(operation));
    }
}
