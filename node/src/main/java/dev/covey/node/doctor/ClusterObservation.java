package dev.covey.node.doctor;

import dev.covey.cli.api.Api;
import dev.covey.master.cluster.membership.connectivity.PortProbe;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The replies and port probes that a status command has collected.
 *
 * @param replies of the masters that this node knows, by node id
 * @param probes the ports that this machine and the answering masters tried, by who tried them
 * @param paths the faults of the network between this machine and masters, by node id
 */
record ClusterObservation(
        LocalNodeState self,
        Map<String, MasterReply> replies,
        Map<String, List<PortProbe>> probes,
        Map<String, PathFault> paths) {

    Stream<Api.Status> answers() {
        return replies.values().stream()
                .flatMap(reply ->
                        reply instanceof MasterReply.Answered answered ? Stream.of(answered.status()) : Stream.empty());
    }

    /** The active master's answer, or else one with quorum, or else the newest, or else none. */
    Api.Status best() {
        return answers()
                .max(Comparator.comparing((Api.Status answer) -> answer.active())
                        .thenComparing(ClusterObservation::hasQuorum)
                        .thenComparingLong(answer -> answer.masters().revision()))
                .orElseGet(Api.Status::new);
    }

    boolean answered() {
        return answers().findAny().isPresent();
    }

    boolean hasQuorum() {
        return hasQuorum(best());
    }

    private static boolean hasQuorum(Api.Status answer) {
        return answer.masters().quorum().ok();
    }

    /** A node as the best answer shows it; an empty object if it does not. */
    Api.Node node(String id) {
        return best().nodes().items().stream()
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseGet(Api.Node::new);
    }

    /** The same for a member of the quorum. */
    Api.Masters.Item member(String id) {
        return best().masters().items().stream()
                .filter(member -> member.node().equals(id))
                .findFirst()
                .orElseGet(Api.Masters.Item::new);
    }

    /** A node's name, or its address if no master has told the name. */
    String name(String id) {
        return node(id).nameJson().asString(id.equals(self.id()) ? self.file().name() : host(id));
    }

    String host(String id) {
        return probesOf(id).map(probe -> probe.address().host()).findFirst().orElse(id);
    }

    List<String> voters() {
        return best().masters().items().stream()
                .filter(member -> member.voter())
                .map(member -> member.node())
                .toList();
    }

    /** Everybody's attempts to connect to a node. */
    Stream<PortProbe> probesOf(String id) {
        return probes.values().stream()
                .flatMap(List::stream)
                .filter(probe -> probe.node().equals(id));
    }

    private Stream<PortProbe> ownProbesOf(String id) {
        return probes.getOrDefault(self.id(), List.of()).stream()
                .filter(probe -> probe.node().equals(id));
    }

    /** Returns an address at which this machine has reached another node. */
    Optional<String> reachedHost(String id) {
        return ownProbesOf(id)
                .filter(probe -> probe.result() == PortProbe.Result.OPEN && !id.equals(self.id()))
                .map(probe -> probe.address().host())
                .findFirst();
    }

    private boolean hasOnlyOpenPorts(String id) {
        return reachedHost(id).isPresent()
                && ownProbesOf(id).allMatch(probe -> probe.result() == PortProbe.Result.OPEN);
    }

    /** Whether something shows that Covey runs on a node and responds. */
    boolean runs(String id) {
        MasterReply reply = replies.get(id);
        if (reply instanceof MasterReply.Answered) {
            return true;
        }
        if (id.equals(self.id())) {
            return self.running() && !self.hung();
        }
        return !(reply instanceof MasterReply.TimedOut)
                && probesOf(id).anyMatch(probe -> probe.result() == PortProbe.Result.OPEN);
    }

    /** Whether something shows that Covey does not run on a node. A missing response proves nothing. */
    boolean stopped(String id) {
        if (id.equals(self.id())) {
            return !self.running();
        }
        return !runs(id)
                && probesOf(id)
                        .map(PortProbe::result)
                        .min(Comparator.naturalOrder())
                        .equals(Optional.of(PortProbe.Result.REFUSED));
    }

    /** Whether a majority of the voters knows a leader, confirmed or not. */
    boolean mostKnowALeader() {
        return answers().filter(answer -> !answer.knownLeader().isEmpty()).count() > voters().size() / 2;
    }

    /** Whether something that runs has not answered yet, so that waiting longer may tell more. */
    boolean isInconclusive() {
        boolean awaited = replies.entrySet().stream()
                .filter(reply -> reply.getValue() instanceof MasterReply.TimedOut)
                .anyMatch(reply -> !member(reply.getKey()).state().equals("unreachable"));
        boolean missed = replies.entrySet().stream()
                .anyMatch(reply ->
                        reply.getValue() instanceof MasterReply.Unreachable && hasOnlyOpenPorts(reply.getKey()));
        return awaited || missed || self.hung() || (!hasQuorum() && mostKnowALeader());
    }
}
