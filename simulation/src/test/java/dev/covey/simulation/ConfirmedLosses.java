package dev.covey.simulation;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.simulation.client.ScriptLine;
import dev.covey.simulation.worker.DataLossDetector;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Says which requests allow Covey to lose data. No other request does, whatever its user has confirmed. */
final class ConfirmedLosses {
    private ConfirmedLosses() {}

    /** Returns a command that also tells the detector what its user gives up, unless it is refused. */
    static Command noting(ScriptLine line, Command command, DataLossDetector data) {
        String name = line.at(2);
        Optional<Consumer<Resources>> loss = Optional.ofNullable(
                switch (line.at(0) + " " + line.at(1)) {
                    case "node remove" -> _ -> data.giveUp(name);
                    case "instance delete" ->
                        before -> data.giveUp(
                                before.find(GuestKinds.INSTANCE, name).id());
                    case "volume delete" ->
                        before ->
                                data.giveUp(before.find(GuestKinds.VOLUME, name).id());
                    case "volume rollback" ->
                        before ->
                                data.accept(before.find(GuestKinds.VOLUME, name).id());
                    case "project delete" -> before -> partsOf(line, before).forEach(data::giveUp);
                    default -> null;
                });
        return loss.<Command>map(note -> new KindCommand(command.kind(), command.verb(), command.action(), context -> {
                    CommandPlan plan = command.plan(context);
                    note.accept(context.resources());
                    return plan;
                }))
                .orElse(command);
    }

    private static Stream<String> partsOf(ScriptLine deletion, Resources resources) {
        ProjectSpec project =
                resources.find(ElasticKinds.PROJECT, deletion.at(2)).spec();
        return Stream.concat(
                resources.list(GuestKinds.INSTANCE).stream()
                        .filter(instance -> instance.spec()
                                .owner()
                                .filter(owner -> project.owns(owner.cluster()))
                                .isPresent())
                        .map(Resource::id),
                project.volumes().values().stream()
                        .filter(_ -> deletion.has("volumes"))
                        .map(ProjectSpec.OwnedVolume::id));
    }
}
