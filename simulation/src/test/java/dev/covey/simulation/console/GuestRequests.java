package dev.covey.simulation.console;

import com.google.protobuf.ByteString;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.simulation.ClusterSimulation;
import dev.covey.simulation.master.JobUnfinishedError;
import dev.covey.simulation.time.NodeClock;
import dev.covey.simulation.worker.SimulatedHypervisor;
import dev.covey.wire.v1.ArchiveReply;
import dev.covey.wire.v1.ArchiveRequest;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.LogBatch;
import dev.covey.wire.v1.LoggedLine;
import dev.covey.wire.v1.MigrationProgress;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.SearchLogs;
import dev.covey.wire.v1.StoredBackup;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Answers the masters' requests about guests, as workers would. Jobs ask under the simulation's lock, and the API on
 * its own threads.
 */
final class GuestRequests {

    /** Long enough for a test to see and cancel a migration. */
    private static final Duration MIGRATION_TIME = Duration.ofSeconds(3);

    /** A master reads the file of a pulled image as its configuration. */
    private static final String IMAGE = "{}";

    private static final String LOG_LINE = "\033[32mnginx\033[0m listens on port 80";

    private record Saved(String location, StoredBackup backup, ArchiveRequest.InstanceSource source) {}

    private final ClusterSimulation simulation;
    private final SimulatedHypervisor hypervisor;
    private final InstantSource time;
    private final List<Saved> saved = new CopyOnWriteArrayList<>();
    private final Map<String, Instant> migratingSince = new HashMap<>();

    GuestRequests(ClusterSimulation simulation, SimulatedHypervisor hypervisor, InstantSource time) {
        this.simulation = simulation;
        this.hypervisor = hypervisor;
        this.time = time;
    }

    List<NodeReply.Builder> answer(String node, NodeRequest request) {
        List<NodeReply.Builder> replies = new ArrayList<>();
        if (request.hasAttachment()) {
            replies.add(NodeReply.newBuilder().setAcknowledged(0));
        }
        replies.addAll(perform(node, request));
        // A console ends with 1 when another viewer takes it over.
        replies.add(NodeReply.newBuilder().setExitCode(request.hasOpenConsole() ? 1 : 0));
        return replies;
    }

    private List<NodeReply.Builder> perform(String node, NodeRequest request) {
        // Only a migration is left unfinished, and attached to again.
        if (request.hasMigration() || request.getAttachment().getStarted()) {
            return migrate(request.getAttachment().getKey());
        }
        if (request.hasRestart()) {
            restart(request.getInstance());
        } else if (request.getVolume().hasReplicate()) {
            hypervisor.replicate(request.getVolume().getVolume(), time.instant());
        }
        return switch (request.getTaskCase()) {
            case READ_LOG -> List.of(output(LOG_LINE + "\n"));
            case SEARCH_LOGS -> search(node, request.getSearchLogs());
            case OPEN_CONSOLE -> List.of(output("debian login: "));
            case PULL, SNAPSHOT -> List.of(content(), output(IMAGE));
            case REPOSITORY -> list(request.getRepository());
            case ARCHIVE -> copy(request.getArchive());
            default -> List.of();
        };
    }

    /** Each instance has written one line. A worker also knows any instance that is deleted. */
    private List<NodeReply.Builder> search(String node, SearchLogs query) {
        Resources resources;
        synchronized (simulation) {
            resources = simulation.newest();
        }
        Stream<String> present = resources.list(GuestKinds.INSTANCE).stream()
                .filter(each -> each.status()
                        .filter(status -> status.node().equals(node))
                        .isPresent())
                .filter(each -> each.id().equals(query.getInstance())
                        || each.spec()
                                .owner()
                                .filter(owner -> query.getOwnersList().contains(owner.cluster()))
                                .isPresent())
                .map(Resource::name);
        Stream<String> deleted = Stream.of(query.getInstance())
                .filter(id -> !id.isEmpty() && !resources.exists(GuestKinds.INSTANCE, id));
        LogBatch.Builder batch = LogBatch.newBuilder().setCaughtUp(true);
        Stream.concat(present, deleted)
                .filter(_ -> LOG_LINE.contains(query.getPattern()))
                .forEach(name -> batch.addLines(LoggedLine.newBuilder()
                        .setTimeNanos(ChronoUnit.NANOS.between(Instant.EPOCH, NodeClock.BEGINNING))
                        .setInstance(name)
                        .setText(LOG_LINE)));
        return List.of(NodeReply.newBuilder().setLog(batch));
    }

    private void restart(String instance) {
        synchronized (simulation) {
            hypervisor.restart(instance);
            simulation.machines().forEach(machine -> machine.dock().applySettings(instance));
        }
    }

    private List<NodeReply.Builder> migrate(String key) {
        Instant since = migratingSince.computeIfAbsent(key, _ -> time.instant());
        if (time.instant().isBefore(since.plus(MIGRATION_TIME))) {
            throw new JobUnfinishedError();
        }
        return List.of(
                NodeReply.newBuilder()
                        .setMigration(MigrationProgress.newBuilder().setStage(MigrationProgress.Stage.DISKS)),
                NodeReply.newBuilder()
                        .setMigration(MigrationProgress.newBuilder().setStage(MigrationProgress.Stage.HANDED_OVER)));
    }

    private List<NodeReply.Builder> list(RepositoryRequest request) {
        List<StoredBackup> backups = saved.reversed().stream()
                .filter(each -> each.location().equals(request.getRepository().getLocation()))
                .map(Saved::backup)
                .toList();
        return List.of(archive(ArchiveReply.newBuilder().addAllBackups(backups)));
    }

    /** Saves, restores or clones an instance, with source and sink on one worker. */
    private List<NodeReply.Builder> copy(ArchiveRequest request) {
        if (request.hasSave()) {
            StoredBackup backup = request.getSave().getBackup().toBuilder()
                    .setSavedMillis(time.millis())
                    .build();
            saved.add(new Saved(request.getSave().getRepository().getLocation(), backup, request.getInstance()));
            return List.of(archive(ArchiveReply.newBuilder()));
        }
        ArchiveRequest.InstanceSource source = saved.stream()
                .filter(each -> each.backup().getId().equals(request.getBackup().getId()))
                .map(Saved::source)
                .findFirst()
                .orElseGet(request::getInstance);
        return List.of(
                archive(ArchiveReply.newBuilder().setManifest(source.getManifest())),
                archive(ArchiveReply.newBuilder().setFilledDisks(source.getVolumesCount())),
                content(),
                output(IMAGE));
    }

    private static NodeReply.Builder archive(ArchiveReply.Builder reply) {
        return NodeReply.newBuilder().setArchive(reply);
    }

    private static NodeReply.Builder content() {
        return NodeReply.newBuilder()
                .setContent(
                        Content.newBuilder().setDigest(Sha256Digests.hex(IMAGE)).setLength(IMAGE.length()));
    }

    private static NodeReply.Builder output(String text) {
        return NodeReply.newBuilder().setOutput(ByteString.copyFromUtf8(text));
    }
}
