package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.model.ShellWords;

/**
 * Lists and changes the domains of one service, cluster or instance.
 *
 * @param kind {@code service}, {@code cluster} or {@code instance}
 * @param name as the user typed it
 */
record DomainClient(GlobalOptions options, String kind, String name, String id) {

    static final String DOMAIN = "Domain name with an optional path, such as example.org or example.org/api.";

    private static final String ALL = "domains";

    static DomainClient ofCluster(GlobalOptions options, String name) {
        return at(options, "cluster", name, options.client().cluster(name));
    }

    static DomainClient ofService(GlobalOptions options, String name) {
        return at(options, "service", name, ApiRequests.of("services", name));
    }

    static DomainClient ofInstance(GlobalOptions options, String name) {
        return at(options, "instance", name, ApiRequests.of("instances", name));
    }

    private static DomainClient at(GlobalOptions options, String kind, String name, String path) {
        return new DomainClient(
                options, kind, name, Api.Resource.of(options.client().get(path)).id());
    }

    void list() {
        TextTable<Api.Domain> table = new TextTable<>(
                Api.Domain::of,
                domain -> new TableRow()
                        .text("NAME", domain.name())
                        .text("SERVES", domain.servesJson())
                        .text("REDIRECT", domain.redirectTo())
                        .time("EXPIRES", domain.expiresAt())
                        .text("WHY", domain.why()));
        options.output().list(domains(), table, "There are no domains.");
    }

    void add(Api.AddDomainRequest body) {
        Api.Domain made = Api.Domain.of(
                options.client().post(ApiRequests.of(ALL), isElastic() ? body.cluster(id) : body.instance(id)));
        String list = "covey %s domain list".formatted(kind);
        String ordered = made.serves()
                ? ""
                : " Its certificate is ordered under the ACME server's terms; check it with '%s %s'."
                        .formatted(list, ShellWords.lastArgument(name));
        options.output()
                .done(
                        made,
                        "Domain '%s' added to %s '%s'. Point its DNS record at the load balancers.%s"
                                .formatted(made.name(), kind, name, ordered));
    }

    void update(String domain, Api.UpdateDomainRequest body) {
        ApiReply changed = options.client().patch(path(domain), body);
        options.output().done(changed, "Domain '" + domain + "' is updated.");
    }

    void remove(String domain, ConfirmOption confirm) {
        String path = path(domain);
        if (isElastic() && domains().items().size() == 1) {
            options.output()
                    .note(
                            "Without a domain, %s '%s' may become the default site and get the requests for unknown names."
                                    .formatted(kind, name));
        }
        confirm.ask("Remove domain '" + domain + "' and its certificate");
        options.client().delete(path);
        options.output().deleted(domain, "Domain '" + domain + "' removed.");
    }

    private boolean isElastic() {
        return !kind.equals("instance");
    }

    private Api.DomainList domains() {
        Api.DomainList page = Api.DomainList.of(options.client().list(ApiRequests.of(ALL)));
        return page.items(page.items().stream()
                .filter(each -> id.equals(isElastic() ? each.cluster() : each.instance()))
                .toList());
    }

    private String path(String domain) {
        return domains().items().stream()
                .filter(each -> each.id().equals(domain) || each.name().equalsIgnoreCase(domain))
                .map(each -> ApiRequests.of(ALL, each.id()))
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.NOT_FOUND,
                        "The %s '%s' has no domain '%s'.".formatted(kind, name, CellFormatter.quoted(domain))));
    }
}
