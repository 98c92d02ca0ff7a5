package dev.covey.cli.command;

import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.Refusal;
import dev.covey.cli.output.Cells;
import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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
    void list(@Mixin Connection connection) {
        Table table =
                new Table(
                        Column.at("FOR", "/use"),
                        new Column("NAME", CertCommands::name),
                        Column.time("ISSUED", "/issuedAt"),
                        Column.time("EXPIRES", "/expiresAt"),
                        Column.at("STATE", "/state"),
                        new Column("KEY", CertCommands::key));
        connection
                .output()
                .list(
                        connection.client().get(Api.of(ALL)).json(),
                        table,
                        "No node has reported a certificate yet.");
    }

    /** Returns the certificate's name, or a short fingerprint for a CA, which has none. */
    private static String name(JsonNode item) {
        String name = Cells.text(item.path("name"));
        return name.isEmpty() ? Cells.text(item.path("fingerprint")).substring(0, BRIEF) : name;
    }

    private static String key(JsonNode item) {
        String pin = Cells.text(item.path("keyPin"));
        return pin.substring(0, Math.min(BRIEF, pin.length()));
    }

    @Command(
            name = "acme",
            description = {
                "Orders and renews a publicly trusted certificate.",
                "The ACME server validates the masters' names on port 80."
            })
    void acme(@Mixin Connection connection, @Mixin Acme acme) {
        if (acme.off) {
            connection.client().delete(Api.of(ALL) + "/acme");
            connection.output().gone("acme", "Masters now use the cluster's own certificate.");
            return;
        }
        if (!acme.agree) {
            throw new Refusal(
                    ExitCode.USAGE,
                    "Expected --agree: the ACME server requires you to accept its terms.");
        }
        ObjectNode body = Api.body("directory", acme.directory, "email", acme.email);
        JsonNode cluster =
                connection.client().put(Api.of(ALL) + "/acme", body.put("agree", true)).json();
        connection
                .output()
                .done(
                        cluster.path("acme"),
                        "The certificate is ordered. Follow the progress with 'covey operations'.");
    }

    /** The options of {@code covey cert acme}. */
    static final class Acme {

        @Option(names = "--agree", description = "Accept the ACME server's terms of service.")
        boolean agree;

        @Option(
                names = "--email",
                paramLabel = "ADDRESS",
                description = "Contact email address for the ACME account.")
        @Nullable String email;

        @Option(
                names = "--directory",
                paramLabel = "URL",
                description = "ACME directory URL. Defaults to Let's Encrypt.")
        @Nullable String directory;

        @Option(names = "--off", description = "Switch back to the cluster's own certificate.")
        boolean off;
    }

    @Command(
            name = "rotate",
            description = {"Rotates node keys or the cluster CA without downtime."})
    void rotate(
            @Mixin Connection connection,
            @Mixin Follow follow,
            @Parameters(paramLabel = "NODE", arity = "0..1", description = "The node's name or id.")
                    @Nullable String node,
            @Option(names = "--all", description = "Rotate the certificates of all nodes.")
                    boolean all,
            @Option(
                            names = "--ca",
                            description =
                                    "Rotate the cluster CA. This invalidates existing join"
                                            + " strings.")
                    boolean authority) {
        int chosen = (node == null ? 0 : 1) + (all ? 1 : 0) + (authority ? 1 : 0);
        if (chosen != 1) {
            throw new Refusal(
                    ExitCode.USAGE,
                    "Expected one of NODE, --all and --ca, but found %d of them."
                            .formatted(chosen));
        }
        ObjectNode body = Api.body("what", authority ? "authority" : "nodes", "node", node);
        JsonNode started = connection.client().post(Api.of(ALL) + ":rotate", body).json();
        follow.until(connection, started, clock);
    }
}
