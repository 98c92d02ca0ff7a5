package dev.covey.master.platform.dispatch;

import com.google.protobuf.ByteString;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.wire.SetHash;
import dev.covey.wire.server.AgentStream;
import dev.covey.wire.server.AgentStreamAcceptor;
import dev.covey.wire.server.AuthenticatedNode;
import dev.covey.wire.v1.Assignments;
import dev.covey.wire.v1.EpochMark;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.Register;
import dev.covey.wire.v1.StatusReport;
import dev.covey.wire.v1.UsageBatch;
import dev.covey.wire.v1.UserBytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One agent's session as a test plays it: applies assignments and remembers what it was told. */
final class FakeAgent implements AgentStream {
    private final String node;
    private final AgentStreamAcceptor.Listener listener;
    private final Map<String, Item> arriving = new HashMap<>();

    final List<FromMaster> received = new ArrayList<>();
    final Map<String, Item> items = new TreeMap<>();
    String pin;
    SetHash hash = SetHash.EMPTY;
    boolean closed;
    boolean blocked;
    int mayHear;
    int gaps;

    FakeAgent(String node, AgentStreamAcceptor acceptor) {
        this.node = node;
        this.pin = ResourceSeeder.pin(node);
        this.listener = acceptor.opened(this);
    }

    @Override
    public AuthenticatedNode caller() {
        return new AuthenticatedNode(node, pin, "192.0.2.1");
    }

    @Override
    public void send(FromMaster message) {
        if (closed) {
            return;
        }
        received.add(message);
        if (message.hasAssignments()) {
            apply(message.getAssignments());
        }
    }

    private void apply(Assignments assignments) {
        if (assignments.getFull()) {
            assignments.getSetList().forEach(i -> arriving.put(i.getKey(), i));
            if (!assignments.getMore()) {
                items.clear();
                items.putAll(arriving);
                arriving.clear();
                settle(assignments);
            }
        } else if (SetHash.from(assignments.getAppliesTo()).equals(hash)) {
            assignments.getSetList().forEach(i -> items.put(i.getKey(), i));
            assignments.getRemoveList().forEach(items::remove);
            settle(assignments);
        } else {
            gaps++;
        }
    }

    private void settle(Assignments assignments) {
        hash = items.values().stream().map(SetHash::of).reduce(SetHash.EMPTY, SetHash::xor);
        if (!hash.equals(SetHash.from(assignments.getResultsIn()))) {
            gaps++;
        }
    }

    @Override
    public boolean ready() {
        return !blocked;
    }

    void unblock() {
        blocked = false;
        listener.ready();
    }

    @Override
    public void requestNext() {
        mayHear++;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            listener.closed();
        }
    }

    FakeAgent say(FromAgent.Builder message) {
        listener.onMessage(message.build());
        return this;
    }

    FakeAgent register() {
        return register(ByteString.EMPTY, 0);
    }

    FakeAgent register(ByteString applied, long term) {
        return say(FromAgent.newBuilder()
                .setRegister(Register.newBuilder()
                        .setVersion("0.3.0")
                        .setAppliedHash(applied)
                        .setEpoch(EpochMark.newBuilder()
                                .setIncarnation(term == 0 ? 0 : 1)
                                .setTerm(term))
                        .setBootId("boot")));
    }

    FakeAgent beat(long seq) {
        return say(FromAgent.newBuilder().setHeartbeat(Heartbeat.newBuilder().setSeq(seq)));
    }

    FakeAgent report(long seq, String inbound, long generation, ItemStatus.State state) {
        return say(FromAgent.newBuilder()
                .setReport(StatusReport.newBuilder()
                        .setSeq(seq)
                        .addItems(ItemStatus.newBuilder()
                                .setKey("inbound/" + inbound)
                                .setGeneration(generation)
                                .setState(state))));
    }

    FakeAgent usage(String coreEpoch, long seq, long user, long bytes) {
        return say(FromAgent.newBuilder()
                .setUsage(UsageBatch.newBuilder()
                        .setCoreEpoch(coreEpoch)
                        .setSeq(seq)
                        .addBytes(UserBytes.newBuilder().setNumber(user).setDown(bytes))));
    }

    /** An inbound that it has. */
    InboundItem inbound(String id) {
        return items.getOrDefault("inbound/" + id, Item.getDefaultInstance()).getInbound();
    }

    /** The codes of what it was refused with. */
    List<String> refusals() {
        return received.stream()
                .filter(FromMaster::hasRefused)
                .map(m -> m.getRefused().getCode())
                .toList();
    }

    /** The assignment messages that it was sent. */
    List<Assignments> assignments() {
        return received.stream()
                .filter(FromMaster::hasAssignments)
                .map(FromMaster::getAssignments)
                .toList();
    }

    /** Takes over the assignments of an earlier session. */
    FakeAgent resuming(FakeAgent earlier) {
        hash = earlier.hash;
        items.putAll(earlier.items);
        return this;
    }

    /** How many messages of a kind it was told. */
    long count(FromMaster.MessageCase kind) {
        return received.stream().filter(m -> m.getMessageCase() == kind).count();
    }
}
