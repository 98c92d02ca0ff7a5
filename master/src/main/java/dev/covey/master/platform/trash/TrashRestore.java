package dev.covey.master.platform.trash;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandSequence;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.Type;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The changes that bring one entry back, each planned on the result of the others. Used once, on one thread. */
public final class TrashRestore extends CommandSequence {
    private final Resource<TrashSpec, NoStatus> entry;
    private final Optional<String> name;
    private final List<String> notes = new ArrayList<>();
    private boolean deferred;

    TrashRestore(CommandContext context, Resource<TrashSpec, NoStatus> entry, Optional<String> name) {
        super(context);
        this.entry = entry;
        this.name = name;
    }

    /** Returns the entry. */
    public Resource<TrashSpec, NoStatus> entry() {
        return entry;
    }

    /** Returns the saved resources of a type, without their statuses. */
    public <S extends ResourceSpec, T extends ResourceStatus> List<Resource<S, T>> saved(Type<S, T> type) {
        return TrashRows.saved(resources().view(), entry, type);
    }

    /** Returns the entry's subject as it was saved. */
    public <S extends ResourceSpec, T extends ResourceStatus> Resource<S, T> subject(Type<S, T> type) {
        return saved(type).stream()
                .filter(each -> each.id().equals(entry.spec().subjectId()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the saved resources of a type that do not exist now. */
    public <S extends ResourceSpec, T extends ResourceStatus> List<Resource<S, T>> missing(Type<S, T> type) {
        return saved(type).stream()
                .filter(each -> !resources().exists(type.kind(), each.id()))
                .toList();
    }

    /** Returns the name that the subject gets, or refuses one that another resource of its kind has taken. */
    public String subjectName(Kind kind) {
        String wanted = name.orElse(entry.name());
        FieldChecks.name("name", wanted);
        if (resources().view().get(Key.nameRow(kind, wanted)).isPresent()) {
            throw CommandPreconditions.conflict(
                    "name_taken",
                    "The name '%s' is in use. Restore the %s under another name, or delete the new one first."
                            .formatted(wanted, entry.spec().sort()));
        }
        return wanted;
    }

    /** Returns whether the caller has chosen a name. */
    public boolean hasName() {
        return name.isPresent();
    }

    /** Refuses another name for what returns to a resource that exists. */
    public void requireNoName() {
        FieldChecks.require(name.isEmpty(), "name", "cannot be set, because this data returns to where it was.");
    }

    /** Creates a saved resource again, with its id. */
    public void putBack(Resource<?, ?> saved, String newName, ResourceSpec spec) {
        write(builder -> builder.create(saved.meta().named(newName).next(), spec));
        if (!newName.equals(saved.name())) {
            // What a rollback or a new image has replaced must not pass for a part of the next thing with the old name.
            write(builder -> resources().stream(CoreKinds.TRASH)
                    .filter(other -> !other.id().equals(entry.id())
                            && other.spec().subject().equals(saved.key().toString()))
                    .forEach(other ->
                            builder.update(other, other.meta().named(newName).next(), other.spec())));
        }
    }

    /** The same for a part of the subject, which gets a number if its name is taken. */
    public void putBack(Resource<?, ?> saved, ResourceSpec spec) {
        String free = freeName(saved.kind(), saved.name());
        if (!free.equals(saved.name())) {
            note("The %s '%s' returns as '%s', because its name is in use."
                    .formatted(saved.noun(), saved.name(), free));
        }
        putBack(saved, free, spec);
    }

    /** Writes the saved rows again that match and do not exist now. */
    public void putBackRows(Predicate<String> wanted) {
        StoreView view = resources().view();
        write(builder -> entry.spec().savedRows().stream()
                .filter(row -> wanted.test(row) && view.get(row).isEmpty())
                .forEach(row -> view.get(TrashRows.copy(row, entry.id()))
                        .ifPresent(copy -> builder.expectAbsent(row).put(row, copy.value()))));
    }

    /** Returns the entry's copy of a row. */
    public Optional<StoreRow> savedRow(String row) {
        return resources().view().get(TrashRows.copy(row, entry.id()));
    }

    /** Tells the caller what is not as it was. */
    public void note(String sentence) {
        notes.add(sentence);
    }

    /** Keeps the entry, because an operation goes on with the restore. */
    public void defer() {
        deferred = true;
    }

    /** Ends the restore, and returns it as a plan. */
    CommandPlan plan(Key subject) {
        resources()
                .get(CoreKinds.TRASH, entry.id())
                .filter(_ -> !deferred)
                .ifPresent(present -> write(builder -> TrashRows.close(builder, present)));
        return CommandPlan.of(transaction(), subject, "name " + entry.name()).withEffects(List.copyOf(notes));
    }
}
