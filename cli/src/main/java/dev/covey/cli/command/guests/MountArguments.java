package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.NameArguments;
import java.util.List;

/** Reads the values of {@code --volume}, for instances and elastic clusters. */
public final class MountArguments {
    private static final String READ_ONLY = ":ro";

    private MountArguments() {}

    /** Converts each {@code VOLUME[:PATH[:ro]]} to a mount of the API. An empty value stands for none. */
    public static List<Api.CreateInstanceRequest.Volume> parse(GlobalOptions options, List<String> values) {
        return values.stream()
                .filter(value -> !value.isEmpty())
                .map(value -> {
                    boolean readOnly = value.endsWith(READ_ONLY) && value.contains(":/");
                    String[] parts = new NameArguments(options, "volumes")
                            .splitPath(readOnly ? value.substring(0, value.length() - READ_ONLY.length()) : value);
                    return new Api.CreateInstanceRequest.Volume()
                            .volume(parts[0])
                            .path(parts.length > 1 ? parts[1] : null)
                            .readOnly(readOnly ? true : null);
                })
                .toList();
    }
}
