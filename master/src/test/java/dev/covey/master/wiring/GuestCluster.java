package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.wiring.ApplyCommandTest.Ended;
import dev.covey.master.wiring.ApplyCommandTest.LocalCluster;
import dev.covey.model.ReportedState;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An in-memory cluster with three workers, whose instances and volumes a test places itself. */
final class GuestCluster implements AutoCloseable {
    final LocalCluster local;
    final ResourceSeeder seed;
    private final TestApiClient root;

    GuestCluster(Path directory) throws IOException {
        local = new LocalCluster(directory);
        seed = local.seed;
        root = new TestApiClient("http://127.0.0.1:" + local.api.port()).root();
        List.of("w1", "w2", "w3").forEach(this::addWorker);
    }

    void addWorker(String node) {
        var room = new ObservedNode.Capacity(
                8000, 1L << 35, 1L << 40, true, true, true, "", Optional.empty(), Optional.empty(), Optional.empty());
        seed.node(node, NodeRole.WORKER)
                .status(CoreKinds.NODE, node, new NodeStatus(NodeStatus.State.READY, now(), "", "1", List.of()));
        put(ObservedNode.row(node), new ObservedNode("1", List.of(), Optional.of(room)));
    }

    Instant now() {
        return local.fixture.time.instant();
    }

    /** Sends a request such as {@code PATCH instances/a {'image': 'b'}}, with one more query parameter. */
    TestApiClient.Answer send(String request, String parameter) {
        String[] parts = request.split(" ", 3);
        parts[1] += parameter.isEmpty() ? "" : (parts[1].contains("?") ? "&" : "?") + parameter;
        return root.send(String.join(" ", parts));
    }

    /** Sends a request that must succeed, and returns the id in its answer. */
    String write(String request) {
        TestApiClient.Answer answer = send(request, "destroyData=true");
        assertThat(answer.status()).as(answer.text()).isBetween(200, 204);
        return answer.status() == 204 ? "" : answer.json().path("id").asString("");
    }

    Ended covey(String command) {
        return local.covey(command.split(" ", -1));
    }

    /** Creates an instance with further fields, and shows it as running on a worker. */
    void instance(String name, String node, String fields) {
        String id = write("POST instances {'name': '%s', %s}".formatted(name, fields));
        seed.status(GuestKinds.INSTANCE, id, new InstanceStatus(InstanceStatus.State.RUNNING, node, ""));
    }

    /** Creates a volume with data and the snapshot "old"; {@code replica} is empty for none. */
    void volume(String name, String node, String replica, VolumeStatus.State state) {
        var replication = Optional.of(new VolumeSpec.Replication(replica, 5)).filter(_ -> !replica.isEmpty());
        // A blocked volume has had writes for an hour after its replica's.
        Optional<Instant> writesEnded =
                Optional.of(now().plusSeconds(3600)).filter(_ -> state == VolumeStatus.State.BLOCKED);
        var location = new VolumeStatus.Location(node, name + "-0", true, false, "", 0, 0, 1);
        seed.create(
                        name,
                        VolumeSpec.of(1L << 30, "", new VolumeSpec.Origin(node, "", name + "-0"))
                                .withReplication(replication)
                                .withSnapshots(List.of(new VolumeSpec.VolumeSnapshot("s1", "old", now(), 1L << 30, 0))))
                .status(
                        GuestKinds.VOLUME,
                        name,
                        new VolumeStatus(state, "", 1, location, Optional.empty(), Optional.empty(), writesEnded));
        put(
                ObservedVolume.REPLICA_PREFIX + name,
                new ObservedVolume(replica, name + "-r0", 1, ReportedState.ACTIVE, "", false, Optional.of(now())));
    }

    /** Adds what a failover leaves of a {@link #volume}: a copy with a snapshot that is older than itself. */
    void supersededCopy(String name) {
        var snapshot = new VolumeSpec.VolumeSnapshot("s1", "old", Instant.EPOCH, 1L << 30, 0);
        seed.create(
                name,
                VolumeSpec.of(1L << 30, "", new VolumeSpec.Origin("w2", "", name + "-0"))
                        .withSnapshots(List.of(snapshot)));
    }

    private void put(String row, Record value) {
        seed.commit(new TransactionBuilder(local.fixture.store.view()).put(row, Json.bytes(value)));
    }

    @Override
    public void close() {
        local.close();
    }
}
