package dev.covey.agent.guests.archives;

import dev.covey.agent.guests.archives.ArchiveReader.Content;
import dev.covey.agent.guests.archives.ArchiveReader.Entry;
import dev.covey.agent.guests.volumes.ConfinedDisk;
import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.model.json.Json;
import dev.covey.wire.v1.ArchiveRequest;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import tools.jackson.databind.JsonNode;

/**
 * Reads one file, or the names in one directory, from an archive. A guest's file system is never mounted: GRUB's
 * drivers read it, in a process without privileges.
 */
record ArchivedFiles(ArchiveRequest.FileSink wanted, ArchiveWorkspace work) {
    private static final Pattern DEVICE = Pattern.compile("\\((loop0|lvm/)[^)\\s]*\\)");
    private static final int MAX_DEVICES = 64;

    /** Finds the file in an archive and writes it. */
    void copy(ArchiveReader archive, OutputStream to) throws IOException {
        List<JsonNode> disks =
                Json.readTree(archive.manifest()).path("disks").valueStream().toList();
        Optional<JsonNode> disk = choose(disks);
        if (disk.isEmpty()) {
            copyFromRoot(archive, to);
            return;
        }
        int index = disks.indexOf(disk.get());
        Predicate<Entry> ofDisk = entry -> entry.hasBlocks() && entry.disk() == index;
        if (archive.next(new Entry(Content.DISK, index)::equals).isEmpty()) {
            throw missing();
        }

        ConfinedDisk copy = ConfinedDisk.in(work.directory());
        Path file = ArchiveFormat.extract(archive.content(), copy.file());
        if (archive.hasChanges()) {
            DiskFiles.extend(file, disk.get().path("bytes").asLong(0));
            for (Optional<Entry> next = archive.next(ofDisk); next.isPresent(); next = archive.next(ofDisk)) {
                archive.update(next.get(), file);
            }
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r--r--"));
        int mount = wanted.getVolume().isEmpty() ? mountOf(disk.get()).length() : 1;
        copyFromDisk(copy, wanted.getPath().substring(mount - 1), to);
    }

    private Optional<JsonNode> choose(List<JsonNode> disks) throws IOException {
        if (wanted.getVolume().isEmpty()) {
            return disks.stream()
                    .filter(disk -> !disk.path("path").asString("").isEmpty())
                    .filter(disk -> wanted.getPath().startsWith(mountOf(disk)))
                    .max(Comparator.comparingInt(disk -> mountOf(disk).length()));
        }
        List<String> names =
                disks.stream().map(disk -> disk.path("name").asString("")).toList();
        if (!names.contains(wanted.getVolume())) {
            throw new IOException(
                    "The backup has no volume '%2$s'. Choose one of %1$s.".formatted(names, wanted.getVolume()));
        }
        return Optional.of(disks.get(names.indexOf(wanted.getVolume())));
    }

    /** Returns where a disk is mounted, with a final slash. */
    private static String mountOf(JsonNode disk) {
        return disk.path("path").asString("").replaceFirst("/?$", "/");
    }

    private void copyFromRoot(ArchiveReader archive, OutputStream to) throws IOException {
        var files = new RootFiles(work.directory());
        for (Optional<Entry> next = archive.next(); next.isPresent(); next = archive.next()) {
            files.take(next.get(), archive);
        }
        Path merged = files.merged().orElseThrow(this::missing);
        try (var root = new TarArchiveInputStream(new BufferedInputStream(Files.newInputStream(merged)))) {
            copyFromRoot(root, to);
        }
    }

    private void copyFromRoot(TarArchiveInputStream root, OutputStream to) throws IOException {
        String path = wanted.getPath();
        boolean found = path.equals("/");
        for (String entry = ArchiveFormat.next(root); !entry.isEmpty(); entry = ArchiveFormat.next(root)) {
            String name = "/" + entry.replaceFirst("^\\.?/", "");
            if (name.equals(path) && !path.endsWith("/")) {
                String link = root.getCurrentEntry().getLinkName();
                if (!link.isEmpty()) {
                    throw new IOException("%s is a link to %s. Ask for that file.".formatted(path, link));
                }
                root.transferTo(to);
                return;
            }
            if (path.endsWith("/") && name.startsWith(path)) {
                found = true;
                String rest = name.substring(path.length());
                to.write(Json.utf8(rest.matches("[^/]+/?") ? rest + "\n" : ""));
            }
        }
        if (!found) {
            throw missing();
        }
    }

    private void copyFromDisk(ConfinedDisk disk, String path, OutputStream to) throws IOException {
        String partition = wanted.getPartition() == 0 ? ".*" : ".*,[a-z]+%d\\)".formatted(wanted.getPartition());
        List<String> devices = DEVICE.matcher(ask(disk, "ls"))
                .results()
                .map(found -> found.group())
                .filter(device -> device.matches(partition))
                .sorted()
                .limit(MAX_DEVICES)
                .toList();
        for (String device : devices) {
            if (path.endsWith("/")) {
                String names = ask(disk, "--", "ls", "-l", device + path).strip();
                if (!names.isEmpty()) {
                    to.write(Json.utf8(names + "\n"));
                    return;
                }
            } else if (succeeds(disk, "--length=1", "crc", device + path)) {
                try (ArchiveProgram reader = start(disk, "cat", device + path)) {
                    reader.output().transferTo(to);
                }
                return;
            }
        }
        throw missing();
    }

    private boolean succeeds(ConfinedDisk disk, String... arguments) throws IOException {
        try (ArchiveProgram reader = start(disk, arguments)) {
            byte[] _ = reader.result();
            return true;
        } catch (IOException e) {
            work.check();
            return false;
        }
    }

    private String ask(ConfinedDisk disk, String... arguments) throws IOException {
        try (ArchiveProgram reader = start(disk, arguments)) {
            return new String(reader.result(), StandardCharsets.UTF_8);
        }
    }

    private ArchiveProgram start(ConfinedDisk disk, String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(work.require("grub-common", "grub-fstest"), disk.path()));
        words.addAll(List.of(arguments));
        return work.start(work.command("util-linux", disk.command(words)));
    }

    private IOException missing() {
        return new IOException("The backup has no %s that Covey can read. A directory needs a final slash."
                .formatted(wanted.getPath()));
    }
}
