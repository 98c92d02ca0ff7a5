package dev.covey.master.cluster.workloads;

import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks all products what an operation on nodes does to their workloads. Thread-safe. */
public record NodeWorkloads(List<ProductWorkloads> products) {
    private static final int MAX_NAMED = 20;

    /** Returns all kinds of workload. */
    public List<WorkloadKind> kinds() {
        return ask(product -> product.kinds().stream()).toList();
    }

    /** Puts a question to each product, and returns all answers in the order of the products. */
    public <T> Stream<T> ask(Function<ProductWorkloads, Stream<T>> question) {
        return products.stream().flatMap(question);
    }

    /** Makes a transaction fail if a node gets work before it is committed. */
    public void expectSamePlacements(TransactionBuilder builder) {
        ask(product -> product.placementRows().stream()).forEach(builder::expectUnchanged);
    }

    /** Returns the workloads on the nodes with these ids, without the kinds that they do not have. */
    public List<WorkloadView> on(Resources resources, List<String> nodes) {
        return kinds().stream()
                .map(kind -> new WorkloadView(
                        kind.title(),
                        names(nodes, node -> kind.namesOn(resources, node)),
                        names(nodes, node -> kind.leaving(resources, node)),
                        kind.outcomes()))
                .filter(workload -> !workload.names().isEmpty())
                .toList();
    }

    /**
     * Returns the lines of a plan, one for each kind of workload on the nodes with these ids.
     *
     * @param operation selects the outcome, such as {@code WorkloadOutcomes::drain}
     */
    public List<String> describe(
            Resources resources, List<String> nodes, Function<WorkloadOutcomes, String> operation) {
        return on(resources, nodes).stream()
                .map(each -> "%s %s: %s".formatted(each.kind(), listed(each.names()), operation.apply(each.outcomes())))
                .toList();
    }

    /** Returns the lines of the plan for removing the node with this id. */
    public List<String> describeRemoval(Resources resources, String node) {
        return Stream.concat(
                        describe(resources, List.of(node), WorkloadOutcomes::removal).stream(),
                        kinds().stream().flatMap(kind -> kind.removalEffects(resources, node).stream()))
                .toList();
    }

    private static List<String> names(List<String> nodes, Function<String, Stream<String>> namesOn) {
        return nodes.stream().flatMap(namesOn).distinct().sorted().toList();
    }

    private static String listed(List<String> names) {
        String more = names.size() > MAX_NAMED ? " and %d more".formatted(names.size() - MAX_NAMED) : "";
        return names.stream().limit(MAX_NAMED).collect(Collectors.joining("', '", "'", "'")) + more;
    }
}
