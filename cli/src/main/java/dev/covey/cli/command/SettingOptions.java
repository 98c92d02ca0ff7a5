package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import dev.covey.model.KindDescription.Option;
import dev.covey.model.ValueFormat;
import dev.covey.model.json.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The options with which a derived command sets a resource's fields. Only {@code create} and {@code update} have any.
 */
final class SettingOptions {

    private static final String LABEL = "--label";
    private static final Option NAME =
            new Option("--name", "name", "NEW", "New name.", "string", ValueFormat.PLAIN, "", false, false);

    private final boolean creates;
    private final List<Option> options;

    SettingOptions(List<Option> settings, String verb) {
        creates = verb.equals("create");
        options = switch (verb) {
            case "create" -> settings;
            case "update" ->
                Stream.concat(Stream.of(NAME), settings.stream().filter(each -> !each.fixed()))
                        .toList();
            default -> List.of();
        };
    }

    void addTo(CommandSpec command) {
        options.forEach(option -> command.addOption(spec(option)));
        if (!options.isEmpty()) {
            command.addOption(OptionSpec.builder(LABEL)
                    .paramLabel("KEY=VALUE")
                    .type(List.class)
                    .auxiliaryTypes(String.class)
                    .description("Label to set; KEY- removes one. Repeatable.")
                    .build());
        }
    }

    private OptionSpec spec(Option option) {
        OptionSpec.Builder spec = OptionSpec.builder(option.name())
                .userObject(option)
                .paramLabel(option.label())
                .description(option.description())
                .required(creates && option.required());
        if (creates && !option.whenOmitted().isEmpty()) {
            spec.defaultValue(option.whenOmitted())
                    .description(option.description() + " Defaults to ${DEFAULT-VALUE}.");
        }
        return switch (option.type()) {
            case "boolean", "switch" -> spec.type(Boolean.class).negatable(true).build();
            case "array" -> spec.type(List.class).auxiliaryTypes(String.class).build();
            case "csv" ->
                spec.type(List.class)
                        .auxiliaryTypes(String.class)
                        .splitRegex(" *, *")
                        .splitRegexSynopsisLabel(",")
                        .build();
            case "integer" ->
                spec.type(
                                switch (option.format()) {
                                    case PLAIN -> Long.class;
                                    case CORES -> BigDecimal.class;
                                    default -> String.class;
                                })
                        .build();
            default -> spec.type(String.class).build();
        };
    }

    /** Returns the request's body for the options that were given. */
    ObjectNode body(CommandSpec command, GlobalOptions global) {
        ObjectNode body = Json.object();
        for (Option option : options) {
            Object value = command.findOption(option.name()).getValue();
            if (value != null) {
                put(body, option, value, global);
            }
        }
        for (String label : command.commandLine().getParseResult().matchedOptionValue(LABEL, List.<String>of())) {
            int equals = label.indexOf('=');
            if (equals > 0) {
                body.withObjectProperty("labels").put(label.substring(0, equals), label.substring(equals + 1));
            } else if (label.endsWith("-")) {
                body.withObjectProperty("labels").putNull(label.substring(0, label.length() - 1));
            } else {
                throw new CliException(ExitCode.USAGE, "--label needs KEY=VALUE, or KEY- to remove a label.");
            }
        }
        return body;
    }

    private static void put(ObjectNode body, Option option, Object value, GlobalOptions global) {
        String field = option.field();
        switch (value) {
            case Boolean on
            when option.type().equals("switch") ->
                body.withObjectProperty("labels").put(field, on ? null : "off");
            case Boolean flag -> body.put(field, flag);
            case Long number -> body.put(field, number);
            case BigDecimal cores -> body.put(field, ApiRequests.milli(option.name(), cores));
            case List<?> items -> {
                ArrayNode array = body.putArray(field);
                items.stream()
                        .map(String::valueOf)
                        .filter(item -> !items.equals(List.of("")))
                        .forEach(array::add);
            }
            default -> body.set(field, parse(option.format(), value.toString(), global));
        }
    }

    private static JsonNode parse(ValueFormat format, String text, GlobalOptions global) {
        ObjectNode nodes = Json.object();
        return switch (format) {
            case TRAFFIC -> nodes.numberNode(ApiRequests.size(text));
            case CAPACITY -> nodes.numberNode(ApiRequests.capacity(text));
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
