package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.VolumeRoom;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.ValueFormat;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;

/**
 * Grows a volume or changes its replication.
 *
 * @param volume id or name
 */
public record ChangeVolume(String volume, UpdateVolumeRequest request) implements Command {

    private static final int DEFAULT_MINUTES = 15;

    /**
     * The request to update a volume. Absent fields keep their value.
     *
     * @param bytes Its size, which can only grow.
     * @param replicateTo The worker that keeps a replica; empty to end the replication.
     * @param replicateEveryMinutes Default: 15.
     * @param maxDataLossMinutes The longest span of writes that a failover may lose without a confirmation. Default:
     *     twice the interval.
     */
    public record UpdateVolumeRequest(
            @RequestOption(name = "--size", format = ValueFormat.CAPACITY)
            Optional<Long> bytes,

            @RequestOption(label = "NODE") Optional<String> replicateTo,

            @RequestOption(
                    name = "--every",
                    format = ValueFormat.MINUTES,
                    description = "Time between replications, from 1m. Defaults to 15m.")
            @IntRange(min = 1, max = VolumeSpec.Replication.MAX_MINUTES)
            Optional<Integer> replicateEveryMinutes,

            @RequestOption(
                    name = "--max-data-loss",
                    format = ValueFormat.MINUTES,
                    description = "The most that an automatic failover may lose. Defaults to twice the interval.")
            @IntRange(min = 0, max = VolumeSpec.Replication.MAX_LOSS_MINUTES)
            Optional<Integer> maxDataLossMinutes) {}

    @Override
    public Kind kind() {
        return GuestKinds.VOLUME;
    }

    @Override
    public String verb() {
        return "update";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        PlacedVolume old = PlacedVolume.find(resources, volume);
        TransactionBuilder builder = context.newTransaction();
        VolumeSpec grown = request.bytes()
                .map(bytes -> VolumeRoom.grown(resources, old, bytes))
                .orElse(old.spec());
        VolumeSpec next = grown.withReplication(replication(resources, old));
        if (!next.equals(old.spec())) {
            VolumeChecks.requireNotMigrating(resources, old, builder);
            builder.update(old.resource(), next);
        }
        return CommandPlan.of(builder, old.resource().key(), "name %s, %d bytes".formatted(old.name(), next.bytes()));
    }

    private Optional<VolumeSpec.Replication> replication(Resources resources, PlacedVolume old) {
        Optional<VolumeSpec.Replication> before = old.spec().replication();
        if (request.replicateTo().filter(String::isEmpty).isPresent()) {
            return Optional.empty();
        }
        Optional<String> node = request.replicateTo()
                .map(name -> replicaNode(resources, old, name))
                .or(() -> before.map(VolumeSpec.Replication::node));
        FieldChecks.require(
                node.isPresent()
                        || (request.replicateEveryMinutes().isEmpty()
                                && request.maxDataLossMinutes().isEmpty()),
                "replicateTo",
                "is required with an interval or a limit on data loss.");
        int minutes = request.replicateEveryMinutes()
                .or(() -> before.map(VolumeSpec.Replication::everyMinutes))
                .orElse(DEFAULT_MINUTES);

        Optional<Integer> maxLoss =
                request.maxDataLossMinutes().or(() -> before.flatMap(VolumeSpec.Replication::maxLossMinutes));
        return node.map(id -> new VolumeSpec.Replication(id, minutes, maxLoss));
    }

    private static String replicaNode(Resources resources, PlacedVolume volume, String name) {
        FieldChecks.require(
                !volume.isShared(),
                "replicateTo",
                "cannot be set, because all workers of a shared pool see the volume.");
        FieldChecks.require(
                !volume.location().node().isEmpty(), "replicateTo", "cannot be set until the volume has a worker.");
        String node = CreateVolume.workerWith(resources, volume.pool(), name);
        FieldChecks.that(
                !node.equals(volume.location().node()), "replicateTo", "a worker other than the volume's own", name);
        if (!volume.replicaNode().equals(Optional.of(node))) {
            VolumeRoom.require(resources, volume.spec(), node, volume.spec().bytes());
        }
        return node;
    }
}
