package dev.covey.node.context;

import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.node.contact.BlobDownloader;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.directory.DataDirectory;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.task.TaskRunner;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores images on this node: all of them on a master, the needed ones on a worker. Safe from any thread. */
public final class NodeImageStore {

    private static final Logger LOG = LoggerFactory.getLogger(NodeImageStore.class);

    private static final int MAX_NAMED = 10;

    /** An image can have hundreds of layers, and each download holds a chunk in memory. */
    private static final int MAX_DOWNLOADS = 4;

    /** A component that needs images. */
    public enum User {
        CONTAINERS,
        STANDBY,
        MACHINES,
        VOLUMES,
        MASTER
    }

    private final BlobStore blobs;
    private final BlobDownloader contents;
    private final TaskRunner tasks;
    private final Semaphore downloads = new Semaphore(MAX_DOWNLOADS, true);
    private final Set<String> fetching = ConcurrentHashMap.newKeySet();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private final Map<User, Set<String>> needed = new ConcurrentHashMap<>();
    /** Digests that no master had at the last attempt. */
    private final Set<String> lost = ConcurrentHashMap.newKeySet();

    private volatile List<String> warnings = List.of();
    private volatile boolean master;
    private volatile Runnable settled = () -> {};

    public NodeImageStore(DataDirectory directory, InstantSource clock, TaskRunner tasks) {
        this.blobs = new BlobStore(directory.images());
        this.contents = new BlobDownloader(new KnownMasters(directory, clock), "/v1/image-contents/", blobs);
        this.tasks = tasks;
    }

    /** Returns the store of image files. */
    public BlobStore blobs() {
        return blobs;
    }

    /** Sets the callback for when a download succeeds or fails. */
    public void onSettled(Runnable runnable) {
        settled = runnable;
    }

    /** Returns the downloads as one component sees them; it discards only its own. */
    public Downloads fetcher(User user) {
        return new Downloads(user);
    }

    /** The downloads of one component. It is a class of its own, so that a node without guests does not load it. */
    public final class Downloads implements ImageFetcher {
        private final User user;

        private Downloads(User user) {
            this.user = user;
        }

        @Override
        public Optional<Path> get(String digest, long bytes) throws InstanceException {
            needed.merge(
                    user,
                    Set.of(digest),
                    (old, more) -> Stream.concat(old.stream(), more.stream()).collect(Collectors.toUnmodifiableSet()));
            try {
                return NodeImageStore.this.get(digest, bytes);
            } catch (TaskException e) {
                throw new InstanceException(e);
            }
        }

        @Override
        public void keepOnly(Set<String> digests) {
            keep(user, digests);
        }
    }

    private Optional<Path> get(String digest, long bytes) throws TaskException {
        Optional<Path> here = blobs.find(digest);
        if (here.isPresent()) {
            return here;
        }
        String failure = failures.remove(digest);
        if (failure != null) {
            throw new TaskException("Cannot download its image: " + failure + ".");
        }
        if (fetching.add(digest)) {
            tasks.execute(() -> fetch(digest, bytes));
        }
        return Optional.empty();
    }

    private void fetch(String digest, long bytes) {
        try {
            downloads.acquire();
            try {
                contents.fetch(digest, bytes);
            } finally {
                downloads.release();
            }
        } catch (FileNotFoundException e) {
            lost.add(digest);
            failures.put(
                    digest,
                    e.getMessage()
                            + ". Unless a restore is bringing it back, import the same image again under its name");
        } catch (IOException e) {
            failures.put(digest, String.valueOf(e.getMessage()));
        } catch (ProblemException e) {
            failures.put(digest, e.problem().message());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            fetching.remove(digest);
            settled.run();
        }
    }

    private synchronized void keep(User user, Set<String> digests) {
        if (Set.copyOf(digests).equals(needed.put(user, Set.copyOf(digests)))) {
            return;
        }
        if (master && user != User.MASTER) {
            return; // an image that was uploaded since the master's last list has no other copy
        }
        Set<String> all = new HashSet<>();
        needed.values().forEach(all::addAll);
        try {
            blobs.keepOnly(all);
        } catch (IOException e) {
            LOG.warn("cannot delete unused images: {}", e.getMessage());
        }
    }

    /** Marks this node as a master, which deletes nothing until it has the list of images. */
    public void claim() {
        master = true;
    }

    /**
     * Downloads missing images to a master and deletes unused ones.
     *
     * @param resources a confirmed view; a stale one may omit images whose only copy is here
     */
    public void follow(Resources resources) {
        var all = resources.list(GuestKinds.IMAGE).stream().map(Resource::spec).toList();
        var kept = Stream.concat(all.stream(), TrashRows.allSaved(resources.view(), GuestKinds.IMAGE))
                .toList();
        Set<String> digests = kept.stream()
                .flatMap(image -> image.blobs().stream())
                .map(ImageBlob::digest)
                .collect(Collectors.toSet());
        // The content of an unreadable image looks unused.
        if (all.size() == resources.view().ids(GuestKinds.IMAGE).size()) {
            keep(User.MASTER, digests);
        }
        for (ImageBlob blob : kept.stream()
                .filter(ImageSpec::complete)
                .flatMap(image -> image.blobs().stream())
                .distinct()
                .toList()) {
            try {
                Optional<Path> _ = get(blob.digest(), blob.bytes());
            } catch (TaskException e) {
                LOG.warn("this master has no copy of an image yet: {}", e.getMessage());
            }
        }
        lost.removeIf(digest -> blobs.find(digest).isPresent() || !digests.contains(digest));
        List<String> names = resources.list(GuestKinds.IMAGE).stream()
                .filter(image -> image.spec().blobs().stream().anyMatch(blob -> lost.contains(blob.digest())))
                .map(image -> "'" + image.name() + "'")
                .sorted()
                .limit(MAX_NAMED)
                .toList();
        warnings = names.isEmpty()
                ? List.of()
                : List.of(
                        "No master has the content of these images, so their instances cannot start on other workers: %s. Import, pull or download the same content again under the same name."
                                .formatted(String.join(", ", names)));
    }

    /** Returns a master's warning about images whose content is lost, as it is after a restore. */
    public List<String> warnings() {
        return warnings;
    }

    /** Marks this node as no longer a master. */
    public void release() {
        master = false;
        needed.remove(User.MASTER);
    }
}
