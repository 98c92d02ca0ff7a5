package dev.covey.master.elastic.control;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.elastic.clusters.ChangeElasticCluster;
import dev.covey.master.elastic.clusters.CreateElasticCluster;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.guests.groups.ObservedBalancer.Health;
import dev.covey.master.guests.instances.FailureHistoryController;
import dev.covey.master.guests.instances.status.InstancesController;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.migration.MigrationArbiter;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.model.Key;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.PlannedAbsence;
import dev.covey.model.elastic.BackendPolicy;
import dev.covey.model.elastic.BalancerDrain.Phase;
import dev.covey.model.elastic.ClientPolicy;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ElasticSpec.ListenerSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.elastic.ScalingPolicy;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An elastic cluster with workers that do in no time what they are told, except for instances of the image "broken",
 * which never answer. No instance passes a check of the path "/missing", and only those of one image pass
 * "/only/IMAGE".
 */
public final class ElasticFixture {

    static final String WEB = "web";
    private static final long GIBIBYTE = 1L << 30;
    private static final CommandActor ADMIN = new CommandActor("admin", AccessRole.ADMIN);
    static final StoreSealer SEALS = new StoreSealer() {
        @Override
        public SealedSecret seal(String row, String text) {
            return ResourceSeeder.sealed(text);
        }

        @Override
        public String open(String row, SealedSecret secret) {
            return ResourceSeeder.open(secret);
        }
    };

    /** Ids of the instances that have a request in flight. */
    final Set<String> busy = new HashSet<>();

    /** Ids of the instances that run but fail their checks. */
    final Set<String> hanging = new HashSet<>();

    /** Whether instances of the image "broken" exit every second, instead of hanging. */
    boolean crashing;

    /** Whether the member of a stateful cluster still runs its previous version. */
    boolean downloading;

    private Optional<Integer> runningVersion = Optional.empty();

    /** How long an instance needs from its start until it passes a check. */
    int startupSeconds;

    /** The exit code of release commands; empty while they run. */
    Optional<Integer> releaseExit = Optional.empty();

    /** Ids of the release commands that workers have run. */
    final Set<String> releases = new HashSet<>();

    private final Map<String, Instant> startedAt = new HashMap<>();
    private final IdGenerator ids = new SeededIdGenerator(7);

    final Set<String> lost = new HashSet<>();

    /** What a load balancer reports once it is told to close. */
    ReportedState closingState = ReportedState.DRAINING;

    /** Lost workers whose instances still serve. */
    final Set<String> agentless = new HashSet<>();

    /** Workers that cannot start containers. */
    final Set<String> unstartable = new HashSet<>();

    /** Workers whose instances run, but cannot be reached. */
    final Set<String> firewalled = new HashSet<>();

    /** Workers that hold the floating address. */
    final Set<String> holders = new HashSet<>();

    /** The workers whose agents have not received the newest assignment of their floating address. */
    final Set<String> unaware = new HashSet<>();

    /** What load balancers quote for an instance that is down. */
    String failedCheck = "";

    /** How many processors' worth of work there is. */
    double work;

    /** For what share of the time work waits in an instance, by its id. */
    final Map<String, Double> waits = new HashMap<>();

    final ClusterMetrics metrics = new ClusterMetrics();

    private final Map<String, Long> beats = new HashMap<>();
    final EngineFixture bench = new EngineFixture(
            new InstancesController(liveness(), new MigrationArbiter()),
            new FailureHistoryController(),
            new ImagePruner(),
            new ElasticController(loads(), new ElasticMetrics(metrics)));

    ElasticFixture(int workers) {
        this(workers, 1);
    }

    /** Workers have 16 GiB each, and an instance needs the given amount. */
    ElasticFixture(int workers, int gibibytes) {
        for (String image : List.of("one", "two", "broken")) {
            bench.seed.create(image, new ImageSpec("a".repeat(64), 1, ImageSpec.Layout.ROOT, true));
        }
        bench.seed.create("small", new FlavorSpec(1000, gibibytes * GIBIBYTE, 0));
        for (int i = 1; i <= workers; i++) {
            worker("w" + i);
        }
    }

    private void worker(String id) {
        bench.seed.node(id, NodeRole.WORKER);
        bench.seed.status(
                CoreKinds.NODE, id, new NodeStatus(NodeStatus.State.READY, bench.clock.instant(), "", "1", List.of()));
        put(new ObservedNode(
                        "1",
                        List.of(),
                        Optional.of(new ObservedNode.Capacity(
                                4000,
                                16 * GIBIBYTE,
                                16 * GIBIBYTE,
                                true,
                                true,
                                true,
                                "A".repeat(43) + "=",
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty())))
                .put(id));
    }

