package dev.covey.model.guests;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ResourceLookup;
import dev.covey.model.SealedSecret;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.Claimant;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.storage.FileMount;
import dev.covey.model.guests.storage.VolumeMount;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An instance that runs on a worker, as a container or as a virtual machine.
 *
 * @param image its id; empty for a virtual machine that needs only its root volume
 * @param flavor its id; empty if the instance has a size of its own
 * @param command the program and its arguments; empty for the image's default
 * @param environment variables, whose values may be secrets
 * @param placement placement constraints
 * @param kind what happens to the container when its worker is lost
 */
@Copyable
public record WorkerInstanceSpec(
        String image,
        String flavor,
        boolean running,
        List<String> command,
        Map<String, SealedSecret> environment,
        List<PublishedPort> ports,
        Placement placement,
        InstanceClass kind,
        Optional<Owner> owner,
        LaunchSettings setting,
        InstanceOptions options)
        implements InstanceSpec, Claimant, WorkerInstanceSpecBuilder.With {

    static final int MAX_TEXT_LENGTH = 4096;
    private static final int MAX_ENTRIES = 64;
    private static final int MAX_VARIABLES = 512;

    /** Creates an instance with the default options. */
    public WorkerInstanceSpec(
            String image,
            String flavor,
            boolean running,
            List<String> command,
            Map<String, SealedSecret> environment,
            List<PublishedPort> ports,
            Placement placement,
            InstanceClass kind,
            Optional<Owner> owner,
            LaunchSettings setting) {
        this(
                image,
                flavor,
                running,
                command,
                environment,
                ports,
                placement,
                kind,
                owner,
                setting,
                InstanceOptions.DEFAULT);
    }

    /** Creates an instance with the default options and without an owner. */
    public WorkerInstanceSpec(
            String image,
            String flavor,
            boolean running,
            List<String> command,
            Map<String, SealedSecret> environment,
            List<PublishedPort> ports,
            Placement placement,
            InstanceClass kind,
            LaunchSettings setting) {
        this(image, flavor, running, command, environment, ports, placement, kind, Optional.empty(), setting);
    }

    public WorkerInstanceSpec {
        FieldChecks.require(!setting.runsInCloud(), "cloud", "cannot be set for a container.");
        if (!image.isEmpty() || options.rootVolume().isEmpty()) {
            FieldChecks.id("image", image);
        }
        if (options.size().isEmpty()) {
            FieldChecks.id("flavor", flavor);
        }
        command = List.copyOf(command);
        FieldChecks.maxCount("command", command.size(), MAX_ENTRIES);
        command.forEach(word -> FieldChecks.require(
                InstanceSpec.isText(word), "command", "must have arguments of at most 4096 characters, without NUL."));
        environment = Map.copyOf(environment);
        FieldChecks.maxCount("environment", environment.size(), MAX_VARIABLES);
        for (String name : environment.keySet()) {
            boolean plain = name.matches("[A-Za-z0-9_][A-Za-z0-9_.:-]{0,127}");
            FieldChecks.that(plain, "environment", "names of letters, digits and _.:-", name);
        }
        FieldChecks.require(
                !setting.process().readOnlyRoot()
                        || (setting.keypair().isEmpty()
                                && setting.userData().isEmpty()
                                && options.sshKey().isEmpty()),
                "readOnlyRoot",
                "cannot be combined with an SSH key or user data, which are written to the container's disk.");
        FieldChecks.require(
                options.machine().isEmpty()
                        || ports.stream().allMatch(port -> port.address().isEmpty()),
                "ports",
                "cannot have an address for a virtual machine.");
        for (SecretBinding secret : setting.secrets()) {
            FieldChecks.require(
                    !environment.containsKey(secret.target()),
                    "secrets",
                    "cannot set %s, which the environment also sets. Remove one of them.".formatted(secret.target()));
        }
        ports = PublishedPort.checked("ports", ports);
    }

    @Override
    public WorkerInstanceSpec running(boolean now) {
        return withRunning(now);
    }

    /** Returns the ids of the images that it needs: its own, and the archives of its files. */
    public Stream<String> images() {
        return Stream.concat(Stream.of(image), options.files().stream().map(FileMount::image));
    }

    /** Returns a copy with other options. */
    public WorkerInstanceSpec with(InstanceOptions others) {
        return withOptions(others);
    }

    /** Returns a copy with other launch settings. */
    public WorkerInstanceSpec with(LaunchSettings others) {
        return withSetting(others);
    }

    /** Returns a copy with other placement constraints. */
    public WorkerInstanceSpec with(Placement other) {
        return withPlacement(other);
    }

    /** Returns a running copy with an additional variable. */
    public WorkerInstanceSpec started(String variable, SealedSecret value) {
        Map<String, SealedSecret> more = new HashMap<>(environment);
        more.put(variable, value);
        return with().running(true).environment(more).build();
    }

    /** Returns an instance of this template that runs another command. It never moves, or it could run twice. */
    public WorkerInstanceSpec runningOnce(JobOwner cluster, List<String> other, String address) {
        return new WorkerInstanceSpec(
                image,
                flavor,
                true,
                other,
                environment,
                List.of(),
                placement,
                InstanceClass.KEEP,
                Optional.of(cluster),
                setting.at(address),
                options.withHostPorts(List.of()).withProtect(false));
    }

    @Override
    public WorkerInstanceSpec ownedBy(Owner cluster, PublishedPort port, String address) {
        return ownedBy(cluster, List.of(port), address);
    }

    /** Returns an instance of this template with any number of ports. */
    public WorkerInstanceSpec ownedBy(Owner cluster, List<PublishedPort> published, String address) {
        return with().ports(published)
                .owner(Optional.of(cluster))
                .setting(setting.at(address))
                .build();
    }

    /** Returns every port that it takes on its worker. A member's {@link #ports} are only for its load balancers. */
    public List<PublishedPort> allPorts() {
        return Stream.concat(ports.stream(), options.hostPorts().stream()).toList();
    }

    /**
     * Host ports belong to the member's cluster, which claims them before the member gets them. They are free once the
     * cluster is deleted, and the scheduler lets the next user wait until the member is gone.
     */
    @Override
    public Stream<Claim> claims(Resource<?, ?> self, ResourceLookup others) {
        String worker = self.status()
                .map(status -> ((InstanceStatus) status).node())
                .filter(node -> !node.isEmpty())
                .orElse(placement.node());
        ClaimUse use = running ? ClaimUse.INSTANCE : ClaimUse.STOPPED_INSTANCE;
        Stream<Claim> own = ports.stream()
                .map(port ->
                        Claim.Owner.of(self).port(worker, port.onWorker(), use).waiting(!running));
        if (running && options.machine().isPresent()) {
            MachineSettings machine = options.machine().get();
            own = Stream.concat(
                    own,
                    machine.bridgedCards().stream()
                            .map(card -> new ClaimedItem.Mac(card.macFor(machine.identityFor(self.id()))))
                            .map(mac -> new Claim(mac, worker, ClaimUse.GUEST_INTERFACE, Claim.Owner.of(self), false)));
        }
        if (options.hostPorts().isEmpty()) {
            return own;
        }
        Optional<Claim.Owner> holder = owner.isEmpty()
                ? Optional.of(Claim.Owner.of(self))
                : others.get(CoreKinds.CLUSTER, owner.get().cluster()).map(Claim.Owner::of);
        return Stream.concat(own, holder.stream().flatMap(each -> hostPortClaims(each, worker)));
    }

    /** Returns the claims on its host ports, for a worker or for none yet. */
    public Stream<Claim> hostPortClaims(Claim.Owner cluster, String worker) {
        return options.hostPorts().stream().map(port -> cluster.port(worker, port.onWorker(), ClaimUse.INSTANCE));
    }

    /** Returns whether the volume with this id is attached to it. */
    public boolean mounts(String volume) {
        return options.volumes().stream().anyMatch(mount -> mount.volume().equals(volume));
    }

    /** Returns whether others may use its volumes too. They need the same kernel, so they must be containers. */
    public boolean canShareVolumes() {
        return kind != InstanceClass.REPLICA && options.machine().isEmpty();
    }

    /** Returns the row for which its variables and user data are sealed, given its own key. */
    public String sealedFor(Key own) {
        return owner.map(each -> new Key(CoreKinds.CLUSTER, each.cluster()))
                .orElse(own)
                .specRow();
    }

    /** Returns a copy with other volumes. */
    public WorkerInstanceSpec mounting(List<VolumeMount> mounts) {
        return with(options.withVolumes(mounts));
    }

    /** Returns whether each {@code VOLUME} of its image gets a volume, because its data matters to a user. */
    public boolean getsAutomaticVolumes() {
        return keepsData() && canShareVolumes() && !options.disposableDisk();
    }
}
