package dev.covey.master.wiring;

import dev.covey.master.cluster.ApiDependencies;
import dev.covey.master.cluster.ProductSet;
import dev.covey.master.cluster.addresses.HostAddresses;
import dev.covey.master.cluster.membership.ServerProvisioner;
import dev.covey.master.cluster.membership.SshHostKey;
import dev.covey.master.cluster.membership.ssh.PendingSshCredentials;
import dev.covey.master.cluster.membership.ssh.SshCredentials;
import dev.covey.master.cluster.status.PackageSource;
import dev.covey.master.cluster.upgrade.ReleaseRepository;
import dev.covey.master.platform.api.ActiveMasterForwarder;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.auth.LocalRoot;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.vpn.inbounds.SiteProbe;
import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceMeta;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostPort;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.password.PasswordHasher;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.runtime.time.FakeClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** One master's API with a cluster of one node in memory. */
public final class ApiFixture implements AutoCloseable {

    /** The node and the cluster. */
    public static final String NODE = "m1";

    /** The id of the cluster. */
    public static final String CLUSTER = "c0ffee00-0000-4000-8000-000000000001";

    /** Root's token. */
    public static final String ROOT = "root-token-of-the-test";

    /** The password of the administrator {@code anna}. */
    public static final String PASSWORD = "correct horse battery";

    private static final PasswordHasher PASSWORDS = new PasswordHasher(IdGenerator.secure()::secret);
    private static final String HASH = PASSWORDS.hash(PASSWORD);

    /** The store behind it. */
    public final MemoryStore store;

    /** Cluster time; the monotonic clock is real. */
    public final FakeClock time = new FakeClock();

    /** Cluster time as a master derives it from {@link #time}. */
    public final ClusterTime clusterTime = new ClusterTime(time);

    /** Whether the API goes by {@link #clusterTime}, which holds jumps; set it before the start. */
    public boolean usesClusterTime;

    /** The folder of the documentation's site; set it before the start. */
    public Path documentation = Path.of("target", "no-documentation");

    /** Live figures. */
    public final ClusterMetrics telemetry = new ClusterMetrics();

    /** The group. */
    public final StubQuorum quorum;

    /** What was remembered for operations. */
    public final List<ServerProvisioner.Access> remembered = new ArrayList<>();

    /** Passwords that were remembered for operations. */
    public final List<String> passwords = new ArrayList<>();

    /** The same passwords, for jobs to take. */
    public final PendingSshCredentials vault = new PendingSshCredentials(() -> 0);

    /** Who has logged in. */
    public final List<String> loggedIn = new ArrayList<>();

    /** What the next look at a masquerade site finds. */
    public volatile SiteProbe.Finding site = SiteProbe.Finding.GOOD;

    /** What the machine says of virtual IPs. */
    public volatile HostAddresses host = HostAddresses.FIXED;

    /** The masters' keys. */
    public final MasterKeys keys;

    /** The products beside the core; set them before the start. */
    public ProductSet products = AllProducts.of(_ -> site, Optional.empty());

    private final IdGenerator ids = IdGenerator.secure();
    public final Path imageDirectory = Path.of("target", "images", ids.id());
    public final BlobStore images = new BlobStore(imageDirectory);
    private final TaskRunner tasks = new TaskRunner("rig");

    /** Answers node requests for all workers. */
    public final FakeRequestWorker worker = new FakeRequestWorker();

    private final Function<StoreReader, ActiveMasterForwarder> forwarder;
    private final String self;
    private @Nullable MasterApi api;

    /** A master whose store commits at once. */
    public ApiFixture() {
        this(MemoryStore.single(NODE), NODE, _ -> ActiveMasterForwarder.NONE);
        found();
    }

    /** A master of a store that may have others. */
    public ApiFixture(MemoryStore store, String self, Function<StoreReader, ActiveMasterForwarder> forwarder) {
        this.store = store;
        this.self = self;
        this.quorum = new StubQuorum(self);
        this.forwarder = forwarder;
        this.keys = MasterKeys.generate(CLUSTER, time.instant(), ids::secret);
    }

    /** Writes the first rows. */
    public ApiFixture found() {
        ResourceSeeder seed = new ResourceSeeder(store);
        seed.cluster(CLUSTER);
        TransactionBuilder builder = new TransactionBuilder(store.view());
        builder.create(ResourceMeta.first(NODE, "master-1", time.instant()), node(NodeRole.MASTER, NodeRole.WORKER));
        builder.create(ResourceMeta.first("a1", "anna", time.instant()), new AdminSpec(AccessRole.ADMIN, HASH, false));
        builder.create(
                ResourceMeta.first("a2", "victor", time.instant()), new AdminSpec(AccessRole.VIEWER, HASH, false));
        FeatureLevel.latest().addTo(builder);
        seed.commit(builder);
        return this;
    }

