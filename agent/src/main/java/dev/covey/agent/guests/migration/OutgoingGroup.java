package dev.covey.agent.guests.migration;

import dev.covey.wire.v1.MigrationProgress;
import java.io.IOException;
import java.util.List;

/**
 * The migrations of an instance and of the containers that share its volumes, which stop together. For one thread.
 *
 * @param members at least one; each volume is sent by one of them
 */
public record OutgoingGroup(List<OutgoingMigration> members) {
    /** Copies the list. */
    public OutgoingGroup {
        members = List.copyOf(members);
    }

    /** Returns the members that ran when the migration began. */
    public List<OutgoingMigration> running() {
        return members.stream().filter(member -> member.offer().getRunning()).toList();
    }

    /** Begins a stage, with a line for the operation's log, which may be empty. */
    public void stage(MigrationProgress.Stage next, String text) throws IOException {
        for (OutgoingMigration member : members) {
            member.stage(next, member.equals(members.getFirst()) ? text : "");
        }
    }

    /** Sends what differs between all volumes and their copies, and returns its size in bytes. */
    public long sendVolumes() throws IOException {
        long sent = 0;
        for (OutgoingMigration member : members) {
            sent += member.sendVolumes();
        }
        return sent;
    }

    /** Throws if one of the migrations cannot succeed any more. */
    public void check() throws IOException {
        for (OutgoingMigration member : members) {
            member.check();
        }
    }
}
