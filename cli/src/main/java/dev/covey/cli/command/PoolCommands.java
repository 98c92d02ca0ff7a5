package dev.covey.cli.command;

import dev.covey.cli.output.TableColumn;
import dev.covey.cli.output.TextTable;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey pool} commands. */
@Command(name = "pool", description = "Manages storage pools for volumes.")
public final class PoolCommands {

    private static final String ALL = "pools";
    private static final String NODES = "Worker that must have it. Defaults to all that can use it.";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public PoolCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "list", description = "Lists storage pools.")
    void list(@Mixin GlobalOptions options, @Mixin ListOptions selection) {
        TextTable table = new TextTable(
                TableColumn.at("NAME", "/name"),
                TableColumn.at("DRIVER", "/driver"),
                TableColumn.at("SOURCE", "/source"),
                TableColumn.at("WORKERS", "/nodes"));
        selection.print(options, ALL, table, "There are no pools. Volumes are in each worker's data directory.");
    }

    @Command(name = "create", description = "Creates a pool on storage that the workers have.")
    void create(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "NAME", description = "Name of the new resource.") String name,
            @Option(
                            names = "--driver",
                            required = true,
                            paramLabel = "DRIVER",
                            description = "directory, btrfs, lvm-thin, zfs, or shared for NFS and" + " CephFS.")
                    String driver,
            @Option(
                            names = "--source",
                            required = true,
                            paramLabel = "SOURCE",
                            description = "A directory, VG/THINPOOL, or a ZFS dataset.")
                    String source,
            @Option(names = "--on", paramLabel = "NODE", description = NODES) @Nullable List<String> nodes) {
        follow.awaitResult(
                options,
                options.client()
                        .post(
                                ApiRequests.of(ALL),
                                ApiRequests.body(
                                        "name",
                                        name,
                                        "driver",
                                        driver,
                                        "source",
                                        source,
                                        "nodes",
                                        new NameArguments(options, "nodes").split(nodes)))
                        .json(),
                clock,
                "Created");
    }

    @Command(name = "extend", description = "Adds workers to a pool.")
    void extend(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "POOL", description = "The pool's name or id.") String name,
            @Option(names = "--on", paramLabel = "NODE", description = NODES) @Nullable List<String> nodes) {
        follow.awaitResult(
                options,
                options.client()
                        .post(
                                ApiRequests.of(ALL, name) + ":extend",
                                ApiRequests.body("nodes", new NameArguments(options, "nodes").split(nodes)))
                        .json(),
                clock,
                "Extended");
    }

    @Command(name = "delete", description = "Deletes a pool that has no volumes. The storage itself stays.")
    void delete(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "POOL", description = "The pool's name or id.") String name) {
        options.client().delete(ApiRequests.of(ALL, name));
        options.output().deleted(name, "Pool '%s' deleted.".formatted(name));
    }
}
