package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.volumes.VolumeMounts;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.wire.v1.HostFolderItem;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives containers the folders of their worker. A container may have put a symlink anywhere below an allowed folder, so
 * the engine never gets such a path. It gets a mount point, which has the checked folder while the container starts.
 * Thread-safe for different instances; methods block.
 */
record HostFolderMounts(HostPrograms programs) {
    /** Outside the data directory, so that nothing which deletes Covey's files can reach the user's. */
    private static final Path POINTS = Path.of("/run/covey-folders");

    /**
     * Descends one directory at a time, and creates a missing one as Docker does. The working directory cannot be
     * exchanged between its check and the mount.
     */
    private static final String MOUNT = """
            point=$1 allowed=$2 && shift 2
            cd -P "$allowed" 2>/dev/null || { echo "the folder $allowed does not exist"; exit 1; }
            top=$(pwd -P)
            for name; do
                [ -e "./$name" ] || mkdir "./$name" || exit 1
                cd -P "./$name" 2>/dev/null || { echo "'$name' in $allowed is not a folder"; exit 1; }
                case $(pwd -P)/ in "$top"/*) ;; *) echo "the symlink '$name' leads out of $allowed"; exit 1 ;; esac
            done
            mount --no-canonicalize --rbind --make-rslave . "$point"
            """;

    /** Returns the mounts of a container that is about to be created, as the engine takes them. */
    List<String> binds(InstanceItem instance) throws IOException {
        List<String> binds = new ArrayList<>();
        for (HostFolderItem folder : instance.getHostFoldersList()) {
            binds.add("%s:%s:%s,nodev,nosuid"
                    .formatted(point(instance, folder), folder.getPath(), folder.getReadOnly() ? "ro" : "rw"));
        }
        return binds;
    }

    /** Runs the start of a container. Afterwards the container's own mounts are the only ones. */
    void whileMounted(InstanceItem instance, VolumeMounts.MountedWork start) throws IOException {
        try {
            for (HostFolderItem folder : instance.getHostFoldersList()) {
                Stream<String> command =
                        Stream.of("sh", "-c", MOUNT, "sh", point(instance, folder), folder.getAllowed());
                Stream<String> below =
                        Stream.of(folder.getBelow().split("/", -1)).filter(name -> !name.isEmpty());
                ProgramResult result = programs.run(
                        "", VolumeMounts.onHost(Stream.concat(command, below).toArray(String[]::new)));
                if (!result.succeeded()) {
                    throw new IOException(result.text().strip());
                }
            }
            start.run();
        } finally {
            for (HostFolderItem folder : instance.getHostFoldersList()) {
                programs.tryRun(VolumeMounts.onHost("umount", "--lazy", point(instance, folder)));
            }
        }
    }

    private static String point(InstanceItem instance, HostFolderItem folder) throws IOException {
        SecretFile.ensurePrivateDirectory(POINTS);
        return Files.createDirectories(POINTS.resolve(instance.getId() + "-" + BridgeNames.digest(folder.getPath())))
                .toString();
    }
}
