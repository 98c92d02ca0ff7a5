package dev.covey.master.cluster.compromise;

import dev.covey.master.cluster.files.ConfigTree;
import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.SecretSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** What a node knows, as far as the store shows it: its present work, and the last move of each instance. */
record NodeExposure(Resources resources, Resource<NodeSpec, NodeStatus> node) {

    /** Keeps the operation's row small, so that its size cannot prevent the removal. */
    private static final int MAX_LISTED_CHARACTERS = 4000;

    /** Returns the domains of its load balancers whose certificates Covey orders. */
    List<Resource<DomainSpec, NoStatus>> acmeDomains() {
        return domains().filter(domain -> domain.spec().acme().isPresent()).toList();
    }

    /** Returns the join strings that it has used, and which may admit more machines. */
    List<Resource<JoinStringSpec, JoinStringStatus>> joinStrings() {
        return resources.stream(CoreKinds.JOIN_STRING)
                .filter(string -> usedBy(string).contains(node.id()))
                .toList();
    }

    /** Returns sentences about what Covey does. */
    List<String> automatic() {
        return Stream.of(
                        naming("Covey orders certificates with new keys for: %s.", acmeDomains().stream()),
                        naming("Covey revokes the join string %s.", joinStrings().stream()))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Returns sentences about what only an administrator can do. That includes generated secrets: a database keeps its
     * password on its disk, so a new value would lock its clients out.
     */
    List<String> manual() {
        return Stream.of(ofMember(), ofGuests(), ofSites(), ofAnyNode())
                .flatMap(List::stream)
                .flatMap(Optional::stream)
                .toList();
    }

    private List<Optional<String>> ofMember() {
        return List.of(
                when(
                        node.spec().master(),
                        "It was a master, so it had every secret and key, and root on every node. Removing it is not"
                                + " enough: set up a new cluster."),
                when(
                        node.spec().witness(),
                        "It was a witness and had a copy of the database. See docs/security.md for what that gives."));
    }

    private List<Optional<String>> ofGuests() {
        boolean hosts = node.spec().serves(NodePurpose.INSTANCES);
        return List.of(
                naming("Replace these secrets, and change each in the application that has stored it: %s.", secrets()),
                naming(
                        "Change these registry logins, with which it may have pulled images: %s.",
                        resources.stream(GuestKinds.SECRET)
                                .filter(secret -> hosts && !secret.spec().user().isEmpty())),
                naming(
                        "Change what is secret in the environment, user data, image and disks of these instances: %s.",
                        instances()),
                naming(
                        "It had the data of these volumes: %s.",
                        resources.stream(GuestKinds.VOLUME)
                                .filter(volume ->
                                        PlacedVolume.of(resources, volume).involves(node.id()))),
                naming(
                        "Remove these nodes as compromised too, because they ran on it: %s.",
                        instances().flatMap(instance -> ElasticWorkerSetup.node(resources, instance.id()).stream())),
                naming(
                        "Replace these backup repositories, whose passphrases and bucket keys it was given: %s.",
                        resources.stream(GuestKinds.REPOSITORY)
                                .filter(each -> each.spec().node().isEmpty()
                                        ? hosts
                                        : each.spec().node().equals(node.id()))));
    }

    private List<Optional<String>> ofSites() {
        return List.of(
                naming(
                        "Upload certificates with new keys for: %s.",
                        domains().filter(domain -> domain.spec().acme().isEmpty())),
                naming("Ask their issuers to revoke the old certificates of: %s.", domains()));
    }

    private List<Optional<String>> ofAnyNode() {
        return List.of(
                when(
                        !resources.view().ids(VpnKinds.USER).isEmpty(),
                        "Its VPN credentials work on no other server, but subscription links that apps sent to it do."
                                + " Replace those with 'covey user revoke'."),
                naming(
                        "Imported secrets that it had also work on the other servers of their routes. End them with 'covey user retire-secrets', and replace the certificates of these panels: %s.",
                        resources.stream(VpnKinds.PANEL)),
                when(
                        new ConfigTree(resources.view()).revisionFor(node.id()) > 0,
                        "Change what is secret in the configuration files that it could read, and check"
                                + " those that it could write."),
                naming(
                        "Check that these nodes, which used the same join string, are yours: %s.",
                        joinStrings().stream()
                                .flatMap(string -> usedBy(string).stream())
                                .filter(id -> !id.equals(node.id()))
                                .flatMap(id -> resources.get(CoreKinds.NODE, id).stream())),
                Optional.of("Covey has no record of instances and load balancers that left it long ago."
                        + " Replace their secrets too."));
    }

    private Stream<Resource<InstanceSpec, InstanceStatus>> instances() {
        return resources.stream(GuestKinds.INSTANCE).filter(instance -> runsThere(instance) || hasMovedVia(instance));
    }

    private boolean runsThere(Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.status()
                .filter(status -> status.node().equals(node.id()))
                .isPresent();
    }

    private boolean hasMovedVia(Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.status()
                        .filter(status -> status.before().equals(node.id()))
                        .isPresent()
                || InstanceMigration.of(resources.view(), instance.id())
                        .filter(move ->
                                move.source().equals(node.id()) || move.target().equals(node.id()))
                        .isPresent();
    }

    private Stream<Resource<SecretSpec, NoStatus>> secrets() {
        return instances()
                .flatMap(instance -> SecretBindings.ids(instance.spec()).stream())
                .distinct()
                .flatMap(id -> resources.get(GuestKinds.SECRET, id).stream());
    }

    private Stream<Resource<DomainSpec, NoStatus>> domains() {
        return resources.stream(ElasticKinds.LOAD_BALANCER)
                .filter(balancer -> balancer.spec().node().equals(node.id()))
                .flatMap(balancer -> balancer.spec().domains().stream())
                .map(served -> served.domain())
                .distinct()
                .flatMap(id -> resources.get(ElasticKinds.DOMAIN, id).stream())
                .filter(domain -> domain.spec().certificate().isPresent());
    }

    private static List<String> usedBy(Resource<JoinStringSpec, JoinStringStatus> string) {
        return string.status().orElse(JoinStringStatus.NONE).usedBy();
    }

    private static Optional<String> when(boolean applies, String sentence) {
        return applies ? Optional.of(sentence) : Optional.empty();
    }

    /** Puts the names in the place of {@code %s}; empty if there are none. */
    private static Optional<String> naming(String sentence, Stream<? extends Resource<?, ?>> all) {
        List<String> names =
                all.map(each -> "'" + each.name() + "'").distinct().sorted().toList();
        StringJoiner listed = new StringJoiner(", ");
        int count = 0;
        while (count < names.size() && listed.length() < MAX_LISTED_CHARACTERS) {
            listed.add(names.get(count++));
        }
        String more = count < names.size() ? " and %d more".formatted(names.size() - count) : "";
        return when(!names.isEmpty(), sentence.replace("%s", listed + more));
    }
}
