package dev.covey.cli.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.PlanEntry;
import dev.covey.model.Kind;
import dev.covey.model.PluralForms;
import dev.covey.model.json.Json;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends a bulk change of any size, and reports its result.
 *
 * @param query the parameters that are true, such as {@code force}
 */
public record BulkSender(GlobalOptions options, Kind kind, List<String> query) {

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);

    /** Returns a copy with another parameter. */
    public BulkSender with(String parameter) {
        return new BulkSender(
                options,
                kind,
                Stream.concat(query.stream(), Stream.of(parameter)).toList());
    }

    /** Sends one request. */
    public Api.BulkResult send(Api.BulkRequest request) {
        String flags = query.stream().map(flag -> flag + "=true").collect(Collectors.joining("&"));
        return Api.BulkResult.of(options.client()
                .post(ApiRequests.of(kind.plural()) + ":bulk" + (flags.isEmpty() ? "" : "?" + flags), request));
    }

    /** Has the master make the parts as one operation, and waits for its end. A small change needs no operation. */
    public Api.BulkResult inBackground(Iterator<Api.BulkRequest> parts) {
        BulkSender sender = with("background");
        Api.BulkResult result = sender.send(parts.next().more(parts.hasNext()));
        if (!result.hasOperation()) {
            return result;
        }
        String id = result.operation().id();
        try {
            while (parts.hasNext()) {
                var _ = sender.send(parts.next().more(parts.hasNext()).operation(id));
            }
        } catch (CliException e) {
            if (e.exit() != ExitCode.UNKNOWN) {
                cancel(id);
            }
            throw e;
        }
        return follow(id);
    }

    private void cancel(String id) {
        try {
            options.client().post(ApiRequests.of("operations", id) + ":cancel", Json.object());
        } catch (CliException _) {
            // It ends by itself when no more parts arrive.
        }
    }

    /** Waits for an operation to succeed, and returns what it has changed and refused. */
    public Api.BulkResult follow(String id) {
        InstantSource clock = Clock.system();
        AtomicReference<Instant> reportAt =
                new AtomicReference<>(clock.instant().plus(REPORT_INTERVAL));
        options.output()
                .note("The master makes this change, also if you leave. To stop it: covey operation cancel " + id);
        Api.BulkResult last = new WaitOptions()
                .waiter(options, clock)
                .until(
                        () -> {
                            var now = Api.BulkResult.of(
                                    options.client().get(ApiRequests.of("operations", id) + "/results"));
                            if (clock.instant().isAfter(reportAt.get())) {
                                reportAt.set(clock.instant().plus(REPORT_INTERVAL));
                                options.output()
                                        .note("%d of %s done.".formatted(done(now), count(done(now) + now.waiting())));
                            }
                            return Optional.of(now)
                                    .filter(_ -> !Set.of("Pending", "Running")
                                            .contains(now.operation().state()));
                        },
                        "The change is still running. See 'covey operation show %s'.".formatted(id));
        if (!last.operation().state().equals("Succeeded")) {
            String resume = done(last) == 0
                    ? "Nothing was changed."
                    : "%d of %s are done.".formatted(done(last), count(done(last) + last.waiting()));
            throw new CliException(
                    ExitCode.FAILED,
                    "%s %s To go on: covey operation retry %s"
                            .formatted(CellFormatter.text(last.operation().result()), resume, id));
        }
        return last;
    }

    /** Returns the result that several requests have together. */
    public static Api.BulkResult joined(List<Api.BulkResult.Item> items) {
        long changed =
                items.stream().filter(item -> item.outcome().equals("changed")).count();
        long unchanged = items.stream()
                .filter(item -> item.outcome().equals("unchanged"))
                .count();
        return new Api.BulkResult()
                .changed(changed)
                .unchanged(unchanged)
                .failed(items.size() - changed - unchanged)
                .items(items);
    }

    /** Prints a result, and throws if any item has failed. {@code verb} names what a dry run does without fields. */
    public void report(Api.BulkResult result, String verb) {
        boolean plan = query.contains("plan");
        List<Api.BulkResult.Item> failed = result.items().stream()
                .filter(item -> !item.outcome().endsWith("changed"))
                .toList();
        if (!options.output().isMachineReadable()) {
            options.output()
                    .lines((plan ? result.items() : failed)
                            .stream()
                                    .flatMap(item -> (plan
                                                    ? planned(item, verb)
                                                    : List.of(name(item) + ": " + why(item)))
                                            .stream())
                                    .toList());
        }
        options.output()
                .done(
                        result,
                        "%s matched; %d %s."
                                .formatted(count(done(result)), result.changed(), plan ? "would change" : "changed"));
        if (result.failed() > 0) {
            boolean unknown = failed.stream().anyMatch(item -> item.outcome().equals("unknown"));
            String unlisted = result.failed() > failed.size() ? " Only %d are listed.".formatted(failed.size()) : "";
            throw new CliException(
                    unknown ? ExitCode.UNKNOWN : ExitCode.FAILED,
                    "It failed for %s.%s".formatted(count(result.failed()), unlisted));
        }
    }

    private List<String> planned(Api.BulkResult.Item item, String verb) {
        if (item.outcome().equals("changed")) {
            List<PlanEntry.Field> fields = item.fields().stream()
                    .map(each -> PlanEntry.Field.changed(each.field(), each.from(), each.to()))
                    .toList();
            PlanEntry entry = PlanEntry.of(item.hasFields() ? "update" : verb, kind.word(), name(item), fields);
            return Stream.concat(
                            entry.lines().stream(), PlanEntry.losses(CellFormatter.texts(item.destroys())).stream())
                    .toList();
        }
        List<String> notes = item.outcome().endsWith("changed") ? List.of() : List.of(why(item));
        return new PlanEntry("unchanged", "%s '%s'".formatted(kind.word(), name(item)), List.of(), notes).lines();
    }

    private static String name(Api.BulkResult.Item item) {
        return CellFormatter.text(item.name());
    }

    private static String why(Api.BulkResult.Item item) {
        return CellFormatter.text(item.hasProblem() ? item.problem().detail() : item.outcome());
    }

    private static long done(Api.BulkResult result) {
        return result.changed() + result.unchanged() + result.failed();
    }

    private String count(long resources) {
        return PluralForms.count(resources, kind.word(), kind.plural());
    }
}