    private void put(RowMutation mutation) {
        bench.seed.commit(new TransactionBuilder(bench.store.view()).put((RowMutation.Put) mutation));
    }

    /** Makes the cluster. */
    ElasticFixture with(int least, int most, String image, RolloutPolicy rollout) {
        bench.seed.create(WEB, new ElasticClusterSpec(spec(1, least, most, image, rollout)));
        return this;
    }

    /** A worker is not heard from any more. */
    void lose(String worker) {
        lost.add(worker);
        bench.seed.status(
                CoreKinds.NODE,
                worker,
                new NodeStatus(NodeStatus.State.LOST, bench.clock.instant(), "", "1", List.of()));
    }

    /** A worker announces that its agent restarts. Its instances and load balancers keep serving. */
    void restartAgent(String worker) {
        lost.add(worker);
        agentless.add(worker);
        bench.seed.status(
                CoreKinds.NODE,
                worker,
                new NodeStatus(
                        NodeStatus.State.RESTARTING,
                        bench.clock.instant(),
                        "",
                        "1",
                        List.of(),
                        Optional.of(PlannedAbsence.AGENT_RESTART)));
    }

    /** A lost worker is heard from again. */
    void restore(String worker) {
        lost.remove(worker);
        bench.seed.status(
                CoreKinds.NODE,
                worker,
                new NodeStatus(NodeStatus.State.READY, bench.clock.instant(), "", "1", List.of()));
    }

    /** Puts the workers, in order, into these zones. */
    ElasticFixture zones(List<String> zones) {
        for (int i = 0; i < zones.size(); i++) {
            String zone = zones.get(i);
            bench.seed.change(
                    CoreKinds.NODE,
                    "w" + (i + 1),
                    n -> new NodeSpec(
                            n.roles(),
                            zone,
                            n.links(),
                            n.publicAddress(),
                            n.ports(),
                            n.keyPin(),
                            n.availability(),
                            n.coefficientMilli()));
        }
        return this;
    }

    /** The worker of each instance, by instance name. */
    Map<String, String> placement() {
        return instances().stream()
                .filter(i -> i.spec().owner().isPresent())
                .collect(Collectors.toMap(
                        Resource::name,
                        i -> i.status().map(InstanceStatus::node).orElse("")));
    }

    ElasticSpec wanted() {
        return ElasticSpec.of(bench.resources().require(CoreKinds.CLUSTER, WEB).spec())
                .orElseThrow();
    }

    /** Has it have another number of instances. */
    void resize(int size) {
        var cluster = bench.resources().require(CoreKinds.CLUSTER, WEB);
        ElasticSpec was = ElasticSpec.of(cluster.spec()).orElseThrow();
        ElasticSpec now = new ElasticSpec(
                        was.member(),
                        was.version(),
                        new ScalingPolicy(size, size, 0.7, 0.2),
                        was.listener(),
                        was.rollout())
                .withRebalance(was.rebalance());
        bench.seed.commit(new TransactionBuilder(bench.store.view()).update(cluster, new ElasticClusterSpec(now)));
    }

    /** Turns rebalancing off. */
    ElasticFixture withoutRebalancing() {
        var cluster = bench.resources().require(CoreKinds.CLUSTER, WEB);
        ElasticSpec now = ElasticSpec.of(cluster.spec()).orElseThrow().withRebalance(false);
        bench.seed.commit(new TransactionBuilder(bench.store.view()).update(cluster, new ElasticClusterSpec(now)));
        return this;
    }

    /** Has it made of another image. */
    void change(String image, RolloutPolicy rollout) {
        var cluster = bench.resources().require(CoreKinds.CLUSTER, WEB);
        ElasticSpec was = ElasticSpec.of(cluster.spec()).orElseThrow();
        ElasticSpec now = spec(
                        Math.max(was.version(), state().refused()) + 1,
                        was.scale().minSize(),
                        was.scale().maxSize(),
                        image,
                        rollout)
                .withRebalance(was.rebalance());
        bench.seed.commit(new TransactionBuilder(bench.store.view()).update(cluster, new ElasticClusterSpec(now)));
    }

