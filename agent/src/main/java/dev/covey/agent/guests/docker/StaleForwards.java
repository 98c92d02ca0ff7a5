package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.docker.DockerConnection.Listed;
import dev.covey.agent.guests.docker.PortForwardRules.Forward;
import dev.covey.agent.guests.docker.PortForwardRules.Rule;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.ChangeCounters;
import dev.covey.agent.platform.hoststate.HostResource;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/**
 * Deletes the engine's port forwarding rules for containers that no longer run. Such rules come back when somebody
 * restores a saved rule set. A stale rule could take over a published port, or expose whichever container now has the
 * old container's address.
 */
final class StaleForwards implements HostResource {
    /** Podman removes a container's rules a moment after its end. */
    private static final int COMPARISONS_UNTIL_STALE = 3;

    private final String node;
    private final DockerConnection docker;
    private final HostPrograms programs;
    private final BooleanSupplier isStarting;

    /** The rules without a container, and in how many comparisons in a row each was found. */
    private final Map<Rule, Integer> suspects = new HashMap<>();

    /**
     * Describes the rules that concern a node's containers.
     *
     * @param isStarting whether a container is being started, which has its rules before it is listed as running
     */
    StaleForwards(String node, DockerConnection docker, HostPrograms programs, BooleanSupplier isStarting) {
        this.node = node;
        this.docker = docker;
        this.programs = programs;
        this.isStarting = isStarting;
    }

    @Override
    public long changeCounter(long now) {
        return suspects.isEmpty() ? ChangeCounters.netfilter(now) : now;
    }

    @Override
    public Optional<String> drift() throws IOException {
        List<Rule> rules = PortForwardRules.read(programs).stream()
                .flatMap(table -> table.rules().stream())
                .filter(rule -> rule.forward().isPresent())
                .toList();
        boolean starting = isStarting.getAsBoolean();
        List<Rule> found = rules.isEmpty() ? rules : withoutContainer(rules);
        suspects.keySet().retainAll(found);
        found.forEach(rule -> suspects.merge(rule, starting ? 0 : 1, Integer::sum));
        return stale().stream()
                .findFirst()
                .flatMap(Rule::forward)
                .map(first -> "An old rule of the container engine forwarded port %d to %s."
                        .formatted(first.outside(), first.address()));
    }

    /** The administrator's own containers keep their rules, also on Covey's bridges. */
    private List<Rule> withoutContainer(List<Rule> rules) throws IOException {
        List<ContainerEndpoint> own = ContainerEndpoint.ofNode(docker, node);
        List<Rule> found = new ArrayList<>(rules);
        found.removeIf(rule -> own.stream().noneMatch(each -> concerns(forward(rule), each))
                || own.stream().anyMatch(each -> each.published().contains(forward(rule))));
        if (!found.isEmpty()) {
            // One that is shutting down is not listed as running, but still has its address.
            JsonNode all = docker.containers(Listed.ALL);
            for (ContainerEndpoint each : ContainerEndpoint.of(all)) {
                if (found.stream().anyMatch(rule -> forward(rule).address().equals(each.address()))) {
                    List<Forward> published = each.allPublished(docker);
                    found.removeIf(rule -> published.contains(forward(rule)));
                }
            }
        }
        return found;
    }

    private static Forward forward(Rule rule) {
        return rule.forward().orElseThrow();
    }

    private static boolean concerns(Forward forward, ContainerEndpoint endpoint) {
        return endpoint.subnet().contains(InetAddress.ofLiteral(forward.address()))
                || endpoint.published().stream().anyMatch(port -> port.outside() == forward.outside());
    }

    private List<Rule> stale() {
        return suspects.entrySet().stream()
                .filter(each -> each.getValue() >= COMPARISONS_UNTIL_STALE)
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public void apply() throws IOException {
        for (Rule rule : stale()) {
            programs.output(rule.deletion().toArray(String[]::new));
            suspects.remove(rule);
        }
    }

    @Override
    public boolean asksEngine() {
        return true;
    }

    @Override
    public String remedy() {
        return "Delete the rule that 'nft list ruleset' shows for that port.";
    }
}
