package dev.covey.node.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.node.contact.EpochClient;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.program.InstallDirectory;
import dev.covey.node.recovery.PlanText;
import dev.covey.node.recovery.RecoveryPlan;
import dev.covey.node.recovery.RecoveryPlanner;
import dev.covey.node.recovery.StoreSwitchover;
import dev.covey.node.service.SystemService;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import dev.covey.store.OfflineStore;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey quorum recover} command, which forces a one-master cluster. */
@Command(
        name = "recover",
        description = {
            "Recovers a cluster that has lost most of its masters.",
            "Run it on a surviving master to see the plan. With --yes, this master continues alone"
                    + " in a new epoch and the others are excluded permanently.",
            "If the node runs as a service, it is restarted."
        })
class RecoverCommand implements Runnable {

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Option(
            names = {"-y", "--yes"},
            description = "Apply the recovery plan.")
    boolean yes;

    @Option(
            names = RecoveryPlan.ACCEPT,
            description = "Proceed even if another master has newer data or a majority responds.")
    boolean acceptLoss;

    private final Clock clock = Clock.system();

    @Override
    public void run() {
        DataDirectory directory = new DataDirectory(connection.dataDirectory());
        NodeFile node = NodeRunner.requireNode(directory);
        RecoveryPlanner planner =
                new RecoveryPlanner(directory, node, new EpochClient(new KnownMasters(directory, clock).identity()));
        planner.needMaster();
        boolean runs = directory.holder().isPresent();
        if (!yes) {
            RecoveryPlan plan = runs
                    ? planner.planFromApi(NodeRunner.client(directory)).orElseThrow(planner::unread)
                    : read(planner);
            show(plan, true);
            requireAllowed(plan);
            return;
        }
        if (runs) {
            planner.planFromApi(NodeRunner.client(directory)).ifPresent(this::requireAllowed);
        }
        SystemService service = SystemService.of(InstallDirectory.find(), directory.root());
        boolean resume = stop(directory, service);
        try {
            recover(planner);
        } finally {
            if (resume) {
                service.resume();
            }
        }
        say(directory, resume);
    }

    private static RecoveryPlan read(RecoveryPlanner planner) {
        try (DirectoryLock _ = planner.directory().lock()) {
            return planner.planFromDisk(planner.survivor());
        }
    }

    private void show(RecoveryPlan plan, boolean first) {
        PlanText text = new PlanText(plan, clock.instant());
        OutputPrinter output = connection.output();
        if (output.isMachineReadable()) {
            ObjectNode document = text.document(plan.refusal(acceptLoss));
            output.document(document.put("done", !first));
            return;
        }
        output.lines(text.lines());
        if (first && plan.refusal(acceptLoss).isEmpty()) {
            output.note("Nothing was changed. If the other masters are permanently lost, run: covey"
                    + " quorum recover --yes"
                    + (acceptLoss ? " " + RecoveryPlan.ACCEPT : ""));
        }
    }

    private void requireAllowed(RecoveryPlan plan) {
        Optional<Problem> refusal = plan.refusal(acceptLoss);
        if (refusal.isPresent()) {
            throw new ProblemException(refusal.get());
        }
    }

    /** Stops a running service and returns whether to restart it later. */
    private static boolean stop(DataDirectory directory, SystemService service) {
        Optional<String> holder = directory.holder();
        if (holder.isEmpty()) {
            return false;
        }
        if (!service.installed()) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "The node is running outside its service: process %s runs from %s. Stop it and try again."
                            .formatted(holder.get(), directory.root()));
        }
        service.pause();
        return true;
    }

    private void recover(RecoveryPlanner planner) {
        DataDirectory directory = planner.directory();
        try (DirectoryLock _ = directory.lock()) {
            StoreSwitchover switchover = new StoreSwitchover(directory);
            switchover.finish();
            OfflineStore.Contents survivor = planner.survivor();
            RecoveryPlan plan = planner.planFromDisk(survivor);
            requireAllowed(plan);
            Path kept = switchover.begin(plan, survivor, clock.instant(), IdGenerator.secure());
            show(plan, false);
            connection
                    .output()
                    .note(
                            "Done: a new epoch has begun with '%s' alone. The previous data is kept in %s. Delete it once the cluster is healthy."
                                    .formatted(plan.node().name(), kept));
        }
    }

    private void say(DataDirectory directory, boolean resumed) {
        OutputPrinter output = connection.output();
        if (resumed) {
            NodeRunner.awaitReady(directory);
            output.note("The node is ready.");
        } else {
            output.note("Now start it: 'systemctl start covey' or 'covey server'.");
        }
        output.note("Then add two masters, each with its own join string: covey join-info --role" + " master");
    }
}
