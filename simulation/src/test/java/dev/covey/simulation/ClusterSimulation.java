package dev.covey.simulation;

import dev.covey.master.cluster.ProductSet;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.dispatch.MasterListBuilder;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.wiring.AllProducts;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.RepositorySchedule;
import dev.covey.model.guests.storage.RepositorySpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.simulation.client.ScriptCommandParser;
import dev.covey.simulation.client.ScriptLine;
import dev.covey.simulation.client.SimulatedClient;
import dev.covey.simulation.logging.LoggedErrors;
import dev.covey.simulation.master.JobHost;
import dev.covey.simulation.master.SimulatedJobs;
import dev.covey.simulation.network.SimulatedNetwork;
import dev.covey.simulation.store.EpochWriterChecker;
import dev.covey.simulation.store.SimulatedRaftGroup;
import dev.covey.simulation.time.NodeClock;
import dev.covey.simulation.time.VirtualTimeScheduler;
import dev.covey.simulation.trace.RowLines;
import dev.covey.simulation.trace.SimulationTrace;
import dev.covey.simulation.trace.TraceNames;
import dev.covey.simulation.worker.AvailabilityTracker;
import dev.covey.simulation.worker.DataLossDetector;
import dev.covey.simulation.worker.SimulatedCertificates;
import dev.covey.simulation.worker.SimulatedImages;
import dev.covey.simulation.worker.SimulatedRepository;
import dev.covey.simulation.worker.SingletonOverlapDetector;
import dev.covey.wire.MastersList;
import dev.covey.wire.v1.Masters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A cluster of masters and workers in one thread under virtual time. The same seed and the same calls give the same
 * course. It must be closed if jobs for projects or volumes have run. For one thread.
 */
public final class ClusterSimulation implements AutoCloseable {

    private final SimulatedWorld world;
    private final StoreHistory history;
    private final RowLines lines;
    private final TrashHistory trash;
    private final ConfirmedLosses losses;
    private final List<Throwable> faults = new ArrayList<>();
    private final List<String> masters;
    private final SimulatedJobs jobs;
    private final DataJobs dataJobs;
    private final ScriptCommandParser parser;
    private final SimulatedRecovery recovery;
    private final SimulatedClient client;

    /** Machines whose nodes are in the store, the first of them leading; nothing runs yet. */
    public ClusterSimulation(long seed, List<String> masters, List<String> workers) {
        this(seed, masters, workers, AllProducts.DEFAULT);
    }

    /** Creates a cluster whose masters run only some products. */
    public ClusterSimulation(long seed, List<String> masters, List<String> workers, ProductSet products) {
        this.masters = List.copyOf(masters);
        List<String> _ = LoggedErrors.take();
        VirtualTimeScheduler scheduler = new VirtualTimeScheduler();
        SimulatedNetwork network = new SimulatedNetwork(scheduler);
        SimulationTrace trace = new SimulationTrace(scheduler);
        TraceNames names = new TraceNames();
        this.jobs = new SimulatedJobs(trace, names);
        Map<String, SimulatedMachine> machines = new TreeMap<>();
        EpochWriterChecker checker = new EpochWriterChecker();
        SimulatedRaftGroup group = new SimulatedRaftGroup(
                new SimulatedRaftGroup.Surroundings(scheduler, network, trace, checker),
                masters,
                name -> machines.containsKey(name) && machines.get(name).runs());
        this.world = new SimulatedWorld(
                seed,
                scheduler,
                network,
                trace,
                names,
                group,
                checker,
                new SingletonOverlapDetector(),
                new DataLossDetector(scheduler::now, this::newest, names),
                new AvailabilityTracker(),
                new SimulatedImages(),
                this::jobsOf,
                products,
                machines,
                new ArrayList<>(),
                faults::add);
        jobs.add(List.of(new SimulatedMigrationJob(world)));
        SimulatedRepository repository = new SimulatedRepository();
        this.dataJobs = new DataJobs(world, repository);
        masters.forEach(name -> add(name, NodeRole.MASTER));
        for (String name : workers) {
            Set<NodeRole> roles =
                    masters.contains(name) ? Set.of(NodeRole.MASTER, NodeRole.WORKER) : Set.of(NodeRole.WORKER);
            machines.put(name, new SimulatedMachine(world, name, roles));
        }
        this.lines = new RowLines(trace, names);
        this.trash = new TrashHistory(world);
        this.losses = new ConfirmedLosses(world, trash);
        this.history = new StoreHistory(change -> {
            lines.changed(change);
            trash.changed(change, losses::left);
        });
        group.lead(masters.getFirst());
        this.parser = new ScriptCommandParser(new SeededIdGenerator(seed), repository);
        this.recovery = new SimulatedRecovery(world, new SeededIdGenerator(seed));
        this.client = new SimulatedClient(new SimulatedClient.Surroundings(
                network,
                trace,
                names,
                name -> world.machine(name).flatMap(SimulatedMachine::runningMaster),
                faults::add));
        TransactionBuilder first =
                draft().create(ResourceMeta.first("covey", "covey", NodeClock.BEGINNING), OwnClusterSpec.initial(""));
        FeatureLevel.latest().addTo(first);
        seed().commit(first);
        machines.values().forEach(m -> seed().node(m.name(), m.roles().toArray(NodeRole[]::new)));
    }

