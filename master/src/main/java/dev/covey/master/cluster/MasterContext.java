package dev.covey.master.cluster;

import dev.covey.master.cluster.addresses.HostAddresses;
import dev.covey.master.cluster.certificates.NodeCertificateIssuer;
import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.dispatch.MasterListSigner;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.time.Clock;
import java.util.concurrent.Executor;

/**
 * The dependencies of a master that last across leader terms.
 *
 * @param self this master's node id
 * @param store the store and the membership of its Raft group
 * @param time the machine's clock and cluster time
 * @param secrets the components that need the master keys
 * @param jobs the jobs that run long-running operations
 * @param threads runs the tasks that may block
 * @param host adds the virtual IP to this machine and removes it
 */
public record MasterContext(
        String self,
        Storage store,
        Timing time,
        IdGenerator ids,
        Secrets secrets,
        ClusterMetrics metrics,
        JobRegistry jobs,
        Executor threads,
        HostAddresses host,
        ProductSet products) {

    /** Creates a context for a machine that cannot hold a virtual IP. */
    public MasterContext(
            String self,
            Storage store,
            Timing time,
            IdGenerator ids,
            Secrets secrets,
            ClusterMetrics metrics,
            JobRegistry jobs,
            Executor threads,
            ProductSet products) {
        this(self, store, time, ids, secrets, metrics, jobs, threads, HostAddresses.FIXED, products);
    }

    /**
     * The store and its Raft group.
     *
     * @param cache resource cache shared by all readers on this master
     */
    public record Storage(Store store, ResourceCache cache, QuorumMembership quorum) {}

    /** The clocks. */
    public record Timing(Clock clock, ClusterTime cluster) {}

    /** The operations that need the master keys. */
    public record Secrets(StoreSealer seals, NodeCertificateIssuer issuer, MasterListSigner signer) {
        /** Returns the half of {@link #seals} that decrypts. */
        public SecretUnsealer unsealer() {
            return seals::open;
        }
    }
}
