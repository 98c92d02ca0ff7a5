package dev.covey.cli.command;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import dev.covey.model.KindDescription.Option;
import dev.covey.model.json.Json;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The options with which a derived command sets a resource's fields, or fills the request of an action. */
public final class SettingOptions {

    private final boolean creates;
    private final boolean updates;
    private final List<Option> options;

    /**
     * Returns the options that update the settings of a kind whose commands are written by hand.
     *
     * @param omitted the fields that get no option
     */
    public static SettingOptions forUpdateOf(String kind, String... omitted) {
        return new SettingOptions(
                KindCommands.description(kind).options().stream()
                        .filter(option -> !List.of(omitted).contains(option.field()))
                        .toList(),
                "update");
    }

    SettingOptions(List<Option> settings, String verb) {
        creates = verb.equals("create");
        updates = verb.equals("update");
        boolean sets = creates || updates;
        options = settings.stream()
                .filter(each -> each.verb().isEmpty() ? sets : each.verb().equals(verb))
                .toList();
    }

    /** Adds the options to a command or a mixin. */
    public void addTo(CommandSpec command) {
        options.forEach(option -> command.addOption(spec(option)));
    }

    private OptionSpec spec(Option option) {
        OptionSpec.Builder spec = OptionSpec.builder(option.name())
                .userObject(option)
                .paramLabel(option.label())
                .description(option.description())
                .required(!updates && option.required());
        if (creates && !option.whenOmitted().isEmpty()) {
            spec.defaultValue(option.whenOmitted())
                    .description(option.description() + " Defaults to ${DEFAULT-VALUE}.");
        }
        return switch (option.type()) {
            case "boolean", "switch" -> spec.type(Boolean.class).negatable(true).build();
            case "array", "labels" ->
                spec.type(List.class).auxiliaryTypes(String.class).build();
            case "csv" ->
                spec.type(List.class)
                        .auxiliaryTypes(String.class)
                        .splitRegex(" *, *")
                        .splitRegexSynopsisLabel(",")
                        .build();
            case "number" -> spec.type(Double.class).build();
            case "integer" ->
                spec.type(
                                switch (option.format()) {
                                    case PLAIN -> countsSeconds(option) ? String.class : Long.class;
                                    case CORES -> BigDecimal.class;
                                    default -> String.class;
                                })
                        .build();
            default -> spec.type(String.class).build();
        };
    }

    /** Returns the request's body for the options that were given. */
    public ObjectNode body(CommandSpec command, GlobalOptions global) {
        ObjectNode body = Json.object();
        for (Option option : options) {
            Object value = Objects.requireNonNull(command.optionsMap().get(option.name()))
                    .getValue();
            if (value != null) {
                put(body, option, value, global);
            }
        }
        return body;
    }

    /** Adds {@code KEY=VALUE}, or the removal {@code KEY-}, to the labels of a request. */
    public static void putLabel(ObjectNode labels, String label) {
        int equals = label.indexOf('=');
        if (equals > 0 && equals < label.length() - 1) {
            labels.put(label.substring(0, equals), label.substring(equals + 1));
        } else if (label.endsWith("-") || label.endsWith("=")) {
            labels.putNull(label.substring(0, label.length() - 1));
        } else {
            throw new CliException(ExitCode.USAGE, "--label needs KEY=VALUE, or KEY- to remove a label.");
        }
    }

    private static void put(ObjectNode request, Option option, Object value, GlobalOptions global) {
        int dot = option.field().indexOf('.');
        ObjectNode body =
                dot < 0 ? request : request.withObjectProperty(option.field().substring(0, dot));
        String field = option.field().substring(dot + 1);
        switch (value) {
            case Boolean on
            when option.type().equals("switch") ->
                body.withObjectProperty(Api.Resource.LABELS).put(field, on ? null : "off");
            case Boolean flag -> body.put(field, flag);
            case Long number -> body.put(field, number);
            case Double number -> body.put(field, number);
            case BigDecimal cores -> body.put(field, ApiRequests.milli(option.name(), cores));
            case List<?> items
            when option.type().equals("labels") ->
                items.forEach(label -> putLabel(body.withObjectProperty(field), label.toString()));
            case List<?> items -> {
                ArrayNode array = body.putArray(field);
                items.stream()
                        .map(String::valueOf)
                        .filter(item -> !items.equals(List.of("")))
                        .forEach(array::add);
            }
            default -> body.set(field, parse(option, value.toString(), global));
        }
    }

    /** An option whose help asks for a number of seconds also takes a duration, such as 5s or 2m. */
    private static boolean countsSeconds(Option option) {
        return option.label().equals("SECONDS");
    }

    private static JsonNode parse(Option option, String text, GlobalOptions global) {
        ObjectNode nodes = Json.object();
        if (countsSeconds(option)) {
            return nodes.numberNode(
                    text.matches("-?[0-9]{1,18}")
                            ? Long.parseLong(text)
                            : ApiRequests.parseDuration(text).toSeconds());
        }
        return switch (option.format()) {
            case TRAFFIC -> nodes.numberNode(ApiRequests.size(text));
            case CAPACITY -> text.equals("auto") ? nodes.nullNode() : nodes.numberNode(ApiRequests.capacity(text));
            case SECONDS -> nodes.numberNode(ApiRequests.parseDuration(text).toSeconds());
            case MINUTES -> {
                Duration time = ApiRequests.parseDuration(text);
                long minutes = time.toMinutes();
                if (!time.equals(Duration.ofMinutes(minutes))) {
                    throw new CliException(ExitCode.USAGE, option.name() + " counts in minutes, such as 1m or 2m.");
                }
                yield nodes.numberNode(minutes);
            }
            case FILE -> nodes.stringNode(TextFile.read(ApiRequests.parsePath(text)));
            case DATE ->
                text.equals("never")
                        ? nodes.nullNode()
                        : nodes.stringNode(ApiRequests.parseInstant(text, ApiRequests.clusterTime(global))
                                .toString());
            case PLAIN, CORES -> nodes.stringNode(text);
        };
    }
}
