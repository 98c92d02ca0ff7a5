package dev.covey.cli.command;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.ShellWords;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey cluster domain} commands. */
@Command(name = "domain", description = "Manages the TLS domains of an elastic cluster.")
public final class DomainCommands {

    @Command(name = "list", description = "Lists the domains of a cluster.")
    void list(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "CLUSTER", description = "The cluster's name or id.") String cluster) {
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                TableColumn.at("SERVES", "/serves"),
                TableColumn.time("EXPIRES", "/expiresAt"),
                TableColumn.at("WHY", "/why"));
        options.output().list(options.client().get(all(options, cluster)).json(), table, "There are no domains.");
    }

    private static String all(GlobalOptions options, String cluster) {
        return options.client().cluster(cluster) + "/domains";
    }

    @Command(
            name = "add",
            description = "Adds a domain to a cluster. Provide a certificate, or let Covey order and"
                    + " renew one through ACME.")
    void add(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "CLUSTER", description = "The cluster's name or id.") String cluster,
            @Parameters(index = "1", paramLabel = "DOMAIN", description = "Domain name, such as www.example.org.")
                    String domain,
            @ApiField("certificate")
                    @Option(names = "--cert", paramLabel = "FILE", description = "Certificate chain in PEM format.")
                    @Nullable
                    Path certificate,
            @Option(names = "--key", paramLabel = "FILE", description = "File with the certificate's private key.")
                    @Nullable
                    Path key,
            @Option(names = "--agree", description = "Accept the ACME server's terms of service.") boolean agree,
            @Option(
                            names = "--email",
                            paramLabel = "ADDRESS",
                            description = "Contact email address for the ACME account.")
                    @Nullable
                    String email,
            @Option(
                            names = "--directory",
                            paramLabel = "URL",
                            description = "ACME directory URL. Defaults to Let's Encrypt.")
                    @Nullable
                    String directory) {
        ObjectNode body = ApiRequests.body(
                "name",
                domain,
                "certificate",
                certificate == null ? null : TextFile.read(certificate),
                "key",
                key == null ? null : TextFile.read(key),
                "agree",
                agree ? true : null,
                "email",
                email,
                "directory",
                directory);
        JsonNode made = options.client().post(all(options, cluster), body).json();
        options.output()
                .done(
                        made,
                        agree
                                ? "The certificate of '%s' is ordered. Check it with 'covey cluster domain list %s'."
                                        .formatted(domain, ShellWords.lastArgument(cluster))
                                : "Domain '%s' added to cluster '%s'. Point its DNS record at the load balancers."
                                        .formatted(domain, cluster));
    }

    @Command(name = "remove", description = "Removes a domain from a cluster.")
    void remove(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(index = "0", paramLabel = "CLUSTER", description = "The cluster's name or id.") String cluster,
            @Parameters(index = "1", paramLabel = "DOMAIN", description = "Domain name to remove.") String domain) {
        confirm.ask("Remove domain '" + domain + "' and its certificate");
        options.client().delete(all(options, cluster) + "/" + ApiClient.encodeSegment(domain));
        options.output().deleted(domain, "Domain '" + domain + "' removed.");
    }
}
