package dev.covey.master.guests.volumes;

import dev.covey.master.guests.instances.VolumeAttachments;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Deletes a detached volume with its snapshots and its replica.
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
        PlacedVolume old = PlacedVolume.find(context.resources(), volume);
        VolumeAttachments.requireDetached(context.resources(), old);
        TransactionBuilder builder = context.newTransaction().expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER));
        old.delete(builder);
        return CommandPlan.of(builder, old.resource().key(), "name " + old.name());
    }
}
