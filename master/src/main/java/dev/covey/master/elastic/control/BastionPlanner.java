package dev.covey.master.elastic.control;

import dev.covey.master.elastic.control.ElasticController.OwnedResources;
import dev.covey.master.guests.networks.IpAddressAllocator;
import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ElasticSpec.Bastion;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plans the creation and removal of an elastic cluster's bastion on workers. A cloud has its own. */
record BastionPlanner(
        Resource<ClusterSpec, ClusterStatus> cluster,
        OwnedResources all,
        Resources resources,
        ReconcileContext situation) {

    private static final int MAX_BASE = DisplayNames.MAX_LENGTH - "-bastion".length();

    /** Works with any image that has sshd. The command removes the variable, so that no login inherits the key. */
    private static final List<String> COMMAND = List.of("/bin/sh", "-c", """
            mkdir -p /run/sshd && (umask 077 && echo "$HOST_KEY" >/run/host-key) || exit
            unset HOST_KEY
            exec /usr/sbin/sshd -D -e -h /run/host-key""");

    /** Deletes a bastion that is outdated or on a drained worker; the next pass makes another. */
    void reconcile(TransactionBuilder builder) {
        ElasticSpec spec = ElasticSpec.of(cluster.spec()).orElseThrow();
        Optional<Bastion> wanted = spec.bastion().filter(_ -> !spec.shape().inCloud());
        if (wanted.filter(bastion -> bastion.identity().isEmpty()).isPresent()) {
            return; // an earlier build has stored it, and its next update gives it an identity
        }
        for (Resource<InstanceSpec, InstanceStatus> each : all.bastions()) {
            if (isOnDrainedWorker(each)
                    || wanted.filter(bastion -> is(each.spec(), bastion, spec)).isEmpty()) {
                builder.delete(each);
            }
        }
        if (wanted.isPresent() && all.bastions().isEmpty()) {
            create(wanted.get(), spec, builder);
        }
    }

    private boolean isOnDrainedWorker(Resource<InstanceSpec, InstanceStatus> bastion) {
        return bastion.status()
                .flatMap(status -> resources.get(CoreKinds.NODE, status.node()))
                .filter(node -> node.spec().availability() != NodeSpec.Availability.ACTIVE)
                .isPresent();
    }

    private static boolean is(InstanceSpec instance, Bastion bastion, ElasticSpec spec) {
        LaunchSettings setting = spec.member().setting();
        return instance.ports().getFirst().outside()
                        == bastion.identity().orElseThrow().port()
                && instance.image().equals(bastion.image())
                && instance.setting().network().equals(setting.network())
                && instance.setting().keypair().equals(setting.keypair());
    }

    private void create(Bastion bastion, ElasticSpec spec, TransactionBuilder builder) {
        String id = situation.id(cluster.id() + " bastion");
        LaunchSettings setting = spec.member().setting();
        ElasticSpec.BastionIdentity identity = bastion.identity().orElseThrow();
        InstanceSpec instance = new WorkerInstanceSpec(
                bastion.image(),
                spec.member().flavor(),
                true,
                COMMAND,
                Map.of("HOST_KEY", identity.hostKey()),
                List.of(),
                spec.member().onWorker().orElseThrow().placement(),
                InstanceClass.REPLICA,
                Optional.empty(),
                new LaunchSettings("", setting.network(), "", setting.keypair(), Optional.empty()),
                InstanceOptions.DEFAULT.withSize(
                        spec.member().onWorker().orElseThrow().options().size()));
        String base = DisplayNames.prefix(cluster.name(), MAX_BASE);
        builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE))
                .create(
                        ResourceMeta.first(id, base + "-bastion", situation.time()),
                        instance.ownedBy(
                                new InstanceSpec.BastionOwner(cluster.id()),
                                new PublishedPort(identity.port(), Bastion.SSH),
                                IpAddressAllocator.of(resources, setting.network())
                                        .next(id)));
    }
}
