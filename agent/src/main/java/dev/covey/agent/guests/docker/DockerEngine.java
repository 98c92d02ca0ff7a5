package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceOperations;
import dev.covey.agent.guests.instances.RootTrash;
import dev.covey.agent.guests.logs.LogArchive;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.agent.guests.network.PublishedPorts;
import dev.covey.agent.guests.volumes.VolumeMounts;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.ContainerIds;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.ResourceKeeper;
import dev.covey.model.guests.archive.ImageArchive;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs instances on Podman or Docker through the Docker Engine API, version 1.41 or later. It labels containers with
 * the node's id and leaves all others on the machine alone.
 */
public final class DockerEngine implements InstanceEngine {

    /** The file beside the storage's directory that says whether the containers are in Podman or in Docker. */
    public static final String ENGINE_RECORD = "container-engine";

    /** This machine's architecture, as images name it. */
    public static final String ARCHITECTURE = ImageArchive.ARCHITECTURE;

    /** The label that names the node that owns a container or network. */
    static final String NODE = "covey.node";

    static final String INSTANCE = "covey.instance";

    /** Several nodes may run on one machine: each has images of its own. */
    private static final String REPOSITORY = "localhost/covey-";

    private final String node;
    private final DockerConnection access;
    private final DockerNetworks networks;
    private final HostPrograms programs;
    private final LogCollector logs;
    private final Storage storage;
    private final Clock clock;
    private final AppliedSettings applied;
    private final ContainerMounts mounts;
    private final DeclaredVolumes declared;
    private final ContainerRoots roots;
    private final KeptRoots kept;
    private final ContainerData data;
    private final ImageLoader images;
    private final RegistryPulls pulls;
    private final UserNamespaces users;
    private final Set<String> inSnapshot = ConcurrentHashMap.newKeySet();
    private final ContainerPauses pauses;
    private final EngineChoice choice;
    private final RunningSizes sizes;
    private final MemoryPool memory;
    private final OwnDisks disks;
    private final EngineNetworking networking;
    private final ResourceKeeper networkKeeper;
    private final StaleForwards staleForwards;
    private final ResourceKeeper forwardsKeeper;
    private final AtomicInteger starting = new AtomicInteger();
    private final AppArmorProfile profile;
    private final ResourceKeeper profileKeeper;
    private final ResourceKeeper probeKeeper;

    /**
     * Where containers keep what the engine does not.
     *
     * @param directory for this engine's own files
     */
    public record Storage(Path directory, VolumeStore volumes, VolumeMounts mounts) {}

    /**
     * Runs the containers of one node.
     *
     * @param socket where Podman listens if it has to be started
     * @param files by which they know each other
     * @param logs receives the containers' output
     */
    public DockerEngine(
            String node,
            Path socket,
            HostsFiles files,
            LogArchive logs,
            Storage storage,
            Map<String, String> environment,
            HostState host,
            Clock clock) {
        this.storage = storage;
        this.clock = clock;
        this.pauses = new ContainerPauses(clock);
        this.applied = new AppliedSettings(storage.directory());
        this.declared = new DeclaredVolumes(storage.directory());
        this.users = new UserNamespaces(environment, Path.of("/proc"));
        this.node = node;

        String repository = REPOSITORY + node;
        this.programs = host.programs();
        this.mounts = new ContainerMounts(
                storage.mounts(),
                declared,
                new SecretMounts(storage.directory()),
                new FileArchives(storage, programs),
                new HostFolderMounts(programs));
        this.networks = new DockerNetworks(node, files, programs);
        this.choice = new EngineChoice(
                node,
                storage.directory().resolveSibling(ENGINE_RECORD),
                environment,
                new PodmanService(socket, programs, clock),
                programs,
                applied::hasAny);
        this.access = new DockerConnection(choice, clock);
        this.logs = new LogCollector(logs, access, applied);
        this.disks = new OwnDisks(node, storage.directory());
        this.memory = new MemoryPool(node, new ControlGroups(RunningSizes.CGROUPS), Path.of("/proc"));
        this.sizes = new RunningSizes(access, storage, host, memory);
        this.networking = new EngineNetworking(node, access, programs);
        this.networkKeeper = host.keeper();
        this.staleForwards = new StaleForwards(node, access, programs, () -> starting.get() > 0);
        this.forwardsKeeper = host.keeper();
        this.profile = new AppArmorProfile(programs);
        this.profileKeeper = host.keeper();
        this.probeKeeper = host.keeper();
        this.roots = new ContainerRoots(access, repository + "-root", usage());
        this.kept = new KeptRoots(storage, roots, networks, clock);
        this.data = new ContainerData(storage, roots, mounts.archives(), kept, programs);
        this.images = new ImageLoader(access, repository);
        this.pulls = new RegistryPulls(access);
    }