    private static ElasticSpec spec(int version, int least, int most, String image, RolloutPolicy rollout) {
        InstanceSpec member = new WorkerInstanceSpec(
                image,
                "small",
                true,
                List.of(),
                Map.of(),
                List.of(),
                InstanceSpec.Placement.NONE,
                InstanceClass.REPLICA,
                LaunchSettings.NONE);
        return new ElasticSpec(
                member,
                version,
                new ScalingPolicy(least, most, 0.7, 0.2),
                new ListenerSpec(
                        80,
                        8080,
                        ListenerSpec.Protocol.HTTP,
                        "",
                        443,
                        false,
                        30,
                        ClientPolicy.DEFAULT,
                        BackendPolicy.DEFAULT,
                        ""),
                rollout);
    }

    /** Returns the settings of a cluster of these instances. */
    public static ElasticSpec specOf(InstanceSpec member) {
        ElasticSpec usual = spec(1, 1, 3, member.image(), RolloutPolicy.LAZY);
        return new ElasticSpec(member, 1, usual.scale(), usual.listener(), usual.rollout());
    }

    /** Lets time pass, and looks at what is each second. */
    ElasticFixture pass(int seconds, Runnable check) {
        for (int i = 0; i < seconds; i++) {
            play();
            bench.pass(Duration.ofSeconds(1));
            check.run();
        }
        return this;
    }

    /** Lets time pass. */
    ElasticFixture pass(int seconds) {
        return pass(seconds, () -> {});
    }

    private void play() {
        for (Resource<InstanceSpec, InstanceStatus> instance : instances()) {
            String node = instance.status().map(InstanceStatus::node).orElse("");
            if (!node.isEmpty() && !lost.contains(node)) {
                ReportedState state = unstartable.contains(node) ? ReportedState.UNSTARTABLE : ReportedState.ACTIVE;
                put(observed(instance, node, state).put(instance.id()));
            }
        }
        for (var balancer : bench.resources().list(ElasticKinds.LOAD_BALANCER)) {
            if (!lost.contains(balancer.spec().node())) {
                Map<String, Health> members = new HashMap<>();
                for (var member : balancer.spec().members()) {
                    String id = member.instance();
                    members.put(
                            id,
                            passes(id, healthPath(balancer.spec(), id)) ? health(id, member.leaving()) : Health.DOWN);
                }
                put(new ObservedBalancer(
                                balancer.spec().node(),
                                balancer.spec().isIn(Phase.CLOSING) ? closingState : ReportedState.ACTIVE,
                                "",
                                members,
                                failedChecks(members),
                                balancer.spec().ports(),
                                Optional.of(new ObservedBalancer.Floating(
                                        holders.contains(balancer.spec().node()),
                                        "",
                                        !balancer.spec().predecessor().isEmpty()
                                                && !unaware.contains(
                                                        balancer.spec().node()))),
                                balancer.meta().generation())
                        .put(balancer.id()));
            }
        }
        bench.settle();
    }

    private static String healthPath(LoadBalancerSpec balancer, String instance) {
        return balancer.earlierChecks().stream()
                .filter(earlier -> earlier.instances().contains(instance))
                .map(earlier -> earlier.check().healthPath())
                .findFirst()
                .orElse(balancer.listener().healthPath());
    }

    private boolean passes(String instance, String path) {
        String image = bench.resources()
                .get(GuestKinds.INSTANCE, instance)
                .map(each -> each.spec().image())
                .orElse("");
        return !path.equals("/missing") && (!path.startsWith("/only/") || path.equals("/only/" + image));
    }

    private Map<String, String> failedChecks(Map<String, Health> members) {
        return members.keySet().stream()
                .filter(id -> members.get(id) == Health.DOWN && !failedCheck.isEmpty())
                .collect(Collectors.toMap(id -> id, _ -> failedCheck));
    }

    private Health health(String instance, boolean leaving) {
        boolean up = bench.resources()
                .get(GuestKinds.INSTANCE, instance)
                .filter(i -> !i.spec().image().equals("broken"))
                .filter(i -> hasStarted(i.id()) && !hanging.contains(i.id()))
                .flatMap(Resource::status)
                .filter(s -> !lost.contains(s.node()) || agentless.contains(s.node()))
                .filter(s -> !unstartable.contains(s.node()))
                .filter(s -> !firewalled.contains(s.node()))
                .isPresent();
        if (!up) {
            return Health.DOWN;
        }
        return leaving && !busy.contains(instance) ? Health.IDLE : Health.UP;
    }

    List<Resource<InstanceSpec, InstanceStatus>> instances() {
        return bench.resources().list(GuestKinds.INSTANCE);
    }

    /** How many of its instances run an image. */
    long running(String image) {
        return instances().stream().filter(i -> i.spec().image().equals(image)).count();
    }

    ElasticState state() {
        return ElasticState.of(bench.store.view(), WEB).orElseThrow();
    }

