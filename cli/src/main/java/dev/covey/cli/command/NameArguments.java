package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Splits arguments whose separator may also be part of a name. An argument that is the name of an existing resource
 * stays whole. Blocks while it asks the master.
 *
 * @param collection the resources that the arguments name, such as {@code nodes}
 */
public record NameArguments(GlobalOptions options, String collection) {

    /** Splits the values of a repeatable option at commas; null stays null. */
    @Nullable
    public List<String> split(@Nullable List<String> values) {
        return values == null
                ? null
                : values.stream()
                        .flatMap(value ->
                                value.contains(",") && !exists(value) ? Stream.of(value.split(",")) : Stream.of(value))
                        .toList();
    }

    /** Splits {@code NAME[:PATH]}. A path has no colon. */
    public String[] splitPath(String value) {
        int colon = value.lastIndexOf(':');
        return colon < 0 || exists(value)
                ? new String[] {value}
                : new String[] {value.substring(0, colon), value.substring(colon + 1)};
    }

    private boolean exists(String name) {
        try {
            options.client().get(ApiRequests.of(collection, name));
            return true;
        } catch (CliException e) {
            if (e.exit() == ExitCode.NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }
}