    @Override
    public Workload workload() {
        return Workload.CONTAINERS;
    }

    @Override
    public boolean isAvailable() {
        return choice.isAvailable();
    }

    @Override
    public void setNeeded(boolean needed) {
        if (needed && isAvailable()) {
            probeKeeper.watch(new EngineProbe(access));
        } else {
            probeKeeper.release();
        }
    }

    /** Returns whether the engine is there, and has not stopped answering. Does not contact it. */
    public boolean isUsable() {
        return isAvailable() && !probeKeeper.isBroken();
    }

    @Override
    public List<String> warnings() {
        return Stream.concat(users.warnings().stream(), disks.warnings().stream())
                .toList();
    }

    /** Returns the log, command and image operations for these containers, which use {@code tasks}. */
    public InstanceOperations operations(TaskRunner tasks) {
        return new DockerOperations(this, access, pulls, logs, tasks);
    }

    @Override
    public Map<String, Container> containers() throws InstanceException {
        disks.mountAll();
        access.reapExecs();
        Map<String, Container> all = access.call("to list containers", new ContainerStates(node, disks, data)::list);
        logs.update(all);
        if (choice.isSystemEngine() && all.values().stream().anyMatch(Container::running)) {
            networkKeeper.watch(networking);
            forwardsKeeper.watch(staleForwards);
            if (profile.isSupported() && choice.isPodman()) {
                profileKeeper.watch(profile); // an earlier agent may have started them
            }
        } else {
            networkKeeper.release();
            forwardsKeeper.release();
        }
        return all;
    }

    @Override
    public Map<String, Long> written() throws InstanceException {
        return usage().written();
    }

    /** Returns the measurement of the containers' disk usage. */
    public ContainerUsage usage() {
        return new ContainerUsage(node, access, disks, programs);
    }

    static String instanceOf(JsonNode container) {
        return container.path("Labels").path(INSTANCE).asString("");
    }

    @Override
    public boolean needsImage(InstanceItem instance) throws InstanceException {
        return !exists(imageOf(instance)) || mounts.lacksArchives(instance);
    }

    @Override
    public boolean hasFiles(String instance) throws InstanceException {
        return (applied.find(instance).isPresent() && exists(roots.image(instance)))
                || exists(roots.baseImage(instance))
                || !declared.of(instance).isEmpty()
                || Files.exists(data.scratch(instance, ContainerData.ScratchFile.ROOT));
    }

    /** The settings are the first thing that is written, and the last that is deleted. */
    @Override
    public boolean hasRemains(String instance) throws InstanceException {
        return applied.find(instance).isPresent();
    }

    private boolean exists(String image) throws InstanceException {
        return access.call(
                "to look up an image", docker -> docker.imageId(image).isPresent());
    }

    /** Returns the instance's own root image if it has one, unless another image was assigned. */
    private String imageOf(InstanceItem instance) throws InstanceException {
        String root = roots.image(instance.getId());
        boolean same = applied.find(instance.getId())
                .filter(old -> AppliedSettings.hasSameRoot(old, instance))
                .isPresent();
        return same && exists(root) ? root : images.name(instance.getImage());
    }

