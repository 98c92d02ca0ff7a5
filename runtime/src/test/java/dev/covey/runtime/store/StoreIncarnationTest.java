package dev.covey.runtime.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.KeySpace;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StoreIncarnationTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private final KeySpace backup = KeySpace.of(500, List.of());

    private static KeySpace restore(KeySpace old, Instant at) {
        return StoreIncarnation.next(old, StoreIncarnation.choose(old, at, IdGenerator.secure()));
    }

    @Test
    void theLaterRestoreIsHigherEvenIfItsBackupIsOlder() {
        KeySpace recoveredTwice = restore(restore(backup, NOW), NOW.plusSeconds(3600));
        KeySpace restored = restore(backup, NOW.plusSeconds(3601));
        assertThat(StoreIncarnation.of(restored)).isGreaterThan(StoreIncarnation.of(recoveredTwice));
        assertThat(restored.revision()).isGreaterThan(recoveredTwice.revision());
    }

    @Test
    void aWrongClockNeitherLowersTheIncarnationNorOverflowsAJsonNumber() {
        KeySpace before = restore(backup, NOW);
        for (Instant wrong : List.of(Instant.EPOCH, Instant.parse("2200-01-01T00:00:00Z"))) {
            KeySpace after = restore(before, wrong);
            assertThat(StoreIncarnation.of(after)).isGreaterThan(StoreIncarnation.of(before));
            assertThat(after.revision()).isBetween(before.revision() + 1, 1L << 53);
        }
    }
}
