package dev.covey.cli.command.guests;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.ApiRequests;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.model.json.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code covey backup list} command, which shows the cluster's own backups and those in all repositories. */
@Command(name = "list", description = "Lists the backups of the cluster, its projects and its instances, newest first.")
final class BackupListCommand implements Runnable {
    /** A token may be limited to the cluster's own backups, and an older master does not list projects. */
    private static final Set<ExitCode> HIDDEN = EnumSet.of(ExitCode.FORBIDDEN, ExitCode.NOT_FOUND);

    @Mixin
    GlobalOptions options = new GlobalOptions();

    private record Line(Instant savedAt, TableRow row) {}

    private final List<Line> lines = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();

    @Override
    public void run() {
        Api.Backups cluster = Api.Backups.of(options.client().get(ApiRequests.of("backups")));
        for (Api.Backups.Item file : cluster.items()) {
            add(
                    file.savedAt(),
                    "cluster",
                    "",
                    file.place().isEmpty() ? cluster.to() : file.place(),
                    CellFormatter.bytes(file.bytesJson()),
                    file.name());
        }
        if (!cluster.error().isEmpty()) {
            errors.add(CellFormatter.text(cluster.error()));
        }
        ObjectNode document = (ObjectNode) cluster.json().deepCopy();
        ArrayNode repositories = document.putArray("repositories");
        for (Api.Repository repository : Api.RepositoryList.of(list(ApiRequests.of(RepositoryCommands.ALL)))
                .items()) {
            repositories.add(contentsOf(repository));
        }
        OutputPrinter output = options.output();
        output.list(
                document,
                lines.stream()
                        .sorted(Comparator.comparing(Line::savedAt).reversed())
                        .map(Line::row)
                        .toList(),
                "There are no backups.");
        if (output.isMachineReadable()) {
            return;
        }
        output.note(schedule(cluster));
        if (!errors.isEmpty()) {
            throw new CliException(ExitCode.FAILED, String.join(" ", errors));
        }
    }

    /** One repository that cannot be read does not hide the others. */
    private ObjectNode contentsOf(Api.Repository repository) {
        ObjectNode result = Json.object().put("name", repository.name()).put("error", "");
        ArrayNode items = result.putArray(Api.ResourceList.ITEMS);
        try {
            for (Api.RepositoryItem item : Api.RepositoryItemList.of(
                            list(ApiRequests.of(RepositoryCommands.ALL, repository.id()) + "/contents"))
                    .items()) {
                String size = item.diskBytes() == 0 ? "" : "up to " + CellFormatter.capacity(item.diskBytesJson());
                add(item.savedAt(), item.type(), item.name(), repository.name(), size, item.id());
                items.add(item.json());
            }
        } catch (CliException e) {
            result.put("error", e.getMessage());
            errors.add(
                    CellFormatter.text("Cannot list repository '%s': %s".formatted(repository.name(), e.getMessage())));
        }
        return result;
    }

    private ObjectNode list(String path) {
        try {
            return options.client().list(path);
        } catch (CliException e) {
            if (HIDDEN.contains(e.exit())) {
                return Json.object();
            }
            throw e;
        }
    }

    private void add(String savedAt, String type, String name, String place, String size, String backup) {
        lines.add(new Line(
                Instant.parse(savedAt),
                new TableRow()
                        .time("SAVED", savedAt)
                        .text("TYPE", type)
                        .text("NAME", name)
                        .text("PLACE", place)
                        .text("SIZE", size)
                        .text("BACKUP", backup)));
    }

    private static String schedule(Api.Backups cluster) {
        if (!cluster.hasTo()) {
            return "The cluster's backups have no destination. Set one with 'covey backup schedule --to ...'.";
        }
        String next = cluster.hasNextAt()
                ? CellFormatter.time(cluster.nextAt())
                : cluster.everyHours() > 0 ? "now" : "on demand";
        String excluded = cluster.excluded().isEmpty()
                ? ""
                : " Left out: %s.".formatted(CellFormatter.text(String.join(", ", cluster.excluded())));
        return "The cluster's records%s go to %s. Next backup: %s.%s"
                .formatted(
                        cluster.savesData() ? " and its data" : "",
                        CellFormatter.text(cluster.to()
                                + (cluster.hasSecond()
                                        ? " and " + cluster.second().to()
                                        : "")),
                        next,
                        excluded);
    }
}
