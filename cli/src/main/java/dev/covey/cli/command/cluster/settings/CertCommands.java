package dev.covey.cli.command.cluster.settings;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey cert} commands. */
@Command(name = "cert", description = "Manages certificates and the cluster CA.")
public final class CertCommands {

    private static final String ALL = "certificates";
    private static final int BRIEF = 16;

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public CertCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "list", description = "Lists certificates and their expiry dates.")
    void list(@Mixin GlobalOptions options) {
        TextTable<Api.Certificate> table = new TextTable<>(
                Api.Certificate::of,
                item -> new TableRow()
                        .text("FOR", item.use())
                        .text("NAME", name(item))
                        .time("ISSUED", item.issuedAt())
                        .time("EXPIRES", item.expiresAt())
                        .text("STATE", item.state())
                        .text("KEY", key(item)));
        options.output()
                .list(options.client().get(ApiRequests.of(ALL)), table, "No node has reported a certificate yet.");
    }

    /** Returns the certificate's name, or a short fingerprint for a CA, which has none. */
    private static String name(Api.Certificate item) {
        String name = CellFormatter.text(item.name());
        return name.isEmpty() ? CellFormatter.text(item.fingerprint()).substring(0, BRIEF) : name;
    }

    private static String key(Api.Certificate item) {
        String pin = CellFormatter.text(item.keyPin());
        return pin.substring(0, Math.min(BRIEF, pin.length()));
    }

    @Command(
            name = "acme",
            description = {
                "Orders and renews a publicly trusted certificate.",
                "The ACME server validates the masters' names on port 80."
            })
    void acme(@Mixin GlobalOptions options, @Mixin Acme acme) {
        if (acme.off) {
            options.client().delete(ApiRequests.of(ALL) + "/acme");
            options.output().deleted("acme", "Masters now use the cluster's own certificate.");
            return;
        }
        if (!acme.agree) {
            throw new CliException(
                    ExitCode.USAGE, "The ACME server requires you to accept its terms. Add --agree to accept them.");
        }
        Api.SetAcmeServerRequest body =
                new Api.SetAcmeServerRequest().directory(acme.directory).email(acme.email);
        Api.Cluster cluster = Api.Cluster.of(options.client().put(ApiRequests.of(ALL) + "/acme", body.agree(true)));
        options.output()
                .done(cluster.acme(), "The certificate is ordered. Follow the progress with 'covey operations'.");
    }

    /** The options of {@code covey cert acme}. */
    static final class Acme {

        @Option(names = "--agree", description = "Accept the ACME server's terms of service.")
        boolean agree;

        @Option(names = "--email", paramLabel = "ADDRESS", description = "Contact email address for the ACME account.")
        @Nullable
        String email;

        @Option(
                names = "--directory",
                paramLabel = "URL",
                description = "ACME directory URL. Defaults to Let's Encrypt.")
        @Nullable
        String directory;

        @Option(names = "--off", description = "Switch back to the cluster's own certificate.")
        boolean off;
    }

    @Command(
            name = "rotate",
            description = {"Rotates node keys, the cluster CA or the database's key without downtime."})
    void rotate(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "NODE", arity = "0..1", description = "The node's name or id.") @Nullable
                    String node,
            @Option(names = "--all", description = "Rotate the certificates of all nodes.") boolean all,
            @Option(names = "--ca", description = "Rotate the cluster CA. This invalidates existing join" + " strings.")
                    boolean authority,
            @Option(names = "--database", description = "Rotate the key that encrypts the database and its secrets.")
                    boolean database) {
        int chosen = (node == null ? 0 : 1) + (all ? 1 : 0) + (authority ? 1 : 0) + (database ? 1 : 0);
        if (chosen != 1) {
            throw new CliException(
                    ExitCode.USAGE,
                    "Give exactly one of NODE, --all, --ca and --database, not %d of them.".formatted(chosen));
        }
        String shared = authority ? "authority" : "database";
        Api.StartRotationRequest body = new Api.StartRotationRequest()
                .what(authority || database ? shared : "nodes")
                .node(node);
        ApiReply started = options.client().post(ApiRequests.of(ALL) + ":rotate", body);
        follow.awaitResult(options, started, clock, "Done:");
    }
}
