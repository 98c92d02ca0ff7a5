package dev.covey.master.vpn.subscription;

import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.metrics.NodeMetrics.Beat;
import dev.covey.master.platform.metrics.NodeMetrics.InboundMetrics;
import dev.covey.master.vpn.devices.UserDevices;
import dev.covey.master.vpn.history.TrafficHistory;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.vpn.subscription.choice.RoutingSnapshotCache;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.runtime.time.FakeClock;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A small cluster in memory whose subscriptions are fetched. */
public final class SubscriptionFixture {

    /** A key such as Reality has. */
    public static final String PUBLIC_KEY = "jNXHt1yRo0vDuchQlIP6Z0ZvjT3KtzVI-T4E7RoLJS0";

    /** Gives access to the cores and the store. */
    public final MemoryStore store = MemoryStore.single();

    /** Writes rows. */
    public final ResourceSeeder seed = new ResourceSeeder(store);

    /** What nodes report. */
    public final ClusterMetrics telemetry = new ClusterMetrics();

    /** Cluster time. */
    public final FakeClock clock = new FakeClock();

    /** What is tested. */
    public final SubscriptionService subscriptions = new SubscriptionService(
            store::view,
            new ResourceCache(),
            (row, secret) -> ResourceSeeder.open(secret),
            clock,
            new RoutingSnapshotCache(telemetry, clock, "m1"),
            details());

    /** With a cluster and the master {@code m1}. */
    public SubscriptionFixture() {
        seed.create(
                "village",
                OwnClusterSpec.initial("")
                        .withSettings("Village VPN", "https://example.com/?a=ü", Optional.empty(), Optional.empty()));
        seed.node("m1", NodeRole.MASTER);
    }

    /** A worker that is ready. */
    public SubscriptionFixture worker(String id) {
        seed.node(id, NodeRole.WORKER);
        return node(id, NodeStatus.State.READY);
    }

    /** The state of a node. */
    public SubscriptionFixture node(String id, NodeStatus.State state) {
        seed.status(CoreKinds.NODE, id, new NodeStatus(state, clock.instant(), "", "1.0", List.of()));
        return this;
    }

    /** An inbound that is active. */
    public SubscriptionFixture inbound(String id, String name, String node, String route) {
        InboundSpec spec = new InboundSpec(
                InboundSettings.of(node, route, 443, "www.example.com"),
                ResourceSeeder.sealed("key"),
                PUBLIC_KEY,
                List.of("0123456789abcdef"));
        ResourceMeta meta = ResourceMeta.first(id, name, clock.instant());
        seed.commit(new TransactionBuilder(store.view()).create(meta, spec));
        return inbound(id, InboundStatus.State.ACTIVE);
    }

    /** The state of an inbound. */
    public SubscriptionFixture inbound(String id, InboundStatus.State state) {
        seed.status(VpnKinds.INBOUND, id, new InboundStatus(state, "", 1));
        return this;
    }

    /** The subscription token of a user. */
    public static String token(long number) {
        return "T%023d".formatted(number);
    }

    /** The credential of a user. */
    public static String credential(long number) {
        return "b8d6b0c2-1f77-4b53-9d4c-%012x".formatted(number);
    }

    /** A user without limit; all routes if none is named. */
    public SubscriptionFixture user(long number, String... routes) {
        return user(number, 0, Optional.empty(), routes);
    }

    /** A user. */
    public SubscriptionFixture user(long number, long limit, Optional<Instant> expiresAt, String... routes) {
        String id = "user-" + number;
        String hash = BearerTokens.hash(token(number));
        TransactionBuilder builder = new TransactionBuilder(store.view());
        builder.create(
                ResourceMeta.first(id, id, clock.instant()),
                new UserSpec(
                        number,
                        new UserSettings(true, limit, expiresAt, List.of(routes), ""),
                        0,
                        ResourceSeeder.sealed(credential(number)),
                        ResourceSeeder.sealed(token(number)),
                        hash));
        builder.put("x/sub/" + hash, Json.utf8(id));
        seed.commit(builder);
        return this;
    }

    /** The user as it stands. */
    public Resource<UserSpec, UserStatus> found(long number) {
        return new Resources(store.view()).require(VpnKinds.USER, "user-" + number);
    }

    /** Changes a user. */
    public void change(long number, UnaryOperator<UserSpec> change) {
        seed.change(VpnKinds.USER, "user-" + number, change);
    }

    /** What was counted of a user. */
    public SubscriptionFixture counted(long number, long up, long down, long weighted) {
        RowMutation.Put put = new UsageCounter(up, down, weighted).put(number);
        seed.commit(new TransactionBuilder(store.view()).put(put.key(), put.value()));
        return this;
    }

    /** A node tells how much its users' traffic is. */
    public SubscriptionFixture withTraffic(String node, long bytesPerSecond) {
        NodeMetrics figures = new NodeMetrics(
                node,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                clock.instant(),
                Optional.empty(),
                List.of(new InboundMetrics("any", 0, bytesPerSecond)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
        telemetry.update(new Beat(figures, Set.of()));
        return this;
    }

    /** Fetches as an application that says nothing of itself. */
    public SubscriptionResponse get(long number) {
        return get(number, Optional.empty());
    }

    /** Fetches in a format. */
    public SubscriptionResponse get(long number, String format) {
        return get(number, Optional.of(format));
    }

    private SubscriptionResponse get(long number, Optional<String> format) {
        return subscriptions.answer(new SubscriptionRequest(token(number), format, Optional.empty(), Optional.empty()));
    }

    /** The share links that a user is given. */
    public List<String> links(long number) {
        return text(get(number, "links")).lines().toList();
    }

    /** A body as text. */
    public static String text(SubscriptionResponse response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    /** Knows only the devices that a test has written. */
    AccountDetailsLoader details() {
        return new AccountDetailsLoader(
                (user, _) -> UserDevices.of(store.view(), user.id()), new TrafficHistory(store, clock));
    }
}
