package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.SecretItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps containers' secret files outside their root file systems, so that no snapshot, export or migration has them.
 * Any user in the container can read a file; on the worker, a private directory protects the file. Thread-safe.
 *
 * @param directory holds one directory for each container that has such files
 */
record SecretMounts(Path directory) {

    /**
     * Replaces the files of a container that is about to be created or started, and returns their read-only bind
     * mounts.
     */
    List<String> write(InstanceItem instance) throws IOException {
        erase(instance.getId());
        List<String> binds = new ArrayList<>();
        for (SecretItem secret : instance.getSecretsList()) {
            if (!secret.getPath().isEmpty()) {
                Path file = DurableFiles.createPrivateDirectories(of(instance.getId()))
                        .resolve(String.valueOf(binds.size()));
                DurableFiles.write(
                        file, secret.getContent(), secret.getContent().startsWith("#!") ? "r-xr-xr-x" : "r--r--r--");
                binds.add(file + ":" + secret.getPath() + ":ro,z");
            }
        }
        return binds;
    }

    /** Deletes the files of a container, if it has any. */
    void delete(String instance) throws InstanceException {
        try {
            erase(instance);
        } catch (IOException e) {
            throw new InstanceException(e);
        }
    }

    private void erase(String instance) throws IOException {
        if (Files.exists(of(instance))) {
            DurableFiles.deleteTree(of(instance));
        }
    }

    private Path of(String instance) {
        return directory.resolve(instance + ".secrets");
    }
}
