import dev.covey.cli.CliFactory;
import dev.covey.node.command.NodeCommandLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Writes covey(1) and a manual page for each top-level command, from the texts of {@code --help}.
 * Usage: java -cp covey.jar ManPages.java FOLDER VERSION DATE
 */
final class ManPages {
    /** The options that nearly every command has; covey(1) describes them once. */
    private static final List<String> COMMON =
            List.of("--data-dir", "--server", "--token", "--cluster", "--output", "--help");

    private static final String REFERENCE = """
            .SH "EXIT STATUS"
            0 done, 1 failed, 2 wrong usage, 3 not found, 4 conflict, 5 forbidden,
            6 unavailable or no quorum, 7 outcome unknown.
            .SH ENVIRONMENT
            .BR COVEY_DATA_DIR ", " COVEY_SERVER ", " COVEY_TOKEN " and " COVEY_CLUSTER
            are the defaults of the options with those names.
            .SH FILES
            .TP
            .I /var/lib/covey
            Everything that a node owns.
            .TP
            .I \\[ti]/.config/covey
            Saved logins.
            """;

    private final StringBuilder page = new StringBuilder();

    private ManPages(CommandSpec command, String version, String date) {
        page.append(".TH %s 1 %s \"Covey %s\" \"Covey Manual\"\n"
                .formatted(command.qualifiedName("-").toUpperCase(Locale.ROOT), date, version));
        page.append(".nh\n.ad l\n.SH NAME\n");
        line(command.qualifiedName("-") + " - " + summary(command));
    }

    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        var commands = CliFactory.commands(InstantSource.system());
        NodeCommandLine.addTo(commands);
        CommandSpec root = CliFactory.commandLine(arguments[1], commands).getCommandSpec();
        Files.writeString(folder.resolve("covey.1"), new ManPages(root, arguments[1], arguments[2]).overview(root));
        for (CommandSpec command : subcommands(root)) {
            Files.writeString(
                    folder.resolve(command.qualifiedName("-") + ".1"),
                    new ManPages(command, arguments[1], arguments[2]).command(command));
        }
    }

    private StringBuilder overview(CommandSpec root) {
        page.append(".SH SYNOPSIS\n.B covey\n.IR COMMAND \" [\" OPTION \"]...\"\n.SH COMMANDS\n");
        for (CommandSpec command : subcommands(root)) {
            page.append(".TP\n.BR ").append(escaped(command.qualifiedName("-"))).append(" (1)\n");
            line(summary(command));
        }
        page.append(".SH \"COMMON OPTIONS\"\n");
        CommandSpec status = root.subcommands().get("status").getCommandSpec();
        COMMON.forEach(name -> argument(status.findOption(name)));
        return page.append(REFERENCE);
    }

    private StringBuilder command(CommandSpec command) {
        page.append(".SH DESCRIPTION\n");
        describe(command);
        if (!subcommands(command).isEmpty()) {
            page.append(".SH COMMANDS\n");
            describeSubcommands(command);
        }
        return page.append(".SH \"SEE ALSO\"\n.BR covey (1)\ndescribes the common options and the exit status.\n");
    }

    private void describeSubcommands(CommandSpec group) {
        for (CommandSpec command : subcommands(group)) {
            page.append(".SS \"").append(escaped(command.qualifiedName())).append("\"\n");
            describe(command);
            describeSubcommands(command);
        }
    }

    private void describe(CommandSpec command) {
        Help help = new Help(command, Help.defaultColorScheme(Help.Ansi.OFF));
        page.append(".B ").append(escaped(command.qualifiedName())).append('\n');
        line(help.abbreviatedSynopsis().replaceAll("\\s+", " ").substring(command.qualifiedName().length()));
        page.append(".PP\n");
        line(description(command));
        command.positionalParameters().forEach(this::argument);
        command.options().stream()
                .filter(option -> !COMMON.contains(option.longestName()))
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .forEach(this::argument);
        command.commandLine()
                .getHelpSectionMap()
                .get(UsageMessageSpec.SECTION_KEY_FOOTER)
                .render(help)
                .lines()
                .forEach(example -> {
                    page.append(example.startsWith(" ") ? ".IP \"\" 4\n" : ".PP\n");
                    line(example);
                });
    }

    private void argument(ArgSpec argument) {
        if (argument.hidden()) {
            return;
        }
        String value = "\\fI" + escaped(argument.paramLabel()) + "\\fR";
        page.append(".TP\n");
        if (argument instanceof OptionSpec option) {
            String names = String.join(", ", option.names());
            page.append("\\fB" + escaped(option.negatable() ? names.replaceFirst("--(no-)?", "--[no-]") : names));
            page.append(option.arity().max() == 0 ? "\\fR\n" : "\\fR " + value + "\n");
        } else {
            page.append(value).append('\n');
        }
        boolean required = argument.isOption() && argument.required();
        line(String.join(" ", argument.description()).formatted() + (required ? " Required." : ""));
    }

    private void line(String text) {
        page.append("\\&").append(escaped(text.strip().replace('\n', ' '))).append('\n');
    }

    private static List<CommandSpec> subcommands(CommandSpec group) {
        return group.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .distinct()
                .filter(command -> !command.usageMessage().hidden())
                .sorted(Comparator.comparing(CommandSpec::name))
                .toList();
    }

    private static String description(CommandSpec command) {
        UsageMessageSpec usage = command.usageMessage();
        return (String.join(" ", usage.header()) + " " + String.join(" ", usage.description()))
                .formatted()
                .strip();
    }

    private static String summary(CommandSpec command) {
        return description(command).split("(?<=\\.)\\s", 2)[0];
    }

    /** Keeps roff from reading text as markup, and from prettifying what people paste into a shell. */
    private static String escaped(String text) {
        return text.codePoints()
                .mapToObj(c -> switch (c) {
                    case '\\' -> "\\e";
                    case '-' -> "\\-";
                    case '\'' -> "\\[aq]";
                    case '"' -> "\\[dq]";
                    case '`' -> "\\[ga]";
                    case '~' -> "\\[ti]";
                    case '^' -> "\\[ha]";
                    default -> c < 128 ? Character.toString(c) : "\\[u%04X]".formatted(c);
                })
                .collect(Collectors.joining());
    }
}
