package dev.covey.master.cluster.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.cluster.membership.masters.JobDescriptor;
import dev.covey.master.cluster.operations.OperationsController;
import dev.covey.master.platform.auth.KeyChange;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.wiring.StubQuorum;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.ResourceSeeder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Nodes get new keys, and the cluster a new authority, whatever happens on the way. */
final class RotationTest {

    private final OperationJob[] jobs = new OperationJob[2];
    private final EngineFixture bench = new EngineFixture(new OperationsController(new JobRegistry(
            List.of(new JobDescriptor(StartRotation.KEYS), new JobDescriptor(StartRotation.AUTHORITY)))));
    private final FakeNodes nodes = new FakeNodes(bench, "w1", "w2", "w3");
    private Consumer<Integer> meanwhile = _ -> nodes.act();
    private int pauses;

    private void begin(String type, Map<String, String> more) {
        RotationDependencies dependencies =
                new RotationDependencies(nodes.commands(), new StubQuorum("m1"), bench.clock, this::pause);
        jobs[0] = new KeyRotation(dependencies);
        jobs[1] = new AuthorityRotation(
                dependencies, new SuccessorCaFactory(nodes::issuing, seals(), bench.clock, nodes.ids::secret));
        Map<String, String> parameters = new TreeMap<>(more);
        parameters.put("from", X509Fingerprint.of(nodes.issuing().certificate()));
        bench.seed.create("o", OperationSpec.of(type, "all", "admin:anna", parameters));
        bench.settle();
    }

    private void pause(Duration time) {
        bench.clock.advance(time);
        meanwhile.accept(pauses++);
    }

    private static StoreSealer seals() {
        return new StoreSealer() {
            @Override
            public SealedSecret seal(String row, String secret) {
                return ResourceSeeder.sealed(secret);
            }

            @Override
            public String open(String row, SealedSecret sealed) {
                return ResourceSeeder.open(sealed);
            }
        };
    }

    private String run() {
        EngineFixture.Started started = bench.started.getLast();
        return new JobRegistry(List.of(jobs))
                .effector(Runnable::run, bench.store)
                .start(started.effect(), started.scope())
                .toCompletableFuture()
                .join();
    }

    private ClusterTrust trust() {
        return ClusterTrust.of(bench.store.view()).orElseThrow();
    }

    private String pin(String node) {
        return bench.resources().require(CoreKinds.NODE, node).spec().keyPin();
    }

    @Test
    void aKeyRotationReplacesTheKeyOfEveryNode() {
        String before = pin("w1");
        begin(StartRotation.KEYS, Map.of());
        assertThat(run()).isEqualTo("3 nodes have new keys");
        assertThat(pin("w1")).isNotEqualTo(before).isEqualTo(nodes.key("w1").pin());
        assertThat(bench.store.view().list(KeyChange.PREFIX)).isEmpty();
    }

    @Test
    void aKeyRotationCanTargetOneNodeAndDoesNotWaitForALostOne() {
        String before = pin("w2");
        begin(StartRotation.KEYS, Map.of("node", "w1"));
        meanwhile = _ -> nodes.is("w1", NodeStatus.State.LOST);
        assertThat(run()).isEqualTo("'w1' has a new key");
        assertThat(pin("w2")).isEqualTo(before);
        assertThat(KeyChange.of(bench.store.view(), "w1")).isPresent();
    }

    @Test
    void bothAuthoritiesAreTrustedUntilTheNewOneHasTakenOver() {
        String old = X509Fingerprint.of(nodes.founding.certificate());
        begin(StartRotation.AUTHORITY, Map.of());
        assertThat(run()).contains("create a backup");
        String now = X509Fingerprint.of(nodes.issuing().certificate());
        assertThat(now).isNotEqualTo(old);
        assertThat(nodes.history).containsExactly("1 " + old, "2 " + old, "2 " + now, "1 " + now);
        assertThat(trust().isSettled()).isTrue();
        assertThat(trust().retired()).containsExactly(nodes.founding.certificate());
    }

    @Test
    void theNextActiveMasterContinuesWithTheSameNewAuthority() {
        begin(StartRotation.AUTHORITY, Map.of());
        meanwhile = pause -> {
            if (pause == 0) {
                throw new IllegalStateException("this master ends");
            }
            nodes.act();
        };
        assertThatThrownBy(this::run).hasStackTraceContaining("this master ends");
        String successor = trust().successor().orElseThrow().certificate();

        bench.newTerm();
        run();

        assertThat(trust().issuing().certificate()).isEqualTo(successor);
        assertThat(trust().isSettled()).isTrue();
        run();
        assertThat(trust().issuing().certificate()).as("once").isEqualTo(successor);
    }

    @Test
    void cancellingBeforeTheNewAuthorityIssuesChangesNothing() {
        begin(StartRotation.AUTHORITY, Map.of());
        meanwhile = _ -> bench.seed.change(CoreKinds.OPERATION, "o", OperationSpec::asCancelled);
        assertThatThrownBy(this::run).hasMessageContaining("cancelled");
        assertThat(trust().isSettled()).isTrue();
        assertThat(trust().issuing().read()).isEqualTo(nodes.founding.certificate());
    }

    @Test
    void nodesThatDoNotCompleteAStepAreNamed() {
        begin(StartRotation.AUTHORITY, Map.of());
        meanwhile = _ -> {};
        assertThatThrownBy(this::run)
                .hasMessageContaining("These nodes did not ")
                .hasMessageContaining(" s: w1, w2, w3.");
    }
}