    @Override
    public void load(String digest, String layout, Path content) throws InstanceException {
        images.loadFile(digest, layout, content);
    }

    @Override
    public boolean loadImage(InstanceItem instance, ImageFetcher files) throws InstanceException {
        boolean hasImage = exists(imageOf(instance)) || images.load(instance, files);
        return mounts.loadArchives(instance, files) && hasImage;
    }

    @Override
    public Optional<String> whyNotReady(InstanceItem instance) throws InstanceException {
        return whyNotReadyBeside(instance, List.of());
    }

    @Override
    public Optional<String> whyNotReadyBeside(InstanceItem instance, List<InstanceItem> neighbours)
            throws InstanceException {
        if (instance.getVolumesCount() == 0 || !(instance.getRunning() || mustFillFromOldDisk(instance))) {
            return Optional.empty();
        }
        return new VolumeReadiness(storage.volumes(), storage.mounts(), roots, applied, declared)
                .whyNotReady(instance, neighbours, containers());
    }

    @Override
    public Optional<String> checkHealth(InstanceItem instance) throws InstanceException {
        return access.call("to run the health command", docker -> {
            pauses.awaitEnd(instance.getId());
            return DockerOperations.checkHealth(docker, instance, clock);
        });
    }

    ContainerPauses pauses() {
        return pauses;
    }

    @Override
    public Optional<InstanceItem> newerVersion(InstanceItem assigned) throws InstanceException {
        return applied.newerThan(assigned);
    }

    /** Returns what shares the memory among the containers. Its steps are up to the caller. */
    public MemoryPool memoryPool() {
        return memory;
    }

    /** Returns the tasks that find and take over what runs under Compose on this machine. */
    public ComposeTasks composeTasks(DesiredState desired) {
        return new ComposeTasks(choice::all, desired, storage, clock);
    }

    /** Returns what copies the containers' output. Its steps are up to the caller. */
    public LogCollector logCollector() {
        return logs;
    }

    @Override
    public void create(InstanceItem instance) throws InstanceException {
        boolean returns = kept.has(instance);
        if (returns) {
            kept.load(instance);
        }
        String image = returns ? roots.image(instance.getId()) : imageOf(instance);
        // A root image has the files already, and the user may have changed them since.
        boolean bootstrap = !image.equals(roots.image(instance.getId()))
                || applied.find(instance.getId())
                        .filter(old -> old.getAuthorizedKey().equals(instance.getAuthorizedKey())
                                && old.getUserData().equals(instance.getUserData()))
                        .isEmpty();
        if (!image.equals(roots.image(instance.getId()))) {
            access.call("to delete the old disk", _ -> removeRoot(instance.getId()));
        }
        PublishedPorts.resetUdpFlows(programs, applied.ports(instance.getId()));
        applied.save(instance);
        access.call("to create the container", docker -> {
            networks.withoutPruning(() -> docker.request("POST", "/containers/create")
                    .query("name", DockerConnection.name(instance.getId()))
                    .body(settings(docker, instance, image))
                    .send());
            try {
                disks.adopt(docker, instance, declared.of(instance.getId()));
            } catch (IOException e) {
                // It has never run, and must not run without its limit.
                removeContainer(docker, instance.getId(), false);
                throw e;
            }
            if (bootstrap) {
                new InstanceBootstrapFiles(instance).copy(docker);
            }
            docker.syncStorage();
            return null;
        });
        logs.watch(instance.getId());
    }

    /** Creates the container's network if it is missing, which two threads must not try at once. */
    private synchronized ObjectNode settings(DockerConnection docker, InstanceItem instance, String image)
            throws IOException {
        ObjectNode container = new ContainerSettings(node, networks, mounts, users).of(docker, instance, image);
        ObjectNode host = container.withObjectProperty("HostConfig");
        if (choice.isSystemEngine()) {
            memory.configure(docker, programs, host);
        }
        if (loadProfile(docker)) {
            host.withArrayProperty("SecurityOpt").add("apparmor=" + AppArmorProfile.NAME);
        }

        return container;
    }

