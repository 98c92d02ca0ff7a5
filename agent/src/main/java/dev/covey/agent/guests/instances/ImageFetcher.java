package dev.covey.agent.guests.instances;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Downloads images from the masters to a worker in the background. Non-blocking and thread-safe. */
public interface ImageFetcher {

    /**
     * Returns the image file, or empty while it is downloading. Starts the download if necessary.
     *
     * @param bytes the size of the image
     * @throws InstanceException if the download failed; the next call retries
     */
    Optional<Path> get(String digest, long bytes) throws InstanceException;

    /** Discards all downloads except the given ones. */
    void keepOnly(Set<String> digests);
}
