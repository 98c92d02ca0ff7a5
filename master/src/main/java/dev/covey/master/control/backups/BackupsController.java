package dev.covey.master.control.backups;

import dev.covey.master.backup.record.SaveRecord;
import dev.covey.master.command.work.DueOperation;
import dev.covey.model.BackupSchedule;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.Output;
import dev.covey.runtime.control.Plan;
import dev.covey.runtime.control.Situation;
import dev.covey.runtime.resource.Draft;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Starts scheduled backups when they are due. */
public final class BackupsController implements Controller {

    private static final String SELF = "self";
    private static final Duration OFTEN = Duration.ofHours(1);

    @Override
    public String name() {
        return "backups";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(Kind.CLUSTER),
                Key.specPrefix(Kind.OPERATION),
                Key.statusPrefix(Kind.OPERATION));
    }

    @Override
    public Set<Output> outputs() {
        return Set.of(Output.creation(Kind.OPERATION));
    }

    @Override
    public Collection<String> keys(View view) {
        return List.of(SELF);
    }

    @Override
    public Collection<String> touched(RowChange change, View view) {
        return List.of(SELF);
    }

    @Override
    public Plan reconcile(String key, Situation situation) {
        SaveRecord saved = SaveRecord.of(new Resources(situation.glance()));
        Duration left =
                saved.next().map(due -> Duration.between(situation.time(), due)).orElse(OFTEN);
        if (left.isPositive()) {
            return Plan.later(left.compareTo(OFTEN) < 0 ? left : OFTEN);
        }
        BackupSchedule schedule = saved.schedule().orElseThrow();
        return Plan.of(begin(schedule, saved.next().orElseThrow(), situation), "a backup is due");
    }

    private static Draft begin(BackupSchedule schedule, Instant due, Situation situation) {
        return new DueOperation(BackupSchedule.OPERATION, schedule.to(), Map.of())
                .begin(situation, "due " + due);
    }
}
