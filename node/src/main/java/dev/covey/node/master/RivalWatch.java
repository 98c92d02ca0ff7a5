package dev.covey.node.master;

import dev.covey.master.cluster.membership.RivalIncarnation;
import dev.covey.master.cluster.recovery.FormerMasters;
import dev.covey.model.Epoch;
import dev.covey.model.net.HostPort;
import dev.covey.node.contact.EpochClient;
import dev.covey.node.context.NodeContext;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreTransaction;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/**
 * Detects a rival copy of the cluster. The active master asks the nodes that were masters before the last recovery or
 * restore whether they run another incarnation of the database. Blocks.
 *
 * @param time cluster time
 */
record RivalWatch(NodeContext context, Store store, InstantSource time) implements Runnable {
    static final Duration INTERVAL = Duration.ofSeconds(20);

    @Override
    public void run() {
        store.leadership()
                .leadershipState()
                .epoch()
                .ifPresent(epoch ->
                        FormerMasters.watched(store.view(), time.instant()).forEach(master -> ask(master, epoch)));
    }

    private void ask(FormerMasters.Address master, Epoch own) {
        var address = new EpochClient.MasterAddress(master.id(), List.of(new HostPort(master.host(), master.port())));
        if (new EpochClient(context.store().current()).ask(List.of(address)).getFirst()
                        instanceof EpochClient.EpochReply.Answer answer
                && answer.reach().quorum()
                && answer.reach().incarnation() != own.incarnation()) {
            new RivalIncarnation(answer.reach().incarnation(), master.host(), time.instant())
                    .put(store.view())
                    .ifPresent(row -> {
                        var _ = store.commit(
                                StoreTransaction.of(List.of(), List.of(row), "master", "another incarnation runs")
                                        .under(own));
                    });
        }
    }
}
