package dev.covey.cli;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.CommandGroup;
import dev.covey.cli.command.CommandLineState;
import dev.covey.cli.command.CompletionCommand;
import dev.covey.cli.command.FieldRefusals;
import dev.covey.cli.command.KindCommands;
import dev.covey.cli.command.WriteHook;
import dev.covey.cli.command.cluster.ApplyCommand;
import dev.covey.cli.command.cluster.DrainWaiter;
import dev.covey.cli.command.cluster.ExportCommand;
import dev.covey.cli.command.cluster.MasterCommands;
import dev.covey.cli.command.cluster.NodeCommands;
import dev.covey.cli.command.cluster.OperationCommands;
import dev.covey.cli.command.cluster.QuorumCommands;
import dev.covey.cli.command.cluster.RootCommand;
import dev.covey.cli.command.cluster.StandbyCommands;
import dev.covey.cli.command.cluster.TimeCommands;
import dev.covey.cli.command.cluster.UpgradeCommands;
import dev.covey.cli.command.cluster.administrators.AccountCommands;
import dev.covey.cli.command.cluster.administrators.OidcCommands;
import dev.covey.cli.command.cluster.backups.BackupCommands;
import dev.covey.cli.command.cluster.files.ConfigCommands;
import dev.covey.cli.command.cluster.settings.AddressCommands;
import dev.covey.cli.command.cluster.settings.CertCommands;
import dev.covey.cli.command.cluster.settings.FirewallCommands;
import dev.covey.cli.command.cluster.settings.MailCommands;
import dev.covey.cli.command.cluster.settings.SyslogCommands;
import dev.covey.cli.command.cluster.settings.WebhookCommands;
import dev.covey.cli.command.elastic.CloudCommands;
import dev.covey.cli.command.elastic.CloudLoginOptions;
import dev.covey.cli.command.elastic.ClusterCommands;
import dev.covey.cli.command.elastic.DomainCommands;
import dev.covey.cli.command.elastic.InstanceDomainCommands;
import dev.covey.cli.command.guests.FlavorCommands;
import dev.covey.cli.command.guests.ImageCommands;
import dev.covey.cli.command.guests.InstanceBackupCommands;
import dev.covey.cli.command.guests.InstanceCommands;
import dev.covey.cli.command.guests.InstanceDeletion;
import dev.covey.cli.command.guests.InstanceWrites;
import dev.covey.cli.command.guests.PoolCommands;
import dev.covey.cli.command.guests.RepositoryCommands;
import dev.covey.cli.command.guests.SecretWrites;
import dev.covey.cli.command.guests.VolumeCommands;
import dev.covey.cli.command.guests.VolumeWaiter;
import dev.covey.cli.command.vpn.InboundCommands;
import dev.covey.cli.command.vpn.UserCommands;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.ProblemException;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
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
        Function<Object, CommandLine> group = methods -> new CommandGroup(methods).with(wanted);
        Map<String, Supplier<CommandLine>> commands = new LinkedHashMap<>();
        for (Method method : CommandLine.getCommandMethods(RootCommand.class, null)) {
            String name = method.getAnnotation(CommandLine.Command.class).name();
            commands.put(name, () -> new CommandLine(method));
        }
        commands.put("cluster", () -> group.apply(new ClusterCommands(clock)).addSubcommand(new DomainCommands()));
        commands.put("apply", () -> new CommandLine(new ApplyCommand(clock)));
        commands.put("export", () -> new CommandLine(new ExportCommand()));
        commands.put("address", () -> group.apply(new AddressCommands()));
        commands.put("config", () -> group.apply(new ConfigCommands()));
        commands.put("mail", () -> group.apply(new MailCommands()));
        commands.put("firewall", () -> group.apply(new FirewallCommands()));

        commands.put("oidc", () -> group.apply(new OidcCommands()));
        commands.put("syslog", () -> group.apply(new SyslogCommands()));
        commands.put("master", () -> group.apply(new MasterCommands(clock)));
        commands.put("quorum", () -> group.apply(new QuorumCommands()));
        commands.put("time", () -> group.apply(new TimeCommands()));
        commands.put("standby", () -> group.apply(new StandbyCommands()));
        for (String kind : KindCommands.names()) {
            commands.put(
                    kind,
                    () -> KindCommands.group(
                            kind,
                            handWritten(kind, clock).map(CommandGroup::new),
                            verb -> hook(kind, verb, clock),
                            wanted));
        }
        Supplier<CommandLine> instances = Objects.requireNonNull(commands.get("instance"));
        commands.put("instance", () -> {
            CommandLine all = instances.get();
            return all.getSubcommands().containsKey(wanted) ? all : all.addSubcommand(new InstanceDomainCommands());
        });
        commands.put("operation", () -> group.apply(new OperationCommands(clock)));
        commands.put(
                "backup",
                () -> group.apply(new BackupCommands(clock))
                        .addSubcommand(new RepositoryCommands())
                        .addSubcommand(new InstanceBackupCommands(clock)));
        commands.put("cert", () -> group.apply(new CertCommands(clock)));
        commands.put("upgrade", () -> new CommandLine(new UpgradeCommands(clock)));
        commands.put("admin", () -> group.apply(new AccountCommands.Admins()));
        commands.put("token", () -> group.apply(new AccountCommands.Tokens()));
        commands.put("audit", () -> new CommandLine(new AccountCommands.Audit()));
        commands.put(COMPLETION, () -> new CommandLine(new CompletionCommand()));
        return commands;
    }

    /** Returns those commands of a kind that are not derived from its declaration. */
    private static Optional<Object> handWritten(String kind, InstantSource clock) {
        return Optional.ofNullable(
                switch (kind) {
                    case "cloud" -> new CloudCommands();
                    case "flavor" -> new FlavorCommands();
                    case "image" -> new ImageCommands(clock);
                    case "inbound" -> new InboundCommands();
                    case "instance" -> new InstanceCommands(clock);
                    case "node" -> new NodeCommands(clock);
                    case "pool" -> new PoolCommands(clock);
                    case "webhook" -> new WebhookCommands();
                    case "user" -> new UserCommands();
                    case "volume" -> new VolumeCommands(clock);
                    default -> null;
                });
    }

    /** Returns a new hook for a derived write, if the write has one. */
    private static Optional<WriteHook> hook(String kind, String verb, InstantSource clock) {
        return Optional.ofNullable(
                switch (kind + " " + verb) {
                    case "webhook create" -> new WebhookCommands.Create();
                    case "cloud create" -> new CloudLoginOptions();
                    case "instance create" -> new InstanceWrites.Create(clock);
                    case "instance update" -> new InstanceWrites.Update(clock);
                    case "instance delete" -> new InstanceDeletion();
                    case "node drain", "node maintenance" -> new DrainWaiter(clock);
                    case "secret create" -> new SecretWrites.Create();
                    case "secret update" -> new SecretWrites.Update();
                    case "secret rotate" -> new SecretWrites.Rotate();
                    case "volume create", "volume update" -> new VolumeWaiter(clock);
                    default -> null;
                });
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
