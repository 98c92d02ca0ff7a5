package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.ConfirmOption;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.command.OperationFollower;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.TableRow;
import dev.covey.cli.output.TextTable;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code covey backup instance} commands. */
@Command(name = "instance", description = "Backs up and restores containers and virtual machines.")
public final class InstanceBackupCommands {
    private static final String BACKUP = "A backup's id, or an instance's name for its newest backup.";

    private final InstantSource clock;

    /** The option that chooses a repository. */
    static final class RepositoryOption {
        @Option(
                names = "--repository",
                paramLabel = "REPOSITORY",
                description =
                        "Repository to use. Defaults to the only one that you have added, or else to the cluster's.")
        @Nullable
        String name;

        String path(GlobalOptions options) {
            if (name != null) {
                return ApiRequests.of(RepositoryCommands.ALL, name);
            }
            List<String> names = all(options)
                    .filter(item -> !item.secondary())
                    .map(item -> CellFormatter.text(item.name()))
                    .toList();

            if (names.size() != 1) {
                throw new CliException(
                        ExitCode.USAGE,
                        names.isEmpty()
                                ? "There is no repository. Run 'covey backup schedule', or 'covey backup repository add'."
                                : "Choose a repository with --repository: %s.".formatted(String.join(", ", names)));
            }
            return ApiRequests.of(RepositoryCommands.ALL, names.getFirst());
        }

        /** Returns the named one, or else all. */
        List<String> paths(GlobalOptions options) {
            List<String> all = name != null
                    ? List.of()
                    : all(options)
                            .map(item -> ApiRequests.of(RepositoryCommands.ALL, item.name()))
                            .toList();
            return all.isEmpty() ? List.of(path(options)) : all;
        }

        private static Stream<Api.Repository> all(GlobalOptions options) {
            return Api.RepositoryList.of(options.client().list(ApiRequests.of(RepositoryCommands.ALL)))
                    .items()
                    .stream();
        }

        /** Without a name, the master searches all repositories. */
        String pathOf(String backup) {
            return ApiRequests.of(RepositoryCommands.ALL, name == null ? "-" : name) + "/backups/"
                    + ApiClient.encodeSegment(backup);
        }
    }

    /** Creates the commands with the clock used for timeouts. */
    public InstanceBackupCommands(InstantSource clock) {
        this.clock = clock;
    }

    @Command(name = "save", description = "Backs up instances now.")
    void save(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin RepositoryOption repository,
            @Parameters(
                            paramLabel = "INSTANCE",
                            arity = "0..*",
                            description =
                                    "Instances to back up. Defaults to what the schedule saves, with its projects.")
                    @Nullable
                    List<String> instances) {
        ApiReply started = options.client()
                .post(repository.path(options) + "/backups", new Api.SaveInstancesRequest().instances(instances));
        follow.awaitResult(options, started, clock, "Backed up");
    }

    @Command(name = "list", description = "Lists backups, newest first, also of deleted instances.")
    void list(
            @Mixin GlobalOptions options,
            @Mixin RepositoryOption repository,
            @Parameters(
                            paramLabel = "INSTANCE",
                            arity = "0..1",
                            description = "Show only the backups of instances with this name.")
                    @Nullable
                    String instance) {
        Api.InstanceBackupList all =
                Api.InstanceBackupList.of(options.client().list(repository.path(options) + "/backups"));
        List<Api.InstanceBackup> shown = all.items().stream()
                .filter(item -> instance == null || item.instanceName().equalsIgnoreCase(instance))
                .toList();

        TextTable<Api.InstanceBackup> table = new TextTable<>(
                Api.InstanceBackup::of,
                backup -> new TableRow()
                        .text("BACKUP", backup.id())
                        .text("INSTANCE", backup.instanceName())
                        .text("TYPE", backup.vm() ? "vm" : "container")
                        .time("SAVED", backup.savedAt())
                        .text("VOLUMES", CellFormatter.capacity(backup.diskBytesJson())));
        options.output()
                .list(
                        all.items(shown),
                        table,
                        "There are no backups here. 'covey backup list' shows those of all repositories.");
    }

