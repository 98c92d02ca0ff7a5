package dev.covey.cli.command;

import dev.covey.model.KindDescription;
import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Renders the options in {@code --help}. A command with too many options for its synopsis gets them in groups, which
 * the description of its kind lists by the fields that the options set.
 */
public final class OptionListRenderer {

    private OptionListRenderer() {}

    /** Returns the section of the help that lists the options. */
    public static String render(Help help) {
        CommandSpec command = help.commandSpec();
        if (!command.usageMessage().abbreviateSynopsis()) {
            return help.optionList();
        }
        List<OptionSpec> remaining = new ArrayList<>(command.options());
        remaining.removeIf(OptionSpec::hidden);
        StringBuilder text = new StringBuilder();
        KindDescriptionReader.groups(KindCommands.resource(command.parent().name() + ".json"))
                .forEach((heading, fields) -> {
                    List<OptionSpec> members = remaining.stream()
                            .filter(option -> fields.contains(field(option)))
                            .toList();
                    remaining.removeAll(members);
                    text.append(section(help, heading, members));
                });
        return text + section(help, "Other options", remaining);
    }

    private static String section(Help help, String heading, List<OptionSpec> options) {
        return options.isEmpty() ? "" : "%n%s:%n%s".formatted(heading, help.optionListExcludingGroups(options));
    }

    /** Returns the top-level field that an option sets. Without a declared one, that is the option's name. */
    private static String field(OptionSpec option) {
        String field = switch (option.userObject()) {
            case KindDescription.Option derived -> derived.field();
            case AnnotatedElement source
            when source.isAnnotationPresent(ApiField.class) ->
                source.getAnnotation(ApiField.class).value()[0];
            case null, default -> option.longestName().substring(2);
        };
        return field.split("\\.", 2)[0];
    }
}
