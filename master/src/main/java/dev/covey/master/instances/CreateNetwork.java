package dev.covey.master.instances;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NetworkSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.PrivateSubnet;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Creates a private network for instances.
 *
 * @param range its addresses; absent to choose a free range
 */
public record CreateNetwork(String name, Optional<PrivateSubnet> range) implements Command {

    /** Seldom used by providers for their own private networks. */
    private static final int FIRST = 200;

    private static final int LAST = 249;

    @Override
    public Kind kind() {
        return Kind.NETWORK;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        List<Resource<NetworkSpec, NoStatus>> others = context.resources().list(Type.NETWORK);
        PrivateSubnet chosen = range.orElseGet(() -> free(others));
        overlapping(others, chosen).ifPresent(other -> {
            throw CommandPreconditions.conflict(
                    "range_taken",
                    "The range %s overlaps network '%s', which has %s. Choose another range."
                            .formatted(chosen, other.name(), other.spec().range()));
        });
        var meta = context.newMeta(name);
        return CommandPlan.of(
                context.newTransaction()
                        .expectUnchanged(Key.specPrefix(Kind.NETWORK))
                        .create(meta, new NetworkSpec(chosen.toString())),
                new Key(Kind.NETWORK, meta.id()),
                "name %s, range %s".formatted(name, chosen));
    }

    private static PrivateSubnet free(List<Resource<NetworkSpec, NoStatus>> others) {
        return IntStream.rangeClosed(FIRST, LAST)
                .mapToObj(number -> PrivateSubnet.parse("10.%d.0.0/16".formatted(number)))
                .filter(range -> overlapping(others, range).isEmpty())
                .findFirst()
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_range",
                        "No address range from 10.200 to 10.249 is free. Specify one with --range."));
    }

    private static Optional<Resource<NetworkSpec, NoStatus>> overlapping(
            List<Resource<NetworkSpec, NoStatus>> others, PrivateSubnet range) {
        return others.stream().filter(o -> o.spec().subnet().overlaps(range)).findFirst();
    }
}
