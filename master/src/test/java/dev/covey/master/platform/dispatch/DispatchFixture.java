package dev.covey.master.platform.dispatch;

import com.google.protobuf.ByteString;
import dev.covey.master.cluster.ProductSet;
import dev.covey.master.cluster.membership.NodeAddresses;
import dev.covey.master.elastic.balancers.BalancerPorts;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.vpn.VpnPorts;
import dev.covey.master.vpn.VpnProduct;
import dev.covey.master.vpn.assignments.UsageBarrier;
import dev.covey.master.vpn.inbounds.InboundAssignments;
import dev.covey.master.wiring.AllProducts;
import dev.covey.model.Epoch;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.ResourceMeta;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.memory.MemoryCluster;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Renewed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** A dispatch on a store in memory under a clock that a test moves. */
final class DispatchFixture {
    final MemoryCluster cluster;
    final MemoryStore store;
    final FakeClock clock = new FakeClock();
    final ClusterMetrics telemetry = new ClusterMetrics();
    final List<String> awake = new ArrayList<>();

    /** Ids of those in the masters' group. */
    final Set<String> group = new HashSet<>(Set.of("m1"));

    /** Ids of those whose secrets cannot be opened. */
    final Set<String> unopened = new HashSet<>();

    final UsageBarrier usage = new UsageBarrier();
    final ResourceSeeder seed;
    AgentDispatcher dispatch;

    DispatchFixture() {
        this(MemoryCluster.of("m1", "m2", "m3"));
    }

    private DispatchFixture(MemoryCluster cluster) {
        this.cluster = cluster;
        cluster.elect("m1");
        this.store = cluster.store("m1");
        this.seed = new ResourceSeeder(store);
        seed.node("m1", NodeRole.MASTER).node("w1", NodeRole.WORKER).node("w2", NodeRole.WORKER);
        this.dispatch = start();
    }

    private String open(String row, SealedSecret secret) {
        if (unopened.contains(row.substring(row.lastIndexOf('/') + 1))) {
            throw new ProblemException(new Problem.Failed("seal_broken", "It was changed."));
        }
        return ResourceSeeder.open(secret);
    }

    /** A new reign of the same member. */
    AgentDispatcher start() {
        ClusterTime time = new ClusterTime(clock);
        time.begin(store.view(), false);
        Epoch epoch = store.leadershipState().epoch().orElseThrow();
        AgentDispatcher.Dependencies dependencies = new AgentDispatcher.Dependencies(
                store, new ResourceCache(), time, telemetry, this::open, content -> new byte[] {1});
        DispatchFeatures features = new ProductSet(AllProducts.DEFAULT.products().stream()
                        .map(each -> each instanceof VpnProduct vpn
                                ? new VpnProduct(vpn.probe(), vpn.importer(), usage)
                                : each)
                        .toList())
                .dispatchFeatures(
                        this::open,
                        (node, _, _) -> CompletableFuture.completedStage(Renewed.newBuilder()
                                .addChain(ByteString.copyFromUtf8(node))
                                .build()),
                        group::contains);
        return new AgentDispatcher(
                new AgentDispatcher.TermInfo(epoch, "m1"),
                dependencies,
                features,
                new SeededIdGenerator(1),
                () -> {},
                awake::add);
    }

    DispatchFixture activeUser(String id, long number, String... routes) {
        seed.user(id, number, routes);
        return status(id, UserStatus.State.ACTIVE);
    }

    DispatchFixture status(String id, UserStatus.State state) {
        seed.status(VpnKinds.USER, id, new UserStatus(state, Instant.EPOCH));
        return this;
    }

    /** Active users with these numbers. */
    DispatchFixture activeUsers(int first, int last, IntFunction<String[]> routes) {
        UserStatus active = new UserStatus(UserStatus.State.ACTIVE, Instant.EPOCH);
        for (int from = first; from <= last; from += 40) {
            TransactionBuilder builder = new TransactionBuilder(store.view());
            for (int n = from; n <= Math.min(last, from + 39); n++) {
                String id = "u" + n;
                builder.create(
                        ResourceMeta.first(id, id, Instant.EPOCH),
                        ResourceSeeder.userSpec(n, 0, Optional.empty(), routes.apply(n)));
                builder.status(new Key(VpnKinds.USER, id), active);
            }
            seed.commit(builder);
        }
        return this;
    }

    FakeAgent agent(String node) {
        return new FakeAgent(node, dispatch);
    }

    /** Steps until nothing is due within a tenth of a second. */
    DispatchFixture settle() {
        Duration soon = Duration.ofMillis(100);
        Duration wait = dispatch.step(clock.nanos());
        for (int i = 0; i < 6_000 && wait.compareTo(soon) < 0; i++) {
            clock.advance(wait);
            wait = dispatch.step(clock.nanos());
        }
        return this;
    }

    /** The hash of an inbound as its node is told of it. */
    SetHash hashOf(String inbound, String node) {
        Resources resources = new Resources(store.view());
        return new InboundAssignments(
                        (row, secret) -> ResourceSeeder.open(secret),
                        () -> NodeAddresses.of(resources, List.of(new VpnPorts(), new BalancerPorts())))
                .build(resources, inbound).stream()
                        .filter(placed -> placed.node().equals(node))
                        .map(placed -> SetHash.of(placed.item()))
                        .findFirst()
                        .orElse(SetHash.EMPTY);
    }

    /** Lets time pass in steps of half a second. */
    DispatchFixture pass(Duration time) {
        Duration left = time;
        while (left.isPositive()) {
            clock.advance(Duration.ofMillis(500));
            left = left.minusMillis(500);
            settle();
        }
        return this;
    }
}
