package dev.covey.node.bootstrap;

import dev.covey.agent.platform.host.LocalAddresses;
import dev.covey.model.ProblemException;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import dev.covey.node.bootstrap.ParallelCalls.Call;
import dev.covey.node.preflight.AddressDetector;
import dev.covey.pki.join.DialProof;
import dev.covey.pki.tls.NodeHttpsClient;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks before a join that this machine reaches every master. If this machine will vote, the check also verifies that
 * the masters reach it. No node needs to connect to a worker. For each network link, one working address is enough. The
 * check also asks the masters whether this machine is behind NAT.
 *
 * <p>A closed port fails the check within seconds. A process that has accepted the connection gets more time, because
 * it may be slow. Single-use.
 */
final class JoinConnectivityCheck {

    private static final String HTTPS = "https";
    private static final int CONNECT_MILLIS = 3000;
    private static final Duration MAX_OUT = Duration.ofMinutes(1);
    private static final Duration MAX_BACK = Duration.ofMinutes(1);
    private static final String LATE = "it does not answer in time";

    private final JoinClient client;
    private final Function<NodePlan, ObjectNode> request;
    private final boolean asMember;
    private final TaskRunner tasks;
    private final List<String> own = LocalAddresses.list();
    private final List<String> faults = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** The HTTPS endpoints that answered, by master name. */
    private final Map<String, List<HostPort>> open = new LinkedHashMap<>();

    /** This machine's addresses at which some master reached it. */
    private final Set<String> reached = ConcurrentHashMap.newKeySet();