    /** A node on loopback. */
    public static NodeSpec node(NodeRole... roles) {
        return new NodeSpec(
                Set.of(roles),
                "zone-a",
                List.of(new NodeLink(0, "127.0.0.1", 0)),
                "203.0.113.7",
                NodePorts.at(NodePorts.DEFAULT_BASE),
                ResourceSeeder.pin(NODE),
                NodeSpec.Availability.ACTIVE,
                1000);
    }

    /** Serves over plain HTTP on a free port. */
    public TestApiClient start() {
        return new TestApiClient("http://127.0.0.1:" + start(Optional.empty(), HttpLimits.PUBLIC));
    }

    /** Serves on a free port. */
    public int start(Optional<SSLContext> tls, HttpLimits limits) {
        MasterApi started = new MasterApi(
                dependencies(), new EmbeddedHttpServer.Listen("127.0.0.1", 0, tls, limits), Optional.empty());
        api = started;
        return started.port();
    }

    /** What the API works with. */
    public ApiDependencies dependencies() {
        return new ApiDependencies(
                self,
                new ApiDependencies.Machine(
                        Clock.system(),
                        usesClusterTime ? clusterTime::now : time,
                        clusterTime,
                        ids,
                        tasks,
                        images,
                        documentation),
                new ApiDependencies.State(store, new ResourceCache(), quorum, telemetry),
                new ApiDependencies.Trust(
                        seals(),
                        PASSWORDS,
                        () -> keys,
                        () -> TrustBundle.of(keys.authority().certificate()),
                        ApiFixture::masters,
                        () -> "cGlu",
                        new LocalRoot(ROOT, NODE, InetAddress.getLoopbackAddress())),
                new ApiDependencies.External(
                        provisioner(),
                        packages(),
                        forwarder,
                        loggedIn::add,
                        host,
                        nodeRequests(),
                        _ -> {},
                        (_, link, _) -> link.address()),
                products);
    }

    private NodeRequestBroker nodeRequests() {
        NodeRequestBroker broker =
                new NodeRequestBroker(worker, tasks, ids, store::view, NodeRequestBroker.RECONNECT_TIMEOUT);
        worker.answersTo(broker);
        return broker;
    }

    private static byte[] masters(Resources resources) {
        return ("masters at " + resources.view().revision()).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a sealer that hides nothing. */
    public static StoreSealer seals() {
        return new StoreSealer() {
            @Override
            public SealedSecret seal(String row, String secret) {
                return ResourceSeeder.sealed(secret);
            }

            @Override
            public String open(String row, SealedSecret sealed) {
                FieldChecks.require(!sealed.box().startsWith("damaged"), "box", "cannot be opened.");
                return ResourceSeeder.open(sealed);
            }
        };
    }

    private ServerProvisioner provisioner() {
        return new ServerProvisioner() {
            @Override
            public SshHostKey hostKey(String host, int port) {
                return new SshHostKey("ed25519", "SHA256:" + "a".repeat(43));
            }

            @Override
            public void remember(String operation, Access access) {
                remembered.add(access);
            }

            @Override
            public void remember(String operation, String password) {
                passwords.add(password);
                vault.keep(operation, new SshCredentials.Password(password));
            }
        };
    }

    private static PackageSource packages() {
        return new PackageSource() {
            @Override
            public ReleaseRepository releases() {
                return new FakeReleases();
            }

            @Override
            public Archive archive(String architecture) {
                try {
                    Path file = Files.createTempFile("covey-test", ".tar.gz");
                    Files.writeString(file, "a package");
                    file.toFile().deleteOnExit();
                    return new Archive(file, "0".repeat(64));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public String installScript(String folderUrl) {
                return "#!/bin/sh\nfetch " + folderUrl + "\n";
            }
        };
    }

    /** Calls it as nobody, once it has started over plain HTTP. */
    public TestApiClient caller() {
        return new TestApiClient("http://" + address());
    }

    /** Answers a request from any address, once it has started. */
    public ApiResponse answer(ApiRequest request) {
        return Objects.requireNonNull(api).answer(request);
    }

    /** Where this machine is dialled. */
    public HostPort address() {
        MasterApi running = api;
        if (running == null) {
            throw new IllegalStateException("not started");
        }
        return new HostPort("127.0.0.1", running.port());
    }

    /**
     * Returns the revision of every row but the cluster time, by key. A request that changes nothing leaves them as
     * they are, although it commits its id.
     */
    public Map<String, Long> rowRevisions() {
        return store.view().list("").stream()
                .filter(row -> !row.key().equals(ClusterTime.ROW))
                .collect(Collectors.toMap(StoreRow::key, StoreRow::modRevision));
    }

    @Override
    public void close() {
        MasterApi running = api;
        if (running != null) {
            running.close();
        }
        tasks.close();
    }
}
