package dev.covey.master.cluster;

import dev.covey.master.cluster.addresses.HostAddresses;
import dev.covey.master.cluster.membership.ServerProvisioner;
import dev.covey.master.cluster.membership.connectivity.MemberProber;
import dev.covey.master.cluster.status.PackageSource;
import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.auth.LocalRoot;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.TimeSeriesArchive;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.password.PasswordHasher;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies that a node supplies to its master's API.
 *
 * @param self this master's node id
 */
public record ApiDependencies(
        String self, Machine machine, State state, Trust trust, External outside, ProductSet products) {

    /** Returns the reader of the charts' history. */
    public TimeSeriesArchive archive() {
        return new TimeSeriesArchive(state.store(), state.metrics().series(), machine.time());
    }

    /**
     * Facilities of the local machine.
     *
     * @param time cluster time, as far as this master knows it
     * @param images image contents on this master's disk
     * @param documentation the folder of the built site; need not exist
     */
    public record Machine(
            Clock clock,
            InstantSource time,
            ClusterTime clusterTime,
            IdGenerator ids,
            TaskRunner tasks,
            BlobStore images,
            Path documentation) {}

    /**
     * The cluster's state.
     *
     * @param cache cache of decoded rows, shared by all readers on this master
     * @param metrics live node metrics, collected by the active master
     */
    public record State(Store store, ResourceCache cache, QuorumMembership quorum, ClusterMetrics metrics) {}

    /**
     * Secrets and certificates.
     *
     * @param keys the masters' keys
     * @param authorities the currently trusted CAs
     * @param masters the signed list of masters, as agents store it
     * @param serverPin base64 SHA-256 of the HTTPS port's public key (SubjectPublicKeyInfo)
     * @param root authenticates root on this machine; null to disable
     */
    public record Trust(
            StoreSealer seals,
            PasswordHasher passwords,
            Supplier<MasterKeys> keys,
            Supplier<TrustBundle> authorities,
            Function<Resources, byte[]> masters,
            Supplier<String> serverPin,
            @Nullable LocalRoot root) {}

    /**
     * Connections to other systems.
     *
     * @param forwarder creates the forwarder to the active master; {@link ActiveMasterForwarder#NONE} for a single
     *     master
     * @param loggedIn called with the name of each administrator who logs in
     * @param host the machine's addresses, which may get the virtual IP
     * @param broker sends interactive requests to workers
     * @param dnsPorts rejects a port on which this master cannot serve DNS
     * @param routes tells at which of their addresses this master reaches the other members
     */
    public record External(
            ServerProvisioner provisioner,
            PackageSource packages,

            Function<StoreReader, ActiveMasterForwarder> forwarder,
            Consumer<String> loggedIn,
            HostAddresses host,
            NodeRequestBroker broker,
            IntConsumer dnsPorts,
            MemberProber.AddressChoice routes) {}
}
