package dev.covey.simulation;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.simulation.client.ScriptLine;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Says when Covey may lose data, beside a failover: when a user removes a worker or empties the trash, and when what a
 * user has put into the trash expires or makes room on a full disk. No other request allows it, whatever its user has
 * confirmed. For one thread.
 */
final class ConfirmedLosses {
    private static final Duration KEPT_FOR = Duration.ofDays(7);

    private final SimulatedWorld world;
    private final TrashHistory trash;

    /** The ids of the entries that a user has asked to empty. */
    private final Set<String> emptied = new HashSet<>();

    ConfirmedLosses(SimulatedWorld world, TrashHistory trash) {
        this.world = world;
        this.trash = trash;
    }

    /** Returns a command that also notes what its user gives up, unless it is refused. */
    Command noting(ScriptLine line, Command command) {
        Optional<Consumer<Resources>> loss = Optional.ofNullable(
                switch (line.at(0) + " " + line.at(1)) {
                    case "node remove" -> _ -> world.data().giveUp(line.at(2));
                    case "trash empty" ->
                        before -> before.stream(CoreKinds.TRASH)
                                .filter(entry -> line.all().stream()
                                        .skip(2)
                                        .findFirst()
                                        .map(name -> isCalled(entry, name))
                                        .orElse(true))
                                .forEach(entry -> emptied.add(entry.id()));
                    default -> null;
                });
        return loss.<Command>map(note -> new KindCommand(command.kind(), command.verb(), command.action(), context -> {
                    CommandPlan plan = command.plan(context);
                    note.accept(context.resources());
                    return plan;
                }))
                .orElse(command);
    }

    private static boolean isCalled(Resource<TrashSpec, NoStatus> entry, String name) {
        return name.equals(entry.name()) || name.equals(entry.spec().sort() + "/" + entry.name());
    }

    /** Gives up the data of an entry that has just left the trash, if Covey was allowed to empty it. */
    void left(String id, TrashSpec entry) {
        boolean due = trash.age(id).compareTo(KEPT_FOR) >= 0
                || world.machines().values().stream()
                        .anyMatch(machine -> machine.dock().volumes().isFull());
        if (emptied.contains(id) || (due && entry.cause().isRequested())) {
            world.data().giveUp(id, entry);
        }
    }
}
