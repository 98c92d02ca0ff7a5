package dev.covey.master.platform.trash;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Collects one entry of the trash, in the transaction that deletes or replaces its content. Used once, on one thread.
 */
public final class TrashBin {
    private final StoreView view;
    private final TransactionBuilder builder;
    private final ResourceMeta meta;
    private final Set<String> saved = new LinkedHashSet<>();
    private TrashSpec spec;

    /**
     * Begins an entry.
     *
     * @param meta has an id that sorts by time, and the name under which users look for the entry
     * @param actor empty for Covey
     */
    public TrashBin(
            StoreView view,
            TransactionBuilder builder,
            ResourceMeta meta,
            Resource<?, ?> subject,
            TrashSpec.TrashCause cause,
            String actor) {
        this.view = view;
        this.builder = builder;
        this.meta = meta;
        this.spec = new TrashSpec(
                subject.key().toString(),
                subject.noun(),
                cause,
                actor,
                "",
                "",
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    /** Begins the entry for what a command deletes or replaces. */
    public static TrashBin of(
            CommandContext context, TransactionBuilder builder, Resource<?, ?> subject, TrashSpec.TrashCause cause) {
        var meta = ResourceMeta.first(TimeOrderedIds.id(context.now(), context.ids()), subject.name(), context.now());
        return new TrashBin(
                context.resources().view(),
                builder,
                meta,
                subject,
                cause,
                context.actor().name());
    }

    /** Returns the entry's id. */
    public String id() {
        return meta.id();
    }

    /** Returns the transaction. */
    public TransactionBuilder builder() {
        return builder;
    }

    /** Saves a resource, and deletes it. */
    public void move(Resource<?, ?> resource) {
        copy(resource.key().specRow());
        builder.delete(resource);
    }

    /** Saves a row if it exists, such as that of a resource which may be deleted while the entry needs it. */
    public void copy(String row) {
        view.get(row)
                .filter(_ -> saved.add(row))
                .ifPresent(found -> builder.put(TrashRows.copy(row, id()), found.value()));
    }

    /** Saves each row that the transaction deletes so far. */
    public void copyDeleted() {
        builder.changes().stream().filter(RowMutation.Delete.class::isInstance).forEach(change -> copy(change.key()));
    }

    /** Leaves a row that has no effect by itself where it is, until the entry is emptied. */
    public void leave(String row) {
        builder.put(TrashRows.copy(row, id()), new byte[0]);
        spec = spec.withLeftRows(with(spec.leftRows(), row));
    }

    /** Records data that a worker keeps for the entry. */
    public void hold(TrashSpec.DataForm form, String id, String node) {
        hold(new TrashSpec.TrashedData(form, id, node));
    }

    /** The same. */
    public void hold(TrashSpec.TrashedData data) {
        spec = spec.withData(with(spec.data(), data));
    }

    /** Returns whether workers keep anything for the entry. */
    public boolean holdsData() {
        return !spec.data().isEmpty();
    }

    /** Changes the entry's other fields. */
    public void describe(UnaryOperator<TrashSpec> change) {
        spec = change.apply(spec);
    }

    /** Adds the entry to the transaction. */
    public void close() {
        builder.create(meta, spec.withSavedRows(List.copyOf(saved)));
    }

    private static <T> List<T> with(List<T> list, T more) {
        return Stream.concat(list.stream(), Stream.of(more)).toList();
    }
}
