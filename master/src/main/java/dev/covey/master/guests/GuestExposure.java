package dev.covey.master.guests;

import dev.covey.master.cluster.workloads.NamedResources;
import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.SecretSpec;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the secrets and data of guests that a compromised node could have read. The list is based on what the store
 * records: the node's current work, and the last move of each instance.
 */
record GuestExposure(Resources resources, Resource<NodeSpec, NodeStatus> node) {

    List<NamedResources> all() {
        boolean hosts = node.spec().serves(NodePurpose.INSTANCES);
        return List.of(
                NamedResources.of(
                        "Replace these secrets, and change each in the application that has stored it: %s.", secrets()),
                NamedResources.of(
                        "Change these registry logins, with which it may have pulled images: %s.",
                        resources.stream(GuestKinds.SECRET)
                                .filter(secret -> hosts && !secret.spec().user().isEmpty())),
                NamedResources.of(
                        "Change what is secret in the environment, user data, image and disks of these instances: %s.",
                        instances()),
                NamedResources.of(
                        "It had the data of these volumes: %s.",
                        resources.stream(GuestKinds.VOLUME)
                                .filter(volume ->
                                        PlacedVolume.of(resources, volume).involves(node.id()))),
                NamedResources.of(
                        "Remove these nodes as compromised too, because they ran on it: %s.",
                        instances().flatMap(instance -> ElasticWorkerSetup.node(resources, instance.id()).stream())),
                NamedResources.of(
                        "Replace these backup repositories, whose passphrases and bucket keys it was given: %s.",
                        resources.stream(GuestKinds.REPOSITORY)
                                .filter(each -> each.spec().node().isEmpty()
                                        ? hosts
                                        : each.spec().node().equals(node.id()))));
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
}
