package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads published ports from the command line, for instances and elastic clusters. */
public final class PortArguments {
    /** How help shows one port. */
    public static final String LABEL = "[IP:]OUT:IN[/udp]";

    private static final Pattern PORT =
            Pattern.compile("(?:([0-9]+(?:\\.[0-9]+){3}):)?([0-9]{1,5}):([0-9]{1,5})(?:/(tcp|udp))?");

    private PortArguments() {}

    /** Converts each value of an option to a port of the API. An empty value stands for none. */
    public static List<Api.UpdateInstanceRequest.Port> parse(String option, List<String> values) {
        return values.stream()
                .filter(value -> !value.isEmpty())
                .map(value -> parse(option, value))
                .toList();
    }

    private static Api.UpdateInstanceRequest.Port parse(String option, String value) {
        Matcher parts = PORT.matcher(value);
        if (!parts.matches()) {
            throw new CliException(
                    ExitCode.USAGE,
                    "%s must look like 8080:80, 53:53/udp or 127.0.0.1:5432:5432, not '%s'."
                            .formatted(option, CellFormatter.quoted(value)));
        }
        return new Api.UpdateInstanceRequest.Port()
                .address(parts.group(1))
                .outside(Integer.parseInt(parts.group(2)))
                .inside(Integer.parseInt(parts.group(3)))
                .protocol(parts.group(4));
    }
}
