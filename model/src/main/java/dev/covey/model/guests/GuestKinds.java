package dev.covey.model.guests;

import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Type;
import dev.covey.model.TypedKind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import java.util.List;

/** The kinds of resources that are stored for containers and virtual machines. */
public final class GuestKinds {
    public static final TypedKind<ImageSpec, NoStatus> IMAGE =
            new TypedKind<>("image", "images", ImageSpec.class, NoStatus.class);
    public static final TypedKind<FlavorSpec, NoStatus> FLAVOR =
            new TypedKind<>("flavor", "flavors", FlavorSpec.class, NoStatus.class);
    public static final TypedKind<InstanceSpec, InstanceStatus> INSTANCE = new TypedKind<>(
                    "instance",
                    "instances",
                    InstanceSpec.class,
                    InstanceStatus.class,
                    Kind.Trait.CLAIMS,
                    Kind.Trait.PLACED_BY_STATUS)
            .partOf(CoreKinds.CLUSTER);
    public static final TypedKind<VolumeSpec, VolumeStatus> VOLUME =
            new TypedKind<>("volume", "volumes", VolumeSpec.class, VolumeStatus.class).partOf(INSTANCE);
    public static final TypedKind<PoolSpec, NoStatus> POOL =
            new TypedKind<>("pool", "pools", PoolSpec.class, NoStatus.class);
    public static final TypedKind<RepositorySpec, NoStatus> REPOSITORY =
            new TypedKind<>("repository", "backup-repositories", RepositorySpec.class, NoStatus.class);
    public static final TypedKind<KeypairSpec, NoStatus> KEYPAIR =
            new TypedKind<>("keypair", "keypairs", KeypairSpec.class, NoStatus.class);
    public static final TypedKind<SecretSpec, NoStatus> SECRET =
            new TypedKind<>("secret", "secrets", SecretSpec.class, NoStatus.class);
    public static final TypedKind<NetworkSpec, NoStatus> NETWORK =
            new TypedKind<>("network", "networks", NetworkSpec.class, NoStatus.class, Kind.Trait.CLAIMS);
    public static final TypedKind<SegmentSpec, NoStatus> SEGMENT =
            new TypedKind<>("segment", "segments", SegmentSpec.class, NoStatus.class, Kind.Trait.UNNAMED);

    /** Selects the instances that run on workers, and leaves out the servers in clouds. */
    public static final Type<WorkerInstanceSpec, InstanceStatus> WORKER_INSTANCE =
            INSTANCE.variant(WorkerInstanceSpec.class);

    /** All kinds of this class. */
    public static final List<Kind> ALL =
            List.of(IMAGE, FLAVOR, INSTANCE, VOLUME, POOL, REPOSITORY, KEYPAIR, SECRET, NETWORK, SEGMENT);

    private GuestKinds() {}
}
