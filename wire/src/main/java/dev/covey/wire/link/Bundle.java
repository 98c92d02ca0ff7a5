package dev.covey.wire.link;

import com.google.protobuf.ByteString;
import dev.covey.wire.v1.Frame;
import dev.covey.wire.v1.Parcel;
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
 * Multiplexes all forwarded connections between two nodes onto the active link. When the link
 * changes, it resends all unacknowledged parcels. Thread-safe.
 */
final class Bundle {

    /** The maximum number of concurrent connections. */
    static final int MOST_FLOWS = 256;

    private static final int REMEMBERED = 1024;

    private final BiConsumer<Bundle, Flow> begun;
    private final Map<Long, Flow> flows = new ConcurrentHashMap<>();
    private final Set<Long> over = Collections.newSetFromMap(new Recent());
    private final AtomicReference<@Nullable Path> carrying = new AtomicReference<>();

    /**
     * Creates a multiplexer.
     *
     * @param begun called for each connection that the peer opens; must not block
     */
    Bundle(BiConsumer<Bundle, Flow> begun) {
        this.begun = begun;
    }

    /** Recently closed flows, which a late parcel must not reopen. */
    private static final class Recent extends LinkedHashMap<Long, Boolean> {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Boolean> eldest) {
            return size() > REMEMBERED;
        }
    }

    /** Registers a locally opened connection; returns false if there are too many. */
    synchronized boolean begin(Flow flow) {
        return flows.size() < MOST_FLOWS && flows.put(flow.id(), flow) == null;
    }

    /** Returns the stream that is currently used for sending. */
    Optional<Path> carrying() {
        return Optional.ofNullable(carrying.get());
    }

    /** Switches to another stream and resends all unacknowledged parcels on it. */
    void carry(Path path) {
        if (!path.equals(carrying.getAndSet(path))) {
            for (Flow flow : flows.values()) {
                receipt(flow);
                flow.underWay().forEach(parcel -> path.send(frame(parcel)));
            }
        }
    }

    /** Handles a closed stream and returns whether it was the active one. */
    boolean lost(Path path) {
        return carrying.compareAndSet(path, null);
    }

    /** Sends data, blocking while the flow's window is full. */
    void give(Flow flow, ByteString content, Parcel.End end) throws InterruptedException {
        flow.give(content, end).map(Bundle::frame).ifPresent(this::send);
    }

    /** Acknowledges the parcels that a flow has delivered. */
    void receipt(Flow flow) {
        Receipt.Builder receipt =
                Receipt.newBuilder().setFlow(flow.id()).setNumber(flow.passedOn());
        send(Frame.newBuilder().setReceipt(receipt).build());
        endIfDone(flow);
    }

    private void send(Frame frame) {
        carrying().ifPresent(path -> path.send(frame));
    }

    private static Frame frame(Parcel parcel) {
        return Frame.newBuilder().setParcel(parcel).build();
    }

    /** Handles a parcel received on any link. */
    void arrived(Parcel parcel) {
        long id = parcel.getFlow();
        if (parcel.getEnd() == Parcel.End.BROKEN) {
            Optional.ofNullable(flows.get(id)).ifPresent(this::end);
            return;
        }
        Optional<Flow> flow = find(parcel);
        if (flow.isEmpty()) {
            sayBroken(id);
        } else if (!flow.get().arrive(parcel)) {
            breakOff(flow.get());
        }
    }

    private synchronized Optional<Flow> find(Parcel parcel) {
        Flow flow = flows.get(parcel.getFlow());
        if (flow == null && !over.contains(parcel.getFlow()) && flows.size() < MOST_FLOWS) {
            flow = new Flow(parcel.getFlow(), parcel.getDoor());
            flows.put(flow.id(), flow);
            begun.accept(this, flow);
        }
        return Optional.ofNullable(flow);
    }

    /** Handles an acknowledgement from the peer. */
    void receipted(Receipt receipt) {
        Flow flow = flows.get(receipt.getFlow());
        if (flow != null) {
            flow.receipted(receipt.getNumber());
            endIfDone(flow);
        }
    }

    /** Aborts a connection at both ends. */
    void breakOff(Flow flow) {
        end(flow);
        sayBroken(flow.id());
    }

    private void sayBroken(long flow) {
        send(frame(Parcel.newBuilder().setFlow(flow).setEnd(Parcel.End.BROKEN).build()));
    }

    /** Aborts all connections locally, because the peer is gone. */
    void breakAll() {
        flows.values().forEach(this::end);
    }

    private void endIfDone(Flow flow) {
        if (flow.isDone()) {
            end(flow);
        }
    }

    private synchronized void end(Flow flow) {
        over.add(flow.id());
        flows.remove(flow.id());
        flow.breakOff();
    }
}
