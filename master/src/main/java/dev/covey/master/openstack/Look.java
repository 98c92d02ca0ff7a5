package dev.covey.master.openstack;

import dev.covey.master.openstack.Heat.Part;
import dev.covey.master.openstack.Heat.Stack;
import dev.covey.master.rows.ObservedStack;
import dev.covey.master.rows.ObservedStack.Server;
import dev.covey.master.rows.ObservedStack.State;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Reads the current state of a Heat stack.
 *
 * @param order what it is to be
 */
record Look(Cloud cloud, StackOrder order) {

    private static final Set<String> ANSWERING = Set.of("ONLINE", "NO_MONITOR");

    /** A server of a pool, as Octavia sees it. */
    private record Member(String address, boolean answers) {
        static final Member UNKNOWN = new Member("", false);
    }

    /**
     * Returns the stack's observed state.
     *
     * @param state the overall state, already determined
     */
    ObservedStack at(Stack stack, State state) {
        Map<String, Part> parts =
                new Heat(cloud)
                        .parts(stack).stream()
                                .collect(
                                        Collectors.toMap(
                                                Part::name, Function.identity(), Look::newer));
        Map<String, Server> servers = servers(parts);
        String why =
                switch (state) {
                    case SETTLED -> "";
                    case COMING -> progress(servers);
                    case FAILED -> failure(stack, parts);
                };
        return new ObservedStack(
                stack.id(),
                state,
                why,
                ready(parts, Frontage.BALANCER).map(Part::id).orElse(""),
                address(parts),
                ready(parts, Frontage.RECORD).map(_ -> Frontage.domain(order)).orElse(""),
                publicAddress(parts, Template.BASTION_ADDRESS),
                servers);
    }

    /** Picks the newer resource; two share a name during replacement. */
    private static Part newer(Part one, Part other) {
        return one.created().compareTo(other.created()) > 0 ? one : other;
    }

    private static String progress(Map<String, Server> servers) {
        long there =
                servers.values().stream()
                        .filter(server -> server.state() == Server.State.RUNNING)
                        .count();
        return "Heat is updating the stack: %d of %d servers exist."
                .formatted(there, servers.size());
    }

    private static String failure(Stack stack, Map<String, Part> parts) {
        return parts.values().stream()
                .filter(Part::hasFailed)
                .map(Part::reason)
                .filter(reason -> !reason.isEmpty())
                .min(Comparator.naturalOrder())
                .map(Look::sentence)
                .orElseGet(() -> sentence(stack.reason()));
    }

    /** Strips the exception and resource names from a Heat error. */
    private static String sentence(String reason) {
        String plain = reason.replaceFirst("^(\\w+: )?(resources\\.[\\w-]+: )?", "");
        return Reply.shortened(plain.isEmpty() ? reason : plain);
    }

    private String address(Map<String, Part> parts) {
        if (order.entrance().publicNetwork().isEmpty()) {
            return ready(parts, Frontage.BALANCER)
                    .flatMap(
                            part ->
                                    find(
                                            Component.OCTAVIA,
                                            "/lbaas/loadbalancers/" + part.id(),
                                            "loadbalancer"))
                    .map(tree -> tree.path("vip_address").stringValue(""))
                    .orElse("");
        }
        return publicAddress(parts, Frontage.PUBLIC_ADDRESS);
    }

    private String publicAddress(Map<String, Part> parts, String name) {
        return ready(parts, name)
                .flatMap(part -> find(Component.NEUTRON, "/floatingips/" + part.id(), "floatingip"))
                .map(tree -> tree.path("floating_ip_address").stringValue(""))
                .orElse("");
    }

    private Map<String, Server> servers(Map<String, Part> parts) {
        Map<String, Member> members = members(parts);
        return order.servers().stream()
                .map(StackOrder.Server::id)
                .collect(Collectors.toMap(id -> id, id -> server(id, parts, members)));
    }

    private static Server server(String id, Map<String, Part> parts, Map<String, Member> members) {
        Part server = parts.getOrDefault(Template.SERVER + id, Part.MISSING);
        Part member = parts.getOrDefault(Template.MEMBER + id, Part.MISSING);
        Optional<Part> broken = Stream.of(server, member).filter(Part::isBroken).findFirst();
        Member seen = members.getOrDefault(member.id(), Member.UNKNOWN);
        return new Server(
                broken.isPresent()
                        ? Server.State.FAILED
                        : server.exists() ? Server.State.RUNNING : Server.State.PREPARING,
                broken.map(part -> sentence(part.reason())).orElse(""),
                seen.address(),
                seen.answers());
    }

    /** Returns the pool members by id. */
    private Map<String, Member> members(Map<String, Part> parts) {
        return ready(parts, Frontage.POOL)
                .flatMap(
                        pool ->
                                find(
                                        Component.OCTAVIA,
                                        "/lbaas/pools/" + pool.id() + "/members",
                                        "members"))
                .map(JsonNode::valueStream)
                .orElseGet(Stream::empty)
                .collect(
                        Collectors.toMap(
                                tree -> tree.path("id").stringValue(""),
                                Look::member,
                                (one, _) -> one));
    }

    private static Member member(JsonNode tree) {
        return new Member(
                tree.path("address").stringValue(""),
                ANSWERING.contains(tree.path("operating_status").stringValue("")));
    }

    private static Optional<Part> ready(Map<String, Part> parts, String name) {
        return Optional.ofNullable(parts.get(name)).filter(Part::exists);
    }

    /** Fetches a resource; empty if it was deleted outside Heat. */
    private Optional<JsonNode> find(Component service, String path, String field) {
        Reply reply = cloud.ask(service, "GET", path, Optional.empty());
        return reply.isMissing() ? Optional.empty() : Optional.of(reply.json(field).path(field));
    }
}
