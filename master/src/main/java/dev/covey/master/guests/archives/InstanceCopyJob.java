package dev.covey.master.guests.archives;

import dev.covey.master.guests.images.ImageReceiver;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.FieldChecks;
import dev.covey.model.StoredAt;
import dev.covey.model.Type;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.NodeReply;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Creates an instance from an archive. The instance appears only once all its data is in place. */
public record InstanceCopyJob(
        String type, ArchiveOrigin origin, ImageReceiver images, StoreSealer seals, Executor threads)
        implements OperationJob {
    static final String CLONE = "instance-clone";
    static final String IMPORT = "instance-import";
    static final int MAX_DISKS = 16;

    private static final String COPY = "Copy its disks";
    private static final String CREATE = "Create the instance";

    /** What the parameters of every copy include: the new instance, and whether it is a virtual machine, if known. */
    @StoredAt("parameters/instance-copy")
    record Parameters(CopyInstanceRequest target, Optional<Boolean> machine) {}

    /** A clone also names the id of its source. */
    @StoredAt("parameters/instance-clone")
    record CloneParameters(CopyInstanceRequest target, boolean machine, String instance) {}

    /** An import also names the size of the archive. */
    @StoredAt("parameters/instance-import")
    record ImportParameters(CopyInstanceRequest target, long bytes) {}

    /** Finds where an operation's archive comes from. */
    @FunctionalInterface
    public interface ArchiveOrigin {
        /** Returns the same source for every run of the job; empty if a client uploads it. */
        Optional<ArchiveTransfer.End> find(JobContext job) throws InterruptedException;
    }

    /** Returns the jobs that clone and import. */
    public static List<OperationJob> all(ImageReceiver images, StoreSealer seals, Executor threads) {
        return List.of(
                new InstanceCopyJob(
                        CLONE,
                        job -> Optional.of(InstanceManifest.source(
                                job.resources(),
                                job.parameters(CloneParameters.class).instance(),
                                seals)),
                        images,
                        seals,
                        threads),
                new InstanceCopyJob(IMPORT, _ -> Optional.empty(), images, seals, threads));
    }

    /**
     * Returns the id of the worker for an operation's new instance.
     *
     * @param near id of the worker that has the data; empty for none
     */
    public static String worker(JobContext job, String near) {
        Parameters asked = job.parameters(Parameters.class);
        return asked.target().worker(job.resources(), near, asked.machine().orElse(false));
    }

    @Override
    public List<String> stages() {
        return List.of(COPY, CREATE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException, IOException {
        job.stage(COPY);
        CopyInstanceRequest target = job.parameters(Parameters.class).target();

        List<String> volumes = IntStream.range(0, MAX_DISKS)
                .mapToObj(i -> Json.utf8(
                        "%s %d %d".formatted(job.operation(), job.spec().attempt(), i)))
                .map(seed -> UUID.nameUUIDFromBytes(seed).toString())
                .toList();
        String result = "instance '%s'".formatted(target.name());
        if (job.resources()
                .get(GuestKinds.INSTANCE, CopyPlanner.instanceId(job.operation()))
                .isPresent()) {
            return result;
        }
        target.check(job.resources());
        Optional<ArchiveTransfer.End> source = origin.find(job);
        String node = images.steps()
                .once(
                        job,
                        "worker",
                        () -> worker(job, source.map(ArchiveTransfer.End::node).orElse("")));
        CopyPlanner planner = new CopyPlanner(target, job.operation(), node, volumes);
        var sink = new ArchiveTransfer.End(
                node,
                ArchiveRequest.newBuilder()
                        .setFill(ArchiveRequest.VolumeSink.newBuilder().addAllVolumes(volumes))
                        .build());
        boolean created = false;
        try (ArchiveTransfer transfer = source.isPresent()
                ? ArchiveTransfer.between(job, "copy", source.get(), sink, images.broker(), threads)
                : ArchiveTransfer.uploaded(
                        job, job.parameters(ImportParameters.class).bytes(), sink, images.broker(), threads)) {
            create(job, planner, receive(job, planner, transfer));
            created = true;
        } finally {
            if (!created && !job.isSuspended()) {
                images.steps().run(job, "discard", planner.discard());
            }
        }
        return result;
    }

    private InstanceManifest receive(JobContext job, CopyPlanner planner, ArchiveTransfer transfer)
            throws InterruptedException, IOException {
        InstanceManifest manifest =
                Json.read(Json.utf8(transfer.next().getArchive().getManifest()), InstanceManifest.class);
        if (job.resources().get(GuestKinds.VOLUME, planner.volumes().getFirst()).isEmpty()) {
            images.steps().run(job, "volumes", planner.createVolumes(manifest));
        }
        int filled = transfer.next().getArchive().getFilledDisks();
        FieldChecks.that(
                filled == manifest.disks().size(),
                "the number of disks in the archive",
                String.valueOf(manifest.disks().size()),
                filled);
        for (NodeReply reply = transfer.next(); !reply.hasExitCode(); reply = transfer.next()) {
            if (reply.hasContent() && manifest.options().machine().isEmpty()) {
                Content content = reply.getContent();
                images.store(
                        job,
                        transfer.sink(),
                        planner.image(),
                        new ImageSpec(content.getDigest(), content.getLength(), ImageSpec.Layout.ARCHIVE, false));
            }
        }
        return manifest;
    }

    private void create(JobContext job, CopyPlanner planner, InstanceManifest manifest) throws InterruptedException {
        job.stage(CREATE);
        Resources resources = job.resources();
        noteMissing(job, GuestKinds.NETWORK, manifest.access().network());
        noteMissing(job, GuestKinds.KEYPAIR, manifest.access().keypair());
        if (manifest.access().secrets().values().stream()
                .anyMatch(id -> resources.get(GuestKinds.SECRET, id).isEmpty())) {
            job.log("The original used secrets that this cluster does not have."
                    + " Add others with 'covey instance update --secret'.");
        }
        List<ClaimedItem.Port> taken = planner.takenPorts(resources, manifest, ClaimUse.INSTANCE);
        // A port that is in use must not make a restore fail.
        List<ClaimedItem.Port> dropped = planner.takenPorts(
                resources,
                manifest,
                planner.target().running().orElse(false) ? ClaimUse.INSTANCE : ClaimUse.STOPPED_INSTANCE);
        dropped.forEach(port -> job.log("It does not publish port %s, which is in use.".formatted(port)));
        InstanceManifest usable = manifest.withoutPorts(dropped);
        boolean running = planner.target().running().orElse(taken.isEmpty());
        if (!taken.isEmpty() && !running) {
            job.log("It does not start, because port %s is taken.".formatted(taken.getFirst())
                    + " Choose another with 'covey instance update --port'.");
        }
        manifest.twinIn(resources)
                .filter(_ -> !job.spec().type().equals(CLONE))
                .ifPresent(twin ->
                        job.log("It gets a new UUID and new MAC addresses, because instance '%s' has the old ones."
                                .formatted(twin.name())));
        // An operator may upload any archive, but may not add a bridge.
        boolean unbridged = job.spec().type().equals(IMPORT)
                && !manifest.options().bridges().isEmpty();
        if (unbridged) {
            job.log("An imported instance joins no bridge. An administrator can run 'covey instance update' with %s."
                    .formatted(manifest.options().machine().stream()
                            .flatMap(machine -> machine.bridgedCards().stream())
                            .map(card -> "--interface " + card.text())
                            .collect(Collectors.joining(" "))));
        }
        images.steps()
                .run(
                        job,
                        "instance",
                        planner.createInstance(
                                unbridged ? usable.withoutBridges() : usable,
                                job.spec().type().equals(CLONE),
                                running,
                                seals));
    }

    private static void noteMissing(JobContext job, Type<?, ?> type, String name) {
        if (!name.isEmpty() && job.resources().named(type, name).isEmpty()) {
            job.log("There is no %s '%s' in this cluster, so the instance has none."
                    .formatted(type.kind().word(), name));
        }
    }
}
