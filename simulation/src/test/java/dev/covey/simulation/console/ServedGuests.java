package dev.covey.simulation.console;

import dev.covey.master.cluster.compromise.CompromisedNodeJob;
import dev.covey.master.cluster.membership.ssh.PendingSshCredentials;
import dev.covey.master.elastic.clusters.DeployJob;
import dev.covey.master.elastic.clusters.RolloutJob;
import dev.covey.master.elastic.openstack.CloudStub;
import dev.covey.master.elastic.projects.ProjectControlJob;
import dev.covey.master.elastic.projects.ProjectDeleteJob;
import dev.covey.master.elastic.projects.ProjectDeployJob;
import dev.covey.master.guests.archives.InstanceCopyJob;
import dev.covey.master.guests.backups.BackupServices;
import dev.covey.master.guests.backups.RepositoryJob;
import dev.covey.master.guests.images.ImageDownloadJob;
import dev.covey.master.guests.images.ImagePullJob;
import dev.covey.master.guests.images.ImageReceiver;
import dev.covey.master.guests.images.ManifestCache;
import dev.covey.master.guests.instances.tasks.SnapshotJob;
import dev.covey.master.guests.migration.MigrationJob;
import dev.covey.master.guests.volumes.PoolJob;
import dev.covey.master.guests.volumes.VolumeAction;
import dev.covey.master.guests.volumes.VolumeJob;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.TimeSeriesStore;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.master.wiring.AllProducts;
import dev.covey.master.wiring.FakeRequestWorker;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.client.ScriptCommandParser;
import dev.covey.simulation.master.JobUnfinishedError;
import dev.covey.simulation.worker.SimulatedContainers;
import dev.covey.simulation.worker.SimulatedHypervisor;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.MachineCapacity;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets a served cluster have virtual machines, volumes, backups and a cloud. Its master runs the real jobs for guests
 * and elastic clusters. Thread-safe.
 */
final class ServedGuests implements AutoCloseable {

    private final ClusterSimulation simulation;
    private final String self;
    private final SimulatedHypervisor hypervisor = new SimulatedHypervisor();
    private final NodeRequestBroker broker;
    private final Store store;
    private @Nullable CloudStub cloud;

    /** Must be called before the simulation starts. */
    ServedGuests(
            ClusterSimulation simulation, String self, Store store, PendingSshCredentials passwords, TaskRunner tasks) {
        this.simulation = simulation;
        this.self = self;
        this.store = store;
        Clock clock = simulation.machine(self).clock();
        IdGenerator ids = new SeededIdGenerator(2);
        Consumer<Duration> pause = _ -> {
            throw new JobUnfinishedError();
        };
        var worker = new FakeRequestWorker();
        worker.nodeSays = new GuestRequests(simulation, hypervisor, clock)::answer;
        broker = new NodeRequestBroker(
                worker, tasks, IdGenerator.secure(), store::view, NodeRequestBroker.RECONNECT_TIMEOUT);
        worker.answersTo(broker);
        var commands = new JobCommandRunner(new CommandRunner(store, clock, ids, new ResourceCache()));
        var images = new ImageReceiver(
                broker,
                commands,
                new BlobStore(Path.of("target", "images", IdGenerator.secure().id())));
        var pull = new ImagePullJob(images, ScriptCommandParser.SEALS::open, new ManifestCache(), Clock.system());
        var rollout = new RolloutJob(broker, clock, clock, pause);
        List<OperationJob> jobs = new ArrayList<>(List.of(
                new SnapshotJob(images, pause),
                pull,
                new ImageDownloadJob(commands, images.images(), passwords, clock),
                new PoolJob(broker, commands),
                new CompromisedNodeJob(commands, AllProducts.DEFAULT.workloads(new ClusterMetrics())),
                new MigrationJob(broker, commands, clock, pause),
                rollout,
                new DeployJob(pull, rollout, commands, ScriptCommandParser.SEALS),
                new ProjectDeployJob(pull, rollout, commands, ScriptCommandParser.SEALS),
                new ProjectDeleteJob(commands, pause),
                new ProjectControlJob(
                        ProjectControlJob.Action.STOP, commands, ScriptCommandParser.SEALS, Clock.system(), pause),
                new ProjectControlJob(
                        ProjectControlJob.Action.RESTART, commands, ScriptCommandParser.SEALS, Clock.system(), pause),
                new FailingOrder()));
        Stream.of(VolumeAction.values()).forEach(action -> jobs.add(new VolumeJob(action, broker, commands)));
        jobs.addAll(InstanceCopyJob.all(images, ScriptCommandParser.SEALS, tasks));
        jobs.addAll(RepositoryJob.all(
                new BackupServices(images, ScriptCommandParser.SEALS, clock, tasks, pause), List.of()));
        simulation.chores().add(jobs);
    }

