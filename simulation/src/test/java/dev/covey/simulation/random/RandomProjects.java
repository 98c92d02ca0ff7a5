package dev.covey.simulation.random;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.client.ScriptLine;
import dev.covey.simulation.client.SimulatedClient;
import dev.covey.simulation.worker.SimulatedImages;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What a developer does to a project at random: deploys that change, rename or break a service or that add a volume or
 * protection, rollbacks, stops, restarts, deletions, and restoring or emptying the trash. Like a pipeline, it confirms
 * everything. For one thread.
 */
final class RandomProjects {
    private static final String NAME = "shop";
    private static final Duration STEP = Duration.ofSeconds(5);

    /** Longer than a deploy and its rollback may wait. */
    private static final Duration MAX_OPERATION = Duration.ofMinutes(30);

    private final ClusterSimulation simulation;
    private final SeededRandom random;
    private Optional<SimulatedClient.Result> answer = Optional.empty();
    private int requests;
    private int revision;
    private String database = "db";
    private boolean volume;
    private boolean protect;

    /** Must be called before the simulation starts. */
    RandomProjects(ClusterSimulation simulation, SeededRandom random) {
        this.simulation = simulation;
        this.random = random;
        simulation.image("postgres:17", new SimulatedImages.Behavior(false, List.of("/data")));
        simulation.image("app:1", SimulatedImages.Behavior.PLAIN);
        simulation.image("app:broken", new SimulatedImages.Behavior(true, List.of()));
        volume = random.percent(50);
    }

    /** Deploys the first version, with which the story begins. */
    void begin() {
        deploy("app:1");
    }

    /** Asks for a change now and then, unless the project is busy. */
    void step() {
        if (!random.percent(12) || isBusy()) {
            return;
        }
        if (simulation.newest().named(ElasticKinds.PROJECT, NAME).isEmpty() && random.percent(50)) {
            ask("trash restore project/" + NAME);
            return;
        }
        switch (random.below(12)) {
            case 0 -> ask("project rollback " + NAME + " yes");
            case 1, 2 -> ask("project delete " + NAME + (random.percent(50) ? " volumes" : "") + " yes");
            case 3 -> ask("trash empty");
            case 4 -> ask("project stop " + NAME);
            case 5 -> ask("project restart " + NAME);
            default -> {
                change();
                deploy(random.percent(25) ? "app:broken" : "app:1");
            }
        }
    }

    private void change() {
        switch (random.below(4)) {
            case 0 -> database = database.equals("db") ? "store" : "db";
            case 1 -> volume = true;
            case 2 -> protect = true;
            default -> revision++;
        }
    }

    /**
     * Waits for the last operation, and then deploys a sound version to a healthy cluster. Returns what did not hold.
     *
     * @param pass lets time pass
     */
    List<String> settle(Consumer<Duration> pass) {
        awaitIdle(pass);
        deploy("app:1");
        awaitIdle(pass);
        if (answer.filter(SimulatedClient.Result.Made.class::isInstance).isEmpty()) {
            return List.of("the last deploy has the answer " + answer);
        }
        OperationStatus last = operations()
                .max(Comparator.comparingLong(Resource::revision))
                .flatMap(Resource::status)
                .orElseThrow();
        return last.state() == OperationStatus.State.SUCCEEDED
                ? List.of()
                : List.of("the last deploy is %s: %s".formatted(last.state(), last.result()));
    }

    private void awaitIdle(Consumer<Duration> pass) {
        long steps = MAX_OPERATION.dividedBy(STEP);
        do {
            pass.accept(STEP);
        } while (isBusy() && --steps > 0);
    }

    private Stream<Resource<OperationSpec, OperationStatus>> operations() {
        return simulation.newest().list(CoreKinds.OPERATION).stream()
                .filter(operation -> operation.spec().parameters().containsKey(ProjectSpec.PARAMETER));
    }

    private boolean isBusy() {
        return operations()
                .anyMatch(operation -> operation
                        .status()
                        .filter(status -> status.state().ended())
                        .isEmpty());
    }

    private void deploy(String web) {
        ask("project deploy %s %s=postgres:17,env=REVISION=%d%s%s web=%s,needs=%s yes"
                .formatted(
                        NAME,
                        database,
                        revision,
                        volume ? ",volume=data:/data" : "",
                        protect ? ",protect" : "",
                        web,
                        database));
    }

    private void ask(String words) {
        answer = Optional.empty();
        String via = simulation.group().leader().orElse("n1");
        simulation.ask("project-" + ++requests, via, ScriptLine.of(words), result -> answer = Optional.of(result));
    }
}
