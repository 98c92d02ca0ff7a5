package dev.covey.master.vpn.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.vpn.subscription.SubscriptionFixture;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreTestDsl;
import dev.covey.runtime.store.memory.MemoryStore;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TrafficHistoryTest {
    private final SubscriptionFixture fixture =
            new SubscriptionFixture().worker("w1").worker("w2").user(1).user(300);
    private final MemoryStore store = fixture.store;
    private final TrafficCompactor compactor = new TrafficCompactor(store);

    private RowMutation count(long user, String node, long bytes) {
        TrafficTable table = new TrafficTable();
        table.add(user, node, new UsageCounter(1, bytes - 1, node.equals("w2") ? bytes / 2 : bytes));
        return append(table);
    }

    private RowMutation append(TrafficTable table) {
        RowMutation row = table.append(
                        store.view().revision(), LocalDate.ofInstant(fixture.clock.instant(), ZoneOffset.UTC))
                .orElseThrow();
        StoreTestDsl.done(store, row);
        return row;
    }

    private TrafficView read(int days, Optional<Long> user, Optional<String> node) {
        Resources resources = new Resources(store.view());
        return TrafficView.of(
                new TrafficHistory(store, fixture.clock).read(resources, days, user, node),
                resources,
                store.view().ids(VpnKinds.USER));
    }

    private TrafficView read(int days) {
        return read(days, Optional.empty(), Optional.empty());
    }

    private static List<Long> used(List<TrafficView.TrafficSum> sums) {
        return sums.stream().map(TrafficView.TrafficSum::usedBytes).toList();
    }

    @Test
    void theSumsAreTheSameBeforeDuringAndAfterCompaction() {
        RowMutation first = count(1, "w1", 100);
        count(300, "w2", 40);
        fixture.clock.advance(Duration.ofDays(2));
        count(1, "w2", 10);
        count(7, "removed", 3);
        TrafficView before = read(3);
        assertThat(before.total()).isEqualTo(new TrafficView.TrafficSum("total", 4, 149, 128));
        assertThat(used(before.days())).containsExactly(120L, 0L, 8L);
        assertThat(used(before.nodes())).containsExactly(100L, 25L, 3L);
        assertThat(used(before.users())).containsExactly(105L, 20L, 3L);

        compactor.run();
        assertThat(store.view().list(TrafficKeys.LOG)).isEmpty();
        assertThat(read(3)).isEqualTo(before);

        // As if the master had died after merging this row and before deleting it.
        StoreTestDsl.done(store, first);
        assertThat(read(3)).isEqualTo(before);
        new TrafficCompactor(store).run();
        assertThat(read(3)).isEqualTo(before);

        count(1, "w2", 10);
        assertThat(used(read(3, Optional.of(1L), Optional.of("w2")).days())).containsExactly(0L, 0L, 10L);
        assertThat(read(2).total().usedBytes()).isEqualTo(13);
    }

    @Test
    void theOldestDaysGoWhenThereAreTooManyOrTheyAreTooLarge() {
        for (int day = 0; day < 400; day++) {
            fixture.clock.advance(Duration.ofDays(1));
            count(1, "w1", 10);
        }
        compactor.run();
        assertThat(store.view().list(DiskRows.PREFIX)).hasSize(366);
        assertThat(read(366).total().usedBytes()).isEqualTo(3660);

        count(1, "w1", 10);
        new TrafficCompactor(store, 2500).run();
        assertThat(used(read(3).days())).containsExactly(0L, 10L, 20L);
    }

    @Test
    void usersOnManyNodesLoseNoByteAndTheirRowStaysSmall() {
        for (int node = 0; node < 100; node++) {
            TrafficTable table = new TrafficTable();
            for (long user = 0; user < 256; user++) {
                table.add(user, "n" + node, new UsageCounter(1L << 40, 1L << 40, 1));
            }
            append(table);
        }
        compactor.run();
        assertThat(store.view().list(DiskRows.PREFIX)).singleElement().matches(row -> row.value().length < 256 << 10);
        assertThat(read(1).total().usedBytes()).isEqualTo(25_600);
    }
}
