package dev.covey.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.model.Epoch;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.node.directory.DataDirectory;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.StoreIncarnation;
import dev.covey.store.OfflineStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store of the new epoch, and how it takes the old one's place. */
@Tag("integration")
class StoreSwitchoverTest {

    private static final long LEAP = 1L << 40;

    @TempDir
    Path root;

    private DataDirectory directory = new DataDirectory(Path.of("nowhere"));

    @BeforeEach
    void founded() throws IOException {
        directory = new DataDirectory(root.resolve("data"));
        Files.createDirectories(directory.root());
        RecoveryFixture.storeKeys(directory);
        RecoveryFixture.offline()
                .create(directory.store(), RecoveryFixture.state(), DiskRows.NONE, IdGenerator.secure());
    }

    private Path recover() {
        return recover(RecoveryFixture.NOW);
    }

    private Path recover(Instant wallClock) {
        OfflineStore.Contents survivor = RecoveryFixture.offline().read(directory.store());
        Resources before = new Resources(new KeySpaceView(survivor.keys()));
        List<RecoveryPlan.Other> others = RecoveryPeer.of(before, "m3").stream()
                .map(RecoveryPeer::id)
                .map(RecoveryFixture::silent)
                .toList();
        RecoveryPlan plan = new RecoveryPlan(RecoveryFixture.node(), LocalReplica.of(survivor), others);
        assertThat(plan.refusal(false)).isEmpty();
        return new StoreSwitchover(directory).begin(plan, survivor, wallClock, IdGenerator.secure());
    }

    private OfflineStore.Contents now() {
        return RecoveryFixture.offline().read(directory.store());
    }

    @Test
    void theSurvivorIsTheOnlyVoterInANewEpoch() {
        Path kept = recover();
        OfflineStore.Contents survivor = now();
        KeySpaceView view = new KeySpaceView(survivor.keys());
        assertThat(survivor.voters()).containsExactly("m3");
        assertThat(kept.toString()).endsWith("-" + Epoch.name(view.incarnation()));
        assertThat(view.incarnation()).isGreaterThan(1);
        assertThat(view.revision()).isGreaterThan(LEAP);
        assertThat(view.keys().floor()).isGreaterThanOrEqualTo(LEAP);
        assertThat(StoreIncarnation.of(RecoveryFixture.offline().read(kept).keys()))
                .isEqualTo(1);
        assertThat(directory.root().resolve("store-recovered")).doesNotExist();
    }

    @Test
    void lostMastersTheirInboundsJoinStringsAndSessionsAreRemoved() {
        Path _ = recover();
        Resources resources = new Resources(new KeySpaceView(now().keys()));
        assertThat(resources.list(CoreKinds.NODE)).extracting(Resource::id).containsExactly("m3", "w1");
        assertThat(resources.list(VpnKinds.INBOUND)).extracting(Resource::id).containsExactly("i-w1");
        assertThat(resources.list(CoreKinds.JOIN_STRING)).isEmpty();
        assertThat(resources.list(CoreKinds.SESSION)).isEmpty();
        assertThat(resources.list(VpnKinds.USER)).hasSize(1);
        assertThat(resources.named(CoreKinds.NODE, "m1")).isEmpty();
        assertThat(resources.list(CoreKinds.EVENT).getLast().spec().reason()).isEqualTo("quorum_recovered");
        assertThat(resources.list(CoreKinds.AUDIT).getLast().spec().actor()).isEqualTo("root@m3");
    }

    @Test
    void aSlowClockDoesNotDateTheRecoveryBeforeItsData() {
        Path _ = recover(Instant.EPOCH);
        assertThat(RecoveryRecord.all(new KeySpaceView(now().keys())))
                .extracting(RecoveryRecord::at)
                .containsExactly(RecoveryFixture.LAST_WRITE);
    }

    @Test
    void theRecoveryRecordListsExcludedMastersAndTheSurvivorsRevision() {
        Path _ = recover();
        KeySpaceView view = new KeySpaceView(now().keys());
        RecoveryRecord recovery = RecoveryRecord.without(view, "m1").orElseThrow();
        assertThat(recovery.incarnation()).isEqualTo(view.incarnation());
        assertThat(recovery.explanation("m1"))
                .contains("master 'm3' began epoch "
                        + Epoch.name(view.incarnation())
                        + " at 2031-01-01T03:00:00Z without this master");
        assertThat(recovery.explanation("w9")).contains("joined after the recovered state");
        assertThat(RecoveryRecord.without(view, "w1")).isEmpty();
        assertThat(recovery.had().last()).isBetween(RecoveryFixture.state().revision(), LEAP);
    }

    @Test
    void anInterruptedSwitchoverIsFinishedAtTheNextStart() throws IOException {
        Path kept = recover();
        long incarnation = StoreIncarnation.of(now().keys());
        Path ready = directory.root().resolve("store-recovered");
        // As if the process had ended before each of the two moves.
        for (int step = 0; step < 2; step++) {
            Files.writeString(ready, kept.getFileName() + "\n");
            Files.move(directory.store(), directory.root().resolve("store-recovering"));
            if (step == 0) {
                Files.move(kept, directory.store());
            }
            new StoreSwitchover(directory).finish();
            assertThat(new KeySpaceView(now().keys()).incarnation()).isEqualTo(incarnation);
            assertThat(kept).isDirectory();
            assertThat(ready).doesNotExist();
        }
        new StoreSwitchover(directory).finish();
        assertThat(new KeySpaceView(now().keys()).incarnation()).isEqualTo(incarnation);
    }
}
