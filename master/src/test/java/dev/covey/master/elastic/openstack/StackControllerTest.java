package dev.covey.master.elastic.openstack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.elastic.control.ElasticController;
import dev.covey.master.elastic.control.ElasticMetrics;
import dev.covey.master.elastic.control.InstanceLoadSource;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.HeldStack;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.guests.groups.ObservedStack.Server;
import dev.covey.master.guests.instances.status.InstancesController;
import dev.covey.master.guests.migration.MigrationArbiter;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NoHeartbeats;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.ClientPolicy;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ElasticSpec.ListenerSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.ScalingPolicy;
import dev.covey.model.guests.CloudServerSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An elastic cluster in a cloud that does what the store says, a little later. */
class StackControllerTest {

    private static final String SHOP = "shop";
    private static final RolloutPolicy ROLLING = new RolloutPolicy(RolloutPolicy.Mode.ROLLING, 1, 0, 0);

    private final EngineFixture bench = new EngineFixture(
            new InstancesController(new NoHeartbeats(), new MigrationArbiter()),
            new ElasticController((_, _, _) -> heard(), new ElasticMetrics(new ClusterMetrics())),
            new StackController());
    private final Map<String, Server> servers = new HashMap<>();
    private int done;
    private double connections;
    private boolean mute;

    private static ElasticSpec spec(int version, int size, String image) {
        LaunchSettings place = new LaunchSettings("north", "backend", "", "", Optional.empty());
        return new ElasticSpec(
                new CloudServerSpec(image, "m1.small", place),
                version,
                new ScalingPolicy(size, size, 0.7, 0.2),
                new ListenerSpec(
                        80,
                        8080,
                        ListenerSpec.Protocol.HTTP,
                        "",
                        443,
                        false,
                        20,
                        ClientPolicy.DEFAULT,
                        BackendPolicy.DEFAULT,
                        ""),
                ROLLING);
    }

    /** Each server has as many. */
    private List<InstanceLoadSource.Point> heard() {
        double each = connections / Math.max(1, state().healthy());
        return IntStream.range(0, 120)
                .mapToObj(
                        i -> new InstanceLoadSource.Point(bench.clock.instant().minusSeconds(5L * i), each))
                .toList();
    }

    private void change(int version, int size, String image) {
        var cluster = bench.resources().require(CoreKinds.CLUSTER, SHOP);
        ClusterSpec next = new ElasticClusterSpec(spec(version, size, image));
        bench.seed.commit(new TransactionBuilder(bench.store.view()).update(cluster, next));
    }

    private void pass(Duration time) {
        for (long i = 0; i < time.toSeconds(); i++) {
            answer();
            bench.pass(Duration.ofSeconds(1));
        }
    }

    /** Ends the steps that were begun. */
    private void answer() {
        while (done < bench.started.size()) {
            var step = bench.started.get(done++);
            if (mute) {
                step.end().completeExceptionally(silence());
            } else {
                step.end().complete(poll(((StackEffect) step.effect()).cluster()));
            }
        }
    }

    private static ProblemException silence() {
        return new ProblemException(new Problem.Failed("cloud_silent", "Nobody answers."));
    }

    private String poll(String cluster) {
        List<Resource<InstanceSpec, InstanceStatus>> wanted = bench.resources().list(GuestKinds.INSTANCE);
        servers.keySet().retainAll(wanted.stream().map(Resource::id).toList());
        if (bench.resources().get(CoreKinds.CLUSTER, cluster).isEmpty() && servers.isEmpty()) {
            return StackEffect.GONE;
        }
        wanted.forEach(i -> servers.merge(i.id(), BORN, (_, _) -> grown(i.spec().image())));
        return Json.text(new ObservedStack("s", ObservedStack.State.SETTLED, "", "b", "203.0.113.9", "", "", servers));
    }

    private static final Server BORN = new Server(Server.State.PREPARING, "", "", false);

    private static Server grown(String image) {
        return image.equals("bad")
                ? new Server(Server.State.FAILED, "No valid host was found.", "", false)
                : new Server(Server.State.RUNNING, "", "10.9.0.10", true);
    }

    private ElasticState state() {
        return ElasticState.of(bench.store.view(), SHOP).orElseThrow();
    }

    private void running() {
        bench.seed.create(SHOP, new ElasticClusterSpec(spec(1, 2, "one")));
        pass(Duration.ofSeconds(30));
        assertThat(state().status().state()).isEqualTo(ClusterStatus.State.ACTIVE);
        assertThat(state().healthy()).isEqualTo(2);
    }

    private List<String> images() {
        return bench.resources().list(GuestKinds.INSTANCE).stream()
                .map(i -> i.spec().image())
                .toList();
    }

    @Test
    void theClusterScalesOutScalesInAndChangesItsImage() {
        running();
        change(1, 4, "one");
        pass(Duration.ofSeconds(30));
        assertThat(state().healthy()).isEqualTo(4);
        change(1, 1, "one");
        pass(Duration.ofMinutes(1));
        assertThat(images()).containsExactly("one");
        change(2, 1, "two");
        pass(Duration.ofMinutes(2));
        assertThat(images()).containsExactly("two");
    }

    @Test
    void theClusterScalesByConnections() {
        running();
        var cluster = bench.resources().require(CoreKinds.CLUSTER, SHOP);
        ElasticSpec was = ElasticSpec.of(cluster.spec()).orElseThrow();
        ScalingPolicy policy = new ScalingPolicy(1, 6, 0.7, 0.2, "connections:100", 0, List.of());
        ElasticSpec next = new ElasticSpec(was.member(), 1, policy, was.listener(), was.rollout());
        bench.seed.commit(new TransactionBuilder(bench.store.view()).update(cluster, new ElasticClusterSpec(next)));
        connections = 250;
        pass(Duration.ofMinutes(2));
        assertThat(state().healthy()).isEqualTo(5);
        connections = 10;
        pass(Duration.ofMinutes(15));
        assertThat(state().healthy()).isEqualTo(1);
    }

    @Test
    void aFailedUpdateIsRolledBackAndTheOldServersStay() {
        running();
        change(2, 2, "bad");
        pass(Duration.ofMinutes(15));
        assertThat(images()).containsExactly("one", "one");
        assertThat(state().refused()).isEqualTo(2);
    }

    @Test
    void anUnresponsiveCloudCausesNoChanges() {
        running();
        mute = true;
        pass(Duration.ofMinutes(20));
        assertThat(images()).containsExactly("one", "one");
        assertThat(state().healthy()).isEqualTo(2);
        assertThat(state().status().why()).contains("Nobody answers.");
        mute = false;
        pass(Duration.ofSeconds(30));
        assertThat(state().status().why()).isEmpty();
    }

    @Test
    void aDeletedClustersStackIsTrackedAcrossMastersUntilItIsGone() {
        running();
        var cluster = bench.resources().require(CoreKinds.CLUSTER, SHOP);
        bench.seed.commit(new TransactionBuilder(bench.store.view()).delete(cluster));
        mute = true;
        pass(Duration.ofMinutes(1));
        assertThat(images()).isEmpty();
        assertThat(HeldStack.all(bench.store.view())).hasSize(1);
        bench.newTerm();
        mute = false;
        pass(Duration.ofMinutes(1));
        assertThat(HeldStack.all(bench.store.view())).isEmpty();
        assertThat(ObservedStack.of(bench.store.view(), SHOP)).isEmpty();
        int before = bench.started.size();
        pass(Duration.ofMinutes(1));
        assertThat(bench.started).as("nobody asks any more").hasSize(before);
    }
}
