package dev.covey.cli.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.BulkItems;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.FieldTemplate;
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
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends the write request of a command that is derived from a resource kind, to one resource or in bulk, and reports
 * the result.
 *
 * @param plan true for a dry run
 * @param flags the query parameters to turn on, such as {@code force}
 */
record KindWriter(
        GlobalOptions options,
        Kind kind,
        Verb verb,
        ObjectNode body,
        boolean plan,
        List<String> flags,
        WriteHook hook) {

    private static final int ITEMS_PER_PART = 5000;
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
        String query = query();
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
     *
     * @param numerous whether the master can make the change as one operation. Such a change destroys no data.
     */
    void matching(Optional<String> filter, ConfirmOption confirm, boolean numerous) {
        hook.checkBulk(body);
        List<Api.BulkRequest.Item> selected = new ArrayList<>();
        var _ = options.client()
                .forEach(
                        ApiRequests.of(kind.plural()) + ApiRequests.query("filter", filter.orElse(null)),
                        item -> selected.add(new Api.BulkRequest.Item()
                                .name(Api.Resource.of(item).name())
                                .revision(Api.Resource.of(item).revision())));
        BulkSender sender = new BulkSender(options, kind, flags);
        List<String> losses = plan || confirm.yes || numerous
                ? List.of()
                : sendAll(selected, sender.with("plan")).items().stream()
                        .flatMap(item -> CellFormatter.texts(item.destroys()).stream())
                        .toList();
        boolean trashes = verb.name().equals("delete") && TrashAdvice.keeps(kind.word());
        // Everything at once is an outage, and the trash restores one entry at a time.
        boolean harmless = trashes && filter.filter(text -> !text.isBlank()).isPresent() && losses.isEmpty();
        if (!plan && !selected.isEmpty() && !harmless) {
            ask(confirm, selected, losses);
        }
        sender = plan ? sender.with("plan") : sender;
        sender = confirm.yes || !losses.isEmpty() ? sender.with(Problem.DestroysData.CONFIRMATION) : sender;
        sender.report(
                numerous && !plan && !selected.isEmpty()
                        ? sender.inBackground(selected.stream()
                                .gather(Gatherers.windowFixed(ITEMS_PER_PART))
                                .map(this::request)
                                .iterator())
                        : sendAll(selected, sender),
                verb.name());
        if (trashes && !plan && !selected.isEmpty()) {
            options.output().note("See 'covey trash list' for what 'covey trash restore' can bring back.");
        }
        if (!plan) {
            hook.finishBulk(
                    options, selected.stream().map(Api.BulkRequest.Item::name).toList());
        }
    }

    private void ask(ConfirmOption confirm, List<Api.BulkRequest.Item> selected, List<String> losses) {
        confirm.explain(verb.summary());
        options.output().warnOfLosses(losses);
        confirm.ask("%s %s (%s%s)"
                .formatted(
                        capitalized(verb.name()),
                        PluralForms.count(selected.size(), kind.word(), kind.plural()),
                        selected.stream()
                                .limit(NAMES_SHOWN)
                                .map(item -> CellFormatter.text(item.name()))
                                .collect(Collectors.joining(", ")),
                        selected.size() > NAMES_SHOWN ? ", …" : ""));
    }

    private Api.BulkRequest request(List<Api.BulkRequest.Item> items) {
        Api.BulkRequest request = new Api.BulkRequest().action(verb.name()).items(items);
        request.editBody().setAll(body);
        return request;
    }

    private Api.BulkResult sendAll(List<Api.BulkRequest.Item> items, BulkSender sender) {
        return BulkSender.joined(BulkItems.sendAll(items, some -> sender.send(request(some))));
    }

    private String query() {
        String query = Stream.concat(plan ? Stream.of("plan") : Stream.empty(), flags.stream())
                .map(flag -> flag + "=true")
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? "" : "?" + query;
    }

    private static String capitalized(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }
}
