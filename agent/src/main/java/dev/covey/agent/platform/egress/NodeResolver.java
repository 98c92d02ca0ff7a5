package dev.covey.agent.platform.egress;

import dev.covey.model.net.HostLiterals;
import dev.covey.wire.v1.NodeAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the IP addresses of the cluster's nodes, some of which have DNS names. Thread-safe. */
public final class NodeResolver {
    private static final Logger LOG = LoggerFactory.getLogger(NodeResolver.class);

    private final Map<String, List<InetAddress>> resolved = new ConcurrentHashMap<>();

    /** Returns some of the nodes' ports by address, as far as names are resolved. */
    public Map<InetAddress, Set<Integer>> ports(List<NodeAddress> nodes, Function<NodeAddress, List<Integer>> open) {
        Map<InetAddress, Set<Integer>> ports = new LinkedHashMap<>();
        for (NodeAddress node : nodes) {
            List<InetAddress> addresses = HostLiterals.isAddress(node.getHost())
                    ? List.of(InetAddress.ofLiteral(node.getHost()))
                    : resolved.getOrDefault(node.getHost(), List.of());
            addresses.forEach(address ->
                    ports.computeIfAbsent(address, _ -> new TreeSet<>()).addAll(open.apply(node)));
        }
        return ports;
    }

    /** Looks up the nodes that have DNS names. Slow; false if there are none. */
    public boolean resolve(List<NodeAddress> nodes) {
        List<String> names = nodes.stream()
                .map(NodeAddress::getHost)
                .filter(host -> !HostLiterals.isAddress(host))
                .toList();
        resolved.keySet().retainAll(names);
        for (String name : names) {
            try {
                resolved.put(
                        name,
                        Stream.of(InetAddress.getAllByName(name))
                                .filter(each -> !each.isLinkLocalAddress())
                                .toList());
            } catch (UnknownHostException e) {
                LOG.debug("keeping the last addresses of {}", name, e);
            }
        }
        return !names.isEmpty();
    }

    public Map<String, List<InetAddress>> snapshot() {
        return Map.copyOf(resolved);
    }
}
