package dev.covey.node.directory;

import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Erases the files of a stopped node that is permanently retired. This runs unattended, so it deletes only the files
 * that Covey wrote. Backups that an administrator keeps in the data directory stay. Idempotent.
 */
record RetiredFiles(DataDirectory directory) {

    /** What a removed node leaves, or a join that fails afterwards; nothing of it has value. */
    private static final Set<String> DISPOSABLE =
            Set.of("removed", "format", "log", "run", "pki", "store", "agent", "joining");

    private static final Set<String> ERASED_ON_REMOVAL =
            Set.of("archive", "firewall", "first-steps", "images", "joined-with", "masters.json", "package", "upgrade");

    /** Erases the secrets. {@code node.json} goes last: until then, a restarted node comes here again. */
    void erase(RetirementReason reason) throws IOException {
        for (Path path :
                List.of(directory.agent(), directory.vpnCore(), directory.adminPassword(), directory.local())) {
            DurableFiles.deleteTree(path);
        }
        if (reason == RetirementReason.REMOVED) {
            eraseAll();
        } else {
            keepForRestore();
        }
    }

    private void eraseAll() throws IOException {
        eraseIn(directory.pki(), _ -> true);
        if (VolumeStore.hasData(directory.guests().resolve("volumes"))) {
            eraseIn(directory.guests(), name -> !name.equals("volumes"));
        } else {
            DurableFiles.deleteTree(directory.guests());
        }
        // A recovery keeps earlier databases beside the current one.
        eraseIn(
                directory.root(),
                name -> ERASED_ON_REMOVAL.contains(name) || name.matches("store(-recover.*|-before-epoch-.*)?"));
        DurableFiles.delete(directory.nodeFile());
    }

    /** The node's key grants nothing without a certificate; the database's secrets are sealed. */
    private void keepForRestore() throws IOException {
        eraseIn(directory.pki(), name -> !name.equals("node.key"));
        for (Path machine : list(directory.guests().resolve("machines"))) {
            DurableFiles.delete(machine.resolve("seed.iso")); // written again at the next boot
        }
        Path archive = DurableFiles.createPrivateDirectories(directory.root().resolve("archive"));
        for (Path path : List.of(directory.store(), directory.masters(), directory.nodeFile())) {
            if (Files.exists(path)) {
                DurableFiles.deleteTree(archive.resolve(path.getFileName()));
                DurableFiles.move(path, archive.resolve(path.getFileName()));
            }
        }
    }

    /** Returns whether a file in a removed node's directory may be lost to a new cluster. */
    static boolean isDisposable(Path file) {
        return DISPOSABLE.contains(String.valueOf(file.getFileName()));
    }

    private static void eraseIn(Path parent, Predicate<String> names) throws IOException {
        for (Path path : list(parent)) {
            if (names.test(String.valueOf(path.getFileName()))) {
                DurableFiles.deleteTree(path);
            }
        }
    }

    private static List<Path> list(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(parent)) {
            return files.toList();
        }
    }
}
