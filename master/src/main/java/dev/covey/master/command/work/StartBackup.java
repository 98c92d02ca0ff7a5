package dev.covey.master.command.work;

import dev.covey.master.backup.record.SaveRecord;
import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Moment;
import dev.covey.model.BackupSchedule;
import dev.covey.model.Kind;
import java.util.Map;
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
        return Kind.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public Drafted draft(Moment moment) {
        BackupSchedule schedule =
                SaveRecord.of(moment.resources())
                        .schedule()
                        .orElseThrow(
                                () ->
                                        Expect.conflict(
                                                "no_backup_place",
                                                "Expected a backup destination and passphrase, but"
                                                        + " none are configured. Run 'covey backup"
                                                        + " schedule --to ...'."));
        Map<String, String> parameters =
                elsewhere.map(to -> Map.of(SaveRecord.ELSEWHERE, to)).orElse(Map.of());
        return new StartOperation(
                        id, BackupSchedule.OPERATION, elsewhere.orElse(schedule.to()), parameters)
                .draft(moment);
    }
}
