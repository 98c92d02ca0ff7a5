package dev.covey.node.unjoined;

import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.disk.DurableFiles;
import dev.covey.node.directory.DataDirectory;
import dev.covey.pki.secretfile.SecretFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The root-only file that holds the join page's access code. The file is outside the data directory, because a join
 * requires an empty data directory, even after this process was killed.
 */
final class CodeFile implements AutoCloseable {

    private static final Path USUAL = Path.of("/var/lib/covey");

    private final Path folder;
    private final Optional<Path> file;

    private CodeFile(Path folder, Optional<Path> file) {
        this.folder = folder;
        this.file = file;
    }

    /** Writes the code to a file if the folder is writable. */
    static CodeFile write(Path folder, DataDirectory directory, MachineCode code) {
        Path root = directory.root();
        String suffix = root.equals(USUAL)
                ? ""
                : "-" + Sha256Digests.hex(root.toString()).substring(0, 8);
        Path file = folder.resolve("join-code" + suffix);
        try {
            SecretFile.ensurePrivateDirectory(folder);
            SecretFile.write(file, code.text() + "\n");
            return new CodeFile(folder, Optional.of(file));
        } catch (ProblemException e) {
            return new CodeFile(folder, Optional.empty());
        }
    }

    /** Absent if it could not be written. */
    Optional<Path> file() {
        return file;
    }

    @Override
    public void close() {
        if (file.isEmpty()) {
            return;
        }
        SecretFile.delete(file.get());
        try {
            DurableFiles.delete(folder);
        } catch (IOException e) {
            // The folder holds another file, so it stays.
        }
    }
}
