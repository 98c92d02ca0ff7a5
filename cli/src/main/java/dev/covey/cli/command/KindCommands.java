package dev.covey.cli.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.FieldTemplate;
import dev.covey.cli.output.ResourceColumns;
import dev.covey.model.Kind;
import dev.covey.model.KindDescription;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Flag;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.catalog.KindCatalog;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The commands of one kind of resource, derived from its {@link KindDescription}. */
public final class KindCommands {

    private static final String DIRECTORY = "/dev/covey/cli/kinds/";

    private final Kind kind;
    private final KindDescription description;

    private KindCommands(Kind kind) {
        this.kind = kind;
        this.description = description(commandName(kind));
    }

    static KindDescription description(String command) {
        return KindDescriptionReader.read(resource(command + ".json"));
    }

    /** Returns the names of the derived commands, such as {@code user}. */
    public static List<String> names() {
        return new String(resource("index.txt"), StandardCharsets.UTF_8).lines().toList();
    }

    /**
     * Builds the command for one of the {@link #names}. A hand-written subcommand replaces the derived one of its name.
     *
     * @param wanted the subcommand that will run; if it is a derived one, no other is built
     */
    public static CommandLine group(
            String name,
            Optional<CommandGroup> handWritten,
            Function<String, Optional<WriteHook>> hooks,
            String wanted) {
        Optional<CommandLine> one = handWritten.flatMap(group -> group.only(wanted));
        if (one.isPresent()) {
            return one.get();
        }
        KindCommands commands = new KindCommands(KindCatalog.ALL.stream()
                .filter(each -> commandName(each).equals(name))
                .findFirst()
                .orElseThrow());
        Map<String, Supplier<CommandSpec>> derived = new LinkedHashMap<>();
        derived.put("list", commands::list);
        derived.put("show", commands::show);
        commands.description
                .verbs()
                .forEach(verb -> derived.put(verb.name(), () -> commands.write(verb, hooks.apply(verb.name()))));
        boolean alone = derived.containsKey(wanted);
        CommandLine group = handWritten
                .filter(_ -> !alone)
                .map(CommandGroup::all)
                .orElseGet(() -> new CommandLine(CommandSpec.create()));
        group.getCommandSpec().name(name).usageMessage().description(commands.description.summary());
        derived.keySet()
                .removeIf(each ->
                        alone ? !each.equals(wanted) : group.getSubcommands().containsKey(each));
        derived.values().forEach(command -> group.addSubcommand(command.get()));
        return group;
    }

    /** Returns the declared columns of a kind, for a hand-written {@code show} that adds to them. */
    public static ResourceColumns columns(Kind kind) {
        return new KindCommands(kind).columns();
    }

    private static String commandName(Kind kind) {
        return kind.word().replace("-", "");
    }

