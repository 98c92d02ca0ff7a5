package dev.covey.master.volumes;

import dev.covey.master.instances.VolumeAttachments;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.volumes.state.PlacedVolume;
import dev.covey.model.Kind;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.OptionalLong;

/**
 * Deletes a detached volume with its snapshots and its replica.
 *
 * @param volume id or name
 * @param revision the expected revision, if any
 * @param force whether to delete it even if it holds data
 */
public record DeleteVolume(String volume, OptionalLong revision, boolean force) implements Command {

    @Override
    public Kind kind() {
        return Kind.VOLUME;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        PlacedVolume old = PlacedVolume.find(context.resources(), volume);
        CommandPreconditions.revision(old.resource(), revision);
        VolumeAttachments.requireDetached(context.resources(), old);
        if (old.spec().holdsData() && !force) {
            throw CommandPreconditions.conflict(
                    "holds_data",
                    "Volume '%s' holds data. Confirm with force=true."
                            .formatted(old.name()));
        }
        TransactionBuilder builder = context.newTransaction();
        old.delete(builder);
        return CommandPlan.of(builder, old.resource().key(), "name " + old.name());
    }
}
