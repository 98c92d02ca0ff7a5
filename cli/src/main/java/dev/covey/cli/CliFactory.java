package dev.covey.cli;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.CommandLineState;
import dev.covey.cli.command.FieldRefusals;
import dev.covey.cli.command.OptionListRenderer;
import dev.covey.cli.command.cluster.RootCommand;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.ProblemException;
import java.math.BigDecimal;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Builds the picocli command tree and maps exceptions to exit codes. */
public final class CliFactory {

    private static final String COMPLETION = "completion";
    private static final String CLUSTER = "--cluster";
    private static final int MAX_MESSAGE = 2000;
    private static final int MAX_SUGGESTIONS = 3;

    private CliFactory() {}

    /**
     * Returns lazy factories for all commands that call a master, by name.
     *
     * @param arguments if they start with a command and its subcommand, the command may lack its other subcommands
     */
    public static Map<String, Supplier<CommandLine>> commands(InstantSource clock, String... arguments) {
        boolean named = arguments.length > 1 && !arguments[0].equals("help") && !arguments[0].startsWith("-");
        String wanted = named && !isAboutAll(arguments[0]) ? arguments[1] : "";
        return CommandAreas.registry(clock).factories(wanted);
    }

    /** Moves a leading {@code --cluster NAME} to the end, because it is an option of each subcommand. */
    public static String[] ordered(String... arguments) {
        if (arguments.length < 3 || !arguments[0].equals(CLUSTER)) {
            return arguments;
        }
        List<String> words = new ArrayList<>(List.of(arguments));
        words.addAll(List.of(words.removeFirst(), words.removeFirst()));
        return words.toArray(String[]::new);
    }

    /**
     * Creates the command line for these arguments. To start quickly, it loads only the command that the first argument
     * names, or all commands if it names none.
     */
    public static CommandLine commandLine(
            String version, Map<String, Supplier<CommandLine>> commands, String... arguments) {
        CommandLine line = new CommandLine(new RootCommand());
        line.getCommandSpec().version("covey " + version).mixinStandardHelpOptions(true);
        String first = arguments.length == 0 ? "" : arguments[0];
        boolean all = isAboutAll(first) || !(commands.containsKey(first) || isVersion(first));
        commands.forEach((name, command) -> {
            if (name.equals(first) || all) {
                line.addSubcommand(name, command.get());
            }
        });
        addHelp(line);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.registerConverter(Path.class, CliFactory::path);
        line.registerConverter(BigDecimal.class, CliFactory::number);
        line.setExpandAtFiles(false); // do not treat @name as an argument file
        line.setParameterExceptionHandler((e, _) -> handleUsageError(e));
        line.setExecutionExceptionHandler(CliFactory::handleFailure);
        line.setUsageHelpAutoWidth(true);
        return line;
    }

    private static boolean isVersion(String option) {
        return option.equals("--version") || option.equals("-V");
    }

    private static boolean isAboutAll(String command) {
        return command.equals(COMPLETION);
    }

    private static void addHelp(CommandLine line) {
        line.getSubcommands().forEach((_, sub) -> {
            CommandSpec spec = sub.getCommandSpec();
            if (!spec.optionsMap().containsKey("--help") && !spec.helpCommand()) {
                spec.addOption(help());
            }
            addHelp(sub);
        });
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, OptionListRenderer::render);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, HelpExamples::of);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandListRenderer::render);
    }

    private static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new TypeConversionException("is not a valid file name");
        }
    }

    /** Parses a decimal. Rejects exponents, which could expand a short text to a billion digits. */
    private static BigDecimal number(String text) {
        if (!text.matches("-?[0-9]{1,9}(\\.[0-9]{1,9})?")) {
            throw new TypeConversionException("is not a number");
        }
        return new BigDecimal(text);
    }

    private static int handleUsageError(ParameterException e) {
        CommandLine line = e.getCommandLine();
        boolean group = !line.getSubcommands().isEmpty();
        if (group && e.getClass() == ParameterException.class) {
            line.usage(line.getErr()); // no subcommand given: list them
        }
        String found = e instanceof UnmatchedArgumentException unmatched
                ? unexpected(unmatched)
                : String.valueOf(e.getMessage()).strip();
        String name = line.getCommandSpec().qualifiedName();
        String one = found.replace('\n', ' ').replaceFirst("\\.$", "");
        return printError(line, "%s. See '%s --help'.".formatted(one, name), ExitCode.USAGE);
    }

    private static String unexpected(UnmatchedArgumentException e) {
        String near = e.getSuggestions().stream().limit(MAX_SUGGESTIONS).collect(Collectors.joining(", "));
        return "Unexpected argument '%s'%s"
                .formatted(String.join(" ", e.getUnmatched()), near.isEmpty() ? "" : "; did you mean: " + near);
    }

    /** Creates the help option. Adding picocli's mixin this late would shift the parameters of method commands. */
    private static OptionSpec help() {
        return OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .type(boolean.class)
                .description("Show this help.")
                .build();
    }

    private static int handleFailure(Exception e, CommandLine line, ParseResult parsed) {
        if (parsed.isUsageHelpRequested()) {
            return ExitCode.USAGE.number();
        }
        CommandSpec command = line.getCommandSpec();
        return switch (e) {
            case CliException thrown -> {
                CliException error = CommandLineState.historyOf(command).qualify(thrown);
                yield printError(line, FieldRefusals.message(command, error).replace('\n', '?'), error.exit());
            }
            case ProblemException problem ->
                printError(line, FieldRefusals.message(command, problem.problem()), ExitCode.of(problem.problem()));
            default -> printError(line, "Internal error: " + e, ExitCode.FAILED);
        };
    }

    private static int printError(CommandLine line, String message, ExitCode exit) {
        String cut = message.length() > MAX_MESSAGE ? message.substring(0, MAX_MESSAGE) + "…" : message;
        line.getErr().println("covey: " + CellFormatter.safe(cut));
        line.getErr().flush();
        return exit.number();
    }
}
