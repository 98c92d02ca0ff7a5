package dev.covey.master.cluster.firewall;

import dev.covey.master.cluster.firewall.rules.FirewallEvaluator;
import dev.covey.master.cluster.firewall.rules.FirewallInventory;
import dev.covey.master.cluster.firewall.rules.FirewallMacros;
import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.cluster.firewall.rules.IpProtocols;
import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ForwardingPolicy;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpRoute;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.net.HostLiterals;
import dev.covey.wire.v1.FirewallAction;
import dev.covey.wire.v1.FirewallReport;
import dev.covey.wire.v1.FirewallRule;
import dev.covey.wire.v1.LoggedPacket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Read-only REST endpoints for the firewall: node states, counters, logs, tests and macros. */
record FirewallDiagnosticEndpoints(
        CommandExecutor executor, FirewallInspector inspector, InstantSource time, List<FirewallSource> sources) {
    private static final int ECHO_REQUEST = 8;
    private static final int ECHO_REQUEST_V6 = 128;
    private static final QueryParameter FROM =
            QueryParameter.text("from", "The source: an IP address, a node, or instance:NAME.");
    private static final QueryParameter TO =
            QueryParameter.text("to", "The destination, as HOST:PORT where the protocol has ports.");
    private static final QueryParameter PROTOCOL =
            QueryParameter.text("protocol", "The IP protocol's name or number. Default: tcp.");
    private static final QueryParameter INTERFACE =
            QueryParameter.text("interface", "The network interface that the packet passes.");

    List<ApiEndpoint> endpoints() {
        return List.of(
                get(
                        "/nodes",
                        ForwardingPolicy.ACTIVE,
                        "Returns the state of each node's firewall.",
                        FirewallNodesView.class,
                        this::nodes),
                get(
                        "/nodes/{node}",
                        ForwardingPolicy.ACTIVE,
                        "Returns a node's rules with their counters, and its log.",
                        FirewallActivityView.class,
                        this::activity),
                get(
                        "/verdict",
                        ForwardingPolicy.LOCAL,
                        "Finds the rule that decides a connection.",
                        FirewallVerdictView.class,
                        this::verdict,
                        FROM,
                        TO,
                        PROTOCOL,
                        INTERFACE),
                get(
                        "/macros",
                        ForwardingPolicy.LOCAL,
                        "Lists the macros that rules can use.",
                        FirewallMacrosView.class,
                        (_, _) -> macros()));
    }

    private <V> ApiEndpoint get(
            String path,
            ForwardingPolicy reach,
            String summary,
            Class<V> type,
            BiFunction<ApiCall, FirewallSnapshot, V> handler,
            QueryParameter... parameters) {
        return new ApiEndpoint(
                HttpRoute.of(RequestMethod.GET, FirewallEndpoints.PATH + path),
                AccessLevel.VIEWER,
                reach,
                EndpointDoc.reads(FirewallEndpoints.TAG, summary, type).with(parameters),
                call -> {
                    ReadResult read = executor.reading(call);
                    return read.mark(ApiResponse.json(
                            handler.apply(call, FirewallSnapshot.read(read.resources(), time.instant(), sources))));
                });
    }

    private FirewallNodesView nodes(ApiCall call, FirewallSnapshot snapshot) {
        var nodes = FirewallInspector.nodesByName(snapshot.resources());
        var replies = inspector.ask(nodes, false);
        return new FirewallNodesView(nodes.stream()
                .map(node -> nodeView(node.name(), replies.get(node.id())))
                .toList());
    }

    private static FirewallNodeView nodeView(String name, FirewallInspector.@Nullable Reply reply) {
        if (reply == null) {
            return new FirewallNodeView(name, Enforcement.UNREACHABLE, "It keeps its last confirmed rules.");
        }
        Enforcement state = switch (reply.report().getState()) {
            case DISABLED -> Enforcement.DISABLED;
            case ACTIVE -> reply.report().getTrial().isEmpty() ? Enforcement.ACTIVE : Enforcement.TRIAL;
            case STOPPED -> Enforcement.STOPPED;
            case UNSUPPORTED -> Enforcement.UNSUPPORTED;
            case FAILED, UNRECOGNIZED -> Enforcement.FAILED;
        };
        return new FirewallNodeView(name, state, ObservedNode.cut(reply.report().getMessage()));
    }

    private FirewallActivityView activity(ApiCall call, FirewallSnapshot snapshot) {
        var node = snapshot.resources().find(CoreKinds.NODE, call.variable("node"));
        FirewallInspector.Reply reply = inspector.ask(List.of(node), true).get(node.id());
        FirewallReport report = reply == null ? FirewallReport.getDefaultInstance() : reply.report();
        Map<String, FirewallCounterView> counters = new LinkedHashMap<>();
        for (FirewallRule rule : snapshot.inForce().compile(node.id()).getRulesList()) {
            counters.putIfAbsent(
                    rule.getId(),
                    new FirewallCounterView(
                            FirewallRuleView.of(rule),
                            Optional.ofNullable(report.getPacketsMap().get(rule.getId()))));
        }
        return new FirewallActivityView(
                nodeView(node.name(), reply),
                List.copyOf(counters.values()),
                report.getLogList().stream().map(FirewallLogEntryView::of).toList());
    }

    private FirewallVerdictView verdict(ApiCall call, FirewallSnapshot snapshot) {
        FirewallEvaluator.Packet packet = packet(call, snapshot.inventory());
        var decision = new FirewallEvaluator(snapshot.inventory(), snapshot.inForce()).decide(packet);
        return new FirewallVerdictView(
                decision.map(found -> found.rule().getAction())
                        .orElse(FirewallAction.ACCEPT)
                        .name(),
                packet.source().getHostAddress(),
                packet.destination().getHostAddress(),
                decision.map(found -> snapshot.resources()
                        .require(CoreKinds.NODE, found.node())
                        .name()),
                decision.map(found -> FirewallRuleView.of(found.rule())));
    }

    private static FirewallEvaluator.Packet packet(ApiCall call, FirewallInventory inventory) {
        int protocol = IpProtocols.parse(PROTOCOL.of(call).orElse("tcp"));
        String to = TO.of(call).orElse("");
        int port = 0;
        if (IpProtocols.hasPorts(protocol)) {
            FieldChecks.that(to.matches(".+:[0-9]{1,5}"), "destination", "HOST:PORT, such as berlin:22", to);
            port = Integer.parseInt(to.substring(to.lastIndexOf(':') + 1));
            FieldChecks.port("port", port);
            to = to.substring(0, to.lastIndexOf(':'));
        }
        List<InetAddress> destinations = addresses("destination", to.replaceAll("^\\[|]$", ""), inventory);
        InetAddress source = addresses("source", FROM.of(call).orElse(""), inventory).stream()
                .filter(address -> destinations.stream().anyMatch(address.getClass()::isInstance))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        new Problem.Invalid("destination", "has no address of the same IP version as the source.")));
        InetAddress destination = destinations.stream()
                .filter(source.getClass()::isInstance)
                .findFirst()
                .orElseThrow();
        if (protocol == IpProtocols.ICMP || protocol == IpProtocols.ICMPV6) {
            protocol = source instanceof Inet4Address ? IpProtocols.ICMP : IpProtocols.ICMPV6;
            port = source instanceof Inet4Address ? ECHO_REQUEST : ECHO_REQUEST_V6;
        }
        return new FirewallEvaluator.Packet(
                source,
                destination,
                protocol,
                AdministratorSession.EPHEMERAL_PORT,
                port,
                INTERFACE.of(call).orElse(""));
    }

    private static List<InetAddress> addresses(String field, String host, FirewallInventory inventory) {
        List<String> addresses = HostLiterals.isAddress(host)
                ? List.of(host)
                : inventory
                        .find(host.matches("(node|instance):.+") ? host : "node:" + host)
                        .map(found -> inventory.addressesOf(found.id()))
                        .orElse(List.of());
        FieldChecks.that(
                !addresses.isEmpty(), field, "an IP address, a node, or instance:NAME in a private network", host);
        return addresses.stream().map(InetAddress::ofLiteral).toList();
    }

    private static FirewallMacrosView macros() {
        return new FirewallMacrosView(FirewallMacros.all().entrySet().stream()
                .map(macro -> new FirewallMacroView(macro.getKey(), macro.getValue()))
                .toList());
    }

    enum Enforcement {
        DISABLED,
        ACTIVE,
        TRIAL,
        STOPPED,
        UNSUPPORTED,
        FAILED,
        UNREACHABLE
    }

    /** The firewalls of all nodes. */
    record FirewallNodesView(List<FirewallNodeView> items) {}

    /** What a node's kernel enforces. */
    record FirewallNodeView(String name, Enforcement state, String message) {}

    /** A node's rules in the order of evaluation, and its log with the oldest entry first. */
    record FirewallActivityView(
            FirewallNodeView node, List<FirewallCounterView> rules, List<FirewallLogEntryView> log) {}

    /**
     * A rule and how often it matched.
     *
     * @param packets packets of new connections; null if the node does not report the rule
     */
    record FirewallCounterView(FirewallRuleView rule, Optional<Long> packets) {}

    /**
     * A rule and its origin.
     *
     * @param line its line in the configuration; null for policies and automatic rules
     */
    record FirewallRuleView(
            String id, String chain, String section, Optional<Integer> line, String action, String text) {
        static FirewallRuleView of(FirewallRule rule) {
            return new FirewallRuleView(
                    rule.getId(),
                    rule.getChain().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    rule.getSection(),
                    Optional.of(rule.getLine()).filter(line -> line > 0),
                    rule.getAction().name(),
                    rule.getText());
        }
    }

    /** A logged packet. */
    record FirewallLogEntryView(
            Instant at, String action, String protocol, String source, String destination, String rule) {
        static FirewallLogEntryView of(LoggedPacket packet) {
            return new FirewallLogEntryView(
                    Instant.ofEpochMilli(packet.getAtMillis()),
                    packet.getAction().name(),
                    IpProtocols.name(packet.getProtocol()),
                    packet.getSource(),
                    packet.getDestination(),
                    packet.getRule());
        }
    }

    /**
     * What happens to a new connection.
     *
     * @param rule the deciding rule; null if the connection is not filtered
     */
    record FirewallVerdictView(
            String action, String source, String destination, Optional<String> node, Optional<FirewallRuleView> rule) {}

    /** All macros. */
    record FirewallMacrosView(List<FirewallMacroView> items) {}

    /** A macro and its protocols and ports. */
    record FirewallMacroView(String name, List<String> services) {}
}
