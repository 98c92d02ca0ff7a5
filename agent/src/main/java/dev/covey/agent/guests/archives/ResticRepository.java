package dev.covey.agent.guests.archives;

import dev.covey.agent.platform.requests.TaskException;
import dev.covey.model.json.Json;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.wire.v1.RepositoryAccess;
import dev.covey.wire.v1.RepositoryRequest;
import dev.covey.wire.v1.StoredBackup;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Keeps archives in a restic repository. A backup is one snapshot with one file; the snapshot's host is the instance's
 * id, and the snapshot's tags describe the backup.
 *
 * @param cache restic's copy of the repository's indexes
 */
record ResticRepository(RepositoryAccess access, ArchiveWorkspace work, Path cache) {
    private static final String FILE = "instance.tar";
    private static final int MAX_LISTED = 10_000;

    /** restic also saves an input that ends early, so a backup counts only once it has this tag. */
    private static final String COMPLETE = "complete";

    /** What a new file system has, and what an interrupted {@code restic init} leaves. */
    private static final Set<String> HARMLESS = Set.of("lost+found", "data", "index", "keys", "locks", "snapshots");

    /** Checks the passphrase, or creates the repository where there is none. */
    void open() throws IOException {
        if (access.getLocation().startsWith("/")) {
            Path directory = Path.of(access.getLocation());
            if (Files.exists(directory.resolve("config"))) {
                run("cat", "config", "--no-lock");
            } else if (Stream.of(Objects.requireNonNullElse(directory.toFile().list(), new String[0]))
                    .allMatch(HARMLESS::contains)) {
                run("init");
            } else {
                throw new IOException("%s contains other files and is not a repository. Choose an empty directory."
                        .formatted(directory));
            }
            return;
        }
        try {
            run("cat", "config", "--no-lock");
        } catch (IOException e) {
            if (!TaskException.reason(e).contains("does not exist")) {
                throw e;
            }
            run("init");
        }
    }

    void unlock() throws IOException {
        run("unlock");
    }

    /** Saves an archive, and returns how many of its bytes were new to the repository. */
    long save(StoredBackup backup, InputStream archive) throws IOException {
        String tags = "covey,id=%s,name=%s,machine=%s,bytes=%d"
                .formatted(backup.getId(), backup.getName(), backup.getMachine(), backup.getDiskBytes());
        byte[] summary;
        try (ArchiveProgram restic = start(
                "backup",
                "--json",
                "--quiet",
                "--stdin",
                "--stdin-filename",
                FILE,
                "--host",
                backup.getInstance(),
                "--tag",
                tags)) {
            byte[] buffer = new byte[ArchiveFormat.BLOCK_BYTES];
            for (int count = archive.read(buffer); count >= 0; count = archive.read(buffer)) {
                feed(restic, buffer, count);
            }
            restic.input().close();
            summary = restic.result();
        }
        run("tag", "--no-lock", "--tag", "id=" + backup.getId(), "--add", COMPLETE);
        if (snapshots("covey,%s,id=%s".formatted(COMPLETE, backup.getId()))
                .findAny()
                .isEmpty()) {
            throw new IOException("restic has reported success, but the repository does not have the backup.");
        }
        return new String(summary, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.contains("\"data_added\""))
                .mapToLong(line -> Json.readTree(Json.utf8(line.substring(line.indexOf('{'))))
                        .path("data_added")
                        .asLong(0))
                .sum();
    }

    private static void feed(ArchiveProgram restic, byte[] buffer, int count) throws IOException {
        try {
            restic.input().write(buffer, 0, count);
        } catch (IOException e) {
            restic.awaitSuccess(); // its own message says more than a broken pipe
            throw new IOException("restic has ended before it had read the archive.", e);
        }
    }

    /** Opens the archive of a backup. */
    InputStream read(String id) throws IOException {
        return start("dump", "--no-lock", "--quiet", "--tag", COMPLETE + ",id=" + id, "latest", "/" + FILE)
                .output();
    }

    /** The same, but reading fails unless it is a backup of the instance with this id. */
    InputStream read(String id, String instance) throws IOException {
        return start(
                        "dump",
                        "--no-lock",
                        "--quiet",
                        "--host",
                        instance,
                        "--tag",
                        COMPLETE + ",id=" + id,
                        "latest",
                        "/" + FILE)
                .output();
    }

