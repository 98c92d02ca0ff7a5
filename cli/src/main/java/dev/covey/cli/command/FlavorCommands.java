package dev.covey.cli.command;

import dev.covey.cli.output.Column;
import dev.covey.cli.output.Table;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code covey flavor} commands. */
@Command(name = "flavor", description = "Manages flavors (instance sizes).")
public final class FlavorCommands {

    private static final String ALL = "flavors";

    @Command(name = "list", description = "Lists flavors.")
    void list(@Mixin Connection connection) {
        Table table =
                new Table(
                        Column.at("NAME", "/name"),
                        new Column("CPUS", f -> cpus(f.path("cpuMillis").asLong(0))),
                        Column.bytes("MEMORY", "/memoryBytes"),
                        Column.bytes("DISK", "/diskBytes"));
        connection
                .output()
                .list(connection.client().list(Api.of(ALL)), table, "There are no flavors.");
    }

    private static String cpus(long millis) {
        return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
    }

    @Command(name = "create", description = "Creates a flavor.")
    void create(
            @Mixin Connection connection,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--cpu",
                            paramLabel = "N",
                            defaultValue = "1",
                            description = "Number of CPUs, such as 2 or 0.5. Defaults to 1.")
                    BigDecimal cpu,
            @Option(
                            names = "--memory",
                            required = true,
                            paramLabel = "SIZE",
                            description = "Memory, such as 512MiB.")
                    String memory,
            @Option(
                            names = "--disk",
                            paramLabel = "SIZE",
                            description = "Disk space to reserve, such as 10GB.")
                    @Nullable String disk) {
        var body =
                Api.body(
                        "name",
                        name,
                        "cpuMillis",
                        Api.milli("--cpu", cpu),
                        "memoryBytes",
                        Api.size(memory),
                        "diskBytes",
                        disk == null ? null : Api.size(disk));
        connection
                .output()
                .done(
                        connection.client().post(Api.of(ALL), body).json(),
                        "Flavor '" + name + "' created.");
    }

    @Command(name = "room", description = "Shows how many more instances of a flavor would fit.")
    void room(
            @Mixin Connection connection,
            @Parameters(paramLabel = "FLAVOR", description = "The flavor's name or id.")
                    String name) {
        JsonNode room = connection.client().get(Api.of(ALL, name) + "/room").json();
        connection
                .output()
                .done(
                        room,
                        "There is room for "
                                + room.path("instances").asInt()
                                + " more with flavor '"
                                + name
                                + "'.");
    }

    @Command(name = "delete", description = "Deletes an unused flavor.")
    void delete(
            @Mixin Connection connection,
            @Mixin Confirm confirm,
            @Parameters(paramLabel = "FLAVOR", description = "The flavor's name or id.")
                    String name) {
        confirm.ask("Delete flavor '" + name + "'");
        connection.client().delete(Api.of(ALL, name));
        connection.output().gone(name, "Flavor '" + name + "' deleted.");
    }
}