    /** Returns whether containers get Covey's AppArmor profile. The kernel forgets it in a reboot. */
    private boolean loadProfile(DockerConnection docker) throws IOException {
        boolean used = profile.isSupported() && docker.isPodman();
        if (used) {
            profileKeeper.apply(profile);
        }
        return used;
    }

    @Override
    public boolean isOutdated(InstanceItem instance) throws InstanceException {
        InstanceItem old = applied.of(instance);
        return !AppliedSettings.differences(old, instance).isEmpty()
                || disks.isUnwanted(instance)
                || old.getCpuMillis() != instance.getCpuMillis()
                || old.getMemoryBytes() != instance.getMemoryBytes();
    }

    /** Returns whether the container's files come from the image that is assigned to it now. */
    boolean hasAssignedImage(InstanceItem instance) throws InstanceException {
        return AppliedSettings.hasSameRoot(applied.of(instance), instance);
    }

    /** Returns the access to the containers' own files. */
    public ContainerRoots roots() {
        return roots;
    }

    ContainerData data() {
        return data;
    }

    @Override
    public Optional<RootTrash> trash() {
        return Optional.of(kept);
    }

    @Override
    public OptionalLong movableBytes(String instance) throws InstanceException {
        return access.call("to measure the container's data", docker -> data.movableBytes(docker, instance));
    }

    @Override
    public void rebuild(InstanceItem instance) throws InstanceException {
        String id = instance.getId();
        Optional<String> previous = access.call("to look up an image", docker -> docker.imageId(roots.image(id)));
        boolean handsOver = data.secure(instance, disks.isUnwanted(instance));
        access.call("to replace the container", docker -> {
            removeContainer(docker, id, !handsOver);
            if (previous.isPresent() && !previous.equals(docker.imageId(roots.image(id)))) {
                images.remove(previous.get());
            }
            images.removeIfPresent(roots.baseImage(id));
            return null;
        });
        create(instance);
        access.call("to delete unused networks", docker -> {
            networks.prune(docker);
            return null;
        });
    }

    /** A new image discards the disk that still has the files for the volumes attached since the last start. */
    private boolean mustFillFromOldDisk(InstanceItem instance) throws InstanceException {
        return instance.getVersion() == 0
                && applied.find(instance.getId())
                        .filter(old -> !AppliedSettings.hasSameRoot(old, instance))
                        .isPresent();
    }

    /** Returns the id that a running container's first process has on this machine. */
    public long pid(String instance) throws InstanceException {
        return access.call(
                "to inspect the container",
                docker -> docker.inspect(instance).at("/State/Pid").asLong(0));
    }

    /** Opens the files of a running container. */
    ContainerFiles files(String instance) throws InstanceException {
        return access.call(
                "to open the container's files", docker -> new ContainerFiles(docker.inspect(instance), programs));
    }

    /** Writes an image of a container's files; see {@link ContainerSnapshot}. */
    void snapshot(String instance, OutputStream to) throws InstanceException {
        InstanceItem created = applied.find(instance).orElse(InstanceItem.getDefaultInstance());
        if (!inSnapshot.add(instance)) {
            throw new InstanceException("Another snapshot of the instance is being taken. Try again when it is done.");
        }
        try {
            new ContainerSnapshot(roots, instance, created.getCommandList())
                    .write(data.scratch(instance, ContainerData.ScratchFile.SNAPSHOT), to);
        } finally {
            inSnapshot.remove(instance);
        }
    }

    /** Creates a container from the root image of one that has migrated here. */
    void createFromRoot(InstanceItem instance) throws InstanceException {
        applied.save(instance);
        create(instance);
    }

