package dev.covey.master.cluster;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.instances.InstanceKind;
import dev.covey.master.guests.instances.SecretBindings;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.ElasticSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import java.util.stream.Stream;

/** Clusters: this one, linked ones and elastic ones. Their writes are in {@link FleetEndpoints}. */
final class ClusterKind {

    private ClusterKind() {}

    static ResourceKind<ClusterSpec, ClusterStatus> declare() {
        var kind = ResourceKind.of(Type.CLUSTER, ClusterView.class)
                .at("/v1/clusters", "{name}/{id}")
                .live()
                .refersTo(
                        Kind.ROUTE,
                        spec -> spec.elastic()
                                .flatMap(ElasticSpec::vpn)
                                .map(ElasticSpec.Vpn::route)
                                .orElse(""))
                .refersTo(
                        Kind.IMAGE,
                        spec -> spec.elastic()
                                .filter(elastic -> !elastic.runsInCloud())
                                .flatMap(ElasticSpec::bastion)
                                .map(ElasticSpec.Bastion::image)
                                .orElse(""));
        InstanceKind.references((target, id) -> kind.refersTo(
                        target,
                        spec -> spec.elastic().map(ElasticSpec::member).map(id).orElse(""))
                .refersTo(
                        target,
                        (cluster, resources) -> rollbackTemplate(cluster.id(), resources)
                                .map(id)
                                .orElse("")));
        return kind.refersToAll(
                Kind.SECRET,
                (cluster, resources) -> Stream.of(
                                cluster.spec().elastic().map(ElasticSpec::member),
                                rollbackTemplate(cluster.id(), resources))
                        .flatMap(Optional::stream)
                        .flatMap(template -> SecretBindings.ids(template).stream())
                        .toList());
    }

    private static Optional<InstanceSpec> rollbackTemplate(String cluster, Resources resources) {
        return ElasticState.of(resources.view(), cluster)
                .flatMap(ElasticState::proven)
                .map(proven -> proven.member());
    }
}
