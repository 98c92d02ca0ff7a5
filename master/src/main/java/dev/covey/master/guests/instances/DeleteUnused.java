package dev.covey.master.guests.instances;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.ElasticSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Type;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Deletes a resource such as an image or flavor, unless an instance or elastic cluster uses it.
 *
 * @param part returns the id that an instance refers to
 * @param name id or name
 */
public record DeleteUnused<S extends ResourceSpec>(
        Type<S, NoStatus> type, Function<InstanceSpec, String> part, String name) implements Command {

    @Override
    public Kind kind() {
        return type.kind();
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<S, NoStatus> old = context.resources().find(type, name);
        List<String> users = Stream.of(
                        instances(context, old.id()), clusters(context, old.id()), volumes(context, old.id()))
                .flatMap(names -> names)
                .sorted()
                .toList();
        if (!users.isEmpty()) {
            String more = users.size() == 1 ? "" : " and %d more".formatted(users.size() - 1);
            throw CommandPreconditions.conflict(
                    "in_use",
                    "'%s' is in use by '%s'%s. Delete them first.".formatted(old.name(), users.getFirst(), more));
        }
        return CommandPlan.of(
                context.newTransaction()
                        .delete(old)
                        .expectUnchanged(Key.specPrefix(Kind.INSTANCE))
                        .expectUnchanged(Key.specPrefix(Kind.VOLUME))
                        .expectUnchanged(Key.specPrefix(Kind.CLUSTER)),
                old.key(),
                "name " + old.name());
    }

    private Stream<String> instances(CommandContext context, String id) {
        return context.resources().list(Type.INSTANCE).stream()
                .filter(i -> part.apply(i.spec()).equals(id))
                .map(Resource::name);
    }

    /** Returns the volumes that are in a pool, or still wait for the content of an image. */
    private static Stream<String> volumes(CommandContext context, String id) {
        return context.resources().list(Type.VOLUME).stream()
                .map(volume -> PlacedVolume.of(context.resources(), volume))
                .filter(volume -> volume.spec().pool().equals(id)
                        || (volume.spec().origin().image().equals(id)
                                && !volume.location().provisioned()))
                .map(PlacedVolume::name);
    }

    private boolean has(ElasticSpec elastic, String id) {
        return part.apply(elastic.member()).equals(id)
                || elastic.bastion()
                        .filter(bastion -> bastion.image().equals(id))
                        .isPresent();
    }

    private boolean isRollbackTarget(CommandContext context, String cluster, String id) {
        return ElasticState.of(context.resources().view(), cluster)
                .flatMap(ElasticState::proven)
                .filter(proven -> part.apply(proven.member()).equals(id))
                .isPresent();
    }

    /** Returns the elastic clusters whose template uses the resource. */
    private Stream<String> clusters(CommandContext context, String id) {
        return context.resources().list(Type.CLUSTER).stream()
                .filter(c ->
                        c.spec().elastic().filter(e -> has(e, id)).isPresent() || isRollbackTarget(context, c.id(), id))
                .map(Resource::name);
    }
}
