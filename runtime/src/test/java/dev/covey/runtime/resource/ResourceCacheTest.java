package dev.covey.runtime.resource;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.ResourceMeta;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.keyspace.KvTransaction;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.PendingChanges;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.memory.MemoryStore;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ResourceCacheTest {

    private final MemoryStore store = MemoryStore.single("m1");
    private final ResourceSeeder seed = new ResourceSeeder(store);
    private final ResourceCache cache = new ResourceCache();

    @Test
    void theCacheKeepsOnlyWhatFitsItsBytes() {
        for (int number = 1; number <= 20; number++) {
            seed.user("u" + number, number);
        }
        Resources resources = new Resources(store.view(), new ResourceCache(4000));
        var first = resources.require(VpnKinds.USER, "u1");
        assertThat(resources.require(VpnKinds.USER, "u1")).isSameAs(first);

        assertThat(resources.stream(VpnKinds.USER).toList()).hasSize(20).isEqualTo(resources.list(VpnKinds.USER));
        assertThat(resources.require(VpnKinds.USER, "u1")).isEqualTo(first).isNotSameAs(first);
        assertThat(resources.list(VpnKinds.USER)).isNotSameAs(resources.list(VpnKinds.USER));
    }

    @Test
    void aRowThatWasDecodedBeforeItsCommitIsNotDecodedAgain() {
        TransactionBuilder creation = new TransactionBuilder(store.view())
                .create(ResourceMeta.first("u1", "u1", Instant.EPOCH), ResourceSeeder.userSpec(1, 0, Optional.empty()));
        var planned = at(pending(creation)).require(VpnKinds.USER, "u1");

        seed.commit(creation);

        var committed = at(store.view()).require(VpnKinds.USER, "u1");
        assertThat(committed.spec()).isSameAs(planned.spec());
        assertThat(committed.revision()).isEqualTo(store.view().revision());
    }

    @Test
    void aChangeThatIsNeverCommittedStaysHiddenFromOtherViews() {
        seed.user("u1", 1);
        List<?> before = at(store.view()).list(VpnKinds.USER);
        var user = at(store.view()).require(VpnKinds.USER, "u1");
        var change =
                new TransactionBuilder(store.view()).update(user, user.spec().withUsageOffset(7));

        assertThat(at(pending(change)).list(VpnKinds.USER).getFirst().spec().usedOffsetBytes())
                .isEqualTo(7);

        assertThat(at(store.view()).require(VpnKinds.USER, "u1")).isEqualTo(user);
        assertThat(at(store.view()).list(VpnKinds.USER)).isEqualTo(before);
    }

    @Test
    void aListIsKeptUntilARowOfItsKindChanges() {
        seed.user("u1", 1);
        StoreView first = store.view();
        List<?> kept = at(first).list(VpnKinds.USER);
        seed.route("r1");
        assertThat(at(store.view()).list(VpnKinds.USER)).isSameAs(kept);

        seed.status(VpnKinds.USER, "u1", new UserStatus(UserStatus.State.LIMITED, Instant.EPOCH));
        assertThat(at(store.view()).list(VpnKinds.USER).getFirst().status()).isPresent();
        seed.delete(VpnKinds.USER, "u1");
        assertThat(at(store.view()).list(VpnKinds.USER)).isEmpty();
        assertThat(at(first).list(VpnKinds.USER)).isEqualTo(kept);
    }

    /** That is how a new database key is applied, and how a forged row appears. */
    @Test
    void aListFollowsWritesThatBypassTransactions() {
        seed.user("u1", 1);
        KeySpace keys = store.view().keys();
        Bytes row =
                Bytes.of(at(store.view()).list(VpnKinds.USER).getFirst().key().specRow());

        KeySpace rewritten = keys.apply(List.of(new KvTransaction.Write(
                row, Objects.requireNonNull(keys.get(row)).value())));
        KeySpace forged = rewritten.apply(List.of(new KvTransaction.Write(row, KeyValue.UNREADABLE)));

        assertThat(at(new KeySpaceView(rewritten))
                        .list(VpnKinds.USER)
                        .getFirst()
                        .revision())
                .isEqualTo(rewritten.revision());
        assertThat(at(new KeySpaceView(forged)).list(VpnKinds.USER)).isEmpty();
    }

    private Resources at(StoreView view) {
        return new Resources(view, cache);
    }

    private PendingChanges pending(TransactionBuilder builder) {
        PendingChanges pending = new PendingChanges(store.view());
        pending.add(builder.conditions(), builder.changes());
        return pending;
    }
}
