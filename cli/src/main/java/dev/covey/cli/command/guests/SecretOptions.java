package dev.covey.cli.command.guests;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiField;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The options that give secrets to an instance or an elastic cluster. */
public final class SecretOptions {

    @ApiField("secrets")
    @Option(
            names = "--secret",
            paramLabel = "TARGET=SECRET",
            description = "Give a container a secret as a variable (DB_PASSWORD=db) or as a file"
                    + " (/run/secrets/key=tls). TARGET- removes one. Repeatable.")
    List<String> secrets = new ArrayList<>();

    /** Adds them to a request. */
    public void addTo(Supplier<ObjectNode> map) {
        for (String each : secrets) {
            int equals = each.indexOf('=');
            if (equals > 0) {
                map.get().put(each.substring(0, equals), each.substring(equals + 1));
            } else if (each.endsWith("-")) {
                map.get().putNull(each.substring(0, each.length() - 1));
            } else {
                throw new CliException(
                        ExitCode.USAGE, "--secret needs VARIABLE=SECRET or /PATH=SECRET, or TARGET- to remove one.");
            }
        }
    }
}
