package dev.covey.agent.guests.instances;

import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.TrashedRootItem;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Behaves as Podman would, as far as the reconciler can tell. For one thread. */
final class FakeInstanceEngine implements InstanceEngine, ImageFetcher, RootTrash {
    final Map<String, Container> containers = new HashMap<>();
    final Set<String> images = new HashSet<>();
    boolean delivered;
    String error = "";
    boolean portTaken;
    boolean updatesFail;
    int stops;
    int stopSeconds;
    boolean ignoresStops;
    Runnable afterCreation = () -> {};
    Optional<InstanceItem> newer = Optional.empty();
    InstanceItem updated = InstanceItem.getDefaultInstance();
    long written;
    final Set<String> retired = new HashSet<>();
    final Set<String> savedRoots = new HashSet<>();
    ImageVolumes imageVolumes = ImageVolumes.NONE;
    OptionalLong movableBytes = OptionalLong.of(0);

    boolean runs() {
        return containers.getOrDefault("a", new Container("c", false, 0)).running();
    }

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public Map<String, Container> containers() throws InstanceException {
        if (!error.isEmpty()) {
            throw new InstanceException(error);
        }
        return Map.copyOf(containers);
    }

    @Override
    public Map<String, Long> written() {
        return Map.of("a", written);
    }

    @Override
    public Workload workload() {
        return Workload.CONTAINERS;
    }

    @Override
    public boolean needsImage(InstanceItem instance) {
        return !images.contains(instance.getImage());
    }

    @Override
    public Optional<String> whyNotReady(InstanceItem instance) {
        return Optional.empty();
    }

    @Override
    public boolean isOutdated(InstanceItem instance) {
        return false;
    }

    @Override
    public void rebuild(InstanceItem instance) {}

    @Override
    public Optional<InstanceItem> newerVersion(InstanceItem assigned) {
        return newer;
    }

    @Override
    public Details update(InstanceItem instance) throws InstanceException {
        if (updatesFail) {
            throw new InstanceException("The engine did not answer in time.");
        }
        updated = instance;
        return Details.NONE;
    }

    @Override
    public void load(String digest, String layout, Path content) {
        images.add(digest);
    }

    @Override
    public void create(InstanceItem instance) {
        containers.put(instance.getId(), new Container("c", false, 0).declaring(imageVolumes));
        afterCreation.run();
    }

    @Override
    public void start(InstanceItem instance) throws InstanceException {
        if (portTaken) {
            throw new InstanceException("Address already in use.");
        }
        containers.put(instance.getId(), new Container("c", true, 0));
    }

    @Override
    public void stop(String instance, int timeoutSeconds) {
        stops++;
        stopSeconds = timeoutSeconds;
        containers.put(instance, new Container("c", ignoresStops, 0));
    }

    @Override
    public void remove(String instance) {
        containers.remove(instance);
    }

    @Override
    public void keepImages(Set<String> digests) {
        images.retainAll(digests);
    }

    @Override
    public Optional<Path> get(String digest, long bytes) {
        return delivered ? Optional.of(Path.of("x")) : Optional.empty();
    }

    @Override
    public void keepOnly(Set<String> digests) {}

    @Override
    public OptionalLong movableBytes(String instance) {
        return movableBytes;
    }

    @Override
    public Optional<RootTrash> trash() {
        return Optional.of(this);
    }

    @Override
    public void keep(List<TrashedRootItem> roots, long incarnation) {}

    @Override
    public Set<String> unwanted(Collection<InstanceItem> assigned) {
        return assigned.stream().anyMatch(one -> one.getRoot().equals("old")) ? Set.of() : Set.copyOf(savedRoots);
    }

    @Override
    public void erase(String name) {
        savedRoots.remove(name);
    }

    @Override
    public void retire(String instance) {
        retired.add(instance);
    }

    @Override
    public long bytes(TrashedRootItem root) {
        return written;
    }

    @Override
    public boolean isDiskFull() {
        return false;
    }
}
