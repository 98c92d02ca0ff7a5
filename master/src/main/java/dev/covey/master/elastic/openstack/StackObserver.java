package dev.covey.master.elastic.openstack;

import dev.covey.master.elastic.openstack.HeatClient.Stack;
import dev.covey.master.elastic.openstack.HeatClient.StackResource;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.guests.groups.ObservedStack.Server;
import dev.covey.master.guests.groups.ObservedStack.State;
import dev.covey.model.PluralForms;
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
 * @param order the stack's desired contents
 */
record StackObserver(OpenStackSession cloud, DesiredStack order) {

    private static final Set<String> HEALTHY = Set.of("ONLINE", "NO_MONITOR");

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
        Map<String, StackResource> parts = new HeatClient(cloud)
                .parts(stack).stream()
                        .collect(Collectors.toMap(StackResource::name, Function.identity(), StackObserver::newer));
        Map<String, Server> servers = servers(parts);
        String why = switch (state) {
            case SETTLED -> "";
            case COMING -> progress(servers);
            case FAILED -> failure(stack, parts);
        };
        return new ObservedStack(
                stack.id(),
                state,
                why,
                ready(parts, LoadBalancerTemplate.BALANCER)
                        .map(StackResource::id)
                        .orElse(""),
                address(parts),
                ready(parts, LoadBalancerTemplate.RECORD)
                        .map(_ -> LoadBalancerTemplate.domain(order))
                        .orElse(""),
                publicAddress(parts, HeatTemplate.BASTION_ADDRESS),
                servers);
    }

    /** Picks the newer resource; two share a name during replacement. */
    private static StackResource newer(StackResource one, StackResource other) {
        return one.created().compareTo(other.created()) > 0 ? one : other;
    }

    private static String progress(Map<String, Server> servers) {
        long there = servers.values().stream()
                .filter(server -> server.state() == Server.State.RUNNING)
                .count();
        return "Heat is updating the stack: %d of %s."
                .formatted(there, PluralForms.count(servers.size(), "server exists", "servers exist"));
    }

    private static String failure(Stack stack, Map<String, StackResource> parts) {
        return parts.values().stream()
                .filter(StackResource::hasFailed)
                .map(StackResource::reason)
                .filter(reason -> !reason.isEmpty())
                .min(Comparator.naturalOrder())
                .map(StackObserver::sentence)
                .orElseGet(() -> sentence(stack.reason()));
    }

    /** Strips the exception and resource names from a Heat error. */
    private static String sentence(String reason) {
        String plain = reason.replaceFirst("^(\\w+: )?(resources\\.[\\w-]+: )?", "");
        return OpenStackResponse.shortened(plain.isEmpty() ? reason : plain);
    }

    private String address(Map<String, StackResource> parts) {
        if (order.listener().publicNetwork().isEmpty()) {
            return ready(parts, LoadBalancerTemplate.BALANCER)
                    .flatMap(resource ->
                            find(OpenStackService.OCTAVIA, "/lbaas/loadbalancers/" + resource.id(), "loadbalancer"))
                    .map(tree -> tree.path("vip_address").stringValue(""))
                    .orElse("");
        }
        return publicAddress(parts, LoadBalancerTemplate.PUBLIC_ADDRESS);
    }

    private String publicAddress(Map<String, StackResource> parts, String name) {
        return ready(parts, name)
                .flatMap(resource -> find(OpenStackService.NEUTRON, "/floatingips/" + resource.id(), "floatingip"))
                .map(tree -> tree.path("floating_ip_address").stringValue(""))
                .orElse("");
    }

    private Map<String, Server> servers(Map<String, StackResource> parts) {
        Map<String, Member> members = members(parts);
        return order.servers().stream()
                .map(DesiredStack.Server::id)
                .collect(Collectors.toMap(id -> id, id -> server(id, parts, members)));
    }

    private static Server server(String id, Map<String, StackResource> parts, Map<String, Member> members) {
        StackResource server = parts.getOrDefault(HeatTemplate.SERVER + id, StackResource.MISSING);
        StackResource member = parts.getOrDefault(HeatTemplate.MEMBER + id, StackResource.MISSING);
        Optional<StackResource> broken =
                Stream.of(server, member).filter(StackResource::isBroken).findFirst();
        Member seen = members.getOrDefault(member.id(), Member.UNKNOWN);
        return new Server(
                broken.isPresent()
                        ? Server.State.FAILED
                        : server.exists() ? Server.State.RUNNING : Server.State.PREPARING,
                broken.map(resource -> sentence(resource.reason())).orElse(""),
                seen.address(),
                seen.answers());
    }

    /** Returns the pool members by id. */
    private Map<String, Member> members(Map<String, StackResource> parts) {
        return ready(parts, LoadBalancerTemplate.POOL)
                .flatMap(pool -> find(OpenStackService.OCTAVIA, "/lbaas/pools/" + pool.id() + "/members", "members"))
                .map(JsonNode::valueStream)
                .orElseGet(Stream::empty)
                .collect(Collectors.toMap(
                        tree -> tree.path("id").stringValue(""), StackObserver::member, (one, _) -> one));
    }

    private static Member member(JsonNode tree) {
        return new Member(
                tree.path("address").stringValue(""),
                HEALTHY.contains(tree.path("operating_status").stringValue("")));
    }

    private static Optional<StackResource> ready(Map<String, StackResource> parts, String name) {
        return Optional.ofNullable(parts.get(name)).filter(StackResource::exists);
    }

    /** Fetches a resource; empty if it was deleted outside Heat. */
    private Optional<JsonNode> find(OpenStackService service, String path, String field) {
        OpenStackResponse response = cloud.ask(service, "GET", path, Optional.empty());
        return response.isMissing()
                ? Optional.empty()
                : Optional.of(response.json(field).path(field));
    }
}
