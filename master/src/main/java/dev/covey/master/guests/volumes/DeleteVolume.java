package dev.covey.master.guests.volumes;

import dev.covey.master.guests.instances.VolumeAttachments;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;

/**
 * Moves a detached volume to the trash, with its snapshots and its replica. One whose copy or upload is unfinished is
 * erased.
 *
 * @param volume id or name
 */
public record DeleteVolume(String volume) implements Command {

    @Override
    public Kind kind() {
        return GuestKinds.VOLUME;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        PlacedVolume old = PlacedVolume.findLive(context.resources(), volume);
        VolumeAttachments.requireDetached(context.resources(), old);
        TransactionBuilder builder = context.newTransaction().expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER));
        if (old.spec().filling().isEmpty() && !old.spec().deleting()) {
            TrashBin bin = TrashBin.of(context, builder, old.resource(), TrashSpec.TrashCause.DELETED);
            TrashedVolumes.put(bin, old, old.spec().withDeclaredBy(Optional.empty()));
            bin.close();
        } else {
            old.delete(builder);
        }
        return CommandPlan.of(builder, old.resource().key(), "name " + old.name());
    }
}
