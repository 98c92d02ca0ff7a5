package dev.covey.simulation.random;

import dev.covey.model.guests.GuestKinds;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.client.ScriptLine;
import dev.covey.simulation.worker.SimulatedImages;
import java.util.List;

/**
 * Deletes a user and a single container at random, gives that container new images, and restores or empties what is in
 * the trash. For one thread.
 */
final class RandomTrash {
    private static final String USER = "tess";
    private static final String CONTAINER = "notes";
    private static final List<String> IMAGES = List.of("notes:1", "notes:2");

    private final ClusterSimulation simulation;
    private final SeededRandom random;
    private int requests;

    /** Must be called before the simulation starts. */
    RandomTrash(ClusterSimulation simulation, SeededRandom random) {
        this.simulation = simulation;
        this.random = random;
        IMAGES.forEach(image -> simulation.image(image, new SimulatedImages.Behavior(false, List.of("/data"))));
    }

    /** Creates the user and the container. */
    void begin() {
        ask("user create " + USER);
        ask("instance create %s image %s".formatted(CONTAINER, IMAGES.getFirst()));
    }

    /** Asks for something now and then. */
    void step() {
        if (!random.percent(10)) {
            return;
        }
        Resources store = simulation.newest();
        if (random.percent(30)) {
            ask((store.named(VpnKinds.USER, USER).isPresent() ? "user delete " : "trash restore ") + USER);
        } else if (store.named(GuestKinds.INSTANCE, CONTAINER).isEmpty()) {
            ask(
                    random.percent(75)
                            ? "trash restore " + CONTAINER
                            : "instance create %s image %s".formatted(CONTAINER, random.of(IMAGES)));
        } else {
            ask(
                    switch (random.below(6)) {
                        case 0, 1 -> "instance delete " + CONTAINER;
                        case 2, 3 -> "instance update %s image %s".formatted(CONTAINER, random.of(IMAGES));
                        case 4 -> "trash restore " + CONTAINER;
                        default -> "trash empty " + CONTAINER;
                    });
        }
    }

    private void ask(String words) {
        simulation.ask("trash-" + ++requests, simulation.group().leader().orElse("n1"), ScriptLine.of(words), _ -> {});
    }
}
