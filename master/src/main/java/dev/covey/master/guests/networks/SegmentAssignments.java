package dev.covey.master.guests.networks;

import dev.covey.master.platform.dispatch.AssignmentSource;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.SegmentSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.AddressGroupItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.NeighbourItem;
import dev.covey.wire.v1.PeerItem;
import dev.covey.wire.v1.SegmentItem;
import dev.covey.wire.v1.ServiceItem;
import java.util.List;

/** Assigns the segments of private networks to their workers. */
public record SegmentAssignments() implements AssignmentSource {

    @Override
    public Kind kind() {
        return GuestKinds.SEGMENT;
    }

    @Override
    public List<PlacedItem> build(Resources resources, String id) {
        return resources.get(GuestKinds.SEGMENT, id).map(SegmentAssignments::segment).stream()
                .toList();
    }

    private static PlacedItem segment(Resource<SegmentSpec, NoStatus> segment) {
        SegmentSpec spec = segment.spec();
        SegmentItem.Builder item =
                SegmentItem.newBuilder().setNetwork(spec.network()).setRange(spec.range());
        for (SegmentSpec.Peer peer : spec.peers()) {
            item.addPeers(PeerItem.newBuilder()
                    .setKey(peer.key())
                    .setHost(peer.at().host())
                    .setPort(peer.at().port())
                    .addAllAddresses(peer.addresses()));
        }
        for (SegmentSpec.Neighbour each : spec.neighbours()) {
            item.addNeighbours(NeighbourItem.newBuilder().setName(each.name()).setAddress(each.address()));
        }
        for (SegmentSpec.ClusterService each : spec.services()) {
            item.addServices(ServiceItem.newBuilder()
                    .setId(each.cluster())
                    .addAllNames(each.names())
                    .setAddress(each.address())
                    .addAllMembers(each.members()));
        }
        spec.groups()
                .forEach(group -> item.addGroups(AddressGroupItem.newBuilder().addAllAddresses(group.addresses())));
        spec.shared()
                .forEach(group -> item.addShared(AddressGroupItem.newBuilder().addAllAddresses(group.addresses())));
        item.addAllConfined(spec.confined());
        return new PlacedItem(
                spec.node(),
                Item.newBuilder()
                        .setKey(segment.key().toString())
                        .setSegment(item)
                        .build());
    }
}
