package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import dev.covey.model.Kind;
import dev.covey.model.KindDescription;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Verb;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import tools.jackson.databind.JsonNode;

/** The commands of one kind of resource, derived from its {@link KindDescription}. */
public final class KindCommands {

    private static final String DIRECTORY = "/dev/covey/cli/kinds/";

    private final Kind kind;
    private final KindDescription description;

    private KindCommands(Kind kind) {
        this.kind = kind;
        this.description = KindDescriptionReader.read(resource(kind.word() + ".json"));
    }

    /** Returns the names of the derived commands, such as {@code user}. */
    public static List<String> names() {
        return new String(resource("index.txt"), StandardCharsets.UTF_8).lines().toList();
    }

    /** Returns the command for one of the {@link #names}, with the command methods of an object added. */
    public static CommandLine of(String name, Optional<Object> handWritten) {
        Kind kind = Stream.of(Kind.values())
                .filter(each -> each.word().equals(name))
                .findFirst()
                .orElseThrow();
        KindCommands commands = new KindCommands(kind);
        // picocli calls a command method on the object of the parent command.
        CommandSpec group = handWritten.map(CommandSpec::wrapWithoutInspection).orElseGet(CommandSpec::create).name(name);
        group.usageMessage().description(commands.description.summary());
        CommandLine line = new CommandLine(group).addSubcommand(commands.list()).addSubcommand(commands.show());
        commands.description.verbs().forEach(verb -> line.addSubcommand(commands.write(verb)));
        handWritten.stream()
                .flatMap(methods -> CommandLine.getCommandMethods(methods.getClass(), null).stream())
                .forEach(line::addSubcommand);
        return line;
    }

    private static byte[] resource(String name) {
        try (InputStream in = KindCommands.class.getResourceAsStream(DIRECTORY + name)) {
            return Objects.requireNonNull(in, name).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CommandSpec command(String name, String summary, BiConsumer<CommandSpec, GlobalOptions> action) {
        GlobalOptions options = new GlobalOptions();
        Runnable run = () -> action.accept(Objects.requireNonNull(options.spec), options);
        CommandSpec spec = CommandSpec.wrapWithoutInspection(run).name(name);
        spec.usageMessage().description(summary);
        // picocli injects this only into annotated commands.
        options.spec = spec;
        return mixin(spec, options);
    }

    private static CommandSpec mixin(CommandSpec spec, Object options) {
        return spec.addMixin(options.getClass().getSimpleName(), CommandSpec.forAnnotatedObject(options));
    }

    private CommandSpec list() {
        ListOptions selection = new ListOptions();
        TextTable table = new TextTable(Stream.concat(
                        Stream.of(TableColumn.at("NAME", "/name")),
                        description.columns().stream()
                                .filter(Column::inList)
                                .map(column -> new TableColumn(
                                        column.heading().toUpperCase(Locale.ROOT), item -> cell(column, item))))
                .toArray(TableColumn[]::new));
        return mixin(
                command(
                        "list",
                        "Lists %s.".formatted(kind.plural()),
                        (_, options) -> selection.print(options, kind.plural(), table)),
                selection);
    }

    private CommandSpec show() {
        return command("show", "Shows one %s.".formatted(kind.word()), this::show)
                .addPositional(target().required(true).build());
    }

    private void show(CommandSpec spec, GlobalOptions options) {
        JsonNode item = options.client()
                .get(ApiRequests.of(kind.plural(), name(spec).orElseThrow()))
                .json();
        if (options.output().isMachineReadable()) {
            options.output().document(item);
            return;
        }
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put("Name", CellFormatter.text(item.path("name")));
        description.columns().forEach(column -> facts.put(column.heading(), cell(column, item)));
        facts.put(
                "Labels",
                item.path("labels")
                        .propertyStream()
                        .map(label -> CellFormatter.safe(label.getKey()) + "=" + CellFormatter.text(label.getValue()))
                        .collect(Collectors.joining(", ")));
        facts.put("Created", CellFormatter.time(item.path("createdAt")));
        facts.put("Id", CellFormatter.text(item.path("id")));
        facts.values().removeIf(String::isEmpty);
        options.output()
                .lines(facts.entrySet().stream()
                        .map(fact -> "%-12s %s".formatted(fact.getKey(), fact.getValue()))
                        .toList());
    }

    private static String cell(Column column, JsonNode item) {
        List<JsonNode> values = List.of(item);
        for (String step : column.field().split("\\.", -1)) {
            values = values.stream()
                    .map(node -> node.path(step))
                    .flatMap(node -> node.isArray() ? node.valueStream() : Stream.of(node))
                    .toList();
        }
        boolean empty = values.stream().map(CellFormatter::text).allMatch(text -> text.isEmpty() || text.equals("0"));
        return empty && !column.whenEmpty().isEmpty()
                ? column.whenEmpty()
                : values.stream()
                        .map(value -> CellFormatter.of(column.format(), value))
                        .collect(Collectors.joining(", "));
    }

    private CommandSpec write(Verb verb) {
        boolean creates = verb.name().equals("create");
        ConfirmOption confirm = new ConfirmOption();
        SettingOptions settings = new SettingOptions(description.options(), verb.name());
        CommandSpec spec = command(verb.name(), verb.summary(), (parsed, options) -> {
            boolean plan = parsed.commandLine().getParseResult().hasMatchedOption("--plan");
            KindWriter writer = new KindWriter(options, kind, verb, settings.body(parsed, options), plan);
            Optional<String> filter =
                    Optional.ofNullable(parsed.commandLine().getParseResult().matchedOptionValue("--filter", null));
            if (name(parsed).isPresent() == filter.isPresent()) {
                throw new CliException(
                        ExitCode.USAGE, "Name one %s, or select several with --filter.".formatted(kind.word()));
            }
            name(parsed)
                    .ifPresentOrElse(
                            name -> writer.one(name, confirm), () -> writer.matching(filter.orElseThrow(), confirm));
        });
        settings.addTo(spec);
        spec.addOption(OptionSpec.builder("--plan")
                .type(boolean.class)
                .description("Show what would change, and change nothing.")
                .build());
        if (creates) {
            return spec.addPositional(target().paramLabel("NAME")
                    .description("Name of the new %s.".formatted(kind.word()))
                    .required(true)
                    .build());
        }
        spec.addOption(OptionSpec.builder("--filter")
                .paramLabel("FILTER")
                .type(String.class)
                .description("Do this to all %s that 'list --filter' shows.".formatted(kind.plural()))
                .build());
        return mixin(spec.addPositional(target().arity("0..1").build()), confirm);
    }

    private PositionalParamSpec.Builder target() {
        return PositionalParamSpec.builder()
                .index("0")
                .type(String.class)
                .paramLabel(kind.word().toUpperCase(Locale.ROOT))
                .description("The %s's name or id.".formatted(kind.word()));
    }

    private static Optional<String> name(CommandSpec spec) {
        return Optional.ofNullable(spec.positionalParameters().getFirst().getValue());
    }
}
