package dev.covey.model.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.covey.model.CloudServerSpec;
import dev.covey.model.InstanceClass;
import dev.covey.model.InstanceOptions;
import dev.covey.model.InstanceSpec;
import dev.covey.model.LaunchSettings;
import dev.covey.model.PublishedPort;
import dev.covey.model.SealedSecret;
import dev.covey.model.WorkerInstanceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The stored form of every {@link InstanceSpec}; see {@link StoredFormats}. */
record StoredInstance(
        String image,
        String flavor,
        boolean running,
        List<String> command,
        Map<String, SealedSecret> environment,
        List<PublishedPort> ports,
        InstanceSpec.Placement placement,
        InstanceClass kind,
        Optional<StoredOwner> owner,
        LaunchSettings setting,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<InstanceOptions> options) {

    record StoredOwner(String cluster, int version) {
        private static final int BASTION_VERSION = 0;

        static StoredOwner of(InstanceSpec.Owner owner) {
            return new StoredOwner(owner.cluster(), owner.memberVersion().orElse(BASTION_VERSION));
        }

        InstanceSpec.Owner toOwner() {
            return version == BASTION_VERSION
                    ? new InstanceSpec.BastionOwner(cluster)
                    : new InstanceSpec.MemberOwner(cluster, version);
        }
    }

    static StoredInstance of(InstanceSpec spec) {
        Optional<StoredOwner> owner = spec.owner().map(StoredOwner::of);
        return switch (spec) {
            case WorkerInstanceSpec container ->
                new StoredInstance(
                        spec.image(),
                        spec.flavor(),
                        spec.running(),
                        container.command(),
                        container.environment(),
                        spec.ports(),
                        container.placement(),
                        container.kind(),
                        owner,
                        spec.setting(),
                        Optional.of(container.options()).filter(options -> !options.equals(InstanceOptions.DEFAULT)));
            case CloudServerSpec _ ->
                new StoredInstance(
                        spec.image(),
                        spec.flavor(),
                        spec.running(),
                        List.of(),
                        Map.of(),
                        spec.ports(),
                        InstanceSpec.Placement.NONE,
                        InstanceClass.REPLICA,
                        owner,
                        spec.setting(),
                        Optional.empty());
        };
    }

    InstanceSpec toSpec() {
        Optional<InstanceSpec.Owner> ownedBy = owner.map(StoredOwner::toOwner);
        return setting.runsInCloud()
                ? new CloudServerSpec(image, flavor, running, ports, ownedBy, setting)
                : new WorkerInstanceSpec(
                        image,
                        flavor,
                        running,
                        command,
                        environment,
                        ports,
                        placement,
                        kind,
                        ownedBy,
                        setting,
                        options.orElse(InstanceOptions.DEFAULT));
    }
}
