package dev.covey.master.cluster.membership;

import dev.covey.master.platform.command.LabelPatch;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Requested changes to a node; absent fields are unchanged.
 *
 * @param links replaces all links
 * @param standInSeconds 0 if it must not stand in for a master
 */
public record NodeInput(
        Optional<String> name,
        Optional<String> zone,
        Optional<List<NodeLink>> links,
        Optional<String> publicAddress,
        Optional<Integer> coefficientMilli,
        Optional<NodeSpec.Availability> availability,
        Optional<Integer> standInSeconds,
        Optional<Set<NodePurpose>> purposes,
        LabelPatch labels) {

    /** Returns an input that changes only the availability. */
    public static NodeInput of(NodeSpec.Availability availability) {
        return new NodeInput(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(availability),
                Optional.empty(),
                Optional.empty(),
                LabelPatch.UNCHANGED);
    }

    /** Returns an input that changes only labels. */
    public static NodeInput of(LabelPatch labels) {
        return new NodeInput(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                labels);
    }

    public NodeSpec of(NodeSpec was) {
        NodeSpec now = new NodeSpec(
                was.roles(),
                zone.orElse(was.zone()),
                links.orElse(was.links()),
                publicAddress.orElseGet(() -> publicAddress(was)),
                was.ports(),
                was.keyPin(),
                availability.orElse(was.availability()),
                coefficientMilli.orElse(was.coefficientMilli()),
                was.standInSeconds(),
                purposes.orElse(was.purposes()));
        return standInSeconds.map(now::standingIn).orElse(now);
    }

    /** If the public address was that of a removed link, it moves to the new best link. */
    private String publicAddress(NodeSpec was) {
        boolean goes = links.isPresent()
                && dials(was.links(), was.publicAddress())
                && !dials(links.get(), was.publicAddress());
        return goes ? was.withLinks(links.get()).address() : was.publicAddress();
    }

    private static boolean dials(List<NodeLink> links, String address) {
        return links.stream().anyMatch(link -> link.address().equals(address));
    }
}