    @Command(name = "restore", description = "Creates a new instance from a backup, or gives an instance its data.")
    void restore(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin RepositoryOption repository,
            @Mixin CopyTargetOptions target,
            @Parameters(index = "0", paramLabel = "BACKUP", description = BACKUP) String backup,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "NAME",
                            description = "Name of the instance. Defaults to the one that it had.")
                    @Nullable
                    String name,
            @Option(
                            names = "--in-place",
                            description =
                                    "Replace the data of the instance, which keeps its settings. Its present data goes to the trash.")
                    boolean inPlace) {
        if (inPlace && target.isGiven()) {
            throw new CliException(ExitCode.USAGE, "--on, --pool and --stopped are only for a new instance.");
        }
        String instance = name != null ? name : nameIn(options, repository, backup, inPlace);
        ApiReply started = inPlace
                ? options.client()
                        .post(
                                ApiRequests.of("instances", instance) + ":restore",
                                new Api.RestoreInstanceRequest().backup(backup).repository(repository.name))
                : options.client().post(repository.pathOf(backup) + ":restore", target.body(instance));
        follow.awaitResult(options, started, clock, "Restored");
    }

    /** An instance may have been renamed since its backup, and another may have got its name. */
    private static String nameIn(GlobalOptions options, RepositoryOption repository, String backup, boolean inPlace) {
        if (inPlace && !backup.matches("[0-9a-f]{12}")) {
            return backup;
        }
        var saved = Api.InstanceBackup.of(options.client().get(repository.pathOf(backup)));
        return inPlace ? saved.instance() : saved.instanceName();
    }

    @Command(name = "file", description = "Gets one file from a backup, or lists a directory.")
    void file(
            @Mixin GlobalOptions options,
            @Mixin RepositoryOption repository,
            @Parameters(index = "0", paramLabel = "BACKUP", description = BACKUP) String backup,
            @Parameters(
                            index = "1",
                            paramLabel = "GUEST_PATH",
                            description = "Path in the container, or within the virtual machine's file"
                                    + " system. A final slash lists a directory.")
                    String path,
            @Option(
                            names = "--to",
                            paramLabel = "FILE",
                            defaultValue = "-",
                            description = "File to create. Defaults to standard output.")
                    Path to,
            @Option(
                            names = "--volume",
                            paramLabel = "VOLUME",
                            description = "Volume to read. Defaults to the root disk, or the container's" + " mount.")
                    @Nullable
                    String volume,
            @Option(
                            names = "--partition",
                            paramLabel = "N",
                            description = "Partition to read. Defaults to the first that has the path.")
                    @Nullable
                    Integer partition) {
        FileDownload.save(
                options,
                to,
                () -> options.client()
                        .events(
                                repository.pathOf(backup) + ":read",
                                new Api.BackupFileRequest()
                                        .path(path)
                                        .volume(volume)
                                        .partition(partition)));
    }

    @Command(name = "verify", description = "Reads and checks all backups, in one repository or in each.")
    void verify(@Mixin GlobalOptions options, @Mixin OperationFollower follow, @Mixin RepositoryOption repository) {
        for (String path : repository.paths(options)) {
            follow.awaitResult(options, options.client().post(path + ":verify", Map.of()), clock, "Found no damage in");
        }
    }

    @Command(name = "delete", description = "Deletes a backup.")
    void delete(
            @Mixin GlobalOptions options,
            @Mixin OperationFollower follow,
            @Mixin RepositoryOption repository,
            @Mixin ConfirmOption confirm,
            @Parameters(paramLabel = "BACKUP", description = "The backup's id.") String backup) {
        follow.awaitResult(options, confirm.client(options).delete(repository.pathOf(backup)), clock, "Deleted");
    }
}