    /**
     * Creates a check.
     *
     * @param request builds the join request with its secret, sent only to authenticated masters
     */
    JoinConnectivityCheck(
            JoinClient client, Function<NodePlan, ObjectNode> request, boolean asMember, TaskRunner tasks) {
        this.client = client;
        this.request = request;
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

    /** A port of a master's network link, and what it is for. */
    private record Target(AdvertisedMember master, NodeLink link, String use, int port) {}

    /** The attempt to reach a target at one address; it has failed if there is a reason. */
    private record Attempt(Target target, String host, Optional<String> why) {}

    /** Runs the checks, and returns the plan with the addresses to advertise. */
    NodePlan run(List<AdvertisedMember> masters, NodePlan wanted) {
        List<AdvertisedMember> there =
                masters.stream().filter(master -> !master.lost()).toList();
        masters.stream()
                .filter(AdvertisedMember::lost)
                .forEach(master ->
                        notes.add("Master '%s' is lost, so its ports were not tried.".formatted(master.name())));
        dialOut(there, wanted);
        NodePlan plan = wanted.mayDiscoverNat()
                ? translatedSource(wanted).map(wanted::behindNat).orElse(wanted)
                : wanted;
        if (!asMember) {
            return plan;
        }
        dialBack(there, plan);
        NodeLink link = plan.links().getFirst();
        if (!faults.isEmpty() || link.local().isEmpty() || reached.contains(link.address())) {
            return plan;
        }
        // A NAT that only masks outgoing connections gives this machine no address.
        if (!plan.equals(wanted)) {
            return wanted;
        }
        notes.add(
                "The masters reach this machine at %s, but not at %s. Nodes outside its private network need that address."
                        .formatted(link.interfaceAddress(), link.address()));
        return plan;
    }

    private void record(CheckMessage message) {
        (message.fault() ? faults : notes).add(message.sentence());
    }

    private void dialOut(List<AdvertisedMember> masters, NodePlan plan) {
        List<Call<Attempt>> calls = new ArrayList<>();
        for (Target target : masters.stream().flatMap(this::targets).toList()) {
            for (String host : target.link().hostsFrom(own)) {
                calls.add(new Call<>(() -> attempt(target, host), new Attempt(target, host, Optional.of(LATE))));
            }
        }
        Map<Target, List<Attempt>> byTarget = new LinkedHashMap<>();
        for (Attempt attempt : ParallelCalls.answers(tasks, calls, MAX_OUT)) {
            Target target = attempt.target();
            byTarget.computeIfAbsent(target, _ -> new ArrayList<>()).add(attempt);
            if (attempt.why().isEmpty() && target.use().equals(HTTPS)) {
                open.computeIfAbsent(target.master().name(), _ -> new ArrayList<>())
                        .add(new HostPort(attempt.host(), target.port()));
            }
        }
        byTarget.values().stream()
                .filter(attempts ->
                        attempts.stream().allMatch(each -> each.why().isPresent()))
                .forEach(attempts -> record(unreached(attempts, plan)));
    }

    private Stream<Target> targets(AdvertisedMember master) {
        return master.links().stream().flatMap(link -> targets(master, link));
    }

    private Stream<Target> targets(AdvertisedMember master, NodeLink link) {
        NodePorts ports = master.ports();
        Target raft = new Target(master, link, "raft", ports.raft());
        if (master.witness()) {
            return Stream.of(raft);
        }
        Target https = new Target(master, link, HTTPS, ports.https());
        Target agents = new Target(master, link, "agents", ports.agents());
        return asMember ? Stream.of(https, agents, raft) : Stream.of(https, agents);
    }

    private Attempt attempt(Target target, String host) {
        HostPort at = new HostPort(host, target.port());
        boolean https = target.use().equals(HTTPS);
        return new Attempt(target, host, answers(at).or(() -> https ? client.fault(at) : Optional.empty()));
    }

    private static Optional<String> answers(HostPort at) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(at.host(), at.port()), CONNECT_MILLIS);
            return Optional.empty();
        } catch (SocketTimeoutException e) {
            return Optional.of("it does not answer");
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of(NodeHttpsClient.reason(e));
        }
    }

    private CheckMessage unreached(List<Attempt> attempts, NodePlan plan) {
        Target target = attempts.getFirst().target();
        AdvertisedMember master = target.master();
        return new CheckMessage(
                "Cannot reach %s '%s' from here on link%d, %s, TCP port %d (%s): %s. %s"
                        .formatted(
                                master.witness() ? "witness" : "master",
                                master.name(),
                                target.link().number(),
                                attempts.stream().map(Attempt::host).collect(Collectors.joining(" or ")),
                                target.port(),
                                target.use(),
                                attempts.getFirst().why().orElse(LATE),
                                remedy(master, target.link())),
                master.needs(target.link(), plan.links()));
    }

    private String remedy(AdvertisedMember master, NodeLink link) {
        boolean ipv6 = HostLiterals.isIpv6(link.address());
        if (link.ipv6().isEmpty()
                && HostLiterals.parse(link.address()).isPresent()
                && !own.isEmpty()
                && own.stream().noneMatch(address -> HostLiterals.isIpv6(address) == ipv6)) {
            return "This machine has no %s address, and the link has no other.".formatted(ipv6 ? "IPv6" : "IPv4");
        }
        String remedy = "Start it, or open that port there for this machine.";
        return master.links().size() == 1
                        && link.local().isEmpty()
                        && HostLiterals.isPrivate(link.address())
                        && !isNeighbour(link.address())
                ? remedy
                        + " If it is behind NAT, run 'covey node readdress %s --link0 PUBLIC,local=%s' on a master."
                                .formatted(ShellWords.quote(master.name()), link.address())
                : remedy;
    }

    private boolean isNeighbour(String host) {
        return own.stream().anyMatch(address -> HostLiterals.areNeighbours(address, host));
    }

    /** Asks the masters outside this network where its requests come from. */
    private Optional<String> translatedSource(NodePlan plan) {
        ObjectNode body = request.apply(plan);
        List<Call<String>> calls = open.values().stream()
                .flatMap(List::stream)
                .filter(at -> !isNeighbour(at.host()))
                .map(at -> new Call<>(() -> source(at, body), ""))
                .toList();
        return ParallelCalls.answers(tasks, calls, MAX_BACK).stream()
                .filter(seen -> HostLiterals.parse(seen).isPresent())
                .filter(seen -> AddressDetector.mayTranslate(
                        seen, plan.links().getFirst().address()))
                .findFirst();
    }

    private String source(HostPort at, ObjectNode body) {
        try {
            return client.send(at, "/v1/join:check", body).path("source").asString("");
        } catch (ProblemException e) {
            return ""; // The other masters, or the masters' connections back, decide.
        }
    }

    private void dialBack(List<AdvertisedMember> masters, NodePlan plan) {
        DialProof proof = DialProof.generate(IdGenerator.secure()::secret);
        ObjectNode body = request.apply(plan).put("nonce", proof.text());
        try (DialBackListener listener = DialBackListener.open(plan.listen(), plan.ports(), proof, tasks)) {
            List<Call<List<CheckMessage>>> calls = masters.stream()
                    .filter(master -> open.containsKey(master.name()))
                    .map(master -> new Call<>(
                            () -> dialledBack(master, plan, body, listener.ports()), List.of(notChecked(master, LATE))))
                    .toList();
            ParallelCalls.answers(tasks, calls, MAX_BACK).stream()
                    .flatMap(List::stream)
                    .forEach(this::record);
        }
    }

    private List<CheckMessage> dialledBack(
            AdvertisedMember master, NodePlan plan, ObjectNode body, Set<Integer> ports) {
        HostPort at = open.getOrDefault(master.name(), List.of()).getFirst();
        Map<List<Integer>, List<JsonNode>> byLinkAndPort = new LinkedHashMap<>();
        try {
            for (JsonNode found : client.send(at, "/v1/join:dial", body).path("results")) {
                byLinkAndPort
                        .computeIfAbsent(
                                List.of(
                                        found.path("link").asInt(0),
                                        found.path("port").asInt(0)),
                                _ -> new ArrayList<>())
                        .add(found);
                if (isReached(found)) {
                    reached.add(found.path("address").asString(""));
                }
            }
        } catch (ProblemException e) {
            return List.of(notChecked(master, e.problem().message()));
        }
        return byLinkAndPort.values().stream()
                .filter(results -> results.stream().noneMatch(JoinConnectivityCheck::isReached))
                .map(List::getFirst)
                .filter(found -> ports.contains(found.path("port").asInt(0)))
                .map(found -> unreachable(master, plan, found))
                .toList();
    }

    private static boolean isReached(JsonNode found) {
        return found.path("reached").asString("").equals("yes");
    }

    private static CheckMessage notChecked(AdvertisedMember master, String why) {
        return new CheckMessage(
                "Master '%s' did not connect back to this machine: %s".formatted(master.name(), why), true);
    }

    private static CheckMessage unreachable(AdvertisedMember master, NodePlan plan, JsonNode found) {
        int link = found.path("link").asInt(0);
        String address = found.path("address").asString("");
        String reached = found.path("reached").asString("");
        String why = switch (reached) {
            case "another" -> "another machine answers there";
            case "barred" -> "masters do not connect to this kind of address";
            default -> "it gets no answer";
        };
        String remedy;
        if (!reached.equals("silent")) {
            remedy = "Give an address at which the masters reach this machine with --link%d.".formatted(link);
        } else if (plan.links().stream()
                .anyMatch(own -> own.number() == link && own.local().isPresent())) {
            remedy = "Forward that port in the NAT, and open it for %s. A worker needs no forwarded management port."
                    .formatted(master.address());
        } else {
            remedy = "Open that port here for %s.".formatted(master.address());
        }
        boolean best = link
                == plan.links().stream().min(NodeLink.BEST_FIRST).orElseThrow().number();
        return new CheckMessage(
                "Master '%s' cannot reach this machine on link%d, %s, TCP port %d (%s): %s. %s"
                        .formatted(
                                master.name(),
                                link,
                                address,
                                found.path("port").asInt(0),
                                found.path("use").asString(""),
                                why,
                                remedy),
                best || AdvertisedMember.has(master.links(), link));
    }
}
