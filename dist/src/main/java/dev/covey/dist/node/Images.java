package dev.covey.dist.node;

import dev.covey.agent.instance.EngineException;
import dev.covey.agent.instance.ImageSupply;
import dev.covey.dist.contact.ImageContents;
import dev.covey.dist.contact.KnownMasters;
import dev.covey.dist.directory.DataDirectory;
import dev.covey.model.ImageSpec;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.blob.Blobs;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.task.Tasks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The contents of images on this node: on a master all that there are, on a worker those that it is
 * about to use. Safe from any thread.
 */
final class Images implements ImageSupply {

    private static final Logger LOG = LoggerFactory.getLogger(Images.class);

    /** What part of a node needs some. */
    private enum User {
        AGENT,
        MASTER
    }

    private final Blobs blobs;
    private final ImageContents contents;
    private final Tasks tasks;
    private final Set<String> fetching = ConcurrentHashMap.newKeySet();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private final Map<User, Set<String>> needed = new ConcurrentHashMap<>();
    private volatile boolean master;
    private volatile Runnable settled = () -> {};

    Images(DataDirectory directory, InstantSource clock, Tasks tasks) {
        this.blobs = new Blobs(directory.images());
        this.contents = new ImageContents(new KnownMasters(directory, clock), blobs);
        this.tasks = tasks;
    }

    /** The files. */
    Blobs blobs() {
        return blobs;
    }

    /** Calls this when one that was asked for has come, or does not come. */
    void onSettled(Runnable runnable) {
        settled = runnable;
    }

    @Override
    public Optional<Path> get(String digest, long bytes) throws EngineException {
        Optional<Path> here = blobs.find(digest);
        if (here.isPresent()) {
            return here;
        }
        String failure = failures.remove(digest);
        if (failure != null) {
            throw new EngineException("Cannot download its image: " + failure + ".");
        }
        if (fetching.add(digest)) {
            tasks.execute(() -> fetch(digest, bytes));
        }
        return Optional.empty();
    }

    private void fetch(String digest, long bytes) {
        try {
            contents.fetch(digest, bytes);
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

    @Override
    public void keepOnly(Set<String> digests) {
        keep(User.AGENT, digests);
    }

    private void keep(User user, Set<String> digests) {
        if (Set.copyOf(digests).equals(needed.put(user, Set.copyOf(digests)))) {
            return;
        }
        if (master && !needed.containsKey(User.MASTER)) {
            return; // this may be the only copy of what the database will name
        }
        Set<String> all = new HashSet<>();
        needed.values().forEach(all::addAll);
        try {
            blobs.keepOnly(all);
        } catch (IOException e) {
            LOG.warn("cannot delete unused images: {}", e.getMessage());
        }
    }

    /** This node is a master: nothing is deleted before it knows what images there are. */
    void claim() {
        master = true;
    }

    /**
     * On a master: has a copy of each image, and of no other.
     *
     * @param resources confirmed: an older state lacks images whose only copy may be here
     */
    void follow(Resources resources) {
        var all = resources.list(Type.IMAGE).stream().map(Resource::spec).toList();
        keep(User.MASTER, all.stream().map(ImageSpec::digest).collect(Collectors.toSet()));
        for (ImageSpec image : all) {
            try {
                if (image.whole()) {
                    Optional<Path> _ = get(image.digest(), image.bytes());
                }
            } catch (EngineException e) {
                LOG.warn("this master has no copy of an image yet: {}", e.getMessage());
            }
        }
    }

    /** This node is no master any more. */
    void release() {
        master = false;
        needed.remove(User.MASTER);
    }
}