    private InstanceLoadSource loads() {
        return new InstanceLoadSource() {
            @Override
            public List<Point> of(String node, String instance, ScalingPolicy.Metric metric) {
                return load(node);
            }

            @Override
            public List<Point> waiting(String node, String instance) {
                return waits.containsKey(instance)
                        ? load(node).stream()
                                .map(point -> new Point(point.at(), waits.getOrDefault(instance, 0.0)))
                                .toList()
                        : List.of();
            }
        };
    }

    private List<InstanceLoadSource.Point> load(String node) {
        double share = Math.min(1, work / Math.max(1, state().healthy()));
        return lost.contains(node) || work == 0
                ? List.of()
                : IntStream.rangeClosed(0, 120)
                        .mapToObj(i -> bench.clock.instant().minusSeconds(600 - 5L * i))
                        .map(at -> new InstanceLoadSource.Point(at, share))
                        .toList();
    }

    /** Workers are heard from as long as they are not lost. */
    private NodeLiveness liveness() {
        return new NodeLiveness() {
            @Override
            public long since() {
                return 0;
            }

            @Override
            public Optional<Long> lastHeard(String node) {
                if (!lost.contains(node)) {
                    beats.put(node, bench.clock.nanos());
                }
                return Optional.ofNullable(beats.get(node));
            }

            @Override
            public Optional<Long> lastTwoWayContact(String node) {
                return lastHeard(node);
            }

            @Override
            public Optional<Duration> clockOffset(String node) {
                return Optional.empty();
            }
        };
    }

    /** Plans and commits a command of the API. */
    Key run(Command command) {
        CommandPlan plan = command.plan(new CommandContext(bench.resources(), bench.time.now(), ids, ADMIN));
        bench.seed.commit(plan.builder());
        return plan.subject();
    }

    /** Creates a cluster of the image "one" as the API does, with single quotes in the JSON. Its name is its id. */
    ElasticFixture create(String name, String json) {
        run(new CreateElasticCluster(
                name,
                ids.id(),
                name,
                LabelPatch.UNCHANGED,
                Json.readObject(Json.utf8(json.replace('\'', '"'))).put("image", "one"),
                SEALS));
        return this;
    }

    /** Updates the cluster as the API does, with single quotes in the JSON. */
    Key patch(String json) {
        return run(new ChangeElasticCluster(
                WEB,
                OptionalLong.empty(),
                ids.id(),
                Optional.empty(),
                Json.readObject(Json.utf8(json.replace('\'', '"'))),
                LabelPatch.UNCHANGED,
                SEALS));
    }

    /** Reports what a worker would: a stop, the end of a release command, or a running instance. */
    private ObservedInstance observed(
            Resource<InstanceSpec, InstanceStatus> instance, String node, ReportedState state) {
        if (instance.spec().owner().filter(InstanceSpec.Owner::isJob).isPresent()) {
            releases.add(instance.id());
            if (releaseExit.isPresent()) {
                String message = "It exited (exit code %d).".formatted(releaseExit.get());
                var exit = new InstanceExit(Instant.EPOCH, InstanceExit.ExitReason.EXITED, releaseExit, message);
                return new ObservedInstance(
                        node, ReportedState.STOPPED, "", Optional.empty(), Optional.empty(), Optional.of(exit));
            }
        }
        if (!instance.spec().running()) {
            startedAt.remove(instance.id());
            return new ObservedInstance(node, ReportedState.STOPPED, "");
        }
        if (crashing && instance.spec().image().equals("broken")) {
            var exit = new InstanceExit(
                    bench.clock.instant(), InstanceExit.ExitReason.EXITED, Optional.of(3), "It exited (exit code 3).");
            return new ObservedInstance(
                    node, ReportedState.FAILED, exit.message(), Optional.empty(), Optional.empty(), Optional.of(exit));
        }
        startedAt.putIfAbsent(instance.id(), bench.clock.instant());
        if (instance.spec().updatesInPlace() && !downloading) {
            runningVersion = instance.spec().owner().flatMap(InstanceSpec.Owner::memberVersion);
        }
        return new ObservedInstance(node, state, "")
                .withVersion(runningVersion)
                .withHealthy(Optional.of(health(instance.id(), false) == Health.UP)
                        .filter(_ -> instance.spec().ports().isEmpty()));
    }

    boolean hasStarted(String instance) {
        return startedAt.containsKey(instance)
                && !bench.clock.instant().isBefore(startedAt.get(instance).plusSeconds(startupSeconds));
    }
}
