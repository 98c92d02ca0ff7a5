package dev.covey.simulation;

import dev.covey.master.cluster.recovery.LostChange;
import dev.covey.master.cluster.recovery.NewEpoch;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.master.wiring.AllProducts;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.StoreIncarnation;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an administrator does when most masters are lost for good: has one go on alone with what it has, or with a copy
 * from before. For one thread.
 */
public final class SimulatedRecovery {

    private static final int MOST = 1000;

    private final SimulatedWorld world;
    private final IdGenerator ids;
    private @Nullable KeySpace saved;

    SimulatedRecovery(SimulatedWorld world, IdGenerator ids) {
        this.world = world;
        this.ids = ids;
    }

    /** Keeps a copy of what the active master has. */
    public void save() {
        saved = state(world.group().leader().orElseThrow());
    }

    /** Stops a master and starts it alone with what it has. */
    public void recover(SimulatedMachine survivor) {
        goOn(survivor, state(survivor.name()), "quorum_recovered");
    }

    /** Stops a master and starts it alone with the copy. */
    public void restore(SimulatedMachine survivor) {
        goOn(survivor, Objects.requireNonNull(saved), "backup_restored");
    }

    private KeySpace state(String master) {
        return world.group().cluster().state(master);
    }

    private void goOn(SimulatedMachine survivor, KeySpace old, String event) {
        survivor.kill();
        RecoveryRecord recovery = recovery(survivor, old);
        NewEpoch epoch = new NewEpoch(recovery, "story", event, "what was there", ids, AllProducts.DEFAULT::beginEpoch);
        world.group().goOnAlone(survivor.name(), epoch.after(old));
        survivor.start();
    }

    private RecoveryRecord recovery(SimulatedMachine survivor, KeySpace old) {
        List<RecoveryRecord.Lost> lost = new Resources(new KeySpaceView(old))
                .list(CoreKinds.NODE).stream()
                        .filter(node -> node.spec().mayVote())
                        .filter(node -> !node.id().equals(survivor.name()))
                        .map(SimulatedRecovery::lost)
                        .toList();
        return new RecoveryRecord(
                StoreIncarnation.choose(old, survivor.clock().instant(), ids),
                RecoveryRecord.time(new KeySpaceView(old), survivor.clock().instant()),
                "root@" + survivor.name(),
                survivor.name(),
                survivor.name(),
                lost,
                new RecoveryRecord.LogPosition(old.revision(), old.revision()));
    }

    private static RecoveryRecord.Lost lost(Resource<NodeSpec, NodeStatus> node) {
        return new RecoveryRecord.Lost(node.id(), node.name());
    }

    /** Tells what only a master has that was left outside. */
    public void traceDiverged(String master) {
        String active = world.group().leader().orElseThrow();
        RecoveryRecord recovery = RecoveryRecord.without(
                        world.group().cluster().store(active).view(), master)
                .orElseThrow();
        List<LostChange> changes =
                LostChange.of(state(master).commitsAfter(recovery.had().committed(), KeyRange.all(), MOST));
        changes.forEach(change -> world.trace()
                .say(
                        "admin",
                        "finds that only %s has: %s %s %s by %s"
                                .formatted(master, change.kind(), change.name(), change.what(), change.by())));
    }
}
