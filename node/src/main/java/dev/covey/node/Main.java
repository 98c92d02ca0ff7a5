package dev.covey.node;

import dev.covey.cli.CliFactory;
import dev.covey.cli.command.cluster.RootCommand;
import dev.covey.node.command.NodeCommandLine;
import dev.covey.node.doctor.LocalStatus;
import dev.covey.node.program.BuildVersion;
import dev.covey.node.program.CompilerDirectives;
import dev.covey.node.program.LoggingSetup;
import dev.covey.runtime.time.Clock;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import picocli.CommandLine;

/** The entry point of the {@code covey} program. */
public final class Main {

    private Main() {}

    /** Runs one command and exits with its code. */
    public static void main(String[] arguments) {
        String directives = System.getProperty(CompilerDirectives.FILE);
        if (directives != null) {
            CompilerDirectives.add(directives);
        }
        // A service logs at INFO; interactive commands log only problems.
        if (Arrays.asList(arguments).contains("server")) {
            System.setProperty(LoggingSetup.LEVEL, "INFO");
        }
        // A virtual thread that waits for a stalled disk keeps its carrier, so one or two are too
        // few.
        System.getProperties()
                .putIfAbsent(
                        "jdk.virtualThreadScheduler.parallelism",
                        String.valueOf(Math.max(4, Runtime.getRuntime().availableProcessors())));
        boolean training = arguments.length == 0 && System.getenv("COVEY_TRAIN") != null;
        int exit = training ? train() : run(arguments);
        // System.exit searches every jar for a logger, which takes a fifth of a short command.
        if (exit != 0 || Thread.activeCount() > 1) {
            System.exit(exit);
        }
    }

    private static int run(String[] arguments) {
        String[] words = CliFactory.ordered(arguments);
        var commands = CliFactory.commands(Clock.system(), words);
        NodeCommandLine.addTo(commands);
        CommandLine line = CliFactory.commandLine(BuildVersion.text(), commands, words);
        line.<RootCommand>getCommand().statusFrom(new LocalStatus(Clock.system()));
        return line.execute(words);
    }

    /**
     * Runs one command per line of standard input, for {@code covey-warm}: the JVM builds its class cache from a single
     * process. Returns the highest exit code. A line that begins with "-" may fail, as in a makefile.
     */
    private static int train() {
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        return input.lines().mapToInt(Main::trainWith).max().orElse(0);
    }

    private static int trainWith(String line) {
        int exit = run(line.replaceFirst("^-", "").split(" "));
        return line.startsWith("-") ? 0 : exit;
    }
}
