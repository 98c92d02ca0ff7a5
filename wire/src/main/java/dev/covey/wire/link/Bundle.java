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
 * One end of all connections that the links between two nodes carry. Sends on one path; when it is
 * given another, all that has no receipt goes there again. Safe for use by many threads.
 */
final class Bundle {

    /** The most connections at once. */
    static final int MOST_FLOWS = 256;

    private static final int REMEMBERED = 1024;

    private final BiConsumer<Bundle, Flow> begun;
    private final Map<Long, Flow> flows = new ConcurrentHashMap<>();
    private final Set<Long> over = Collections.newSetFromMap(new Recent());
    private final AtomicReference<@Nullable Path> carrying = new AtomicReference<>();

    /**
     * No connection yet.
     *
     * @param begun is told of connections that the other end begins; must not block
     */
    Bundle(BiConsumer<Bundle, Flow> begun) {
        this.begun = begun;
    }

    /** What ended last: a late parcel of it must not begin it again. */
    private static final class Recent extends LinkedHashMap<Long, Boolean> {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Boolean> eldest) {
            return size() > REMEMBERED;
        }
    }

    /** Begins a connection at this end; false if there are too many. */
    synchronized boolean begin(Flow flow) {
        return flows.size() < MOST_FLOWS && flows.put(flow.id(), flow) == null;
    }

    /** The path on which is sent now. */
    Optional<Path> carrying() {
        return Optional.ofNullable(carrying.get());
    }

    /** Sends on another path from now on, and there once more what may be lost. */
    void carry(Path path) {
        if (!path.equals(carrying.getAndSet(path))) {
            for (Flow flow : flows.values()) {
                receipt(flow);
                flow.underWay().forEach(parcel -> path.send(frame(parcel)));
            }
        }
    }

    /** This path is gone; says whether it was the one on which was sent. */
    boolean lost(Path path) {
        return carrying.compareAndSet(path, null);
    }

    /** Sends something; waits while too much is under way. */
    void give(Flow flow, ByteString content, Parcel.End end) throws InterruptedException {
        flow.give(content, end).map(Bundle::frame).ifPresent(this::send);
    }

    /** Says how much of a connection has been passed on. */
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

    /** The other end sent a parcel, on whatever path. */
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

    /** The other end has passed something on. */
    void receipted(Receipt receipt) {
        Flow flow = flows.get(receipt.getFlow());
        if (flow != null) {
            flow.receipted(receipt.getNumber());
            endIfDone(flow);
        }
    }

    /** Breaks a connection off at both ends. */
    void breakOff(Flow flow) {
        end(flow);
        sayBroken(flow.id());
    }

    private void sayBroken(long flow) {
        send(frame(Parcel.newBuilder().setFlow(flow).setEnd(Parcel.End.BROKEN).build()));
    }

    /** Nobody is there any more: all connections break at this end. */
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
