package dev.covey.cli.command.trash;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.ListOptions;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.ResourceColumns;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.PluralForms;
import dev.covey.model.ValueFormat;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey trash} commands. */
@Command(name = "trash", description = "Restores what was deleted or replaced in the last seven days.")
public final class TrashCommands {
    private static final String ALL = "trash";
    private static final String EMPTY = "The trash is empty.";
    private static final String NAME = "A name, a name after its kind such as volume/data, or an entry's id.";
    private static final String FOREVER = "--forever";
    private static final int ENTRIES_SHOWN = 20;

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public TrashCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "list", description = "Lists what is in the trash, and the disk space that it takes.")
    void list(@Mixin GlobalOptions options, @Mixin ListOptions selection) {
        String query = selection.query(null);
        var all = Api.TrashList.of(options.client().list(ApiRequests.of(ALL) + query));
        options.output().list(all, table(), query.isEmpty() ? EMPTY : "Nothing matches.");
        if (!options.output().isMachineReadable() && !all.items().isEmpty()) {
            long bytes = all.items().stream().mapToLong(Api.Trash::bytes).sum();
            options.output().note("In total: %s.".formatted(amount(all.items().size(), bytes)));
        }
    }

    @Command(name = "show", description = "Shows one entry, and where its data is. Of several with a name, the newest.")
    void show(@Mixin GlobalOptions options, @Parameters(paramLabel = "NAME", description = NAME) String name) {
        Api.Trash entry = entries(options, name).getLast();
        new ResourceColumns(List.of(
                        Column.of("Name", Api.Trash.NAME),
                        Column.of("Kind", Api.Trash.KIND),
                        Column.of("Cause", Api.Trash.CAUSE),
                        Column.of("By", Api.Trash.ACTOR).orElse("Covey"),
                        Column.of("Created", Api.Trash.CREATED_AT, ValueFormat.DATE),
                        Column.of("Expires", Api.Trash.EXPIRES_AT, ValueFormat.DATE)
                                .orElse("never"),
                        Column.of("Waits for the volumes", Api.Trash.AWAITS).detail(),
                        Column.of("Data", Api.Trash.DATA, "{form} {name}[ on {nodeName}][ ({bytes:traffic})]")))
                .show(options.output(), entry);
    }

    @Command(
            name = "restore",
            description = {
                "Brings something back from the trash. Of several entries with a name, the newest.",
                "It waits until an instance runs, or a service or a project is healthy."
            })
    void restore(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @ApiField("name")
                    @Option(names = "--as", paramLabel = "NEW", description = "Restore it under this name.")
                    @Nullable
                    String newName,
            @Option(names = "--plan", description = "Show what would change, and change nothing.") boolean plan) {
        OutputPrinter output = options.output();
        String path = ApiRequests.of(ALL, name) + ":restore";
        var body = new Api.RestoreFromTrashRequest().name(newName);
        if (plan) {
            output.plan(explained(name, () -> options.client().post(path + "?plan=true", body)));
            return;
        }
        var restored =
                Api.RestoredFromTrash.of(explained(name, () -> options.client().post(path, body)));
        CellFormatter.texts(restored.notes()).forEach(output::note);
        if (restored.kind().equals("operation")) {
            follow.awaitResult(
                    options,
                    options.client().get(ApiRequests.of("operations", restored.id())),
                    clock,
                    "Rolled back to");
            return;
        }
        output.done(restored, "Restored %s '%s'.".formatted(restored.kind(), CellFormatter.text(restored.name())));
        if (follow.waitOptions.wait) {
            new RestoreWaiter(options, follow.waitOptions, clock).await(restored);
        }
    }

    private static <T> T explained(String name, Supplier<T> request) {
        try {
            return request.get();
        } catch (CliException e) {
            throw switch (e.code()) {
                case "name_taken" -> new CliException(e.exit(), e.getMessage() + " Use --as NEW.", e.problem());
                case "not_found" -> missing(name);
                default -> e;
            };
        }
    }

    private static CliException missing(String name) {
        return new CliException(
                ExitCode.NOT_FOUND,
                "The trash has no '%s'. See 'covey trash list'.".formatted(CellFormatter.quoted(name)));
    }

    @Command(name = "empty", description = "Erases all entries for good, or those with a name.")
    void empty(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", arity = "0..1", description = NAME + " Defaults to all entries.") @Nullable
                    String name,
            @Option(names = FOREVER, description = "Do not ask, although nothing can bring them back.") boolean forever,
            @Option(names = "--plan", description = "Show what would be erased, and change nothing.") boolean plan) {
        OutputPrinter output = options.output();
        String path = ApiRequests.of(ALL) + ":empty";
        var body = new Api.EmptyTrashRequest().name(name);
        var planned = Api.EmptiedTrash.of(
                explained(String.valueOf(name), () -> options.client().post(path + "?plan=true", body)));
        if (planned.entries() == 0) {
            output.done(planned, EMPTY);
            return;
        }
        List<Api.Trash> doomed = entries(options, name);
        describe(output, doomed, planned);
        String amount = amount(planned.entries(), planned.bytes());
        if (plan) {
            output.done(planned, "This would erase %s. Nothing was changed.".formatted(amount));
            return;
        }
        if (!forever) {
            ConfirmOption.askOrRequire(FOREVER, "Erase %s for good".formatted(amount));
            if (!ids(doomed).containsAll(ids(entries(options, name)))) {
                throw new CliException(ExitCode.CONFLICT, "More has gone to the trash meanwhile. Nothing was erased.");
            }
        }
        var emptied = Api.EmptiedTrash.of(options.client().post(path, body.forever(true)));
        output.done(emptied, "Erased %s.".formatted(amount(emptied.entries(), emptied.bytes())));
    }

    private static void describe(OutputPrinter output, List<Api.Trash> doomed, Api.EmptiedTrash planned) {
        table().lines(doomed.stream().limit(ENTRIES_SHOWN).map(Api.Trash::json).toList())
                .forEach(output::note);
        if (doomed.size() > ENTRIES_SHOWN) {
            output.note("And %d more. See 'covey trash list'.".formatted(doomed.size() - ENTRIES_SHOWN));
        }
        if (planned.unrequested() > 0) {
            output.note(
                    "! A failover or a restore of the cluster has left %d of these behind. They may hold writes that exist nowhere else."
                            .formatted(planned.unrequested()));
        }
    }

    private static Set<String> ids(List<Api.Trash> entries) {
        return entries.stream().map(Api.Trash::id).collect(Collectors.toSet());
    }

    /** Returns all entries, or those that a name selects, oldest first. */
    private static List<Api.Trash> entries(GlobalOptions options, @Nullable String name) {
        return Api.TrashList.of(
                        name == null
                                ? options.client().list(ApiRequests.of(ALL))
                                : explained(name, () -> options.client().list(ApiRequests.of(ALL, name) + "/matches")))
                .items();
    }

    private static String amount(long entries, long bytes) {
        return PluralForms.count(entries, "entry", "entries")
                + (bytes == 0 ? "" : " with " + CellFormatter.bytes(bytes));
    }

    private static TextTable<Api.Trash> table() {
        return new TextTable<>(
                Api.Trash::of,
                entry -> new TableRow()
                        .text("NAME", entry.name())
                        .text("KIND", entry.kind())
                        .text("CAUSE", entry.cause())
                        .time("WHEN", entry.createdAt())
                        .text("BY", entry.hasActor() ? entry.actor() : "Covey")
                        .text("SIZE", entry.data().isEmpty() ? "" : CellFormatter.bytes(entry.bytes()))
                        .time("EXPIRES", entry.hasExpiresAt() ? entry.expiresAt() : "never")
                        .text("ID", entry.id()));
    }
}