    static byte[] resource(String name) {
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

    private ResourceColumns columns() {
        return new ResourceColumns(kind.named() ? List.of(Column.of("Name", Api.Resource.NAME)) : List.of())
                .and(description.columns());
    }

    private String noun() {
        return kind.word().replace('-', ' ');
    }

    private CommandSpec list() {
        ListOptions selection = new ListOptions();
        String plural = kind.plural().replace(commandName(kind), noun());
        return mixin(
                command(
                        "list",
                        "Lists %s.".formatted(plural),
                        (_, options) -> selection.print(
                                options, kind.plural(), columns().table(), "There are no %s.".formatted(plural))),
                selection);
    }

    private CommandSpec show() {
        return command("show", "Shows one %s.".formatted(noun()), this::show)
                .addPositional(target().required(true).build());
    }

    private void show(CommandSpec spec, GlobalOptions options) {
        String path = ApiRequests.of(kind.plural(), name(spec).orElseThrow());
        columns().show(options.output(), options.client().get(path));
    }

    private CommandSpec write(Verb verb, Optional<WriteHook> hook) {
        ConfirmOption confirm = new ConfirmOption();
        SettingOptions settings = new SettingOptions(description.options(), verb.name());
        List<Flag> flags = description.flags().stream()
                .filter(flag -> flag.verb().equals(verb.name()))
                .toList();
        CommandSpec spec = command(verb.name(), verb.summary(), (parsed, options) -> {
            boolean plan = parsed.commandLine().getParseResult().hasMatchedOption("--plan");
            ObjectNode body = settings.body(parsed, options);
            hook.ifPresent(each -> each.complete(options, body));
            List<String> given = flags.stream()
                    .map(Flag::name)
                    .filter(flag -> parsed.commandLine().getParseResult().hasMatchedOption("--" + flag))
                    .toList();
            KindWriter writer = new KindWriter(options, kind, verb, body, plan, given, hook.orElse(WriteHook.NONE));
            Optional<String> filter =
                    Optional.ofNullable(parsed.commandLine().getParseResult().matchedOptionValue("--filter", null));
            boolean all = parsed.commandLine().getParseResult().hasMatchedOption("--all");
            if (Stream.of(name(parsed).isPresent(), filter.isPresent(), all)
                            .filter(chosen -> chosen)
                            .count()
                    != 1) {
                throw new CliException(
                        ExitCode.USAGE,
                        "Name one %s, or select several with --filter or --all.".formatted(kind.word()));
            }
            name(parsed)
                    .ifPresentOrElse(
                            name -> writer.one(name, confirm),
                            () -> writer.matching(filter, confirm, description.numerous()));
            if (!plan) {
                notes(verb, body).forEach(options.output()::note);
            }
        });
        settings.addTo(spec);
        flags.forEach(flag -> spec.addOption(OptionSpec.builder("--" + flag.name())
                .type(boolean.class)
                .description(flag.description())
                .build()));
        spec.addOption(OptionSpec.builder("--plan")
                .type(boolean.class)
                .description("Show what would change, and change nothing.")
                .build());
        addTarget(spec, verb, confirm);
        if (verb.name().equals("create")
                && hook.filter(WriteHook::confirmsCreation).isPresent()) {
            mixin(spec, confirm);
        }
        hook.ifPresent(each -> addHook(spec, each));
        return spec;
    }

    private static void addHook(CommandSpec spec, WriteHook hook) {
        mixin(spec, hook);
        hook.parameters().forEach(spec::addPositional);
        Command replaced = hook.getClass().getAnnotation(Command.class);
        if (replaced != null) {
            spec.name(replaced.name()).usageMessage().description(replaced.description());
        }
    }

    private void addTarget(CommandSpec spec, Verb verb, ConfirmOption confirm) {
        if (verb.name().equals("create")) {
            spec.addPositional(target().paramLabel("NAME")
                    .description("Name of the new %s.".formatted(kind.word()))
                    .required(true)
                    .build());
            return;
        }
        spec.addOption(OptionSpec.builder("--filter")
                .paramLabel("FILTER")
                .type(String.class)
                .description("Do this to all %s that 'list --filter' shows.".formatted(kind.plural()))
                .build());
        spec.addOption(OptionSpec.builder("--all")
                .type(boolean.class)
                .description("Do this to all %s.".formatted(kind.plural()))
                .build());
        mixin(spec.addPositional(target().arity("0..1").build()), confirm);
    }

    private List<String> notes(Verb verb, JsonNode request) {
        return description.notes().stream()
                .filter(note -> note.verb().equals(verb.name()))
                .filter(note -> note.fields().stream().anyMatch(request::has))
                .map(note -> FieldTemplate.fill(note.text(), request))
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private PositionalParamSpec.Builder target() {
        return PositionalParamSpec.builder()
                .index("0")
                .type(String.class)
                .paramLabel(kind.named() ? kind.placeholder() : "ID")
                .description("The %s's %s.".formatted(noun(), kind.named() ? "name or id" : "id"));
    }

    private static Optional<String> name(CommandSpec spec) {
        return Optional.ofNullable(spec.positionalParameters().getFirst().getValue());
    }
}
