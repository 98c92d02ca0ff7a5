package dev.covey.master.platform.trash;

import dev.covey.master.elastic.clusters.TrashedServices;
import dev.covey.master.elastic.projects.ProjectInPlaceJob;
import dev.covey.master.elastic.projects.TrashedProjects;
import dev.covey.master.guests.backups.UndoRestoreJob;
import dev.covey.master.guests.trash.InstanceRestorer;
import dev.covey.master.guests.trash.RootRestorer;
import dev.covey.master.guests.trash.VolumeRestorer;
import dev.covey.master.guests.volumes.RollbackTrash;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.vpn.users.UserRestorer;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import java.time.Instant;
import java.util.Optional;

/** The commands of {@link TrashEndpoints}, for tests without an API. */
public final class TrashRequests {
    private TrashRequests() {}

    /** Restores the newest entry with a name, under another name if one is given. */
    public static Command restore(String entry, Optional<String> name) {
        TrashEndpoints trash = new TrashEndpoints();
        trash.add(
                new UserRestorer(),
                new InstanceRestorer(),
                new RootRestorer(),
                new VolumeRestorer(),
                new RollbackTrash(),
                new TrashedServices(),
                new TrashedProjects(),
                ProjectInPlaceJob.restorer(),
                UndoRestoreJob.restorer(GuestKinds.VOLUME));
        return new KindCommand(
                CoreKinds.TRASH, "restore", context -> trash.planRestore(context, new TrashSelector(entry), name));
    }

    /** Empties the entries with a name, or all. */
    public static Command empty(Optional<String> name) {
        return new EmptyTrash(name.map(TrashSelector::new), Instant.MAX);
    }
}
