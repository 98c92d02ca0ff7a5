package dev.covey.cli.command;

import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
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
    void list(@Mixin GlobalOptions options) {
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                new TableColumn("CPUS", f -> cpus(f.path("cpuMillis").asLong(0))),
                TableColumn.bytes("MEMORY", "/memoryBytes"),
                TableColumn.bytes("DISK", "/diskBytes"));
        options.output().list(options.client().list(ApiRequests.of(ALL)), table, "There are no flavors.");
    }

    static String cpus(long millis) {
        return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
    }

    @Command(name = "create", description = "Creates a flavor.")
    void create(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @ApiField("cpuMillis")
            @Option(
                            names = "--cpu",
                            paramLabel = "N",
                            defaultValue = "1",
                            description = "Number of CPUs, such as 2 or 0.5. Defaults to 1.")
                    BigDecimal cpu,
            @ApiField("memoryBytes")
            @Option(names = "--memory", required = true, paramLabel = "SIZE", description = "Memory, such as 512MiB.")
                    String memory,
            @ApiField("diskBytes")
            @Option(names = "--disk", paramLabel = "SIZE", description = "Disk space to reserve, such as 10GB.")
                    @Nullable
                    String disk) {
        var body = ApiRequests.body(
                "name",
                name,
                "cpuMillis",
                ApiRequests.milli("--cpu", cpu),
                "memoryBytes",
                ApiRequests.capacity(memory),
                "diskBytes",
                disk == null ? null : ApiRequests.capacity(disk));
        options.output()
                .done(options.client().post(ApiRequests.of(ALL), body).json(), "Flavor '" + name + "' created.");
    }

    @Command(name = "room", description = "Shows how many more instances of a flavor would fit.")
    void room(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "FLAVOR", description = "The flavor's name or id.") String name) {
        JsonNode room =
                options.client().get(ApiRequests.of(ALL, name) + "/room").json();
        options.output()
                .done(
                        room,
                        "There is room for " + room.path("instances").asInt() + " more with flavor '" + name + "'.");
    }

    @Command(name = "delete", description = "Deletes an unused flavor.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "FLAVOR", description = "The flavor's name or id.") String name) {
        confirm.ask("Delete flavor '" + name + "'");
        options.client().delete(ApiRequests.of(ALL, name));
        options.output().deleted(name, "Flavor '" + name + "' deleted.");
    }
}
