package dev.covey.dist.bootstrap;

import dev.covey.dist.bootstrap.ParallelCalls.Call;
import dev.covey.model.HostPort;
import dev.covey.model.NodeLink;
import dev.covey.model.NodePorts;
import dev.covey.model.ProblemException;
import dev.covey.pki.join.DialProof;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks before a join that this machine reaches every master and, if it will vote, that they reach
 * it. Nobody dials a worker. A closed port takes seconds; only a process that has accepted a
 * connection gets longer, because it may be slow.
 */
final class JoinConnectivityCheck {

    private static final String HTTPS = "https";
    private static final int CONNECT_MILLIS = 3000;
    private static final Duration MAX_OUT = Duration.ofMinutes(1);
    private static final Duration MAX_BACK = Duration.ofMinutes(1);

    private final JoinClient client;
    private final NodePlan plan;
    private final boolean asMember;
    private final TaskRunner tasks;
    private final List<String> faults = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, HostPort> open = new ConcurrentHashMap<>();

    JoinConnectivityCheck(JoinClient client, NodePlan plan, boolean asMember, TaskRunner tasks) {
        this.client = client;
        this.plan = plan;
        this.asMember = asMember;
        this.tasks = tasks;
    }

    /** Returns the errors that prevent the join. */
    List<String> faults() {
        return List.copyOf(faults);
    }

    /** Returns the warnings that do not prevent the join. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    /** A message, and whether it is an error. */
    private record CheckMessage(String sentence, boolean fault) {}

    /**
     * Runs the outbound and dial-back checks.
     *
     * @param request the join request with its secret, sent only to authenticated masters
     */
    void run(List<AdvertisedMember> masters, ObjectNode request, DialProof proof) {
        List<AdvertisedMember> there = masters.stream().filter(master -> !master.lost()).toList();
        masters.stream()
                .filter(AdvertisedMember::lost)
                .forEach(
                        master ->
                                notes.add(
                                        "Master '%s' is lost, so its ports were not tried."
                                                .formatted(master.name())));
        collect(there.stream().flatMap(this::out).toList(), MAX_OUT);
        if (asMember) {
            try (DialBackListener listener =
                    DialBackListener.open(plan.listen(), plan.ports(), proof, tasks)) {
                ObjectNode body = request.deepCopy().put("nonce", proof.text());
                collect(
                        there.stream()
                                .filter(master -> open.containsKey(master.name()))
                                .map(master -> back(master, body, listener))
                                .toList(),
                        MAX_BACK);
            }
        }
    }

    private void collect(List<Call<List<CheckMessage>>> questions, Duration longest) {
        ParallelCalls.answers(tasks, questions, longest).stream()
                .flatMap(List::stream)
                .forEach(message -> (message.fault() ? faults : notes).add(message.sentence()));
    }

    private Stream<Call<List<CheckMessage>>> out(AdvertisedMember master) {
        return master.links().stream()
                .flatMap(link -> uses(master).stream().map(use -> out(master, link, use)));
    }

    /** A port and what it is for. */
    private record Use(String name, int port) {}

    private List<Use> uses(AdvertisedMember master) {
        NodePorts ports = master.ports();
        Use raft = new Use("raft", ports.raft());
        if (master.witness()) {
            return List.of(raft);
        }
        Use https = new Use(HTTPS, ports.https());
        Use agents = new Use("agents", ports.agents());
        return asMember ? List.of(https, agents, raft) : List.of(https, agents);
    }

    private Call<List<CheckMessage>> out(AdvertisedMember master, NodeLink link, Use use) {
        HostPort at = new HostPort(link.address(), use.port());
        boolean needed = master.needs(link, plan.links());
        return new Call<>(
                () ->
                        (use.name().equals(HTTPS) ? https(master, at) : answers(at))
                                .map(why -> unreached(master, link, use, why, needed)).stream()
                                        .toList(),
                List.of(unreached(master, link, use, "it does not answer in time", needed)));
    }

    private Optional<String> https(AdvertisedMember master, HostPort at) {
        Optional<String> fault = answers(at).or(() -> client.fault(at));
        if (fault.isEmpty()) {
            open.putIfAbsent(master.name(), at);
        }
        return fault;
    }

    private static Optional<String> answers(HostPort at) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(at.host(), at.port()), CONNECT_MILLIS);
            return Optional.empty();
        } catch (SocketTimeoutException e) {
            return Optional.of("it does not answer");
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of(JoinClient.reason(e));
        }
    }

    private static CheckMessage unreached(
            AdvertisedMember master, NodeLink link, Use use, String why, boolean needed) {
        return new CheckMessage(
                "Expected to reach %s '%s' from here on link%d, %s, TCP port %d (%s), but: %s. Start it, or open that port there for this machine."
                        .formatted(
                                master.witness() ? "witness" : "master",
                                master.name(),
                                link.number(),
                                link.address(),
                                use.port(),
                                use.name(),
                                why),
                needed);
    }

    private Call<List<CheckMessage>> back(
            AdvertisedMember master, ObjectNode body, DialBackListener listener) {
        HostPort at = Optional.ofNullable(open.get(master.name())).orElseThrow();
        return new Call<>(
                () -> dialledBack(master, at, body, listener),
                List.of(unasked(master, "it does not answer in time")));
    }

    private List<CheckMessage> dialledBack(
            AdvertisedMember master, HostPort at, ObjectNode body, DialBackListener listener) {
        try {
            List<CheckMessage> all = new ArrayList<>();
            for (JsonNode found : client.send(at, "/v1/join:dial", body).path("results")) {
                boolean ours = listener.ports().contains(found.path("port").asInt(0));
                if (ours && !found.path("reached").asString("").equals("yes")) {
                    all.add(unreachable(master, found));
                }
            }
            return all;
        } catch (ProblemException e) {
            return List.of(unasked(master, e.problem().message()));
        }
    }

    private static CheckMessage unasked(AdvertisedMember master, String why) {
        return new CheckMessage(
                "Expected master '%s' to connect back to this machine, but it did not: %s"
                        .formatted(master.name(), why),
                true);
    }

    private CheckMessage unreachable(AdvertisedMember master, JsonNode found) {
        int link = found.path("link").asInt(0);
        String address = found.path("address").asString("");
        String reached = found.path("reached").asString("");
        String why =
                switch (reached) {
                    case "another" -> "another machine answers there";
                    case "barred" -> "masters do not connect to this kind of address";
                    default -> "it gets no answer";
                };
        String remedy =
                reached.equals("silent")
                        ? "Open that port here for %s.".formatted(master.address())
                        : "Give an address at which the masters reach this machine with --link%d."
                                .formatted(link);
        boolean needed = address.equals(best()) || AdvertisedMember.has(master.links(), link);
        return new CheckMessage(
                "Expected master '%s' to reach this machine on link%d, %s, TCP port %d (%s), but %s. %s"
                        .formatted(
                                master.name(),
                                link,
                                address,
                                found.path("port").asInt(0),
                                found.path("use").asString(""),
                                why,
                                remedy),
                needed);
    }

    /** The address that others will prefer, as in {@link dev.covey.model.NodeSpec#address}. */
    private String best() {
        return plan.links().stream()
                .reduce((a, b) -> b.priority() > a.priority() ? b : a)
                .map(NodeLink::address)
                .orElse("");
    }
}
