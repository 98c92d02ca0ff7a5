package dev.covey.simulation.console;

import dev.covey.master.cluster.ApiDependencies;
import dev.covey.master.cluster.addresses.HostAddresses;
import dev.covey.master.cluster.membership.ServerProvisioner;
import dev.covey.master.cluster.status.PackageSource;
import dev.covey.master.cluster.upgrade.ReleaseRepository;
import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.auth.LocalRoot;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.master.platform.requests.NodeRequestSender;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.master.vpn.inbounds.SiteProbe;
import dev.covey.master.wiring.AllProducts;
import dev.covey.master.wiring.MasterApi;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.password.PasswordHasher;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.client.ScriptCommandParser;
import dev.covey.simulation.master.SimulatedMaster;
import dev.covey.simulation.store.SimulatedQuorum;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Wires the real API to a simulated master, and stands in for what lies outside the cluster. */
final class SimulatedApi {

    private static final String PASSWORD = "partridge-42";
    private static final String ROOT_TOKEN = "root-token-of-the-test";
    private static final PasswordHasher PASSWORDS = new PasswordHasher(IdGenerator.secure()::secret);

    static final String PASSWORD_HASH = PASSWORDS.hash(PASSWORD);

    private SimulatedApi() {}

    static MasterApi start(
            ClusterSimulation simulation,
            String self,
            Store store,
            ServerProvisioner servers,
            Optional<ServedGuests> guests,
            TaskRunner tasks) {
        SimulatedMaster master = simulation.machine(self).master().orElseThrow();
        Clock clock = simulation.machine(self).clock();
        IdGenerator ids = new SeededIdGenerator(0);
        MasterKeys keys = MasterKeys.generate("covey", clock.instant(), ids::secret);
        var images =
                new BlobStore(Path.of("target", "images", IdGenerator.secure().id()));
        var dependencies = new ApiDependencies(
                self,
                new ApiDependencies.Machine(
                        clock, master.time()::now, master.time(), ids, tasks, images, Path.of("no-documentation")),
                new ApiDependencies.State(store, new ResourceCache(), quorum(simulation, self), master.metrics()),
                new ApiDependencies.Trust(
                        ScriptCommandParser.SEALS,
                        PASSWORDS,
                        () -> keys,
                        () -> TrustBundle.of(keys.authority().certificate()),
                        _ -> new byte[0],
                        () -> "cGlu",
                        new LocalRoot(ROOT_TOKEN, self, InetAddress.getLoopbackAddress())),
                new ApiDependencies.External(
                        servers,
                        new NoPackages(),
                        _ -> ActiveMasterForwarder.NONE,
                        _ -> {},
                        HostAddresses.FIXED,
                        guests.map(ServedGuests::broker).orElseGet(() -> broker(store, ids, tasks)),
                        _ -> {},
                        (_, link, _) -> link.address()),
                AllProducts.of(
                        site -> site.host().startsWith("old.") ? SiteProbe.Finding.NO_TLS_1_3 : SiteProbe.Finding.GOOD,
                        Optional.empty()));
        var listen = new EmbeddedHttpServer.Listen("127.0.0.1", 0, Optional.empty(), HttpLimits.PUBLIC);
        return new MasterApi(dependencies, listen, Optional.empty());
    }

    private static NodeRequestBroker broker(Store store, IdGenerator ids, TaskRunner tasks) {
        CompletableFuture<NodeRequestBroker> broker = new CompletableFuture<>();
        NodeRequestSender nodes = (node, request, claim) -> {
            if (!request.hasUpgrade()) {
                throw notSimulated("Requests to nodes");
            }
            if (claim.getAsBoolean()) {
                broker.join().onReply(node, UpgradeReplies.to(request));
            }
        };
        broker.complete(new NodeRequestBroker(nodes, tasks, ids, store::view, NodeRequestBroker.RECONNECT_TIMEOUT));
        return broker.join();
    }

    /** Returns the master's view of the group, with each call under the simulation's lock. */
    private static QuorumMembership quorum(ClusterSimulation simulation, String self) {
        QuorumMembership quorum = new SimulatedQuorum(self, simulation.group());
        InvocationHandler locked = (_, method, arguments) -> {
            synchronized (simulation) {
                try {
                    Object result = method.invoke(quorum, arguments);
                    // A change takes virtual time, which a test does not advance while its request waits.
                    while (result instanceof CompletableFuture<?> change && !change.isDone()) {
                        simulation.runUntil(Duration.ofMillis(10)
                                .plusNanos(simulation.network().agenda().now()));
                    }
                    return result;
                } catch (InvocationTargetException e) {
                    throw Objects.requireNonNullElse(e.getCause(), e);
                }
            }
        };
        Class<?>[] types = {QuorumMembership.class};
        return (QuorumMembership) Proxy.newProxyInstance(SimulatedApi.class.getClassLoader(), types, locked);
    }

    private static ProblemException notSimulated(String what) {
        return new ProblemException(
                new Problem.Failed("not_simulated", what + " are not simulated. Use a real cluster."));
    }

    private static final class NoPackages implements PackageSource, ReleaseRepository {

        @Override
        public Archive archive(String architecture) {
            throw notSimulated("Packages");
        }

        @Override
        public String installScript(String folderUrl) {
            throw notSimulated("Packages");
        }

        @Override
        public ReleaseRepository releases() {
            return this;
        }

        @Override
        public Release find(String source, Optional<ReleaseVersion> version) {
            return new Release(new ReleaseVersion(0, 4, 0), Map.of("amd64", new Artifact(source, "0".repeat(64))));
        }

        @Override
        public Path download(Artifact artifact) {
            throw notSimulated("Releases");
        }

        @Override
        public BlobStore downloads() {
            throw notSimulated("Releases");
        }
    }
}
