package dev.covey.master.platform.trash;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Empties entries of the trash, in as many transactions as that takes.
 *
 * @param selector empty for all entries
 * @param before what was deleted after the caller has decided stays
 */
record EmptyTrash(Optional<TrashSelector> selector, Instant before) implements Command {
    @Override
    public Kind kind() {
        return CoreKinds.TRASH;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public String action() {
        return "trash.empty";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        TransactionBuilder builder = context.newTransaction();
        Iterator<Resource<TrashSpec, NoStatus>> entries = entries(context).iterator();
        List<String> names = new ArrayList<>();
        boolean last = true;
        while (last && entries.hasNext()) {
            var entry = entries.next();
            last = TrashRows.fits(builder, entry.spec());
            if (last) {
                TrashRows.empty(builder, entry);
                names.add(entry.name());
            }
        }
        CommandPlan plan = CommandPlan.of(
                builder,
                new Key(CoreKinds.TRASH, "all"),
                names.size() == 1 ? "name " + names.getFirst() : names.size() + " entries");
        return last ? plan : plan.partial();
    }

    /** Returns the entries that it empties, oldest first. */
    Stream<Resource<TrashSpec, NoStatus>> entries(CommandContext context) {
        return selector.map(named -> named.find(context.resources(), context.actor()).stream())
                .orElseGet(() -> context.resources().stream(CoreKinds.TRASH))
                .filter(entry -> !entry.meta().createdAt().isAfter(before));
    }
}
