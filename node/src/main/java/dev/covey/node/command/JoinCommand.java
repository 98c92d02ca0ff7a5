package dev.covey.node.command;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.packages.PackageInstaller;
import dev.covey.agent.platform.packages.SystemPackages;
import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.ProgramSet;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.node.bootstrap.NodeJoiner;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.doctor.LocalStatus;
import dev.covey.node.doctor.WorkerChecks;
import dev.covey.node.health.NodeHealth;
import dev.covey.node.program.BuildVersion;
import dev.covey.node.witness.WitnessSlot;
import dev.covey.pki.join.JoinString;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey join} command. */
@Command(name = "join", description = "Joins a cluster with a join string and runs the node.")
class JoinCommand implements Runnable {

    private static final int LONGEST = 16 * 1024;

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Mixin
    NodeOptions options = new NodeOptions();

    @Parameters(paramLabel = "STRING", description = "The join string; '-' reads it from standard input.")
    String string = "";

    @Option(names = "--dry-run", description = "Run all checks without joining.")
    boolean dryRun;

    @Option(names = "--leave-current", description = "First rename the data directory of this machine's current node.")
    boolean leaveCurrent;

    @Option(names = "--service", description = "Run as a background service.")
    boolean service;

    @Option(
            names = "--no-packages",
            description = "With --service, do not install the distribution's packages for the worker's purposes.")
    boolean noPackages;

    @Override
    public void run() {
        JoinString parsed = JoinString.parse(string.equals("-") ? fromInput() : string);
        check(parsed);
        DataDirectory here = new DataDirectory(connection.dataDirectory());
        Optional<WitnessSlot> slot = leaveCurrent ? Optional.empty() : WitnessSlot.beside(here, parsed);
        DataDirectory directory = slot.map(WitnessSlot::directory).orElse(here);
        slot.map(WitnessSlot::portBase).ifPresent(options::offerPorts);
        if (!leaveCurrent && resumed(directory, parsed, slot.isPresent())) {
            return;
        }
        List<String> known = leaveCurrent ? List.of() : occupied(directory);
        NodePlan plan = options.plan();
        NodeJoiner joiner = new NodeJoiner(Clock.system(), BuildVersion.text(), connection.output()::note);

        if (dryRun) {
            printChecks(joiner.check(parsed, directory, plan, known));
            return;
        }
        if (leaveCurrent && directory.inUse()) {
            directory.lock().close(); // refuses while a node runs from it
            connection.output().note("The previous node's data is kept in " + directory.moveToBackup());
        }
        if (directory.unfinished() && !directory.isRetired()) {
            connection.output().note("Resuming an interrupted join.");
        }
        NodeFile node = joined(joiner, parsed, directory, plan);
        connection.output().note("Joined cluster '%s' as '%s'.".formatted(node.clusterName(), node.name()));
        if (slot.isPresent()) {
            awaitExtraWitness(here, directory);
        } else {
            run(directory, node);
        }
    }

    /** Finishes a join that is repeated after it succeeded; returns false for any other. */
    private boolean resumed(DataDirectory directory, JoinString parsed, boolean secondary) {
        NodeFile node = RepeatedJoin.find(directory, parsed, options.nodeName).orElse(null);
        if (node == null) {
            return false;
        }
        String joined =
                "This machine has joined cluster '%s' as '%s' already.".formatted(node.clusterName(), node.name());
        if (dryRun || secondary || (directory.holder().isPresent() && !service)) {
            connection
                    .output()
                    .done(
                            Json.object().put("node", node.name()).put("id", node.nodeId()),
                            joined + " Check it with 'covey status'.");
        } else {
            connection.output().note(joined);
            run(directory, node);
        }
        return true;
    }

    private void printChecks(HostPort master) {
        connection
                .output()
                .done(
                        Json.object().put("master", master.toString()),
                        "All checks pass; " + master + " would handle the join.");
    }

    private void run(DataDirectory directory, NodeFile node) {
        if (!service) {
            NodeRunner.run(directory, () -> NodeRunner.ready(connection.output(), directory));
            return;
        }
        connection.output().note(NodeRunner.serve(directory, false));
        if (node.worker() && !noPackages && HostPrograms.isRoot()) {
            installPackages(directory, node);
        }
        NodeRunner.ready(connection.output(), directory);
        if (!connection.output().isMachineReadable()) {
            connection.output().value(node.nodeId());
        }
    }

    /** The node works without them, so a failure is only reported. */
    private void installPackages(DataDirectory directory, NodeFile node) {
        HostPrograms programs = HostPrograms.system();
        List<ProgramSet> all = ProgramSet.forPurposes(NodePurpose.ALL);
        if (SystemPackages.missing(programs, all).isEmpty()
                && SystemPackages.outdated(programs, all).isEmpty()) {
            return;
        }
        try {
            JsonNode nodes = new LocalStatus(Clock.system())
                    .examine(directory.root(), Duration.ofSeconds(20))
                    .nodes();
            List<NodePurpose> purposes = WorkerChecks.purposes(
                            Api.NodeList.of(nodes).items(), node.nodeId())
                    .orElseThrow(() -> new IOException("No master has said which packages this worker needs."));
            new PackageInstaller(programs, connection.output()::note).install(ProgramSet.forPurposes(purposes));
        } catch (IOException e) {
            connection
                    .output()
                    .note("%s To try again, run 'covey node prepare %s' on a master."
                            .formatted(e.getMessage(), ShellWords.lastArgument(node.name())));
        }
        // This makes the agent report the new programs at once.
        var _ = NodeHealth.ask(directory.healthSocket(), Duration.ofSeconds(20));
    }

    /** Waits for an additional witness, which runs in the existing witness's process. */
    private void awaitExtraWitness(DataDirectory first, DataDirectory other) {
        if (first.holder().isPresent()) {
            NodeRunner.awaitReady(other);
            NodeRunner.ready(connection.output(), other);
        } else {
            connection.output().note("The node starts when this machine's existing witness starts.");
        }
    }

    /** Refuses a join string that is not meant for this command. */
    void check(JoinString string) {}

    private static NodeFile joined(NodeJoiner joiner, JoinString string, DataDirectory directory, NodePlan plan) {
        try {
            return joiner.join(string, directory, plan);
        } catch (ProblemException e) {
            if (e.problem().code().equals(NodeJoiner.UNANSWERED)) {
                throw new CliException(ExitCode.UNKNOWN, e.problem().message());
            }
            throw e;
        }
    }

    /** Fails if the directory already holds a node; in a dry run, returns the error instead. */
    private List<String> occupied(DataDirectory directory) {
        try {
            NodeRunner.requireNoNode(directory);
            return List.of();
        } catch (ProblemException e) {
            if (!dryRun) {
                throw e;
            }
            return List.of(e.problem().message());
        }
    }

    private static String fromInput() {
        try {
            return new String(System.in.readNBytes(LONGEST), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new ProblemException(
                    new Problem.Malformed("join_string_empty", "There is no join string on standard input."));
        }
    }
}
