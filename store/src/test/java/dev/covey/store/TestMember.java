package dev.covey.store;

import dev.covey.model.net.HostPort;
import dev.covey.pki.seal.SealKeys;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.store.EtcdProgram;
import dev.covey.runtime.store.StoreTestDsl;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.time.Clock;
import dev.covey.store.etcd.EtcdProcess;
import dev.covey.store.etcd.RowCipher;
import dev.covey.store.etcd.StoreDirectory;
import dev.covey.store.peer.PeerDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** A member in the test's JVM, with a real etcd and real TLS on a loopback address of its own. */
final class TestMember implements PeerDirectory {

    static final Path PROGRAM = EtcdProgram.find();

    /** The row that holds the election timeout in milliseconds. */
    static final String TIMEOUT_ROW = "timeout";

    final String node;
    final StoreDirectory directory;
    final HostPort address;
    private final TestCluster cluster;
    StoreConfig.Mode mode;
    volatile SealKeys keys;
    private final SSLContext tls;
    private volatile @Nullable EtcdStore store;

    TestMember(TestCluster cluster, String node, StoreConfig.Mode mode, Path directory, HostPort address) {
        this.cluster = cluster;
        this.node = node;
        this.mode = mode;
        this.keys = cluster.keys;
        this.directory = new StoreDirectory(directory);
        this.address = address;
        this.tls = cluster.tls(node);
    }

    TestMember start() {
        StoreConfig config = new StoreConfig(node, mode, address, directory.root(), PROGRAM, cipher(), this::timeout);
        EtcdStore started = new EtcdStore(config, this, Clock.system(), IdGenerator.secure());
        store = started;
        started.start();
        return this;
    }

    RowCipher cipher() {
        return new RowCipher(
                () -> mode == StoreConfig.Mode.WITNESS ? Optional.empty() : Optional.of(keys),
                IdGenerator.secure()::secret);
    }

    private Duration timeout(StoreView view) {
        String millis = StoreTestDsl.text(view, TIMEOUT_ROW);
        return millis.isEmpty() ? cluster.electionTimeout : Duration.ofMillis(Long.parseLong(millis));
    }

    EtcdStore store() {
        return running().orElseThrow();
    }

    Optional<EtcdStore> running() {
        return Optional.ofNullable(store);
    }

    /** Ends the Java side without warning, which also cuts etcd off from its peers. */
    void stopJava() {
        Optional<EtcdStore> old = running();
        store = null;
        old.ifPresent(EtcdStore::close);
    }

    void stop() {
        stopJava();
        EtcdProcess.stop(directory);
    }

    Optional<ProcessHandle> etcd() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains("=" + directory.data() + " "))
                .findFirst();
    }

    void printState() {
        running()
                .ifPresent(up ->
                        System.out.println(up.failure() + " " + up.quorum().view()));
        TestCluster.shell("tail -n 8 " + directory.log());
    }

    void signalEtcd(String signal) {
        etcd().ifPresent(etcd -> TestCluster.shell("kill -" + signal + " " + etcd.pid()));
    }

    @Override
    public SSLContext tls() {
        return tls;
    }

    @Override
    public List<HostPort> addresses(String other) {
        return List.of(cluster.member(other).address);
    }

    @Override
    public Optional<HostPort> proxy(String other) {
        return Optional.empty();
    }

    @Override
    public boolean isRemoved(String other) {
        return false;
    }
}
