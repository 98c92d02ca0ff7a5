package dev.covey.cli.command;

import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Creates, lists and revokes join strings for {@code covey join-info}. */
final class JoinCommands {

    static final String ALL = "join-strings";

    private JoinCommands() {}

    /** The options of {@code covey join-info}. */
    static final class JoinInfoOptions {
        @Option(
                names = "--role",
                paramLabel = "ROLE",
                description =
                        "Role of the new node: worker (default), master, master,worker, witness or" + " observer.")
        String role = "worker";

        @Option(names = "--purposes", paramLabel = "LIST", split = ",", description = NodeCommands.PURPOSES)
        @Nullable
        List<String> purposes;

        @ApiField("ttlSeconds")
        @Option(
                names = "--ttl",
                paramLabel = "DURATION",
                description = "How long the join string is valid. Defaults to 1h.")
        String ttl = "1h";

        @Option(
                names = "--uses",
                paramLabel = "N",
                description = "Number of machines that can join with the string. Defaults to 1.")
        int uses = 1;

        @Option(names = "--cidr", paramLabel = "NETWORK", description = "Accept joins only from this address range.")
        @Nullable
        String cidr;

        @Option(names = "--approval", description = "Require 'covey node approve' for each machine.")
        boolean approval;

        @Option(names = "--list", description = "List existing join strings.")
        boolean list;

        @Option(names = "--pending", description = "List machines that are waiting for approval.")
        boolean pending;

        @Option(names = "--revoke", paramLabel = "ID", description = "Revoke a join string instead.")
        @Nullable
        String revoke;
    }

    static void joinInfo(GlobalOptions options, JoinInfoOptions infoOptions) {
        if (infoOptions.list) {
            print(options);
            return;
        }
        if (infoOptions.pending) {
            PendingJoins.print(options);
            return;
        }
        if (infoOptions.revoke != null) {
            options.client().delete(ApiRequests.of(ALL, infoOptions.revoke));
            options.output().deleted(infoOptions.revoke, "Join string " + infoOptions.revoke + " revoked.");
            return;
        }
        var body = ApiRequests.body(
                "role", infoOptions.role,
                "purposes", infoOptions.purposes,
                "ttlSeconds", ApiRequests.parseDuration(infoOptions.ttl).toSeconds(),
                "uses", infoOptions.uses,
                "cidr", infoOptions.cidr,
                "approval", infoOptions.approval ? true : null);
        var made = options.client().post(ApiRequests.of(ALL), body).json();
        if (options.output().isMachineReadable()) {
            options.output().document(made);
            return;
        }
        options.output().note("On the new server, as root:\n");
        options.output().note("  " + CellFormatter.text(made.path("command")) + "\n");
        options.output().note("If Covey is already installed, run 'covey join' with this join string:");
        options.output().value(CellFormatter.text(made.path("joinString")));
    }

    private static String approval(JsonNode string) {
        int waiting = PendingJoins.of(string).size();
        String needed = string.path("approval").asBoolean(false) ? "needed" : "";
        return waiting == 0 ? needed : needed + ", " + waiting + " waiting";
    }

    private static void print(GlobalOptions options) {
        TextTable table = new TextTable(
                TableColumn.at("ID", "/id"),
                TableColumn.at("ROLES", "/roles"),
                TableColumn.at("PURPOSES", "/purposes"),
                TableColumn.time("EXPIRES", "/expiresAt"),
                TableColumn.at("USES", "/uses"),
                TableColumn.at("USED BY", "/status/usedBy"),
                new TableColumn("APPROVAL", JoinCommands::approval));
        options.output().list(options.client().list(ApiRequests.of(ALL)), table, "There are no join strings.");
    }
}
