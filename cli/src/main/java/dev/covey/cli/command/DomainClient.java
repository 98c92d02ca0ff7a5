package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.ShellWords;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lists and changes the domains of one cluster or instance.
 *
 * @param kind {@code cluster} or {@code instance}, which is also the field that holds its id
 * @param name as the user typed it
 */
record DomainClient(GlobalOptions options, String kind, String name, String id) {

    static final String DOMAIN = "Domain name with an optional path, such as example.org or example.org/api.";

    private static final String ALL = "domains";

    static DomainClient ofCluster(GlobalOptions options, String name) {
        return at(options, "cluster", name, options.client().cluster(name));
    }

    static DomainClient ofInstance(GlobalOptions options, String name) {
        return at(options, "instance", name, ApiRequests.of("instances", name));
    }

    private static DomainClient at(GlobalOptions options, String kind, String name, String path) {
        return new DomainClient(
                options,
                kind,
                name,
                options.client().get(path).json().path("id").asString(""));
    }

    void list() {
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                TableColumn.at("SERVES", "/serves"),
                TableColumn.time("EXPIRES", "/expiresAt"),
                TableColumn.at("WHY", "/why"));
        options.output().list(domains(), table, "There are no domains.");
    }

    void add(ObjectNode body) {
        JsonNode made =
                options.client().post(ApiRequests.of(ALL), body.put(kind, id)).json();
        String list = kind.equals("cluster") ? "covey cluster domain list" : "covey instance domain list";
        String ordered = made.path("serves").asBoolean(false)
                ? ""
                : " Its certificate is ordered under the ACME server's terms; check it with '%s %s'."
                        .formatted(list, ShellWords.lastArgument(name));
        options.output()
                .done(
                        made,
                        "Domain '%s' added to %s '%s'. Point its DNS record at the load balancers.%s"
                                .formatted(made.path("name").asString(""), kind, name, ordered));
    }

    void update(String domain, ObjectNode body) {
        JsonNode changed = options.client().patch(path(domain), body).json();
        options.output().done(changed, "Domain '" + domain + "' is updated.");
    }

    void remove(String domain, ConfirmOption confirm) {
        String path = path(domain);
        if (kind.equals("cluster") && domains().path("items").size() == 1) {
            options.output()
                    .note(
                            "Without a domain, cluster '%s' may become the default site and get the requests for unknown names."
                                    .formatted(name));
        }
        confirm.ask("Remove domain '" + domain + "' and its certificate");
        options.client().delete(path);
        options.output().deleted(domain, "Domain '" + domain + "' removed.");
    }

    private ObjectNode domains() {
        ObjectNode page = options.client().list(ApiRequests.of(ALL));
        List<JsonNode> own = page.path("items")
                .valueStream()
                .filter(each -> each.path(kind).asString("").equals(id))
                .toList();
        page.putArray("items").addAll(own);
        return page;
    }

    private String path(String domain) {
        return domains()
                .path("items")
                .valueStream()
                .filter(each -> each.path("id").asString("").equals(domain)
                        || each.path("name").asString("").equalsIgnoreCase(domain))
                .map(each -> ApiRequests.of(ALL, each.path("id").asString("")))
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.NOT_FOUND,
                        "The %s '%s' has no domain '%s'.".formatted(kind, name, CellFormatter.quoted(domain))));
    }
}