    @Override
    public void start(InstanceItem instance) throws InstanceException {
        sizes.forget(instance.getId());
        InstanceItem created = applied.find(instance.getId()).orElse(instance);
        access.call("to start the container", docker -> {
            starting.incrementAndGet();
            try {
                var _ = loadProfile(docker);
                disks.prepareStart(instance);
                // The engine does not say which file is missing if it cannot mount one.
                networks.restoreHostsFile(created);
                mounts.secrets().write(created);
                kept.discard(created);
                data.fillVolumes(docker, instance);
                boolean mapped = UserNamespaces.has(docker, instance.getId());
                mounts.archives().assignOwners(instance, mapped ? ContainerIds.FIRST : 0);
                if (mapped) {
                    storage.mounts()
                            .whileMapped(instance.getVolumesList(), () -> users.start(docker, instance.getId()));
                } else {
                    EngineRequest start = docker.container("POST", instance.getId(), "/start");
                    storage.mounts()
                            .whileMounted(
                                    instance.getVolumesList(),
                                    () -> mounts.folders().whileMounted(created, start::send));
                }
                JsonNode started = docker.inspect(instance.getId());
                if (DeclaredVolumes.hasNeverRun(started)) {
                    throw new IOException("the engine has not started it");
                }
                memory.watch(started.path("Id").asString(""), instance);
                var _ = memory.step(clock.nanos());
                networks.pinMacAddresses(docker, instance.getId());
                PublishedPorts.resetUdpFlows(programs, instance.getPortsList());
            } catch (EngineRequest.Refused e) {
                e.rethrowUnless(304); // already running
            } finally {
                starting.decrementAndGet();
            }
            return null;
        });
    }

    @Override
    public Details update(InstanceItem instance) throws InstanceException {
        logs.describe(instance);
        InstanceItem created = applied.of(instance);
        List<String> pending = new ArrayList<>(AppliedSettings.differences(created, instance));
        if (pending.contains(Details.VERSION)) {
            return new Details(pending, List.of());
        }
        access.call("to resize the container's disk", _ -> {
            disks.resize(instance);
            return null;
        });
        if (disks.isUnwanted(instance)) {
            pending.add("disk");
        }
        pending.addAll(sizes.update(created, instance));
        return InstanceEngine.hasRotatedSecret(created, instance) ? Details.RESTART : new Details(pending, List.of());
    }

    @Override
    public void stop(String instance, int timeoutSeconds) throws InstanceException {
        access.call("to stop the container", docker -> {
            docker.stop(instance, timeoutSeconds);
            return null;
        });
    }

    @Override
    public void remove(String instance) throws InstanceException {
        Optional<InstanceItem> created = applied.find(instance);
        if (created.isPresent() && kept.wants(created.get()) && containers().containsKey(instance)) {
            kept.saveLeaving(created.get());
        }
        access.call("to delete the container", docker -> {
            removeContainer(docker, instance, true);
            networks.prune(docker);
            return removeRoot(instance);
        });
        PublishedPorts.resetUdpFlows(programs, applied.ports(instance));
        mounts.delete(instance);
        for (ContainerData.ScratchFile file : ContainerData.ScratchFile.values()) {
            SecretFile.delete(data.scratch(instance, file));
        }
        applied.delete(instance);
        sizes.forget(instance);
    }

    private void removeContainer(DockerConnection docker, String instance, boolean withDeclaredVolumes)
            throws IOException {
        try {
            logs.watch(instance);
            logs.catchUp(instance);
            docker.container("DELETE", instance, "")
                    .query("v", withDeclaredVolumes)
                    .query("force", true)
                    .send();
        } catch (EngineRequest.Refused e) {
            e.rethrowUnless(404); // already deleted
        }
        logs.release(instance);
        if (withDeclaredVolumes) {
            declared.delete(docker, instance);
            disks.delete(instance);
        }
    }

    /** Returns whether the instance had a root image. */
    private boolean removeRoot(String instance) throws IOException {
        boolean present = images.removeIfPresent(roots.image(instance));
        images.removeIfPresent(roots.baseImage(instance));
        return present;
    }

    @Override
    public void keepImages(Set<String> digests) throws InstanceException {
        images.keepOnly(digests);
    }
}
