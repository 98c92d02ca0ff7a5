package dev.covey.cli.command.cluster;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.InstanceRemoval;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.WaitOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import dev.covey.cli.output.TrashAdvice;
import dev.covey.runtime.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey cluster delete} command, for this cluster and for linked and elastic ones. */
@Command(
        name = "delete",
        description = {
            "Deletes this cluster, a linked one or an elastic one.",
            "A cluster with nodes of its own waits for a confirmation code and writes a final"
                    + " backup. Then its nodes stop; the machines keep running."
        })
public final class ClusterDeleteCommand implements Runnable {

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
        Api.Plan plan = Api.Plan.of(client.delete(path + "&plan=true"));
        if (planOnly) {
            if (output.isMachineReadable()) {
                output.document(plan);
            } else {
                output.lines(describe(plan));
            }
            return;
        }
        if (plan.hasRefusal()) {
            throw new CliException(
                    ExitCode.CONFLICT, CellFormatter.text(plan.refusal().detail()), Optional.of(plan.refusalJson()));
        }
        Api.Cluster target = Api.Cluster.of(client.get(cluster));
        if (!output.isMachineReadable()) {
            describe(plan).forEach(output::note);
        }
        String application = target.elastic().application();
        if (!TrashAdvice.keeps(application)) {
            confirm.ask("Delete cluster '" + name + "'");
        }
        ApiReply reply = client.confirmingWith(losses -> confirm.askToDestroy(options, losses))
                .delete(path);
        if (target.hasElastic()) {
            if (waitOptions.wait) {
                new InstanceRemoval(client, waitOptions.waiter(options, Clock.system())).awaitCluster(target.id());
            }
            String title = "Cluster '%s'".formatted(name);
            output.deleted(
                    name,
                    TrashAdvice.keeps(application)
                            ? TrashAdvice.deleted(title, application, target.name())
                            : title + " deleted.");
            return;
        }
        output.done(
                reply,
                "Nothing is deleted until you confirm, within ten minutes. To get the code, run 'covey operation show %1$s --code' as root on the active master of '%2$s'. Then run 'covey operation confirm %1$s CODE%3$s'."
                        .formatted(
                                CellFormatter.text(Api.Operation.of(reply).name()),
                                name,
                                target.hasLink() ? " --cluster " + name : ""));
    }

    private static List<String> describe(Api.Plan plan) {
        TextTable<Api.Plan.Remove> table = new TextTable<>(
                Api.Plan.Remove::of,
                removed -> new TableRow().text("KIND", removed.kind()).text("NAME", removed.name()));
        List<String> lines = new ArrayList<>(table.lines(plan.removesJson()));
        lines.add("");
        plan.effects().forEach(effect -> lines.add(CellFormatter.text(effect)));
        if (plan.hasRefusal()) {
            lines.add("Refused: " + CellFormatter.text(plan.refusal().detail()));
        }
        return lines;
    }
}