    /** Returns the newest complete backups. */
    List<StoredBackup> list() throws IOException {
        return snapshots("covey")
                .filter(ResticRepository::isComplete)
                .map(snapshot -> StoredBackup.newBuilder()
                        .setId(tag(snapshot, "id="))
                        .setInstance(snapshot.path("hostname").asString(""))
                        .setName(tag(snapshot, "name="))
                        .setMachine(tag(snapshot, "machine=").equals("true"))
                        .setDiskBytes(tag(snapshot, "bytes=")
                                .transform(text -> text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0))
                        .setSavedMillis(Instant.parse(snapshot.path("time").asString(""))
                                .toEpochMilli())
                        .build())
                .sorted(Comparator.comparingLong(StoredBackup::getSavedMillis).reversed())
                .limit(MAX_LISTED)
                .toList();
    }

    /** Reads and checks all data. */
    void verify() throws IOException {
        unlock();
        try {
            run("check", "--read-data", "--quiet");
        } catch (IOException e) {
            throw new IOException(
                    "The repository did not pass the check. If data is damaged, add a new"
                            + " repository and back up to it. restic ended with: "
                            + e.getMessage(),
                    e);
        }
    }

    void delete(String id) throws IOException {
        unlock();
        forget(snapshot -> tag(snapshot, "id=").equals(id));
    }

    /** Deletes the backups of some instances that no rule keeps, and their interrupted ones. */
    void retain(RepositoryRequest.Retention rules) throws IOException {
        unlock(); // a backup that was given up has left its lock
        forget(snapshot -> !isComplete(snapshot)
                && rules.getInstancesList().contains(snapshot.path("hostname").asString("")));
        List<String> words = new ArrayList<>(List.of(
                "forget",
                "--quiet",
                "--prune",
                "--group-by=host",
                "--tag=covey," + COMPLETE,
                "--keep-last=" + rules.getLast(),
                "--keep-hourly=" + rules.getHourly(),
                "--keep-daily=" + rules.getDaily(),
                "--keep-weekly=" + rules.getWeekly(),
                "--keep-monthly=" + rules.getMonthly()));
        rules.getInstancesList().forEach(instance -> words.add("--host=" + instance));
        run(words.toArray(String[]::new));
    }

    private void forget(Predicate<JsonNode> unwanted) throws IOException {
        List<String> ids = snapshots("covey")
                .filter(unwanted)
                .map(snapshot -> snapshot.path("id").asString(""))
                .toList();
        if (!ids.isEmpty()) {
            run(Stream.concat(Stream.of("forget", "--quiet", "--prune"), ids.stream())
                    .toArray(String[]::new));
        }
    }

    private Stream<JsonNode> snapshots(String tags) throws IOException {
        try (ArchiveProgram restic = start("snapshots", "--no-lock", "--json", "--tag", tags)) {
            return Json.readTree(restic.result()).valueStream();
        }
    }

    private static boolean isComplete(JsonNode snapshot) {
        return snapshot.path("tags")
                .valueStream()
                .anyMatch(tag -> tag.asString("").equals(COMPLETE));
    }

    private static String tag(JsonNode snapshot, String prefix) {
        return snapshot.path("tags")
                .valueStream()
                .map(tag -> tag.asString(""))
                .filter(tag -> tag.startsWith(prefix))
                .map(tag -> tag.substring(prefix.length()))
                .findFirst()
                .orElse("");
    }

    private void run(String... arguments) throws IOException {
        try (ArchiveProgram restic = start(arguments)) {
            restic.output().transferTo(OutputStream.nullOutputStream());
        }
    }

    private ArchiveProgram start(String... arguments) throws IOException {
        ExternalProgram restic = work.command(
                "restic",
                Stream.concat(Stream.of("restic"), Stream.of(arguments)).toList());
        restic.variables(Map.of(
                "RESTIC_REPOSITORY", access.getLocation(),
                "RESTIC_PASSWORD", access.getPassphrase(),
                "RESTIC_CACHE_DIR", cache.toString(),
                "AWS_DEFAULT_REGION", access.getRegion(),
                "AWS_ACCESS_KEY_ID", access.getAccessKey(),
                "AWS_SECRET_ACCESS_KEY", access.getSecretKey()));
        return work.start(restic);
    }

    @Override
    public String toString() {
        return access.getLocation();
    }
}
