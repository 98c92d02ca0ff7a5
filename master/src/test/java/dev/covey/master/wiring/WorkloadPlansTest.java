package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.workloads.WorkloadKind;
import dev.covey.master.cluster.workloads.WorkloadOutcomes;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.wiring.ApplyCommandTest.Ended;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.storage.PoolSpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The plans of the operations on a node name each workload on it, with the answer of its kind. */
final class WorkloadPlansTest {
    /** The one workload of each kind on the worker "w1". */
    private static final List<String> NAMES = List.of(
            "entry", "chain", "blog", "vm", "cache", "db", "wiki", "lock", "pinned", "data", "shared", "copied",
            "vault", "member", "shop");

    @TempDir
    Path directory;

    private GuestCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new GuestCluster(directory);
        cluster.seed.inbound("entry", "w1", "").inbound("chain", "w2", "").hops("chain", "w1");
        cluster.instance("blog", "w1", "'image': 'web'");
        cluster.instance("vm", "w1", "'image': 'debian'");
        cluster.instance("cache", "w1", "'image': 'web', 'class': 'replica'");
        cluster.instance("db", "w1", "'image': 'debian', 'class': 'singleton'");
        cluster.instance("lock", "w1", "'image': 'web', 'class': 'singleton'");
        cluster.instance("pinned", "w1", "'image': 'web', 'class': 'singleton', 'node': 'w1'");
        cluster.instance("other", "w2", "'image': 'web'");
        cluster.volume("data", "w1", "", VolumeStatus.State.READY);
        String mount = "'volumes': [{'volume': 'data', 'path': '/p'}]";
        cluster.instance("wiki", "w1", "'image': 'web', 'class': 'singleton', " + mount);
        cluster.volume("copied", "w2", "w1", VolumeStatus.State.READY);
        cluster.seed
                .create("nas", new PoolSpec(PoolSpec.Driver.SHARED, "/mnt/nas", List.of("w1")))
                .create("shared", VolumeSpec.of(1L << 30, "nas", new VolumeSpec.Origin("w1", "", "shared-0")));
        cluster.write(
                "POST backup-repositories {'name': 'vault', 'to': '/srv/a', 'passphrase': '12345678', 'node': 'w1'}");
        cluster.write("POST flavors {'name': 'small', 'memoryBytes': 268435456}");
        cluster.write("POST /v1/clusters {'name': 'shop', 'image': 'web', 'flavor': 'small', 'port': 80}");
        Resources resources = new Resources(cluster.local.fixture.store.view());
        var shop = resources.find(CoreKinds.CLUSTER, "shop");
        var listener = ElasticSpec.of(shop.spec()).orElseThrow().listener();
        InstanceSpec member = resources
                .find(GuestKinds.INSTANCE, "cache")
                .spec()
                .ownedBy(new InstanceSpec.MemberOwner(shop.id(), 1), new PublishedPort(30000, 80), "");
        cluster.seed
                .create("balancer", new LoadBalancerSpec(shop.id(), "w1", listener, List.of(), List.of(), ""))
                .create("indexer", resources.find(GuestKinds.INSTANCE, "wiki").spec())
                .create("member", member)
                .status(GuestKinds.INSTANCE, "member", new InstanceStatus(InstanceStatus.State.RUNNING, "w1", ""));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private static List<String> lines(Function<WorkloadOutcomes, String> operation) {
        List<WorkloadKind> kinds =
                AllProducts.DEFAULT.workloads(new ClusterMetrics()).kinds();
        assertThat(kinds).hasSameSizeAs(NAMES);
        return IntStream.range(0, kinds.size())
                .mapToObj(i -> "%s '%s': %s"
                        .formatted(
                                kinds.get(i).title(),
                                NAMES.get(i),
                                operation.apply(kinds.get(i).outcomes())))
                .toList();
    }

    @Test
    void thePlansOfDrainMaintenanceAndRemovalHaveALineForEachKind() {
        for (String command : List.of("drain w1", "maintenance w1")) {
            assertThat(cluster.covey("node " + command + " --plan").succeeded().lines())
                    .containsAll(lines(WorkloadOutcomes::drain));
        }
        for (String command : List.of("remove w1", "remove w1 --compromised")) {
            assertThat(cluster.covey("node " + command + " --plan").succeeded().lines())
                    .containsAll(lines(WorkloadOutcomes::removal));
        }
        assertThat(cluster.covey("node resume w1 --plan").succeeded()).doesNotContain("'blog'");
    }

    @Test
    void aDrainSucceedsOnlyWhenAllThatCanMoveHasLeft() {
        assertThat(cluster.covey("node drain w1 --yes --no-wait").succeeded())
                .contains("still has", "'vm'", "'cache'", "'db'", "'wiki'", "'lock'", "'member'", "'shop'")
                .doesNotContain("'blog'", "'pinned'", "'data'");
        AtomicLong seconds = new AtomicLong();
        Ended late = cluster.local.covey(
                () -> cluster.now().plusSeconds(seconds.getAndIncrement()), "node", "drain", "w1", "--timeout=2s");
        assertThat(late.exit()).isNotZero();
        assertThat(late.err()).contains("Waiting for", "The drain goes on");
        assertThat(cluster.covey("node maintenance w2").succeeded()).contains("is in maintenance");

        cluster.covey("node drain w3").succeeded();
        cluster.covey("node drain master-1").succeeded();

        Ended stuck = cluster.covey("node drain w1");
        assertThat(stuck.exit()).isOne();
        assertThat(stuck.err()).contains("until another worker is in service");
        assertThat(cluster.covey("node drain --filter name=w1 --yes").exit()).isOne();
    }

    @Test
    void thePlanOfAnUpgradeHasALineForEachKind() {
        JsonNode plan = cluster.send("POST upgrade:plan {'source': '1.2.0', 'nodes': ['w1']}", "")
                .json();
        assertThat(plan.path("notes").valueStream().map(JsonNode::asString))
                .as(plan.toString())
                .containsAll(lines(WorkloadOutcomes::agentRestart));
    }

    @Test
    void aNodeListsItsWorkloadsWithAllAnswers() {
        assertThat(cluster.covey("node workloads w2").succeeded())
                .contains("Container of class keep: other", "Volume: copied")
                .containsPattern("Node is lost +Waits for the node.")
                .doesNotContain("blog");
        assertThat(cluster.covey("node workloads w3").succeeded()).contains("no workloads");
        assertThat(cluster.covey("node workloads w9").exit()).isEqualTo(3);
    }
}
