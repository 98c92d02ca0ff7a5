package dev.covey.wire.link;

import com.google.protobuf.ByteString;
import dev.covey.wire.v1.DataSegment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * One end of a forwarded connection, which delivers data once and in order even when the active network link changes.
 * Sequence numbers and acknowledgements work as in TCP (RFC 9293, 3.4). There is no retransmission timer, because an
 * open stream is reliable. Thread-safe.
 */
final class MultipathFlow {

    /** The maximum payload of a segment in bytes. */
    static final int MAX_SEGMENT_BYTES = 32 << 10;

    /** The maximum number of segments in flight. It applies back-pressure to the sender. */
    static final int WINDOW = 32;

    private final long id;
    private final int service;
    private final Deque<DataSegment> inFlight = new ArrayDeque<>();
    private final Map<Long, DataSegment> early = new HashMap<>();
    private final BlockingQueue<DataSegment> arrived = new LinkedBlockingQueue<>();
    private long given;
    private long inOrder;
    private long delivered;
    private boolean gaveLast;
    private boolean passedLast;
    private boolean over;

    /**
     * Creates a flow.
     *
     * @param id identifies it at both ends
     * @param service the number of the target service
     */
    MultipathFlow(long id, int service) {
        this.id = id;
        this.service = service;
    }

    long id() {
        return id;
    }

    int service() {
        return service;
    }

    /** Numbers and buffers a segment, blocking while the window is full. Returns empty once closed. */
    synchronized Optional<DataSegment> enqueue(ByteString content, DataSegment.End end) throws InterruptedException {
        while (inFlight.size() >= WINDOW && !over) {
            wait();
        }
        if (over) {
            return Optional.empty();
        }
        DataSegment segment = DataSegment.newBuilder()
                .setFlow(id)
                .setNumber(++given)
                .setService(service)
                .setContent(content)
                .setEnd(end)
                .build();
        inFlight.add(segment);
        gaveLast |= end == DataSegment.End.LAST;
        return Optional.of(segment);
    }

    /** Drops the segments that the peer has acknowledged, up to this number. */
    synchronized void acknowledged(long number) {
        while (!inFlight.isEmpty() && inFlight.getFirst().getNumber() <= number) {
            inFlight.removeFirst();
        }
        notifyAll();
    }

    /** Returns the unacknowledged segments in order, for resending on another network link. */
    synchronized List<DataSegment> inFlight() {
        return List.copyOf(inFlight);
    }

    /** Accepts a segment in any order. Returns false if the peer violates the protocol. */
    synchronized boolean receive(DataSegment segment) {
        if (segment.getNumber() <= inOrder) {
            return true; // duplicate
        }
        if (segment.getNumber() > delivered + WINDOW || segment.getContent().size() > MAX_SEGMENT_BYTES) {
            return false;
        }
        early.put(segment.getNumber(), segment);
        for (DataSegment next = early.remove(inOrder + 1); next != null; next = early.remove(inOrder + 1)) {
            inOrder++;
            arrived.add(next);
        }
        return true;
    }

    /** Waits for the next segment and returns it. */
    DataSegment next() throws InterruptedException {
        return arrived.take();
    }

    /** Marks a segment from {@link #next()} as delivered. */
    synchronized void delivered(DataSegment segment) {
        delivered = segment.getNumber();
        passedLast |= segment.getEnd() == DataSegment.End.LAST;
    }

    /** Returns whether both directions are finished and fully delivered. */
    synchronized boolean isDone() {
        return gaveLast && passedLast && inFlight.isEmpty();
    }

    /** Returns the number of the last delivered segment. */
    synchronized long delivered() {
        return delivered;
    }

    /** Returns whether no segment awaits delivery, so that an acknowledgement is due. */
    boolean isIdle() {
        return arrived.isEmpty();
    }

    /** Aborts the flow locally and wakes blocked threads. */
    synchronized void abort() {
        over = true;
        inFlight.clear();
        early.clear();
        arrived.add(DataSegment.newBuilder().setEnd(DataSegment.End.BROKEN).build());
        notifyAll();
    }
}
