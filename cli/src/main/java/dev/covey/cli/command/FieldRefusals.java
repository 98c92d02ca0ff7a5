package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ProblemDetails;
import dev.covey.model.KindDescription;
import dev.covey.model.Problem;
import dev.covey.model.ValueFormat;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Rephrases the API's refusal of a field, so that the message names the command's option or parameter that sets the
 * field.
 */
public final class FieldRefusals {

    private FieldRefusals() {}

    /** Returns the message for an error, which may carry a master's problem response. */
    public static String message(CommandSpec command, CliException error) {
        return error.problem()
                .map(ProblemDetails::new)
                .filter(problem -> !problem.reason().isEmpty())
                .flatMap(problem -> reworded(command, problem.field(), problem.reason()))
                .orElse(String.valueOf(error.getMessage()));
    }

    /** Returns the message for a problem that this process raised. */
    public static String message(CommandSpec command, Problem problem) {
        return problem instanceof Problem.Invalid(String field, String reason)
                ? reworded(command, field, reason).orElse(problem.message())
                : problem.message();
    }

    private static Optional<String> reworded(CommandSpec command, String field, String reason) {
        return command.args().stream()
                .filter(argument -> declares(argument, field))
                .findFirst()
                .or(() -> named(command, field))
                .map(argument -> nameOf(argument) + " " + inUnitOf(argument, reason));
    }

    /** The API counts thousandths of a core, but users type cores. */
    private static String inUnitOf(ArgSpec argument, String reason) {
        boolean cores = argument.userObject() instanceof KindDescription.Option derived
                && derived.format() == ValueFormat.CORES;
        if (!cores || !reason.startsWith("must be a number from ")) {
            return reason;
        }
        return Pattern.compile("[0-9]+")
                .matcher(reason)
                .replaceAll(milli -> new BigDecimal(milli.group())
                        .movePointLeft(3)
                        .stripTrailingZeros()
                        .toPlainString());
    }

    private static boolean declares(ArgSpec argument, String field) {
        ApiField declared =
                argument.userObject() instanceof AnnotatedElement source ? source.getAnnotation(ApiField.class) : null;
        return declared != null
                ? List.of(declared.value()).contains(field)
                : argument.userObject() instanceof KindDescription.Option derived
                        && derived.field().equals(field);
    }

    /** Finds the option with the field's name, or else such a parameter. */
    private static Optional<ArgSpec> named(CommandSpec command, String field) {
        String words = field.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
        return Optional.<ArgSpec>ofNullable(command.optionsMap().get("--" + words))
                .filter(option -> !isGlobal(option))
                .or(() -> command.positionalParameters().stream()
                        .filter(parameter -> parameter.paramLabel().equalsIgnoreCase(words))
                        .findFirst());
    }

    /** A global option such as {@code --server} says where the request goes, and sets none of its fields. */
    private static boolean isGlobal(ArgSpec option) {
        return option.userObject() instanceof Field source && source.getDeclaringClass() == GlobalOptions.class;
    }

    private static String nameOf(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }
}
