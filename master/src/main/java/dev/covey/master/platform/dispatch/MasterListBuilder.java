package dev.covey.master.platform.dispatch;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.MastersList;
import dev.covey.wire.v1.Master;
import dev.covey.wire.v1.Masters;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the list of masters that nodes may connect to. */
public final class MasterListBuilder {
    /**
     * Builds the unsigned list. It carries the view's revision, which rises with each new active master's claim. The
     * stable addresses follow each master's own.
     */
    public static Masters of(Resources resources, Optional<String> active) {
        List<String> stable = resources.ownCluster().stream()
                .flatMap(c -> c.spec().stableAddress().direct().stream())
                .toList();
        return Masters.newBuilder()
                .setRevision(resources.view().revision())
                .addAllMasters(resources.list(CoreKinds.NODE).stream()
                        .filter(n -> n.spec().master())
                        .map(n -> master(n, active, stable))
                        .toList())
                .build();
    }

    private static Master master(Resource<NodeSpec, NodeStatus> node, Optional<String> active, List<String> stable) {
        List<String> hosts = node.spec().links().stream()
                .sorted(NodeLink.BEST_FIRST)
                .map(NodeLink::address)
                .distinct()
                .toList();
        return Master.newBuilder()
                .setId(node.id())
                .addAllAddresses(Stream.concat(hosts.stream(), stable.stream())
                        .map(h -> at(h, node.spec().ports().agents()))
                        .distinct()
                        .toList())
                .setHttps(at(hosts.getFirst(), node.spec().ports().https()))
                .addAllAlternatives(MastersList.alternatives(node.spec().links()))
                .setActive(active.equals(Optional.of(node.id())))
                .build();
    }

    private static String at(String host, int port) {
        return new HostPort(host, port).toString();
    }

    /** The list with its signature. */
    public static Masters signed(Masters list, MasterListSigner signer) {
        return MastersList.signed(list, signer.sign(MastersList.content(list)));
    }

    /** Returns whether two lists are equal apart from revision and signature. */
    static boolean same(Masters a, Masters b) {
        return a.getMastersList().equals(b.getMastersList());
    }

    private MasterListBuilder() {}
}
