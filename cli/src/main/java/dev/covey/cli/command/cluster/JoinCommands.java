package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.ApiField;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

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
        var body = new Api.CreateJoinStringRequest()
                .role(infoOptions.role)
                .purposes(infoOptions.purposes)
                .ttlSeconds(ApiRequests.parseDuration(infoOptions.ttl).toSeconds())
                .uses(infoOptions.uses)
                .cidr(infoOptions.cidr)
                .approval(infoOptions.approval ? true : null);
        Api.JoinStringWithSecret made =
                Api.JoinStringWithSecret.of(options.client().post(ApiRequests.of(ALL), body));
        if (options.output().isMachineReadable()) {
            options.output().document(made);
            return;
        }
        options.output().note("On the new server, as root:\n");
        options.output().note("  " + CellFormatter.text(made.command()) + "\n");
        options.output().note("If Covey is already installed, run 'covey join' with this join string:");
        options.output().value(CellFormatter.text(made.joinString()));
    }

    private static String approval(Api.JoinString string) {
        int waiting = PendingJoins.of(string).size();
        String needed = string.approval() ? "needed" : "";
        return waiting == 0 ? needed : needed + ", " + waiting + " waiting";
    }

    private static void print(GlobalOptions options) {
        TextTable<Api.JoinString> table = new TextTable<>(
                Api.JoinString::of,
                string -> new TableRow()
                        .text("ID", string.id())
                        .text("ROLES", string.roles())
                        .text("PURPOSES", string.purposes())
                        .time("EXPIRES", string.expiresAt())
                        .text("USES", string.usesJson())
                        .text("USED BY", string.status().usedBy())
                        .text("APPROVAL", approval(string)));
        options.output().list(options.client().list(ApiRequests.of(ALL)), table, "There are no join strings.");
    }
}
