package dev.covey.simulation.random;

import dev.covey.model.Resource;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.SimulatedMachine;
import dev.covey.simulation.store.InjectedBug;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One story from a seed: three storms, after each a lull in which only one worker is missing, and a calm.
 * {@link PlannedWork} follows. For one thread.
 */
final class RandomStory {

    private static final List<String> WORKERS = List.of("w1", "w2");
    private static final int STORMS = 3;
    private static final int STEPS = 60;
    private static final Duration EARLY = Duration.ofSeconds(4);
    private static final Duration BEGIN = Duration.ofSeconds(10);

    /** Longer than it takes to give a lost worker's singletons to another. */
    private static final Duration LULL = Duration.ofSeconds(35);

    private static final Duration CALM = Duration.ofSeconds(60);

    /** A project doubles the processor time of a story, so only the seeds 1, 6, 11 and so on have one. */
    private static final int SEEDS_PER_PROJECT = 5;

    /** The seeds 2, 6, 10 and so on use the trash for a user and a container. */
    private static final int SEEDS_PER_TRASH = 4;

    private final ClusterSimulation simulation;
    private final SeededRandom random;
    private final RandomFaults faults;
    private final RandomWorkload workload;
    private final ConcurrentWriters writers;
    private final SafetyInvariants invariants;
    private final Optional<RandomProjects> projects;
    private final Optional<RandomTrash> trash;
    private Duration now = Duration.ZERO;

    /**
     * How a story ended.
     *
     * @param breaches what did not hold when it was broken off; empty if all went well
     * @param log everything up to there
     */
    record Course(long seed, List<String> breaches, List<String> log) {}

    private RandomStory(long seed, InjectedBug bug) {
        random = new SeededRandom(seed);
        simulation = new ClusterSimulation(seed, List.of("n1", "n2", "n3"), WORKERS);
        simulation.group().plant(bug);
        if (bug == InjectedBug.TOO_EARLY) {
            simulation.machines().forEach(machine -> machine.dock().delay(EARLY));
        }
        if (bug == InjectedBug.NO_OWN_DISKS) {
            simulation.machines().forEach(machine -> machine.dock().volumes().forgetOwnDisks());
        }
        simulation.machines().forEach(machine -> machine.dock().enableTunnels());
        simulation.instance("db", InstanceClass.SINGLETON);
        simulation.volume(PlannedWork.VOLUME, "db", "w1", "w2");
        simulation.instance("queue", InstanceClass.SINGLETON);
        simulation.instance("web", InstanceClass.REPLICA);
        simulation.instance("mail", InstanceClass.KEEP);
        simulation
                .seed()
                .route("west")
                .route("east")
                .create("in1", inbound("w1", "west", 443))
                .create("in2", inbound("w2", "east", 443))
                .create("in3", inbound("w1", "", 444))
                .user("anna", 1)
                .user("ben", 2, "west")
                .user(ConcurrentWriters.USER, 3)
                .commit(simulation.draft().put("x/number/user", Json.utf8("3")));
        // Its own source of chance leaves the faults of a seed as they are.
        projects = seed % SEEDS_PER_PROJECT == 1
                ? Optional.of(new RandomProjects(simulation, new SeededRandom(~seed)))
                : Optional.empty();
        trash = seed % SEEDS_PER_TRASH == 2
                ? Optional.of(new RandomTrash(simulation, new SeededRandom(-seed)))
                : Optional.empty();
        faults = new RandomFaults(simulation, random);
        workload = new RandomWorkload(simulation, random);
        writers = new ConcurrentWriters(workload, random);
        invariants = new SafetyInvariants(simulation, workload, writers);
    }

    private static InboundSpec inbound(String worker, String route, int port) {
        return new InboundSpec(
                InboundSettings.of(worker, route, port, "www.example.com"),
                ResourceSeeder.sealed("k".repeat(43)),
                "k".repeat(43),
                List.of("ab"));
    }

    /** Plays the story of a seed to its end, or to where something does not hold. */
    static Course play(long seed, InjectedBug bug) {
        RandomStory story = new RandomStory(seed, bug);
        try (ClusterSimulation simulation = story.simulation) {
            List<String> breaches = story.run();
            return new Course(seed, breaches, simulation.chronicle().lines());
        }
    }

    private List<String> run() {
        simulation.start();
        passOnly(BEGIN.dividedBy(2));
        projects.ifPresent(RandomProjects::begin);
        trash.ifPresent(RandomTrash::begin);
        List<String> broken = pass(BEGIN.dividedBy(2));
        for (int storm = 0; storm < STORMS && broken.isEmpty(); storm++) {
            broken = storm();
            if (broken.isEmpty()) {
                faults.mendAll();
                faults.isolate(random.of(WORKERS));
                broken = pass(LULL);
            }
            if (broken.isEmpty()) {
                broken = calm();
            }
        }
        PlannedWork work = new PlannedWork(simulation, random, this::passOnly);
        for (Supplier<List<String>> chapter : List.<Supplier<List<String>>>of(
                work::resume,
                this::settleProject,
                simulation.data()::missingWrites,
                work::upgrade,
                work::reboot,
                () -> work.restore(faults),
                simulation.data()::missingWrites)) {
            broken = broken.isEmpty() ? chapter.get() : broken;
        }
        return broken;
    }

    private List<String> settleProject() {
        return projects.map(project -> project.settle(this::passOnly)).orElse(List.of());
    }

    private List<String> calm() {
        faults.mendAll();
        List<String> broken = List.of();
        while (broken.isEmpty() && simulation.machines().stream().anyMatch(SimulatedMachine::isDeparting)) {
            broken = pass(Duration.ofSeconds(5));
            faults.mendAll();
        }
        broken = broken.isEmpty() ? pass(CALM) : broken;
        // A drain tries a failed migration again after five minutes, which may be just now.
        if (broken.isEmpty() && ConvergenceChecks.isMigrating(simulation)) {
            broken = pass(Duration.ofSeconds(5));
        }
        return broken.isEmpty() ? ConvergenceChecks.breaches(simulation) : broken;
    }

    private List<String> storm() {
        for (int i = 0; i < STEPS; i++) {
            int what = random.below(100);
            if (what < 25) {
                faults.strike();
            } else if (what < 40) {
                faults.mend();
            } else if (what < 60) {
                workload.submitWrite();
            } else if (what < 75) {
                writers.clash();
            } else {
                traffic();
            }
            projects.ifPresent(RandomProjects::step);
            trash.ifPresent(RandomTrash::step);
            List<String> broken = pass(random.millis(1, 800));
            if (!broken.isEmpty()) {
                return broken;
            }
        }
        return List.of();
    }

    private List<String> pass(Duration time) {
        passOnly(time);
        return invariants.breaches();
    }

    private void passOnly(Duration time) {
        now = now.plus(time);
        simulation.runUntil(now);
    }

    /** Somebody moves some bytes, where that somebody is let in. */
    private void traffic() {
        List<Long> numbers = simulation.newest().list(VpnKinds.USER).stream()
                .map(Resource::spec)
                .map(spec -> spec.number())
                .sorted()
                .toList();
        if (!numbers.isEmpty()) {
            var _ = simulation.machine(random.of(WORKERS)).core().carry(random.of(numbers), 1 + random.below(900));
        }
    }
}
