package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.volumes.VolumeMounts;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** What a container has mounted besides its own disk. Thread-safe for different instances; methods block. */
record ContainerMounts(
        VolumeMounts volumes,
        DeclaredVolumes declared,
        SecretMounts secrets,
        FileArchives archives,
        HostFolderMounts folders) {

    /** Prepares the mounts of a container that is about to be created, and returns them as the engine takes them. */
    List<String> binds(InstanceItem instance) throws IOException {
        List<String> binds = new ArrayList<>();
        for (VolumeItem volume : instance.getVolumesList()) {
            // The z has SELinux label the files, and is ignored elsewhere. A user namespace must repeat nodev.
            binds.add(volumes.mountPoint(volume) + ":" + volume.getPath()
                    + (volume.getReadOnly() ? ":ro,nodev,z" : ":rw,z"));
        }
        binds.addAll(declared.binds(instance));
        binds.addAll(secrets.write(instance));
        binds.addAll(archives.binds(instance));
        binds.addAll(folders.binds(instance));
        return binds;
    }

    /** Returns whether an archive of files must be fetched before the container starts. */
    boolean lacksArchives(InstanceItem instance) throws InstanceException {
        try {
            return archives.isIncomplete(instance);
        } catch (IOException e) {
            throw new InstanceException(e);
        }
    }

    /** Stores a container's archives of files. Returns false while some are still being downloaded. */
    boolean loadArchives(InstanceItem instance, ImageFetcher fetcher) throws InstanceException {
        try {
            return archives.load(instance, fetcher);
        } catch (IOException e) {
            throw new InstanceException(e);
        }
    }

    /** Deletes the secrets and the archives of a deleted container. */
    void delete(String instance) throws InstanceException {
        secrets.delete(instance);
        try {
            archives.delete(instance);
        } catch (IOException e) {
            throw new InstanceException(e);
        }
    }
}