    private JobRegistry jobsOf(JobHost host) {
        return jobs.jobs(dataJobs.on(host));
    }

    private void add(String name, NodeRole role) {
        world.machines().put(name, new SimulatedMachine(world, name, Set.of(role)));
    }

    /** Adds a machine that is no node yet. */
    public void addBlank(String name) {
        parser.allowJoining(seed());
        addMachine(name, NodeRole.WORKER);
    }

    /** Adds a machine that is no node yet and will be a master. */
    public void addBlankMaster(String name) {
        parser.allowJoining(seed());
        addMachine(name, NodeRole.MASTER);
    }

    /** Adds a machine that is no node yet and will be a witness. */
    public void addBlankWitness(String name) {
        parser.allowJoining(seed());
        addMachine(name, NodeRole.WITNESS);
    }

    /** Adds a machine that does not run yet, without a join string for it. */
    public void addMachine(String name, NodeRole role) {
        add(name, role);
        if (role == NodeRole.MASTER) {
            votingRole(name);
        } else if (role == NodeRole.WITNESS) {
            world.group().prepareWitness(name);
            history.join(name, world.group());
        }
    }

    /** A node may become a member of the masters' group. */
    public void votingRole(String name) {
        world.group().prepare(name);
        history.join(name, world.group());
    }

    /** Writes what is there before anything runs. */
    public ResourceSeeder seed() {
        return new ResourceSeeder(store());
    }

    /** Writes a backup repository before anything runs; a schedule has its first backup at {@code from}. */
    public void repository(String name, Optional<Duration> from) {
        seed().create(
                        name,
                        new RepositorySpec(
                                "/backups",
                                "",
                                ResourceSeeder.sealed("passphrase"),
                                Optional.empty(),
                                RepositorySchedule.DEFAULT.withEveryHours(from.isPresent() ? 1 : 0),
                                Map.of(),
                                NodeClock.BEGINNING.plus(from.orElse(Duration.ZERO))));
    }

    /** Writes an image before anything runs; the first one brings a flavor. */
    public void image(String name, SimulatedImages.Behavior behavior) {
        ResourceMeta meta = ResourceMeta.first(name.replace(':', '-'), name, NodeClock.BEGINNING);
        seed().commit(draft().create(meta, world.images().add(name, behavior)));
        if (new Resources(store().view()).get(GuestKinds.FLAVOR, "small").isEmpty()) {
            seed().create("small", new FlavorSpec(1000, 1L << 30, 0));
        }
    }

    /** Writes an instance before anything runs. */
    public void instance(String name, InstanceClass kind) {
        if (new Resources(store().view()).get(GuestKinds.IMAGE, "web").isEmpty()) {
            image("web", SimulatedImages.Behavior.PLAIN);
        }
        seed().create(
                        name,
                        new WorkerInstanceSpec(
                                        "web",
                                        "small",
                                        true,
                                        List.of(),
                                        Map.of(),
                                        List.of(),
                                        InstanceSpec.Placement.NONE,
                                        kind,
                                        LaunchSettings.NONE)
                                .with(InstanceOptions.DEFAULT.withDisposableDisk(kind == InstanceClass.SINGLETON)));
    }

