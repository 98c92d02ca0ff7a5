package dev.covey.cli.command;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.InstanceRemoval;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey cluster delete} command, for this cluster and for linked and elastic ones. */
@Command(
        name = "delete",
        description = {
            "Deletes this cluster, a linked one or an elastic one.",
            "A cluster with nodes of its own waits for a confirmation code and writes a final"
                    + " backup. Then its nodes stop; the machines keep running."
        })
final class ClusterDeleteCommand implements Runnable {

    @Mixin
    GlobalOptions options = new GlobalOptions();

    @Mixin
    ConfirmOption confirm = new ConfirmOption();

    @Mixin
    WaitOptions waitOptions = new WaitOptions();

    @Parameters(paramLabel = "CLUSTER", description = "The cluster's name or id.")
    String name = "";

    @Option(names = "--plan", description = "Show what would happen without changing anything.")
    boolean planOnly;

    @Option(names = "--force", description = "Proceed although nodes or clouds are unreachable.")
    boolean force;

    @Override
    public void run() {
        ApiClient client = options.client();
        OutputPrinter output = options.output();
        String cluster = client.cluster(name);
        String path = cluster + "?force=" + force;
        JsonNode plan = client.delete(path + "&plan=true").json();
        if (planOnly) {
            if (output.isMachineReadable()) {
                output.document(plan);
            } else {
                output.lines(describe(plan));
            }
            return;
        }
        if (plan.has("refusal")) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    CellFormatter.text(plan.at("/refusal/detail")),
                    Optional.of(plan.path("refusal")));
        }
        JsonNode target = client.get(cluster).json();
        if (!output.isMachineReadable()) {
            describe(plan).forEach(output::note);
        }
        confirm.ask("Delete cluster '" + name + "'");
        ApiReply reply = client.delete(path);
        if (target.has("elastic")) {
            if (waitOptions.wait) {
                new InstanceRemoval(client, ApiRequests.parseDuration(waitOptions.timeout))
                        .awaitCluster(target.path("id").asString());
            }
            output.deleted(name, "Cluster '%s' deleted.".formatted(name));
            return;
        }
        output.done(
                reply.json(),
                "Nothing is deleted until you confirm, within ten minutes. To get the code, run 'covey operation show %1$s --code' as root on the active master of '%2$s'. Then run 'covey operation confirm %1$s CODE%3$s'."
                        .formatted(
                                CellFormatter.text(reply.json().path("name")),
                                name,
                                target.has("link") ? " --cluster " + name : ""));
    }

    private static List<String> describe(JsonNode plan) {
        TextTable table = new TextTable(TableColumn.at("KIND", "/kind"), TableColumn.at("NAME", "/name"));
        List<String> lines = new ArrayList<>(table.lines(plan.path("removes")));
        lines.add("");
        plan.path("effects").forEach(effect -> lines.add(CellFormatter.text(effect)));
        if (plan.has("refusal")) {
            lines.add("Refused: " + CellFormatter.text(plan.at("/refusal/detail")));
        }
        return lines;
    }
}
