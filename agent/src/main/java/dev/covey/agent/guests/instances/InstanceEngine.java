package dev.covey.agent.guests.instances;

import dev.covey.model.guests.InstanceExit;
import dev.covey.wire.v1.InstanceItem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Runs one type of instance on a worker. Calls are idempotent and block. Calls for different instances may come from
 * different threads.
 */
public interface InstanceEngine {

    /** The types of instances; each has an engine and a reconciler. */
    enum Workload {
        CONTAINERS,
        MACHINES;

        /** Returns the type of an instance. */
        public static Workload of(InstanceItem instance) {
            return instance.hasMachine() ? MACHINES : CONTAINERS;
        }
    }

    /**
     * An existing instance.
     *
     * @param id the engine's own id for it
     * @param exitCode valid only if it is not running; negative if it is unknown
     * @param reason why it has ended, as far as the engine knows
     */
    record Container(String id, boolean running, int exitCode, InstanceExit.ExitReason reason, ImageVolumes volumes) {
        /** Creates one whose image has no {@code VOLUME}. */
        public Container(String id, boolean running, int exitCode, InstanceExit.ExitReason reason) {
            this(id, running, exitCode, reason, ImageVolumes.NONE);
        }

        /** Creates one that runs, or has simply exited. */
        public Container(String id, boolean running, int exitCode) {
            this(id, running, exitCode, InstanceExit.ExitReason.EXITED);
        }

        /** Returns a copy with the {@code VOLUME}s of its image. */
        public Container declaring(ImageVolumes declared) {
            return new Container(id, running, exitCode, reason, declared);
        }
    }

    /**
     * The paths of the {@code VOLUME}s of a container's image.
     *
     * @param unmoved those whose data is not in a volume of Covey's
     * @param fresh whether the container has never run, and has only the files of its image
     */
    record ImageVolumes(List<String> all, List<String> unmoved, boolean fresh) {
        /** Those of an image without any. */
        public static final ImageVolumes NONE = new ImageVolumes(List.of(), List.of(), false);
    }

    /**
     * What a running instance reports beyond its state.
     *
     * @param afterRestart the settings that could not be applied while it runs
     * @param addresses its IP addresses, if the engine learns them from the guest
     * @param restart whether it must restart now, without a request
     */
    record Details(List<String> afterRestart, List<String> addresses, boolean restart) {
        /** Stands among the settings if the instance runs another version of its stateful cluster. */
        public static final String VERSION = "version";

        /** Nothing to report. */
        public static final Details NONE = new Details(List.of(), List.of());

        /** It runs with the old value of a secret. */
        public static final Details RESTART = new Details(List.of("secrets"), List.of(), true);

        /** Of an instance that may keep running. */
        public Details(List<String> afterRestart, List<String> addresses) {
            this(afterRestart, addresses, false);
        }
    }

    /** Returns whether a secret that an instance was created with has another value in its assignment. */
    static boolean hasRotatedSecret(InstanceItem created, InstanceItem assigned) {
        return created.getSecretsList().stream()
                .anyMatch(old -> assigned.getSecretsList().stream()
                        .anyMatch(next -> next.getId().equals(old.getId()) && next.getVersion() != old.getVersion()));
    }

    /** Returns the type of instance that this engine runs. */
    Workload workload();

    /** Returns whether the engine is available, if possible without contacting it. */
    boolean isAvailable();

    /** Tells it whether instances are on this worker or would fail over to it. A fault then degrades the node. */
    default void setNeeded(boolean needed) {}

    /** Returns the protections that this worker cannot give its instances, as messages. */
    default List<String> warnings() {
        return List.of();
    }

    /** Returns this node's instances by id. */
    Map<String, Container> containers() throws InstanceException;

    /**
     * Returns the size in bytes of each running instance's writable layer, unless the kernel limits it. May be slow.
     */
    Map<String, Long> written() throws InstanceException;

    /** Returns whether the engine must {@link #load} the instance's image. */
    boolean needsImage(InstanceItem instance) throws InstanceException;

    /** Imports the instance's image. Returns false while it is still being downloaded. */
    default boolean loadImage(InstanceItem instance, ImageFetcher files) throws InstanceException {
        Optional<Path> content = files.get(instance.getImage(), instance.getImageLength());
        if (content.isPresent()) {
            load(instance.getImage(), instance.getLayout(), content.get());
        }
        return content.isPresent();
    }

    /** Imports an image from a file. */
    void load(String digest, String layout, Path content) throws InstanceException;

    /** Returns why an instance cannot start yet, such as a volume that is being created. */
    Optional<String> whyNotReady(InstanceItem instance) throws InstanceException;

    /** Returns whether an instance that does not exist has files here, after a failed rebuild or migration. */
    default boolean hasFiles(String instance) throws InstanceException {
        return false;
    }

    /** Returns whether {@link #remove} has work left for an instance that does not exist, as after a power cut. */
    default boolean hasRemains(String instance) throws InstanceException {
        return false;
    }

    /** Like {@link #whyNotReady(InstanceItem)}, given the instances with which it may share volumes. */
    default Optional<String> whyNotReadyBeside(InstanceItem instance, List<InstanceItem> neighbours)
            throws InstanceException {
        return whyNotReady(instance);
    }

    /** Runs an instance's health command, and returns how it has failed, if it has. */
    default Optional<String> checkHealth(InstanceItem instance) throws InstanceException {
        throw new InstanceException("Only a container can run a health command.");
    }

    /** Returns what a stateful cluster's member was created from, if that is a later version than the assigned one. */
    default Optional<InstanceItem> newerVersion(InstanceItem assigned) throws InstanceException {
        return Optional.empty();
    }

    /** Creates an instance without starting it. */
    void create(InstanceItem instance) throws InstanceException;

    /** Returns whether a stopped instance must be {@linkplain #rebuild rebuilt} before it starts. */
    boolean isOutdated(InstanceItem instance) throws InstanceException;

    /** Gives a stopped instance its new settings, and keeps its disk. May take minutes. */
    void rebuild(InstanceItem instance) throws InstanceException;

    /** Starts an instance. */
    void start(InstanceItem instance) throws InstanceException;

    /** Applies to a running instance what can change while it runs, and resumes a paused one. */
    Details update(InstanceItem instance) throws InstanceException;

    /**
     * Asks an instance to shut down, and kills it if it is still running after a timeout.
     *
     * @param timeoutSeconds 0 for the engine's default
     */
    void stop(String instance, int timeoutSeconds) throws InstanceException;

    /** Deletes an instance and the data that is not in volumes. */
    void remove(String instance) throws InstanceException;

    /** Deletes unused images, except the given ones. */
    void keepImages(Set<String> digests) throws InstanceException;

    /**
     * Returns the size of the data in the {@link ImageVolumes#unmoved} paths; empty if this worker cannot move it into
     * volumes.
     */
    default OptionalLong movableBytes(String instance) throws InstanceException {
        return OptionalLong.empty();
    }

    /** Returns what keeps containers' own files in the trash; empty for an engine whose instances have none. */
    default Optional<RootTrash> trash() {
        return Optional.empty();
    }
}
