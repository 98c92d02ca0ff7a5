package dev.covey.master.cluster.compromise;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.DeleteNode;
import dev.covey.master.cluster.membership.masters.JobDescriptor;
import dev.covey.master.cluster.operations.OperationsController;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.wiring.AllProducts;
import dev.covey.model.Resource;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.StoredCertificate;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.ClientPolicy;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.task.TaskRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The operation that follows the removal of the compromised worker {@code w1}. */
@Timeout(120)
final class CompromisedNodeJobTest {

    private static final ElasticSpec.ListenerSpec LISTENER = new ElasticSpec.ListenerSpec(
            80,
            80,
            ElasticSpec.ListenerSpec.Protocol.HTTP,
            "",
            443,
            false,
            0,
            ClientPolicy.DEFAULT,
            BackendPolicy.DEFAULT,
            "");

    private final TaskRunner tasks = new TaskRunner("test");
    private final EngineFixture bench = new EngineFixture(new OperationsController(new JobRegistry(
            List.of(new JobDescriptor(CompromisedNodeJob.TYPE), new JobDescriptor(DomainSpec.OPERATION)))));
    private final CommandRunner commands =
            new CommandRunner(bench.store, bench.clock, IdGenerator.secure(), new ResourceCache());

    @BeforeEach
    void seed() {
        bench.seed.node("m1", NodeRole.MASTER).node("w1", NodeRole.WORKER).node("w2", NodeRole.WORKER);
    }

    @AfterEach
    void stop() {
        tasks.close();
    }

    private void serve(String node, String domain, boolean acme) {
        var issuer = Optional.of(new AcmeSettings("https://ca.example/dir", "", Instant.EPOCH))
                .filter(_ -> acme);
        var certificate = new StoredCertificate("chain", ResourceSeeder.sealed("key"));
        var served = List.of(new LoadBalancerSpec.ServedDomain(domain, 1));
        bench.seed
                .create(
                        domain,
                        new DomainSpec("shop", "", 0, false, false, Optional.empty(), issuer, Optional.of(certificate)))
                .create("for-" + domain, new LoadBalancerSpec("shop", node, LISTENER, List.of(), served, ""));
    }

    private EngineFixture.Started remove() {
        Command removal = new CompromisePlanner(AllProducts.DEFAULT.workloads(new ClusterMetrics()))
                .after(new DeleteNode(
                        "w1", OptionalLong.empty(), true, AllProducts.DEFAULT.workloads(new ClusterMetrics())));
        commands.run(new CommandActor("admin:a", AccessRole.ADMIN), new IdempotencyKey("remove", new byte[1]), removal)
                .toCompletableFuture()
                .join();
        return bench.settle().started.getFirst();
    }

    private String run(EngineFixture.Started started) {
        return new JobRegistry(List.of(new CompromisedNodeJob(
                        new JobCommandRunner(commands), AllProducts.DEFAULT.workloads(new ClusterMetrics()))))
                .effector(tasks, bench.store)
                .start(started.effect(), started.scope())
                .toCompletableFuture()
                .join();
    }

    private List<Resource<OperationSpec, OperationStatus>> operations(String type) {
        return bench.resources().stream(CoreKinds.OPERATION)
                .filter(each -> each.spec().type().equals(type))
                .toList();
    }

    private String log() {
        bench.pass(Duration.ofSeconds(5));
        return String.join(
                " ",
                operations(CompromisedNodeJob.TYPE)
                        .getFirst()
                        .status()
                        .orElseThrow()
                        .log());
    }

    @Test
    void itsCertificatesAreOrderedOnceAndUploadedOnesAreListed() {
        serve("w1", "ordered", true);
        serve("w1", "uploaded", false);
        serve("w2", "elsewhere", true);
        EngineFixture.Started started = remove();
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(run(started)).startsWith("1 certificate ordered");
            assertThat(operations(DomainSpec.OPERATION))
                    .extracting(each -> each.spec().subject())
                    .containsExactly("ordered");
        }
        assertThat(log())
                .contains(
                        "Upload certificates with new keys for: 'uploaded'.", "certificates of: 'ordered', 'uploaded'.")
                .doesNotContain("elsewhere");
    }

    @Test
    void aLongListIsLoggedWhole() {
        List<String> names =
                IntStream.range(100, 250).mapToObj(n -> "volume-" + n).toList();
        names.forEach(
                name -> bench.seed.create(name, VolumeSpec.of(1L << 30, "", new VolumeSpec.Origin("w1", "", ""))));
        run(remove());
        assertThat(log()).contains(names);
    }
}
