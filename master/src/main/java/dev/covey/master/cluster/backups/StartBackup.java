package dev.covey.master.cluster.backups;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Kind;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.CoreKinds;
import java.util.Optional;

/**
 * Starts a backup operation.
 *
 * @param id the new operation's id
 * @param elsewhere overrides the configured destination
 */
public record StartBackup(String id, Optional<String> elsewhere) implements Command {

    public StartBackup {
        elsewhere.ifPresent(to -> BackupSchedule.checkDestination("to", to));
    }

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        BackupSchedule schedule = BackupHistory.of(context.resources())
                .schedule()
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_backup_place",
                        "No backup destination and passphrase are set. Run 'covey backup schedule --to" + " ...'."));
        var parameters = new BackupHistory.Parameters(elsewhere);
        return new StartOperation(id, BackupSchedule.OPERATION, elsewhere.orElse(schedule.to()), parameters)
                .plan(context);
    }
}
