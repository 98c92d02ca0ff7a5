package dev.covey.master.cluster.monitoring;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;
import static dev.covey.master.wiring.ApiFixture.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.certificates.ObservedCertificates;
import dev.covey.master.platform.capacity.StoreCapacity;
import dev.covey.master.platform.health.StoredCondition;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.metrics.TimeSeriesStore;
import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition;
import dev.covey.model.cluster.LinkedClusterSpec;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.RemoteCluster;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.RepositorySchedule;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.model.guests.storage.VolumeSpace;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.model.vpn.RouteStatus;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A master's API with something of every feature that has metrics. */
final class ClusterWithEverything {
    final ApiFixture fixture = new ApiFixture();
    final TestApiClient root = fixture.start().root();
    final ResourceSeeder seed = new ResourceSeeder(fixture.store);
    private final Instant now = fixture.time.instant();

    ClusterWithEverything() {
        cluster();
        vpn();
        String instance = guests();
        elastic();
        heartbeat(now.minusSeconds(2), instance);
        heartbeat(now, instance);
    }

    private void cluster() {
        var authority = ObservedCertificates.Item.of(fixture.keys.authority().certificate());
        var own =
                new ObservedCertificates.Item(ObservedCertificates.Use.NODE, "", "", "a", "", now, now.plusSeconds(60));
        var remote = new RemoteCluster(
                List.of(new HostPort("127.0.0.1", 1)),
                "a".repeat(64),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        seed.status(CoreKinds.CLUSTER, ApiFixture.CLUSTER, new ClusterStatus(ClusterStatus.State.ACTIVE, "", List.of()))
                .status(CoreKinds.NODE, NODE, new NodeStatus(NodeStatus.State.READY, now, "", "1", List.of()))
                .node("edge", NodeRole.WORKER)
                .status(CoreKinds.NODE, "edge", new NodeStatus(NodeStatus.State.LOST, now, "", "1", List.of()))
                .create("oslo", new LinkedClusterSpec(remote))
                .create(
                        "save",
                        new OperationSpec(BackupSchedule.OPERATION, "", "anna", Map.of(), 1, false, Optional.empty()))
                .status(
                        CoreKinds.OPERATION,
                        "save",
                        new OperationStatus(OperationStatus.State.SUCCEEDED, 1, List.of(), List.of(), ""));
        var lost = new HealthCondition(
                "node_lost", HealthCondition.Impact.FAULT, "node/edge", "edge", now, "", "", "", false);
        put(StoredCondition.PREFIX + "node/edge/node_lost", new StoredCondition(lost, "", "", Optional.empty()));
        put(StoreCapacity.ROW, new StoreCapacity("master-1", 1L << 30));
        put(ObservedCertificates.row(NODE), new ObservedCertificates("master-1", List.of(own, authority), List.of()));
        put(
                "e/syslog/only",
                Map.of("delivered", "", "sending", "", "epoch", "", "failures", 3, "error", "", "notBefore", now));
    }

    private void vpn() {
        seed.route("europe")
                .status(VpnKinds.ROUTE, "europe", new RouteStatus(1, 1))
                .inbound("entry", NODE, "europe")
                .user("alice", 1)
                .user("bob", 2)
                .status(VpnKinds.USER, "bob", new UserStatus(UserStatus.State.EXPIRED, now));
        create(SELF + "/split-lists", "{'name': 'home', 'domains': ['example.org']}");
        create(SELF + "/exits", "{'name': 'office', 'proxy': 'socks5://192.0.2.1:1080', 'allTraffic': true}");
    }

    private String guests() {
        seed.create("web", new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true))
                .create("small", new FlavorSpec(1000, 1L << 30, 0));
        String instance = create(SELF + "/instances", "{'name': 'db', 'image': 'web', 'flavor': 'small'}");
        seed.status(GuestKinds.INSTANCE, instance, new InstanceStatus(InstanceStatus.State.FAILED, NODE, ""));
        String volume = create(SELF + "/volumes", "{'name': 'data', 'bytes': 8388608}");
        var replication = Optional.of(new VolumeSpec.Replication("edge", 15));
        var location = new VolumeStatus.Location(NODE, "copy", true, false, "", 0, 0, 1);
        var replica = Optional.of(new VolumeStatus.Replica("edge", Optional.of(now)));
        seed.change(GuestKinds.VOLUME, volume, old -> old.withHoldsData(true).withReplication(replication))
                .status(
                        GuestKinds.VOLUME,
                        volume,
                        new VolumeStatus(
                                VolumeStatus.State.READY,
                                "",
                                1,
                                location,
                                replica,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(new VolumeSpace(
                                        4096, 8388608, VolumeSpace.FillLevel.HAS_ROOM, "", Optional.empty()))));
        var schedule = new RepositorySchedule(0, 0, List.of(), 1, 0, 0, 0, 0);
        var passphrase = ResourceSeeder.sealed("passphrase");
        seed.create("near", new RepositorySpec("/srv/near", "", passphrase, Optional.empty(), schedule, Map.of(), now));
        return instance;
    }

    private void elastic() {
        create("/v1/clusters", "{'name': 'shop', 'image': 'web', 'flavor': 'small', 'port': 80}");
        var shop = new Resources(fixture.store.view()).find(CoreKinds.CLUSTER, "shop");
        var listener = ElasticSpec.of(shop.spec()).orElseThrow().listener();
        seed.create("balancer", new LoadBalancerSpec(shop.id(), NODE, listener, List.of(), List.of(), ""));
        fixture.telemetry.series().add(shop.id(), TimeSeriesStore.SavedStep.MINUTE, now, Map.of("load", 0.5));
    }

    private void heartbeat(Instant at, String instance) {
        var calm = new NodeMetrics.ContentionFigures(0, 0, 0);
        var sample = new NodeMetrics(
                NODE,
                0.25,
                1 << 20,
                1 << 30,
                1000,
                500,
                1 << 20,
                1 << 30,
                1,
                at,
                Optional.of(20L),
                List.of(new NodeMetrics.InboundMetrics("entry", 1, 300)),
                List.of(
                        new NodeMetrics.LinkMetrics(NODE, "127.0.0.1", true, true, 100, 0),
                        new NodeMetrics.LinkMetrics(NODE, "made-up", true, true, 100, 0)),
                List.of(
                        new NodeMetrics.InstanceMetrics(instance, 0.5, 4096, calm, false),
                        new NodeMetrics.InstanceMetrics("made-up", 0.5, 4096, calm, false)),
                List.of(),
                List.of(
                        new NodeMetrics.BalancerMetrics("balancer", 30, 2),
                        new NodeMetrics.BalancerMetrics("made-up", 30, 2)),
                Optional.empty());
        fixture.telemetry.update(new NodeMetrics.Beat(sample, Set.of(1L)));
    }

    private void put(String row, Object value) {
        seed.commit(new TransactionBuilder(fixture.store.view()).put(row, Json.bytes(value)));
    }

    private String create(String path, String json) {
        var answer = root.post(path, json.replace('\'', '"'));
        assertThat(answer.status()).as(answer.text()).isIn(201, 202);
        return answer.json().path("id").asString("");
    }
}