    /** Gives an instance a volume on a worker before anything runs. It is replicated to another one every minute. */
    public void volume(String name, String instance, String worker, String replica) {
        seed().create(
                        name,
                        VolumeSpec.of(1L << 30, "", new VolumeSpec.Origin(worker, "", ""))
                                .withReplication(Optional.of(new VolumeSpec.Replication(replica, 1)))
                                .attachedTo(instance));
        seed().change(
                        GuestKinds.WORKER_INSTANCE,
                        instance,
                        spec -> spec.with(spec.options().withVolumes(List.of(new VolumeMount(name, "/data")))));
    }

    /** The store as the member has it that knows most. */
    public Resources newest() {
        return world.group().members().stream()
                .map(member -> world.group().cluster().store(member).view())
                .max(Comparator.comparingLong(view -> view.revision()))
                .map(Resources::new)
                .orElseThrow();
    }

    /** What became of the writes to volumes and own disks. */
    public DataLossDetector data() {
        return world.data();
    }

    /**
     * Returns the containers that run although they are in the trash. Only for workers that have had time to learn of
     * it.
     */
    public List<String> runningInTrash() {
        return trash.running(newest());
    }

    /** A draft of plain rows for {@link ResourceSeeder#commit}. */
    public TransactionBuilder draft() {
        return new TransactionBuilder(store().view());
    }

    MemoryStore store() {
        return world.group().cluster().store(masters.getFirst());
    }

    /** Starts every machine's process. */
    public void start() {
        store().view().list("").forEach(lines::learn);
        history.follow(world.group());
        for (SimulatedMachine machine : machines()) {
            if (new Resources(store().view())
                    .get(CoreKinds.NODE, machine.name())
                    .isPresent()) {
                startNode(machine.name());
            }
        }
        world.group().begin();
    }

    /** Starts the process of a machine that has just become a node. */
    public void startNode(String name) {
        Resources resources = new Resources(store().view());
        Optional<String> active = world.group().leader();
        Masters list = MasterListBuilder.signed(MasterListBuilder.of(resources, active), SimulatedCertificates::sign);
        machine(name).disk().shelf("masters").write(MastersList.text(list));
        machine(name).start();
    }

    /** Lets time pass up to a moment since the beginning. */
    public void runUntil(Duration moment) {
        world.scheduler().runUntil(moment.toNanos());
    }

    /** All machines by name. */
    public Collection<SimulatedMachine> machines() {
        return world.machines().values();
    }

    /** The machine with a name. */
    public SimulatedMachine machine(String name) {
        return world.machine(name).orElseThrow(() -> new IllegalArgumentException("no machine '" + name + "'"));
    }

    /** The network. */
    public SimulatedNetwork network() {
        return world.network();
    }

    /** The group of masters. */
    public SimulatedRaftGroup group() {
        return world.group();
    }

    /** What happened. */
    public SimulationTrace chronicle() {
        return world.trace();
    }

    /** What people call things. */
    public TraceNames names() {
        return world.names();
    }

    /** How many instances clients find. */
    public AvailabilityTracker turnout() {
        return world.tracker();
    }

    /** The jobs that operations can have done. */
    public SimulatedJobs chores() {
        return jobs;
    }

    /** Asks for something; the words are those of {@link ScriptCommandParser}, and {@code yes} confirms it. */
    public void ask(String id, String via, ScriptLine line, Consumer<SimulatedClient.Result> then) {
        Command command = losses.noting(line, parser.of(line));
        client.ask(new SimulatedClient.Request(id, via, line.line(), command, line.has("yes")), result -> {
            if (result instanceof SimulatedClient.Result.Made(var commandResult)) {
                parser.done(line, commandResult);
            }
            then.accept(result);
        });
    }

    /** What is done when masters are lost for good. */
    public SimulatedRecovery rescue() {
        return recovery;
    }

    /** What was logged as errors. */
    public List<String> errors() {
        return LoggedErrors.take();
    }

    /** What must never happen, and did. */
    public List<String> breaches() {
        List<String> all = new ArrayList<>(history.breaches());
        all.addAll(world.checker().breaches());
        all.addAll(world.detector().breaches());
        all.addAll(world.data().breaches());
        faults.forEach(fault -> all.add("a step failed: " + fault + because(fault)));
        return all;
    }

    @Override
    public void close() {
        dataJobs.close();
    }

    private static String because(Throwable fault) {
        Throwable cause = fault.getCause();
        return cause == null ? "" : " because of " + cause + because(cause);
    }
}
