package dev.covey.agent.instance;

import dev.covey.wire.v1.InstanceItem;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * Manages the containers and images of a worker's instances. Calls are idempotent and block. Not
 * thread-safe.
 */
public interface InstanceEngine {

    /**
     * An instance's container.
     *
     * @param id by which the kernel's control groups know it
     * @param exitCode of its last run, if it does not run
     * @param outOfMemory whether the kernel killed its last run for exceeding the memory limit
     */
    record Container(String id, boolean running, int exitCode, boolean outOfMemory) {
        /** One that did not run out of memory. */
        public Container(String id, boolean running, int exitCode) {
            this(id, running, exitCode, false);
        }

        String exitReason() {
            return "code " + exitCode + (outOfMemory ? " (out of memory)" : "");
        }
    }

    /** Returns whether a container engine is available, if possible without contacting it. */
    boolean isAvailable();

    /** Returns this node's containers by instance id. */
    Map<String, Container> containers() throws InstanceException;

    /** Returns the size in bytes of each running instance's writable layer. May be slow. */
    Map<String, Long> written() throws InstanceException;

    /** Returns whether the engine has an image. */
    boolean hasImage(String digest) throws InstanceException;

    /** Imports an image from a file. */
    void load(String digest, String layout, Path content) throws InstanceException;

    /** Creates an instance's container without starting it. */
    void create(InstanceItem instance) throws InstanceException;

    /** Starts an instance's container. */
    void start(String instance) throws InstanceException;

    /** Stops an instance's container, killing it after a grace period. */
    void stop(String instance) throws InstanceException;

    /** Deletes an instance's container and its data. */
    void remove(String instance) throws InstanceException;

    /** Deletes unused images, except the given ones. */
    void keepImages(Set<String> digests) throws InstanceException;
}
