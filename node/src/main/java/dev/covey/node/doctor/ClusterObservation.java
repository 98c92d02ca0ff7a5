package dev.covey.node.doctor;

import dev.covey.master.cluster.membership.connectivity.PortProbe;
import dev.covey.model.json.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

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

    Stream<JsonNode> answers() {
        return replies.values().stream()
                .flatMap(reply ->
                        reply instanceof MasterReply.Answered answered ? Stream.of(answered.status()) : Stream.empty());
    }

    /** The active master's answer, or else one with quorum, or else the newest, or else none. */
    JsonNode best() {
        return answers()
                .max(Comparator.comparing(
                                (JsonNode answer) -> answer.path("active").asBoolean(false))
                        .thenComparing(ClusterObservation::hasQuorum)
                        .thenComparingLong(
                                answer -> answer.at("/masters/revision").asLong(0)))
                .orElseGet(Json::object);
    }

    boolean answered() {
        return answers().findAny().isPresent();
    }

    boolean hasQuorum() {
        return hasQuorum(best());
    }

    private static boolean hasQuorum(JsonNode answer) {
        return answer.at("/masters/quorum/ok").asBoolean(false);
    }

    /** A node as the best answer shows it; an empty object if it does not. */
    JsonNode node(String id) {
        return find("/nodes/items", "id", id);
    }

    /** The same for a member of the quorum. */
    JsonNode member(String id) {
        return find("/masters/items", "node", id);
    }

    private JsonNode find(String list, String key, String id) {
        return best().at(list)
                .valueStream()
                .filter(item -> item.path(key).asString("").equals(id))
                .findFirst()
                .orElseGet(Json::object);
    }

    /** A node's name, or its address if no master has told the name. */
    String name(String id) {
        return node(id).path("name").asString(id.equals(self.id()) ? self.file().name() : host(id));
    }

    String host(String id) {
        return probesOf(id).map(probe -> probe.address().host()).findFirst().orElse(id);
    }

    List<String> voters() {
        return best().at("/masters/items")
                .valueStream()
                .filter(member -> member.path("voter").asBoolean(false))
                .map(member -> member.path("node").asString(""))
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

    /** Whether something shows that Covey does not run on a node. Silence shows nothing. */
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
        return answers()
                        .filter(answer ->
                                !answer.path("knownLeader").asString("").isEmpty())
                        .count()
                > voters().size() / 2;
    }

    /** Whether something that runs has not answered yet, so that waiting longer may tell more. */
    boolean isInconclusive() {
        boolean awaited = replies.entrySet().stream()
                .filter(reply -> reply.getValue() instanceof MasterReply.TimedOut)
                .anyMatch(reply ->
                        !member(reply.getKey()).path("state").asString("").equals("unreachable"));
        boolean missed = replies.entrySet().stream()
                .anyMatch(reply ->
                        reply.getValue() instanceof MasterReply.Unreachable && hasOnlyOpenPorts(reply.getKey()));
        return awaited || missed || self.hung() || (!hasQuorum() && mostKnowALeader());
    }
}
