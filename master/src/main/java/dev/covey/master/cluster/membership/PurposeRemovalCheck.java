package dev.covey.master.cluster.membership;

import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses to remove a purpose from a worker that still has work of that kind. A worker therefore never has work that
 * its purposes do not allow.
 */
record PurposeRemovalCheck(Resources resources, Resource<NodeSpec, NodeStatus> node, NodeWorkloads workloads) {

    private static final int MAX_NAMED = 5;

    /** Checks the purposes that the node is to have, and makes the transaction fail if it gets work meanwhile. */
    void check(Set<NodePurpose> wanted, TransactionBuilder builder) {
        if (!wanted.containsAll(node.spec().purposes())) {
            Stream.of(NodePurpose.values())
                    .filter(purpose -> !wanted.contains(purpose))
                    .forEach(this::requireUnused);
            workloads.expectSamePlacements(builder);
        }
    }

    private void requireUnused(NodePurpose purpose) {
        List<String> work = workloads
                .ask(product -> product.needing(purpose, resources, node.id()))
                .map(each -> "%s '%s'".formatted(each.noun(), each.name()))
                .distinct()
                .sorted()
                .toList();
        if (!work.isEmpty()) {
            String more = work.size() > MAX_NAMED ? " and %d more".formatted(work.size() - MAX_NAMED) : "";
            throw CommandPreconditions.conflict(
                    "purpose_in_use",
                    "Node '%s' needs the purpose %s for %s%s. %s"
                            .formatted(
                                    node.name(),
                                    purpose.word(),
                                    work.stream().limit(MAX_NAMED).collect(Collectors.joining(", ")),
                                    more,
                                    advice(purpose)));
        }
    }

    private String advice(NodePurpose purpose) {
        String drain = "Run 'covey node drain %s', ".formatted(ShellWords.lastArgument(node.name()));
        return switch (purpose) {
            case VPN -> "Delete its inbounds first.";
            case INSTANCES -> drain + "and migrate or delete what stays.";
            case BALANCER ->
                drain + "and wait until another worker has taken over. An inbound with its own site stays.";
        };
    }
}
