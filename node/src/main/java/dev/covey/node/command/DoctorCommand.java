package dev.covey.node.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.StatusOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableRow;
import dev.covey.model.json.Json;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.doctor.CheckResult;
import dev.covey.node.doctor.CheckResult.Verdict;
import dev.covey.node.doctor.DoctorChecks;
import dev.covey.runtime.task.ShutdownHook;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey doctor} command. */
@Command(
        name = "doctor",
        description = "Checks this machine, the network and the quorum. Suggests fixes, and exits with 1"
                + " if a check fails.")
final class DoctorCommand implements Runnable {

    @Mixin
    GlobalOptions connection = new GlobalOptions();

    @Mixin
    StatusOptions options = new StatusOptions();

    @Option(names = "--quick", description = "Do not start containers to try them.")
    boolean quick;

    @Override
    public void run() {
        DataDirectory directory = new DataDirectory(connection.dataDirectory());
        List<CheckResult> findings = examine(directory);
        ObjectNode answer = Json.object();
        ArrayNode items = answer.putArray("items");
        for (CheckResult result : findings) {
            items.addObject()
                    .put("check", result.check())
                    .put("verdict", result.verdict().word())
                    .put("found", result.found())
                    .put("remedy", result.remedy());
        }
        List<TableRow> rows = findings.stream()
                .map(result -> new TableRow()
                        .text("CHECK", result.check())
                        .text("VERDICT", result.verdict().word())
                        .text("FOUND", result.found()))
                .toList();
        connection.output().list(answer, rows, "Nothing was checked.");
        if (!connection.output().isMachineReadable()) {
            connection.output().lines(remedies(findings));
        }
        long bad = findings.stream().filter(f -> f.verdict() == Verdict.BAD).count();
        if (bad > 0) {
            throw new CliException(ExitCode.FAILED, bad + " of these must be fixed.");
        }
    }

    private List<CheckResult> examine(DataDirectory directory) {
        DoctorChecks checks = new DoctorChecks(directory, Clock.system(), options.timeout());
        if (quick) {
            return checks.examine();
        }
        // After Ctrl-C, the trial still removes its containers and rules.
        ShutdownHook exit = new ShutdownHook(Duration.ofSeconds(20));
        try {
            return checks.examine(true);
        } finally {
            exit.done();
        }
    }

    /** Remedies are too long for a column, so they follow the table. */
    private static List<String> remedies(List<CheckResult> findings) {
        return findings.stream()
                .filter(result -> !result.remedy().isEmpty())
                .map(result -> CellFormatter.safe(result.check() + ": " + result.remedy()))
                .distinct()
                .flatMap(line -> Stream.of("", line))
                .toList();
    }
}
