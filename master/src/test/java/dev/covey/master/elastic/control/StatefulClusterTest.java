package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.elastic.clusters.DeleteElasticCluster;
import dev.covey.master.elastic.clusters.StartRun;
import dev.covey.master.guests.instances.DeleteInstance;
import dev.covey.master.guests.volumes.DeleteVolume;
import dev.covey.master.guests.volumes.DetachVolume;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreTransaction;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster with volumes keeps its one instance whatever happens, and those that share a volume stay together. */
final class StatefulClusterTest {
    private static final String MOUNT = "'volumes': [{'volume': 'data', 'path': '/data'}]";
    private static final String DNS = "'hostPorts': [{'outside': 53, 'inside': 53, 'protocol': 'udp'}]";
    private static final String ROLLING = "{'image': '%s', 'rolloutOverride': {'mode': 'rolling'}}";

    private final ElasticFixture cluster = new ElasticFixture(3);

    @BeforeEach
    void create() {
        cluster.bench.seed.create("data", VolumeSpec.of(300L << 20, "", new VolumeSpec.Origin("", "", "")));
        cluster.create("web", "{'port': 80, " + MOUNT + "}");
    }

    @Test
    void aNewVersionCountsOnlyOnceTheSameInstanceRunsIt() {
        Map<String, String> before = cluster.pass(10).placement();
        cluster.downloading = true;
        cluster.patch(ROLLING.formatted("two"));
        assertThat(cluster.pass(200).state().hasProven(1)).isTrue();

        cluster.downloading = false;
        assertThat(cluster.pass(20).state().hasProven(2)).isTrue();
        assertThat(cluster.placement()).isEqualTo(before).hasSize(1);
        assertThat(cluster.bench.resources().list(ElasticKinds.LOAD_BALANCER))
                .isNotEmpty()
                .allMatch(each -> each.spec().holdsRequests());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aVersionThatCrashesOrHangsIsRolledBackInPlace(boolean crashes) {
        Map<String, String> before = cluster.pass(10).placement();
        cluster.crashing = crashes;
        cluster.patch(ROLLING.formatted("broken"));
        cluster.pass(crashes ? 10 : 140, () -> assertThat(cluster.placement()).isEqualTo(before));

        assertThat(cluster.state().refused()).isEqualTo(2);
        assertThat(cluster.running("one")).isOne();
        assertThat(cluster.state().healthy()).isOne();
    }

    @Test
    void afterARestoreAFailedVersionIsNotRolledBackOntoDataThatMayBeNewer() {
        cluster.pass(10).crashing = true;
        var restore = new RecoveryRecord(
                2, cluster.bench.clock.instant(), "root", "m1", "m1", List.of(), new RecoveryRecord.LogPosition(1, 1));
        var _ = cluster.bench.store.commit(StoreTransaction.of(List.of(), List.of(restore.put()), "test", "restore"));

        cluster.patch(ROLLING.formatted("broken"));
        cluster.pass(200);

        assertThat(cluster.running("one")).isZero();
        Resources resources = cluster.bench.resources();
        RolloutStatus status = RolloutStatus.of(
                resources, resources.find(CoreKinds.CLUSTER, "web").id(), 2, cluster.bench.clock.instant());
        assertThat(status.phase()).isEqualTo(RolloutPhase.FAILED);
        assertThat(status.message()).contains("It was not rolled back");
        cluster.patch(ROLLING.formatted("two"));
        assertThat(cluster.pass(40).state().hasProven(3)).isTrue();
    }

    @Test
    void itWaitsForItsLostWorker() {
        Map<String, String> before = cluster.pass(10).placement();
        before.values().forEach(cluster::lose);
        assertThat(cluster.pass(400).placement()).isEqualTo(before);
        before.values().forEach(cluster::restore);
        assertThat(cluster.pass(20).state().healthy()).isOne();
    }

    @Test
    void anInstanceThatHangsIsRestartedOnce() {
        String id = cluster.pass(10).instances().getFirst().id();
        cluster.hanging.add(id);
        Set<Long> generations = new HashSet<>();
        cluster.pass(
                400, () -> generations.add(cluster.instances().getFirst().meta().generation()));

        assertThat(cluster.instances()).extracting(Resource::id).containsExactly(id);
        assertThat(Collections.max(generations))
                .as("a request, a stop and a start")
                .isEqualTo(4);
    }

    @Test
    void theSuccessorOfADeletedInstanceGetsTheVolume() {
        cluster.pass(10).run(new DeleteInstance("web-1"));
        cluster.pass(20, () -> assertThat(cluster.instances()).hasSizeLessThan(2));

        assertThat(cluster.placement()).containsOnlyKeys("web-2");
        assertThat(volume().instance()).isEqualTo(cluster.instances().getFirst().id());
    }

    @Test
    void clustersAndRunsThatShareANewVolumeGetOneWorker() {
        cluster.create("queue", "{" + MOUNT + "}").run(new StartRun("web", List.of("true")));
        Map<String, String> placement = cluster.pass(10).placement();

        assertThat(placement).containsOnlyKeys("web-1", "queue-1", "web-run-1");
        assertThat(Set.copyOf(placement.values())).hasSize(1).doesNotContain("");
    }

    @Test
    void itsVolumeOutlivesItAndCannotBeTakenAway() {
        assertThatThrownBy(() -> cluster.run(new DeleteVolume("data"))).hasMessageContaining("service 'web'");
        cluster.pass(10);
        assertThatThrownBy(() -> cluster.run(new DetachVolume("data"))).hasMessageContaining("belongs to a service");
        assertThatThrownBy(() -> cluster.patch("{'maxSize': 2}")).hasMessageContaining("must be 1");

        cluster.run(new DeleteElasticCluster("web", OptionalLong.empty()));
        assertThat(cluster.pass(90).instances()).isEmpty();
        assertThat(volume().instance()).isEmpty();
        assertThat(volume().holdsData()).isTrue();
    }

    @Test
    void noClusterTakesTheVolumeOfARunningInstance() {
        cluster.bench.seed.create("restored", cluster.wanted().member());
        assertThatThrownBy(() -> cluster.create("db", "{" + MOUNT + "}")).hasMessageContaining("'restored' is running");
    }

    @Test
    void hostPortsAreTakenOncePerWorkerAndProtocol() {
        for (String name : List.of("a", "b", "c")) {
            cluster.create(name, "{%s}".formatted(DNS)).pass(10);
        }
        cluster.create("tcp", "{'hostPorts': [{'outside': 53, 'inside': 53}]}").pass(10);

        assertThat(Stream.of("a-1", "b-1", "c-1").map(cluster.placement()::get)).doesNotHaveDuplicates();
        assertThat(cluster.placement().values()).doesNotContain("");
    }

    @Test
    void aRunPublishesNoHostPort() {
        cluster.pass(10).patch("{%s, 'rolloutOverride': {'mode': 'rolling'}}".formatted(DNS));
        cluster.pass(20).run(new StartRun("web", List.of("true")));

        assertThat(cluster.pass(2).bench.resources().list(GuestKinds.WORKER_INSTANCE))
                .extracting(each -> each.name() + " " + each.spec().allPorts().size())
                .containsExactlyInAnyOrder("web-1 2", "web-run-1 0");
    }

    @Test
    void aFailedVersionGivesBackThePortThatItHadRemoved() {
        cluster.pass(10).crashing = true;
        cluster.patch("{'image': 'broken', 'port': 0, %s, 'rolloutOverride': {'mode': 'rolling'}}".formatted(DNS));
        cluster.pass(120);

        assertThat(cluster.state().refused()).isEqualTo(2);
        assertThat(cluster.wanted().listener().port()).isEqualTo(80);
        assertThat(cluster.wanted().hostPorts()).isEmpty();
        assertThat(cluster.state().healthy()).isOne();
    }

    @Test
    void theStatusSaysThatThePreviousVersionRunsDuringADownload() {
        cluster.pass(10).downloading = true;
        cluster.patch(ROLLING.formatted("two"));

        assertThat(cluster.pass(5).state().status().why()).startsWith("The previous version runs");
    }

    private VolumeSpec volume() {
        return cluster.bench.resources().require(GuestKinds.VOLUME, "data").spec();
    }
}
