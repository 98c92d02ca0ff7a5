package dev.covey.agent.guests.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostNetworks;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.Epoch;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.Masters;
import dev.covey.wire.v1.NeighbourItem;
import dev.covey.wire.v1.SegmentItem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NetworkReconcilerTest {

    /** Of a machine that lacks a program. */
    private static final class NoTunnels implements TunnelDriver {
        @Override
        public void disconnect(SegmentItem segment) {}

        @Override
        public String key() {
            return "";
        }

        @Override
        public boolean reconcile(List<SegmentItem> segments, long now) throws IOException {
            throw new IOException("There is no wg.");
        }
    }

    @Test
    void withoutTunnelsInstancesOnOneWorkerStillResolveEachOther(@TempDir Path directory) throws Exception {
        DesiredState desired = new DesiredState();
        assertThat(desired.acceptEpoch(new Epoch(1, 1))).isTrue();
        SegmentItem.Builder segment = SegmentItem.newBuilder()
                .setNetwork("back")
                .addNeighbours(NeighbourItem.newBuilder().setName("db").setAddress("10.200.0.2"));
        Item item = Item.newBuilder().setKey("segment/s").setSegment(segment).build();
        assertThat(desired.replace(Map.of(item.getKey(), item), SetHash.EMPTY.xor(SetHash.of(item))))
                .isTrue();
        HostsFiles files = new HostsFiles("node", directory);
        StatusReporter report = new StatusReporter();

        var _ = new NetworkReconciler(
                        desired,
                        new NoTunnels(),
                        files,
                        new NetworkGuard(
                                () -> new HostNetworks(List.of(), List.of(), List.of()),
                                Masters::getDefaultInstance,
                                () -> true,
                                Clock.system()),
                        report)
                .step(0);

        assertThat(files.file(BridgeNames.name("node", "back"))).content().contains("10.200.0.2 db");
        assertThat(report.current().getWarningsList()).containsExactly("There is no wg.");
    }
}