    NodeRequestBroker broker() {
        return broker;
    }

    /** Runs one of the controls that {@code console/simulated/guests.ts} describes. */
    Object control(ObjectNode body) {
        String id = body.path("id").asString("");
        synchronized (simulation) {
            switch (body.path("action").asString()) {
                case "equip" -> equip(id, body.path("accelerator").asString());
                case "shut-down" -> hypervisor.shutDown(id);
                case "replicate" ->
                    hypervisor.replicate(id, Instant.parse(body.path("dataFrom").asString()));
                case "merge-row" -> merge(id, (ObjectNode) body.path("fields"));
                case "record-metrics" -> recordMetrics(id, body.path("samples"));
                case "open-cloud" -> {
                    cloud = new CloudStub();
                    return Map.of("authUrl", cloud.login().authUrl());
                }
                default -> throw new IllegalArgumentException("There is no control for guests like " + body + ".");
            }
        }
        return Map.of();
    }

    private void equip(String node, String accelerator) {
        Capacity capacity = SimulatedContainers.CAPACITY.toBuilder()
                .setDiskBytes(1L << 40)
                .setTunnelKey(Base64.getEncoder().encodeToString(HexFormat.of().parseHex(Sha256Digests.hex(node))))
                .setMachines(MachineCapacity.newBuilder()
                        .setAccelerator(accelerator)
                        .setVersion("10.0")
                        .setCpuModel("x86-64-v3")
                        .setUefi(true))
                .build();
        simulation.machine(node).agent().orElseThrow().equip(capacity, hypervisor);
    }

    /** Replaces a resource's history, because simulated machines measure nothing. */
    private void recordMetrics(String resource, JsonNode samples) {
        TimeSeriesStore series =
                simulation.machine(self).master().orElseThrow().metrics().series();
        series.remove(resource);
        for (JsonNode sample : samples) {
            Instant at = Instant.parse(sample.path("at").asString());
            sample.path("values")
                    .forEachEntry((name, value) ->
                            series.add(resource, TimeSeriesStore.SavedStep.MINUTE, at, Map.of(name, value.asDouble())));
        }
    }

    private void merge(String row, ObjectNode fields) {
        ObjectNode value = store.view()
                .get(row)
                .map(old -> (ObjectNode) Json.readTree(old.value()))
                .orElseGet(Json::object);
        simulation.seed().commit(simulation.draft().put(row, Json.bytes(value.setAll(fields))));
    }

    @Override
    public void close() {
        synchronized (simulation) {
            if (cloud != null) {
                cloud.close();
            }
        }
    }

    /** No ACME service can reach a simulated cluster. */
    private static final class FailingOrder implements OperationJob {

        @Override
        public String type() {
            return DomainSpec.OPERATION;
        }

        @Override
        public List<String> stages() {
            return List.of();
        }

        @Override
        public boolean resumable() {
            return true;
        }

        @Override
        public String run(JobContext context) {
            throw new ProblemException(new Problem.Failed("acme", "The ACME service cannot reach 192.0.2.7."));
        }
    }
}
