package dev.covey.agent.guests.archives;

import dev.covey.agent.platform.requests.TaskException;
import dev.covey.model.json.Json;
import dev.covey.wire.BackupOwners;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.StoredBackup;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import tools.jackson.databind.JsonNode;

/**
 * Keeps archives in a restic repository. A backup is one snapshot, with one archive or with {@link BackupLayers}. The
 * snapshot's host is the backup's owner, and the snapshot's tags describe the backup.
 */
record ResticRepository(ResticProgram restic) {
    /** The name of an archive that no changes can follow. No program mistakes a base for the newest data, then. */
    private static final String FILE = "instance.tar";

    private static final Set<String> ARCHIVES = Set.of(FILE, BackupLayers.BASE);
    /** Stands for a comma in a name, which would otherwise begin another tag. */
    private static final String COMMA = "%2C";

    private static final int MAX_LISTED = 10_000;
    /** The id and the size of the volume that a disk was read from. */
    private static final Pattern DISK_TAG = Pattern.compile("([^:]+):([0-9]{1,18})");

    /** restic also saves an input that ends early, so a backup counts only once it has this tag. */
    private static final String COMPLETE = "complete";

    /** restic exits with 0 also if it could not tag a snapshot. */
    private static final Pattern TAGGED = Pattern.compile("modified (tags on )?1 snapshot");

    /** What a new file system has, and what an interrupted {@code restic init} leaves. */
    private static final Set<String> HARMLESS = Set.of("lost+found", "data", "index", "keys", "locks", "snapshots");

    /** A backup, with restic's id for it. */
    private record Snapshot(String id, StoredBackup backup, boolean complete) {
        String owner() {
            return backup.getInstance();
        }
    }

