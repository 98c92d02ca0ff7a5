package dev.covey.wire.link;

import com.google.protobuf.ByteString;
import dev.covey.wire.v1.DataSegment;
import dev.covey.wire.v1.Frame;
import dev.covey.wire.v1.Receipt;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Multiplexes all forwarded connections between two nodes onto the active network link. When another network link
 * becomes active, it resends all unacknowledged segments. Thread-safe.
 */
final class FlowMultiplexer {

    /** The maximum number of concurrent connections. */
    static final int MAX_FLOWS = 256;

    private static final int REMEMBERED = 1024;

    private final BiConsumer<FlowMultiplexer, MultipathFlow> begun;
    private final Map<Long, MultipathFlow> flows = new ConcurrentHashMap<>();
    private final Set<Long> over = Collections.newSetFromMap(new Recent());
    private final AtomicReference<@Nullable LinkStream> activeStream = new AtomicReference<>();

    /**
     * Creates a multiplexer.
     *
     * @param begun called for each connection that the peer opens; must not block
     */
    FlowMultiplexer(BiConsumer<FlowMultiplexer, MultipathFlow> begun) {
        this.begun = begun;
    }

    /** Recently closed flows, which a late segment must not reopen. */
    private static final class Recent extends LinkedHashMap<Long, Boolean> {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Boolean> eldest) {
            return size() > REMEMBERED;
        }
    }

    /** Registers a locally opened connection; returns false if there are too many. */
    synchronized boolean begin(MultipathFlow flow) {
        return flows.size() < MAX_FLOWS && flows.put(flow.id(), flow) == null;
    }

    /** Returns the stream that is currently used for sending. */
    Optional<LinkStream> activeStream() {
        return Optional.ofNullable(activeStream.get());
    }

    /** Switches to another stream and resends all unacknowledged segments on it. */
    void switchTo(LinkStream stream) {
        if (!stream.equals(activeStream.getAndSet(stream))) {
            for (MultipathFlow flow : flows.values()) {
                sendReceipt(flow);
                flow.inFlight().forEach(segment -> stream.send(frame(segment)));
            }
        }
    }

    /** Handles a closed stream and returns whether it was the active one. */
    boolean lost(LinkStream stream) {
        return activeStream.compareAndSet(stream, null);
    }

    /** Sends data, blocking while the flow's window is full. */
    void sendData(MultipathFlow flow, ByteString content, DataSegment.End end) throws InterruptedException {
        flow.enqueue(content, end).map(FlowMultiplexer::frame).ifPresent(this::send);
    }

    /** Acknowledges the segments that a flow has delivered. */
    void sendReceipt(MultipathFlow flow) {
        Receipt.Builder receipt = Receipt.newBuilder().setFlow(flow.id()).setNumber(flow.delivered());
        send(Frame.newBuilder().setReceipt(receipt).build());
        endIfDone(flow);
    }

    private void send(Frame frame) {
        activeStream().ifPresent(stream -> stream.send(frame));
    }

    private static Frame frame(DataSegment segment) {
        return Frame.newBuilder().setSegment(segment).build();
    }

    /** Handles a segment received on any network link. */
    void arrived(DataSegment segment) {
        long id = segment.getFlow();
        if (segment.getEnd() == DataSegment.End.BROKEN) {
            Optional.ofNullable(flows.get(id)).ifPresent(this::end);
            return;
        }
        Optional<MultipathFlow> flow = find(segment);
        if (flow.isEmpty()) {
            sendAbort(id);
        } else if (!flow.get().receive(segment)) {
            abort(flow.get());
        }
    }

    private synchronized Optional<MultipathFlow> find(DataSegment segment) {
        MultipathFlow flow = flows.get(segment.getFlow());
        if (flow == null && !over.contains(segment.getFlow()) && flows.size() < MAX_FLOWS) {
            flow = new MultipathFlow(segment.getFlow(), segment.getService());
            flows.put(flow.id(), flow);
            begun.accept(this, flow);
        }
        return Optional.ofNullable(flow);
    }

    /** Handles an acknowledgement from the peer. */
    void acknowledged(Receipt receipt) {
        MultipathFlow flow = flows.get(receipt.getFlow());
        if (flow != null) {
            flow.acknowledged(receipt.getNumber());
            endIfDone(flow);
        }
    }

    /** Aborts a connection at both ends. */
    void abort(MultipathFlow flow) {
        end(flow);
        sendAbort(flow.id());
    }

    private void sendAbort(long flow) {
        send(frame(DataSegment.newBuilder()
                .setFlow(flow)
                .setEnd(DataSegment.End.BROKEN)
                .build()));
    }

    /** Aborts all connections locally, because the peer is gone. */
    void abortAll() {
        flows.values().forEach(this::end);
    }

    private void endIfDone(MultipathFlow flow) {
        if (flow.isDone()) {
            end(flow);
        }
    }

    private synchronized void end(MultipathFlow flow) {
        over.add(flow.id());
        flows.remove(flow.id());
        flow.abort();
    }
}
