package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.covey.wire.v1.VolumeCopies;
import dev.covey.wire.v1.VolumeCopy;
import dev.covey.wire.v1.VolumeCopy.Role;
import org.junit.jupiter.api.Test;

final class CopyIdentitiesTest {

    private static VolumeCopy copy(String volume, Role role, int moves) {
        return VolumeCopy.newBuilder()
                .setCopy("c")
                .setVolume(volume)
                .setName(volume)
                .setRole(role)
                .setMoves(moves)
                .build();
    }

    private static VolumeCopies after(VolumeCopy... assignments) {
        VolumeCopies record = VolumeCopies.getDefaultInstance();
        for (VolumeCopy assigned : assignments) {
            record = CopyIdentities.updated(record, assigned);
        }
        return record;
    }

    @Test
    void anOlderAssignmentDoesNotUndoAPromotion() {
        VolumeCopy promoted =
                copy("db", Role.PRIMARY, 1).toBuilder().setFailovers(1).build();

        assertThat(after(
                                copy("db", Role.REPLICA, 0),
                                promoted,
                                copy("db", Role.REPLICA, 0),
                                copy("db", Role.REPLICA, 5),
                                copy("db", Role.PRIMARY, 0))
                        .getCopiesList())
                .containsExactly(promoted);
    }

    @Test
    void onlyALaterMigrationMakesAVolumeItsOwnReplica() {
        VolumeCopy primary = copy("db", Role.PRIMARY, 1);
        VolumeCopy migrated = copy("db", Role.REPLICA, 2);

        assertThat(after(primary, migrated).getCopiesList()).containsExactly(migrated);
        assertThat(after(
                                primary,
                                copy("db", Role.REPLICA, 1),
                                migrated.toBuilder().setFailovers(1).build())
                        .getCopiesList())
                .containsExactly(primary);
    }

    @Test
    void aCopyThatBecomesAVolumeOfItsOwnRemembersWhichOneItWas() {
        assertThat(after(copy("db", Role.PRIMARY, 3), copy("kept", Role.PRIMARY, 0))
                        .getCopiesList())
                .extracting(VolumeCopy::getVolume, VolumeCopy::getRole, VolumeCopy::getMoves)
                .containsExactly(tuple("kept", Role.PRIMARY, 0), tuple("db", Role.SUPERSEDED, 3));
    }

    @Test
    void aCopyKeepsTheTimeOfItsDataAndIsDescribedWithIt() {
        VolumeCopies replica = CopyIdentities.dated(after(copy("db", Role.REPLICA, 0)), 86_400_000);

        assertThat(CopyIdentities.describe(CopyIdentities.updated(replica, copy("db", Role.PRIMARY, 1))
                        .getCopies(0)))
                .isEqualTo("c (volume 'db', data of 1970-01-02T00:00:00Z)");
    }
}
