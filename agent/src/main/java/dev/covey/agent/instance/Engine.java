package dev.covey.agent.instance;

import dev.covey.wire.v1.InstanceItem;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** Runs containers. Every call may be repeated. Blocks; for one thread. */
public interface Engine {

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

    /** Whether there is something that runs containers; asks nobody if it can tell so. */
    boolean isThere();

    /** The containers of this node's instances, by the id of the instance. */
    Map<String, Container> containers() throws EngineException;

    /** How many bytes each that runs has written to its disk, beside its image. May take long. */
    Map<String, Long> written() throws EngineException;

    /** Whether an image is here. */
    boolean hasImage(String digest) throws EngineException;

    /** Takes in the content of an image. */
    void load(String digest, String layout, Path content) throws EngineException;

    /** Makes an instance's container without starting it. */
    void create(InstanceItem instance) throws EngineException;

    /** Starts it. */
    void start(String instance) throws EngineException;

    /** Has it end, and ends it if it does not in time. */
    void stop(String instance) throws EngineException;

    /** Deletes it with what it has written. */
    void remove(String instance) throws EngineException;

    /** Deletes images that no container needs any more, except these. */
    void keepImages(Set<String> digests) throws EngineException;
}