    /** Checks the passphrase, or creates the repository where there is none. */
    void open() throws IOException {
        String location = restic.access().getLocation();
        if (location.startsWith("/")) {
            Path directory = Path.of(location);
            if (Files.exists(directory.resolve("config"))) {
                restic.run("cat", "config", "--no-lock");
            } else if (Stream.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]))
                    .allMatch(HARMLESS::contains)) {
                restic.run("init");
            } else {
                throw new IOException("%s contains other files and is not a repository. Choose an empty directory."
                        .formatted(directory));
            }
            return;
        }
        try {
            restic.run("cat", "config", "--no-lock");
        } catch (IOException e) {
            if (!TaskException.reason(e).contains("does not exist")) {
                throw e;
            }
            restic.run("init");
        }
    }

    /** Saves an archive, and returns how many of its bytes were new to the repository. */
    long save(StoredBackup backup, InputStream archive) throws IOException {
        String file = backup.getVersion().isEmpty() ? FILE : BackupLayers.BASE;
        return complete(summary(restic.feed(archive, saving(backup, "--stdin", "--stdin-filename", file))));
    }

    /**
     * The same for an archive of changes.
     *
     * @throws UnreadableBaseException if the repository lacks data of the backup that they apply to
     */
    long save(StoredBackup backup, BackupLayers changes) throws IOException {
        List<JsonNode> parent = describe(backup.getInstance(), changes.parent());
        Path directory = Files.createTempDirectory(restic.work().directory(), "layers");
        int placeholders = changes.writeTo(
                directory,
                parent.stream()
                        .skip(1)
                        .map(file -> new BackupLayers.StoredFile(
                                file.path("name").asString(""),
                                file.path("size").asLong(0),
                                Instant.parse(file.path("mtime").asString(""))))
                        .toList());
        String id = parent.getFirst().path("id").asString("");
        JsonNode summary;
        try {
            summary = summary(
                    restic.runIn(directory, saving(backup, "--parent", id, "--ignore-inode", "--ignore-ctime", ".")));
        } catch (IOException e) {
            // That is how restic reports a placeholder whose data the repository has lost.
            throw TaskException.reason(e).contains("source file could not be read")
                    ? new UnreadableBaseException(e)
                    : e;
        }
        if (summary.path("files_unmodified").asInt(0) != placeholders) {
            throw new UnreadableBaseException("restic has read a placeholder.");
        }
        return complete(summary);
    }

    /** Returns a snapshot, and after it its files. */
    private List<JsonNode> describe(String owner, String version) throws UnreadableBaseException {
        List<JsonNode> lines;
        try {
            lines = lines(restic.run(
                    latest("ls", "--json", "--host=" + owner, "--tag=%s,version=%s".formatted(COMPLETE, version))));
        } catch (IOException e) {
            throw new UnreadableBaseException(e);
        }
        if (lines.isEmpty()) {
            throw new UnreadableBaseException("The earlier backup is gone.");
        }
        return lines;
    }

    private static List<String> saving(StoredBackup backup, String... source) {
        String tags = "covey,id=%s,name=%s,machine=%s,bytes=%d"
                        .formatted(
                                backup.getId(),
                                backup.getName().replace(",", COMMA),
                                backup.getMachine(),
                                backup.getDiskBytes())
                + (backup.getVersion().isEmpty() ? "" : ",version=" + backup.getVersion())
                + (backup.getNeeds().isEmpty() ? "" : ",needs=" + backup.getNeeds())
                + IntStream.range(0, backup.getVolumesCount())
                        .mapToObj(i -> ",disk-%d=%s:%d".formatted(i, backup.getVolumes(i), backup.getSizes(i)))
                        .collect(Collectors.joining());
        return Stream.concat(
                        Stream.of("backup", "--json", "--quiet", "--host", backup.getInstance(), "--tag", tags),
                        Stream.of(source))
                .toList();
    }

    private static JsonNode summary(byte[] output) throws IOException {
        return lines(output).stream()
                .filter(line -> line.has("snapshot_id"))
                .findFirst()
                .orElseThrow(ResticRepository::notSaved);
    }

    private static List<JsonNode> lines(byte[] output) {
        return new String(output, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.contains("{"))
                .map(line -> Json.readTree(Json.utf8(line.substring(line.indexOf('{')))))
                .toList();
    }

    /** Tags only this snapshot, because an earlier attempt may have left a broken one with the same id. */
    private long complete(JsonNode summary) throws IOException {
        String id = summary.path("snapshot_id").asString("");
        if (!TAGGED.matcher(new String(restic.run("tag", "--no-lock", "--add", COMPLETE, id), StandardCharsets.UTF_8))
                .find()) {
            throw notSaved();
        }

        return summary.path("data_added").asLong(0);
    }

    private static IOException notSaved() {
        return new IOException("restic has reported success, but the repository does not have the backup.");
    }

    /** Opens a backup for an {@link ArchiveReader}, or whatever else was saved as one archive. */
    InputStream read(String id) throws IOException {
        InputStream files =
                new BufferedInputStream(dump("--tag=%s,id=%s".formatted(COMPLETE, id)), ArchiveFormat.BLOCK_BYTES);
        try {
            files.mark(ArchiveFormat.BLOCK_BYTES);
            TarArchiveInputStream tar = new TarArchiveInputStream(files);
            if (ARCHIVES.contains(ArchiveFormat.next(tar))) {
                return tar;
            }
            files.reset();
            return files;
        } catch (IOException e) {
            files.close();
            throw e;
        }
    }

    /** Opens the last archive of an owner that has all data. */
    InputStream readBase(String owner) throws IOException {
        TarArchiveInputStream tar = new TarArchiveInputStream(dump("--host=" + owner, "--tag=" + COMPLETE));
        try {
            for (String name = ArchiveFormat.next(tar); !name.isEmpty(); name = ArchiveFormat.next(tar)) {
                if (ARCHIVES.contains(name)) {
                    return tar;
                }
            }
            throw new IOException("The backup has no archive.");
        } catch (IOException e) {
            tar.close();
            throw e;
        }
    }

    /** Opens all files of the newest snapshot that matches, as a tar file in the order of their names. */
    private InputStream dump(String... filters) throws IOException {
        List<String> words = new ArrayList<>(latest("dump", filters));
        words.addAll(List.of("/", "--quiet"));
        return restic.open(words);
    }

    private static List<String> latest(String command, String... options) {
        return Stream.of(Stream.of(command, "--no-lock"), Stream.of(options), Stream.of("latest"))
                .flatMap(words -> words)
                .toList();
    }

    /** Returns the newest complete backups. */
    List<StoredBackup> list() throws IOException {
        return snapshots().stream()
                .filter(Snapshot::complete)
                .map(Snapshot::backup)
                .sorted(Comparator.comparingLong(StoredBackup::getSavedMillis).reversed())
                .limit(MAX_LISTED)
                .toList();
    }

    /** Reads and checks all data. */
    void verify() throws IOException {
        try {
            restic.run("check", "--read-data", "--quiet");
        } catch (IOException e) {
            throw new IOException(
                    "The repository did not pass the check. If data is damaged, add a new"
                            + " repository and back up to it. restic ended with: "
                            + e.getMessage(),
                    e);
        }
    }

    void delete(String id) throws IOException {
        List<Snapshot> unwanted = snapshots().stream()
                .filter(snapshot -> snapshot.backup().getId().equals(id))
                .toList();
        if (!unwanted.isEmpty()) {
            forget(unwanted);
            tidy(unwanted.stream().map(Snapshot::owner).toList());
        }
    }

    /** Deletes the backups of some owners that no rule keeps. */
    void retain(RepositoryRequest.Retention rules) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                "forget",
                "--quiet",
                "--group-by=host",
                "--tag=covey," + COMPLETE,
                "--keep-last=" + rules.getLast(),
                "--keep-hourly=" + rules.getHourly(),
                "--keep-daily=" + rules.getDaily(),
                "--keep-weekly=" + rules.getWeekly(),
                "--keep-monthly=" + rules.getMonthly()));
        rules.getInstancesList().forEach(owner -> words.add("--host=" + owner));
        restic.run(words);
        if (!rules.getLeavesData()) {
            tidy(rules.getInstancesList());
        }
    }

    /**
     * Deletes the interrupted backups of some owners and the parts that none of their backups needs, and frees the
     * space. Parts go after their backups, so that no listed backup ever lacks one.
     */
    private void tidy(List<String> owners) throws IOException {
        List<String> ofParts = owners.stream()
                .flatMap(owner -> BackupOwners.ofParts(owner).stream())
                .toList();
        List<Snapshot> all = snapshots();
        List<Snapshot> kept = all.stream()
                .filter(snapshot -> snapshot.complete() && owners.contains(snapshot.owner()))
                .toList();
        List<Snapshot> unwanted = all.stream()
                .filter(snapshot -> ofParts.contains(snapshot.owner())
                        ? !snapshot.complete()
                                || kept.stream().noneMatch(each -> BackupOwners.needs(each.backup(), snapshot.backup()))
                        : !snapshot.complete() && owners.contains(snapshot.owner()))
                .toList();
        if (!unwanted.isEmpty()) {
            forget(unwanted, "--prune");
        } else {
            restic.run("prune", "--quiet");
        }
    }

    private void forget(List<Snapshot> snapshots, String... options) throws IOException {
        restic.run(Stream.of(
                        Stream.of("forget", "--quiet"),
                        Stream.of(options),
                        snapshots.stream().map(Snapshot::id))
                .flatMap(words -> words)
                .toList());
    }

    private List<Snapshot> snapshots() throws IOException {
        return Json.readTree(restic.run("snapshots", "--no-lock", "--json", "--tag", "covey"))
                .valueStream()
                .map(ResticRepository::snapshot)
                .toList();
    }

    private static Snapshot snapshot(JsonNode snapshot) {
        List<String> tags =
                snapshot.path("tags").valueStream().map(tag -> tag.asString("")).toList();
        StoredBackup.Builder backup = StoredBackup.newBuilder();
        Stream.iterate(0, i -> i + 1)
                .map(i -> DISK_TAG.matcher(tag(tags, "disk-%d=".formatted(i))))
                .takeWhile(Matcher::matches)
                .forEach(disk -> backup.addVolumes(disk.group(1)).addSizes(Long.parseLong(disk.group(2))));
        return new Snapshot(
                snapshot.path("id").asString(""),
                backup.setId(tag(tags, "id="))
                        .setInstance(snapshot.path("hostname").asString(""))
                        .setName(tag(tags, "name=").replace(COMMA, ","))
                        .setMachine(tag(tags, "machine=").equals("true"))
                        .setDiskBytes(tag(tags, "bytes=")
                                .transform(text -> text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0))
                        .setSavedMillis(Instant.parse(snapshot.path("time").asString(""))
                                .toEpochMilli())
                        .setVersion(tag(tags, "version="))
                        .setNeeds(tag(tags, "needs="))
                        .build(),
                tags.contains(COMPLETE));
    }

    private static String tag(List<String> tags, String prefix) {
        return tags.stream()
                .filter(tag -> tag.startsWith(prefix))
                .map(tag -> tag.substring(prefix.length()))
                .findFirst()
                .orElse("");
    }
}
