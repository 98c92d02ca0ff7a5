package dev.covey.master.cluster.settings;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.instances.InstanceKind;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import java.util.stream.Stream;

/** Clusters: this one, linked ones and elastic ones. Their writes are in {@link FleetEndpoints}. */
final class ClusterKind {

    private ClusterKind() {}

    static ResourceKind<ClusterSpec, ClusterStatus> declare() {
        var kind = ResourceKind.of(CoreKinds.CLUSTER, ClusterView.class)
                .at("/v1/clusters", "{name}/{id}")
                .live()
                .refersTo(
                        VpnKinds.ROUTE,
                        spec -> ElasticSpec.of(spec)
                                .flatMap(ElasticSpec::vpn)
                                .map(ElasticSpec.Vpn::route)
                                .orElse(""))
                .refersTo(
                        GuestKinds.IMAGE,
                        spec -> ElasticSpec.of(spec)
                                .filter(elastic -> !elastic.runsInCloud())
                                .flatMap(ElasticSpec::bastion)
                                .map(ElasticSpec.Bastion::image)
                                .orElse(""));
        InstanceKind.references((target, id) -> kind.refersTo(
                        target,
                        spec -> ElasticSpec.of(spec)
                                .map(ElasticSpec::member)
                                .map(id)
                                .orElse(""))
                .refersTo(
                        target,
                        (cluster, resources) -> rollbackTemplate(cluster.id(), resources)
                                .map(id)
                                .orElse("")));
        return kind.refersToAll(
                GuestKinds.SECRET,
                (cluster, resources) -> Stream.of(
                                ElasticSpec.of(cluster.spec()).map(ElasticSpec::member),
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
