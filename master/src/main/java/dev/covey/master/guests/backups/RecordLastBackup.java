package dev.covey.master.guests.backups;

import dev.covey.master.guests.instances.LastBackup;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;

/**
 * Records the newest backup of an instance, or forgets it because it is being deleted.
 *
 * @param instance its id
 */
record RecordLastBackup(String instance, Optional<LastBackup> backup) implements Command {
    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public String verb() {
        return backup.isPresent() ? "backup" : "delete-backup";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var found = context.resources().get(GuestKinds.INSTANCE, instance);
        String row = LastBackup.PREFIX + instance;
        TransactionBuilder builder = context.newTransaction();
        backup.filter(_ -> found.isPresent())
                .ifPresentOrElse(last -> builder.put(row, last), () -> builder.delete(row));
        return CommandPlan.of(
                builder,
                new Key(GuestKinds.INSTANCE, instance),
                "name " + found.map(Resource::name).orElse(instance));
    }
}
