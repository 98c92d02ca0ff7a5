package dev.covey.master.cluster.compromise;

import dev.covey.master.cluster.files.ConfigTree;
import dev.covey.master.cluster.workloads.NamedResources;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.stream.Stream;

/** Determines from the store which secrets a node has had access to. */
record NodeExposure(Resources resources, Resource<NodeSpec, NodeStatus> node, NodeWorkloads workloads) {
    /** Returns the resources for which Covey orders certificates with new keys. */
    List<Resource<?, ?>> renewable() {
        return workloads
                .ask(product -> product.renewableOn(resources, node.id()))
                .toList();
    }

    /** Returns the join strings that it has used, and which may admit more machines. */
    List<Resource<JoinStringSpec, JoinStringStatus>> joinStrings() {
        return resources.stream(CoreKinds.JOIN_STRING)
                .filter(string -> usedBy(string).contains(node.id()))
                .toList();
    }

    /** Returns sentences about what Covey does. */
    List<String> automatic() {
        return sentences(Stream.of(
                NamedResources.of("Covey orders certificates with new keys for: %s.", renewable().stream()),
                NamedResources.of("Covey revokes the join string %s.", joinStrings().stream())));
    }

    /**
     * Returns sentences about what only an administrator can do. That includes generated secrets: a database keeps its
     * password on its disk, so a new value would lock its clients out.
     */
    List<String> manual() {
        return sentences(Stream.of(
                        ofMember(), workloads.ask(product -> product.exposedBy(resources, node).stream()), ofAnyNode())
                .flatMap(each -> each));
    }

    private Stream<NamedResources> ofMember() {
        return Stream.of(
                NamedResources.when(
                        node.spec().master(),
                        "It was a master, so it had every secret and key, and root on every node. Removing it is not"
                                + " enough: set up a new cluster."),
                NamedResources.when(
                        node.spec().witness(),
                        "It was a witness and had a copy of the database. See docs/security.md for what that gives."));
    }

    private Stream<NamedResources> ofAnyNode() {
        return Stream.of(
                NamedResources.when(
                        new ConfigTree(resources.view()).revisionFor(node.id()) > 0,
                        "Change what is secret in the configuration files that it could read, and check"
                                + " those that it could write."),
                NamedResources.of(
                        "Check that these nodes, which used the same join string, are yours: %s.",
                        joinStrings().stream()
                                .flatMap(string -> usedBy(string).stream())
                                .filter(id -> !id.equals(node.id()))
                                .flatMap(id -> resources.get(CoreKinds.NODE, id).stream())),
                NamedResources.when(
                        true,
                        "Covey has no record of instances and load balancers that left it long ago."
                                + " Replace their secrets too."));
    }

    private static List<String> usedBy(Resource<JoinStringSpec, JoinStringStatus> string) {
        return string.status().orElse(JoinStringStatus.NONE).usedBy();
    }

    private static List<String> sentences(Stream<NamedResources> all) {
        return all.flatMap(each -> each.text().stream()).toList();
    }
}
