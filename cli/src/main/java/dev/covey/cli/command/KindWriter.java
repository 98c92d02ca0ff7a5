package dev.covey.cli.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.FieldTemplate;
import dev.covey.cli.output.PlanEntry;
import dev.covey.cli.output.TrashAdvice;
import dev.covey.model.Kind;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.PluralForms;
import dev.covey.model.Problem;
import dev.covey.model.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends the write request of a command that is derived from a resource kind, to one resource or in bulk, and reports
 * the result.
 *
 * @param plan true for a dry run
 * @param flags the query parameters to turn on, such as {@code force}
 */
public record KindWriter(
        GlobalOptions options,
        Kind kind,
        Verb verb,
        ObjectNode body,
        boolean plan,
        List<String> flags,
        WriteHook hook) {

    private static final int ITEMS_PER_REQUEST = 1000;
    private static final int NAMES_SHOWN = 5;

    void one(String name, ConfirmOption confirm) {
        if (verb.name().equals("update") && body.isEmpty() && !hook.actsWithoutChange()) {
            throw new CliException(ExitCode.USAGE, "Give an option that says what to change. See --help.");
        }
        if (verb.destructive() && !plan) {
            confirm.explain(verb.summary());
            confirm.ask("%s %s '%s'".formatted(capitalized(verb.name()), kind.word(), name));
        }
        if (!plan) {
            hook.before(options, name);
        }
        String query = query(plan, false);
        String path = ApiRequests.of(kind.plural(), name);
        ApiClient client = confirm.client(options);
        ApiReply reply = switch (verb.name()) {
            case "create" -> client.post(ApiRequests.of(kind.plural()) + query, body.put(Api.Resource.NAME, name));
            case "update" -> client.patch(path + query, body);
            case "delete" -> client.delete(path + query);
            default -> client.post(path + ":" + verb.name() + query, body);
        };
        String sentence = "%s '%s' %s. %s"
                .formatted(
                        capitalized(kind.word()),
                        name,
                        verb.done(),
                        FieldTemplate.fill(verb.hint(), verb.name().equals("delete") ? body : reply.json())
                                .replace("%s", ShellWords.lastArgument(name)))
                .strip();
        if (plan) {
            options.output().plan(reply);
        } else if (verb.name().equals("delete")) {
            hook.deleted(options, name, sentence);
        } else {
            hook.finish(options, reply.json(), sentence);
        }
    }

    /**
     * Writes the resources that match now (without a filter, all), and that the user has confirmed, unless they change
     * meanwhile.
     */
    void matching(Optional<String> filter, ConfirmOption confirm) {
        hook.checkBulk(body);
        List<Api.BulkRequest.Item> selected = Api.ResourceList.of(options.client()
                        .list(ApiRequests.of(kind.plural()) + ApiRequests.query("filter", filter.orElse(null))))
                .items()
                .stream()
                .map(item -> new Api.BulkRequest.Item().name(item.name()).revision(item.revision()))
                .toList();
        List<String> losses = plan || confirm.yes
                ? List.of()
                : sendAll(selected, query(true, false)).stream()
                        .flatMap(item -> losses(item).stream())
                        .toList();
        boolean trashes = verb.name().equals("delete") && TrashAdvice.keeps(kind.word());
        // Everything at once is an outage, and the trash restores one entry at a time.
        boolean harmless = trashes && filter.filter(text -> !text.isBlank()).isPresent() && losses.isEmpty();
        if (!plan && !selected.isEmpty() && !harmless) {
            confirm.explain(verb.summary());
            options.output().warnOfLosses(losses);
            confirm.ask("%s %s (%s%s)"
                    .formatted(
                            capitalized(verb.name()),
                            count(selected.size()),
                            selected.stream()
                                    .limit(NAMES_SHOWN)
                                    .map(item -> CellFormatter.text(item.name()))
                                    .collect(Collectors.joining(", ")),
                            selected.size() > NAMES_SHOWN ? ", …" : ""));
        }
        List<Api.BulkResult.Item> results = sendAll(selected, query(plan, confirm.yes || !losses.isEmpty()));
        report(results);
        if (trashes && !plan && !results.isEmpty()) {
            options.output().note("See 'covey trash list' for what 'covey trash restore' can bring back.");
        }
        if (!plan) {
            hook.finishBulk(
                    options, results.stream().map(Api.BulkResult.Item::name).toList());
        }
    }

    private List<Api.BulkResult.Item> sendAll(List<Api.BulkRequest.Item> items, String query) {
        List<Api.BulkResult.Item> results = new ArrayList<>();
        while (results.size() < items.size()) {
            results.addAll(send(
                    items.subList(results.size(), Math.min(items.size(), results.size() + ITEMS_PER_REQUEST)), query));
        }
        return results;
    }

    private static List<String> losses(Api.BulkResult.Item item) {
        return CellFormatter.texts(item.destroys());
    }

    /** Returns the results of a first part of the items. The rest was skipped, and can be sent again. */
    private List<Api.BulkResult.Item> send(List<Api.BulkRequest.Item> items, String query) {
        Api.BulkRequest request = new Api.BulkRequest().action(verb.name());
        request.editBody().setAll(body);
        List<Api.BulkResult.Item> all = Api.BulkResult.of(
                        options.client().post(ApiRequests.of(kind.plural()) + ":bulk" + query, request.items(items)))
                .items();
        List<Api.BulkResult.Item> tried = all.stream()
                .takeWhile(item -> !item.outcome().equals("skipped"))
                .toList();
        return tried.isEmpty() ? all : tried;
    }

    /** Prints the results of a bulk request, and throws if any has failed. */
    public void report(List<Api.BulkResult.Item> results) {
        long changed = results.stream()
                .filter(item -> item.outcome().equals("changed"))
                .count();
        List<Api.BulkResult.Item> failed = results.stream()
                .filter(item -> !item.outcome().endsWith("changed"))
                .toList();

        if (!options.output().isMachineReadable()) {
            (plan ? results : failed).forEach(item -> options.output().lines(lines(item)));
        }
        options.output()
                .done(
                        new Api.BulkResult().items(results),
                        "%s matched; %d %s."
                                .formatted(count(results.size()), changed, plan ? "would change" : "changed"));
        if (!failed.isEmpty()) {
            boolean unknown = failed.stream().anyMatch(item -> item.outcome().equals("unknown"));
            throw new CliException(
                    unknown ? ExitCode.UNKNOWN : ExitCode.FAILED, "It failed for %s.".formatted(count(failed.size())));
        }
    }

    private List<String> lines(Api.BulkResult.Item item) {
        String name = CellFormatter.text(item.name());
        String why = CellFormatter.text(item.hasProblem() ? item.problem().detail() : item.outcome());
        if (!plan) {
            return List.of(name + ": " + why);
        }
        if (item.outcome().equals("changed")) {
            List<PlanEntry.Field> fields = item.fields().stream()
                    .map(each -> PlanEntry.Field.changed(each.field(), each.from(), each.to()))
                    .toList();
            PlanEntry entry = PlanEntry.of(item.hasFields() ? "update" : verb.name(), kind.word(), name, fields);
            return Stream.concat(entry.lines().stream(), PlanEntry.losses(losses(item)).stream())
                    .toList();
        }
        List<String> notes = item.outcome().endsWith("changed") ? List.of() : List.of(why);
        return new PlanEntry("unchanged", "%s '%s'".formatted(kind.word(), name), List.of(), notes).lines();
    }

    private String query(boolean dryRun, boolean destroyData) {
        String query = Stream.concat(
                        Stream.of(dryRun ? "plan" : "", destroyData ? Problem.DestroysData.CONFIRMATION : ""),
                        flags.stream())
                .filter(flag -> !flag.isEmpty())
                .map(flag -> flag + "=true")
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? "" : "?" + query;
    }

    private String count(int resources) {
        return PluralForms.count(resources, kind.word(), kind.plural());
    }

    private static String capitalized(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }
}
