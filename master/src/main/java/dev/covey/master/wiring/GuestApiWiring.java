package dev.covey.master.wiring;

import dev.covey.master.cluster.packages.PrepareNodeEndpoint;
import dev.covey.master.elastic.balancers.LoadBalancerKind;
import dev.covey.master.elastic.clusters.ElasticMetricsEndpoint;
import dev.covey.master.elastic.domains.DomainEndpoints;
import dev.covey.master.elastic.openstack.CloudEndpoints;
import dev.covey.master.elastic.openstack.StackEffectHandler;
import dev.covey.master.guests.archives.ArchiveEndpoints;
import dev.covey.master.guests.backups.InstanceBackupEndpoints;
import dev.covey.master.guests.backups.RepositoryEndpoints;
import dev.covey.master.guests.images.ImageEndpoints;
import dev.covey.master.guests.instances.FlavorKind;
import dev.covey.master.guests.instances.InstanceKind;
import dev.covey.master.guests.instances.KeypairKind;
import dev.covey.master.guests.instances.tasks.InstanceConsoleEndpoints;
import dev.covey.master.guests.migration.MigrationEndpoints;
import dev.covey.master.guests.networks.NetworkKind;
import dev.covey.master.guests.secrets.SecretKind;
import dev.covey.master.guests.volumes.PoolEndpoints;
import dev.covey.master.guests.volumes.VolumeEndpoints;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.runtime.ids.IdGenerator;
import java.util.ArrayList;
import java.util.List;

/** Constructs the endpoints of instances, elastic clusters and what they use. */
record GuestApiWiring(ApiDependencies dependencies, StoreReader reader, CommandExecutor executor, KindEndpoints kinds) {

    List<ApiEndpoint> instances(StackEffectHandler clouds) {
        List<ApiEndpoint> all = new ArrayList<>();
        all.addAll(new ImageEndpoints(
                        executor,
                        kinds,
                        dependencies.machine().images(),
                        dependencies.outside().provisioner(),
                        dependencies.machine().ids())
                .endpoints());
        all.addAll(kinds.of(FlavorKind.declare(), FlavorKind.room(executor)));
        all.addAll(kinds.of(KeypairKind.declare()));
        all.addAll(kinds.of(SecretKind.declare(dependencies.trust().seals())));
        all.addAll(kinds.of(NetworkKind.declare()));
        all.add(new ElasticMetricsEndpoint(executor, dependencies.archive()).endpoint());
        all.addAll(new DomainEndpoints(
                        reader,
                        kinds,
                        dependencies.trust().seals(),
                        dependencies.machine().ids())
                .endpoints());
        all.addAll(new CloudEndpoints(
                        executor,
                        kinds,
                        dependencies.trust().seals(),
                        clouds,
                        dependencies.machine().ids())
                .endpoints());
        all.addAll(kinds.of(LoadBalancerKind.declare()));
        all.addAll(kinds.of(InstanceKind.declare(dependencies.trust().seals()), InstanceKind.failures(executor)));
        all.addAll(new InstanceConsoleEndpoints(
                        executor,
                        dependencies.outside().broker(),
                        dependencies.machine().ids())
                .endpoints());
        return all;
    }

    List<ApiEndpoint> guests() {
        IdGenerator ids = dependencies.machine().ids();
        List<ApiEndpoint> all = new ArrayList<>();
        all.addAll(new VolumeEndpoints(executor, kinds, ids).endpoints());
        all.addAll(new PoolEndpoints(executor, kinds, ids).endpoints());
        all.addAll(new MigrationEndpoints(executor, ids).endpoints());
        all.add(new PrepareNodeEndpoint(executor, ids).endpoint());
        NodeRequestBroker broker = dependencies.outside().broker();
        StoreSealer seals = dependencies.trust().seals();
        all.addAll(new ArchiveEndpoints(executor, broker, seals, ids).endpoints());
        all.addAll(new RepositoryEndpoints(executor, kinds, broker, seals, ids).endpoints());
        all.addAll(new InstanceBackupEndpoints(executor, broker, seals, ids).endpoints());
        return all;
    }
}
