package dev.covey.store;

import dev.covey.model.ProblemException;
import dev.covey.model.net.HostPort;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.MasterKeys;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.seal.SealKeys;
import dev.covey.pki.tls.ExpectedPeer;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.MemberTrustManager;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.tls.TrustEvents;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.StoreTestDsl;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnavailableException;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Members in one JVM. It begins with one named {@code a}; the test plays the quorum controller. */
final class TestCluster implements AutoCloseable {

    private static final AtomicInteger PORTS = new AtomicInteger(10_000);

    final Duration electionTimeout;
    private final Path root;
    private final IdGenerator ids = IdGenerator.secure();
    private final String id = ids.id();
    final SealKeys keys = SealKeys.generate(ids::secret);
    private final CertificateAuthority authority =
            MasterKeys.generate(id, Instant.now(), ids::secret).authority();
    private final List<TestMember> members = new CopyOnWriteArrayList<>();

    TestCluster(Path root, Duration electionTimeout) {
        this.root = root;
        this.electionTimeout = electionTimeout;
        add("a", StoreConfig.Mode.FOUNDER).start();
    }

    SSLContext tls(String node) {
        P256Key key = P256Key.generate();
        var order = CertificateTemplate.node(id, node, key.publicKey(), Set.of(), Set.of());
        var credentials = new TlsCredentials(key.privateKey(), authority.issue(order, Instant.now(), ids::secret));
        return TlsContexts.context(
                ReloadingKeyManager.ofNode(new ReloadableCredentials(credentials)),
                new MemberTrustManager(
                        () -> TrustBundle.of(authority.certificate()),
                        _ -> MemberPolicy.allowed(),
                        ExpectedPeer.any(),
                        TrustEvents.none(),
                        Clock.system()));
    }

    /** Prepares a member. The process id in its address keeps it apart from other test runs. */
    TestMember add(String node, StoreConfig.Mode mode) {
        long pid = ProcessHandle.current().pid();
        HostPort address = new HostPort(
                "127.%d.%d.%d".formatted(1 + (pid >> 16), (pid >> 8) & 255, pid & 255), PORTS.incrementAndGet());
        // Longer than the address of a Unix socket may be.
        Path directory = root.resolve(node).resolve("deep".repeat(30)).resolve(node + address.port());
        members.add(new TestMember(this, node, mode, directory, address));
        return members.getLast();
    }

    TestMember member(String node) {
        return members.stream()
                .filter(member -> member.node.equals(node))
                .findFirst()
                .orElseThrow();
    }

    /** Starts masters and gives them a vote. */
    TestCluster withMasters(String... nodes) {
        Stream.of(nodes).forEach(node -> add(node, StoreConfig.Mode.MASTER).start());
        promote(nodes);
        return this;
    }

    void admit(String... nodes) {
        Stream.of(nodes).forEach(node -> change(quorum -> quorum.addLearner(node)));
        until("all have caught up", () -> Stream.of(nodes).allMatch(active().quorum()::caughtUp));
    }

    void promote(String... nodes) {
        admit(nodes);
        change(quorum -> quorum.promote(List.of(nodes)));
    }

    /** Repeats a change on the active member until it succeeds. */
    void change(Function<QuorumMembership, CompletionStage<Void>> change) {
        until("the change succeeds", () -> {
            StoreTestDsl.get(change.apply(active().quorum()));
            return true;
        });
    }

    void awaitRemoval(String node) {
        until(node + " is removed", () -> active().quorum().view().member(node).isEmpty());
    }

    List<String> voters() {
        return active().quorum().view().voters().stream()
                .map(QuorumMember::node)
                .toList();
    }

    /** Returns all members that take themselves for active, deposed ones included. */
    List<EtcdStore> claimants() {
        return members.stream()
                .flatMap(member -> member.running().stream())
                .filter(store -> store.leadership().leadershipState().isActive())
                .toList();
    }

    EtcdStore active() {
        return waiting("one member is active")
                .until(this::claimants, all -> all.size() == 1)
                .getFirst();
    }

    void write(String key, String value) {
        until(
                key + " is written",
                () -> StoreTestDsl.get(active().commit(StoreTestDsl.change(StoreTestDsl.put(key, value))))
                        instanceof CommitOutcome.Done);
    }

    StoreView confirmed(String node) {
        return waiting(node + " has a quorum")
                .until(() -> StoreTestDsl.get(member(node).store().confirmedView()), _ -> true);
    }

    static void until(String what, Callable<Boolean> condition) {
        waiting(what).until(condition);
    }

    private static ConditionFactory waiting(String what) {
        return Awaitility.await(what)
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(25))
                .pollInSameThread()
                .ignoreExceptionsMatching(e -> e instanceof ProblemException || e instanceof UnavailableException);
    }

    static boolean shell(String command) {
        try {
            return new ProcessBuilder("sh", "-c", command)
                            .inheritIO()
                            .start()
                            .onExit()
                            .join()
                            .exitValue()
                    == 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        members.forEach(TestMember::stopJava);
        members.forEach(TestMember::stop);
    }
}
