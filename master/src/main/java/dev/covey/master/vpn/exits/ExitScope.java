package dev.covey.master.vpn.exits;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.ExitSettings;
import dev.covey.model.vpn.ExitSpec;
import dev.covey.model.vpn.InboundListener;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.UserCredentials;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the workers that use an exit, and their credentials at an inbound that serves as one. For one thread. */
public record ExitScope(Resources resources, SecretUnsealer unsealer) {
    /** All assignments of a worker must fit into one message of 4 MiB. */
    private static final int MAX_LIST_BYTES = 2_000_000;

    /** Returns the credentials of all workers that leave through an inbound. */
    public List<String> peerCredentials(Resource<InboundSpec, ?> inbound) {
        return resources.list(VpnKinds.EXIT).stream()
                .map(exit -> exit.spec().settings())
                .filter(exit -> exit.inbound().equals(inbound.id())
                        && inbound.spec().hops().isEmpty())
                .flatMap(exit -> listenersByNode(exit).keySet().stream())
                .distinct()
                .sorted()
                .map(node -> credential(inbound, node))
                .toList();
    }

    /** Each worker has its own, which ends when the worker stops using the exit. */
    String credential(Resource<InboundSpec, ?> inbound, String node) {
        return UserCredentials.nodeKey(
                unsealer.open(inbound.key().specRow(), inbound.spec().privateKey()), "exit of " + node);
    }

    /** Returns the ids of the listeners whose traffic the exit may take. A worker never leaves through itself. */
    Map<String, List<String>> listenersByNode(ExitSettings exit) {
        String own = target(exit).map(inbound -> inbound.spec().node()).orElse("");
        Map<String, List<String>> listeners = new TreeMap<>();
        for (var inbound : resources.list(VpnKinds.INBOUND)) {
            InboundListener last =
                    InboundListener.of(inbound.id(), inbound.spec()).getLast();
            String node = last.spec().node();
            if (inbound.spec().settings().enabled()
                    && includes(exit.routes(), inbound.spec().route())
                    && includes(exit.nodes(), node)
                    && !node.equals(own)
                    && resources.get(CoreKinds.NODE, node).isPresent()) {
                listeners.computeIfAbsent(node, _ -> new ArrayList<>()).add(last.id());
            }
        }
        return listeners;
    }

    Optional<Resource<InboundSpec, InboundStatus>> target(ExitSettings exit) {
        return exit.inbound().isEmpty() ? Optional.empty() : resources.get(VpnKinds.INBOUND, exit.inbound());
    }

    /** Older exits get the room first. */
    boolean hasRoomForList(Resource<ExitSpec, ?> exit, String node) {
        return resources.list(VpnKinds.EXIT).stream()
                        .filter(other ->
                                !other.meta().createdAt().isAfter(exit.meta().createdAt()))
                        .map(other -> other.spec().settings())
                        .filter(other -> !other.allTraffic() && includes(other.nodes(), node))
                        .flatMap(other -> Stream.of(SplitRouting.DOWNLOADS, Key.specPrefix(VpnKinds.SPLIT_LIST))
                                .flatMap(prefix -> resources.view().get(prefix + other.splitList()).stream()))
                        .mapToLong(row -> row.value().length)
                        .sum()
                <= MAX_LIST_BYTES;
    }

    private static boolean includes(List<String> ids, String id) {
        return ids.isEmpty() || ids.contains(id);
    }
}
