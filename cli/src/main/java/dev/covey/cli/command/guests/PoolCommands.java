package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.ListOptions;
import dev.covey.cli.command.NameArguments;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey pool} commands that are not derived from the kind. */
@Command(name = "pool")
public final class PoolCommands {

    private static final String ALL = "pools";
    private static final String NODES = "Worker that must have it. Defaults to all that can use it.";

    private final InstantSource clock;

    /** Creates the commands with the clock used for timeouts. */
    public PoolCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "list", description = "Lists storage pools, and how full they are.")
    void list(@Mixin GlobalOptions options, @Mixin ListOptions selection) {
        selection.print(
                options,
                ALL,
                new TextTable<>(
                        Api.Pool::of,
                        pool -> new TableRow()
                                .text("NAME", pool.name())
                                .text("DRIVER", pool.driver())
                                .text("SOURCE", pool.source())
                                .text("WORKERS", CellFormatter.text(pool.nodes()))),
                "There is only the default pool, in each worker's data directory.");
        if (!options.output().isMachineReadable()) {
            options.output().lines(List.of(""));
            usage(options);
        }
    }

    @Command(
            name = "usage",
            description = {
                "Shows how full each pool is on each worker.",
                "USED includes snapshots, and other files on the same storage. ALLOCATED is the total size of the volumes and replicas."
            })
    void usage(@Mixin GlobalOptions options) {
        TextTable<Api.PoolUsage> table = new TextTable<>(
                Api.PoolUsage::of,
                usage -> new TableRow()
                        .text("POOL", usage.pool().isEmpty() ? "(default)" : usage.pool())
                        .text("WORKER", usage.nodeName())
                        .text("USED", CellFormatter.capacity(usage.usedBytesJson()))
                        .text("SIZE", CellFormatter.capacity(usage.totalBytesJson()))
                        .text("ALLOCATED", CellFormatter.capacity(usage.allocatedBytesJson()))
                        .text("SNAPSHOTS", usage.snapshotsJson()));
        options.output().list(options.client().list(ApiRequests.of("pool-usage")), table, "No worker has a volume.");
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
        ApiReply started = options.client()
                .post(
                        ApiRequests.of(ALL),
                        new Api.CreatePoolRequest()
                                .name(name)
                                .driver(driver)
                                .source(source)
                                .nodes(new NameArguments(options, "nodes").split(nodes)));
        follow.awaitResult(options, started, clock, "Created");
    }

    @Command(name = "extend", description = "Adds workers to a pool.")
    void extend(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Parameters(paramLabel = "POOL", description = "The pool's name or id.") String name,
            @Option(names = "--on", paramLabel = "NODE", description = NODES) @Nullable List<String> nodes) {
        ApiReply started = options.client()
                .post(
                        ApiRequests.of(ALL, name) + ":extend",
                        new Api.ExtendPoolRequest().nodes(new NameArguments(options, "nodes").split(nodes)));
        follow.awaitResult(options, started, clock, "Extended");
    }
}
