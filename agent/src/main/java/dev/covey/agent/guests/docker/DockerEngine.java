package dev.covey.agent.guests.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.command.LoadImageCallback;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Image;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceOperations;
import dev.covey.agent.guests.instances.LogArchive;
import dev.covey.agent.guests.network.HostPrograms;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.agent.guests.volumes.VolumeMounts;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.model.InstanceExit;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs instances on Podman or Docker through the Docker Engine API, version 1.41 or later. It labels containers with
 * the node's id and leaves all others on the machine alone.
 */
public final class DockerEngine implements InstanceEngine, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DockerEngine.class);

    /** The label that names the node that owns a container or network. */
    static final String NODE = "covey.node";

    private static final String INSTANCE = "covey.instance";

    /** Several nodes may run on one machine: each has images of its own. */
    private static final String REPOSITORY = "localhost/covey-";

    private static final int STOPPED_WITHIN_SECONDS = 10;
    private static final Pattern LOADED = Pattern.compile("Loaded image(?:\\(s\\)|s)?(?: ID)?: *([^,\\s]+)");

    private final String node;
    private final String repository;
    private final DockerConnection access;
    private final DockerNetworks networks;
    private final LogArchive logs;
    private final Storage storage;
    private final AppliedSettings applied;
    private final ContainerRoots roots;

    /** The assignment whose sizes each running container has; none since its last start. */
    private final Map<String, InstanceItem> resized = new ConcurrentHashMap<>();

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
     * @param logs receives the logs of containers that are deleted
     */
    public DockerEngine(
            String node,
            Path socket,
            HostsFiles files,
            LogArchive logs,
            Storage storage,
            Map<String, String> environment,
            Clock clock) {
        this.storage = storage;
        this.applied = new AppliedSettings(storage.directory());
        this.node = node;
        this.logs = logs;
        this.repository = REPOSITORY + node;
        this.networks = new DockerNetworks(node, files, new HostPrograms(environment.getOrDefault("PATH", "")));
        this.access = new DockerConnection(new EngineSocket(socket, environment, clock));
        this.roots = new ContainerRoots(access, repository + "-root");
    }

    @Override
    public Workload workload() {
        return Workload.CONTAINERS;
    }

    @Override
    public boolean isAvailable() {
        return access.isAvailable();
    }

    /** Returns the log, command and image operations for these containers, which use {@code tasks}. */
    public InstanceOperations operations(TaskRunner tasks) {
        return new DockerOperations(access, logs, tasks);
    }

    @Override
    public Map<String, Container> containers() throws InstanceException {
        return access.call("to list containers", docker -> {
            Map<String, Container> all = new HashMap<>();
            for (var each : docker.listContainersCmd()
                    .withShowAll(true)
                    .withLabelFilter(Map.of(NODE, node))
                    .exec()) {
                String instance = each.getLabels().getOrDefault(INSTANCE, "");
                // The engine pauses a container while it takes a snapshot.
                boolean running = "running".equals(each.getState()) || "paused".equals(each.getState());
                all.put(instance, running ? new Container(each.getId(), true, 0) : exited(docker, each.getId()));
            }
            return all;
        });
    }

    @Override
    public Map<String, Long> written() throws InstanceException {
        return access.call("to measure the disk usage of containers", docker -> {
            Map<String, Long> all = new HashMap<>();
            for (var each : docker.listContainersCmd()
                    .withShowSize(true)
                    .withLabelFilter(Map.of(NODE, node))
                    .exec()) {
                Long bytes = each.getSizeRw();
                if (bytes != null) {
                    all.put(each.getLabels().getOrDefault(INSTANCE, ""), bytes);
                }
            }
            return all;
        });
    }

    private static Container exited(DockerClient docker, String container) {
        ContainerState state = docker.inspectContainerCmd(container).exec().getState();
        Long code = state.getExitCodeLong();
        return new Container(
                container,
                false,
                code == null ? 0 : code.intValue(),
                Boolean.TRUE.equals(state.getOOMKilled())
                        ? InstanceExit.ExitReason.OUT_OF_MEMORY
                        : InstanceExit.ExitReason.EXITED);
    }

    @Override
    public boolean needsImage(InstanceItem instance) throws InstanceException {
        return !exists(imageOf(instance));
    }

    @Override
    public boolean hasFiles(String instance) throws InstanceException {
        return applied.find(instance).isPresent() && exists(roots.image(instance));
    }

    private boolean exists(String image) throws InstanceException {
        return access.call(
                "to look up an image", docker -> imageId(docker, image).isPresent());
    }

    private static Optional<String> imageId(DockerClient docker, String image) {
        try {
            return Optional.ofNullable(docker.inspectImageCmd(image).exec().getId());
        } catch (NotFoundException e) {
            return Optional.empty();
        }
    }

    /** Returns the instance's own root image if it has one, unless another image was assigned. */
    private String imageOf(InstanceItem instance) throws InstanceException {
        String root = roots.image(instance.getId());
        boolean same = applied.find(instance.getId())
                .filter(old -> old.getImage().equals(instance.getImage()))
                .isPresent();
        return same && exists(root) ? root : image(instance.getImage());
    }

    private String image(String digest) {
        return repository + ":" + digest;
    }

    @Override
    public void load(String digest, String layout, Path content) throws InstanceException {
        access.call("to import the image", docker -> {
            try (InputStream in = layout.equals("root")
                    ? new RootArchive(content, digest, image(digest)).open()
                    : Files.newInputStream(content)) {
                docker.tagImageCmd(loadArchive(docker, in), repository, digest).exec();
                return null;
            }
        });
    }

    /** Loads an image archive and returns a name of its image. */
    static String loadArchive(DockerClient docker, InputStream in) throws IOException {
        String said = docker.loadImageAsyncCmd(in).exec(new LoadImageCallback()).awaitMessage();
        Matcher loaded = LOADED.matcher(said);
        if (!loaded.find()) {
            throw new IOException("the archive contains no image: " + said.strip());
        }
        return loaded.group(1);
    }

    @Override
    public Optional<String> whyNotReady(InstanceItem instance) throws InstanceException {
        return instance.getRunning() ? storage.volumes().whyNotReady(instance.getVolumesList()) : Optional.empty();
    }

    @Override
    public void create(InstanceItem instance) throws InstanceException {
        String image = imageOf(instance);
        // A root image has the files already, and the user may have changed them since.
        boolean bootstrap = !image.equals(roots.image(instance.getId()))
                || applied.find(instance.getId())
                        .filter(old -> old.getAuthorizedKey().equals(instance.getAuthorizedKey())
                                && old.getUserData().equals(instance.getUserData()))
                        .isEmpty();
        if (!image.equals(roots.image(instance.getId()))) {
            access.call("to delete the old disk", docker -> removeRoot(docker, instance.getId()));
        }
        applied.save(instance);
        Ports bindings = new Ports();
        instance.getPortsList()
                .forEach(port -> bindings.add(
                        new PortBinding(Ports.Binding.bindPort(port.getOutside()), ExposedPort.tcp(port.getInside()))));
        HostConfig limits = ContainerLimits.of(instance).withPortBindings(bindings);
        access.call("to create the container", docker -> {
            var make = docker.createContainerCmd(image)
                    .withName(DockerConnection.name(instance.getId()))
                    .withHostName(HostsFiles.host(instance.getName()))
                    .withLabels(Map.of(NODE, node, INSTANCE, instance.getId()))
                    .withEnv(instance.getEnvironmentList())
                    .withExposedPorts(List.copyOf(bindings.getBindings().keySet()))
                    .withHostConfig(limits);
            if (instance.hasNetwork()) {
                networks.attach(docker, instance.getNetwork(), limits);
                make.withIpv4Address(instance.getNetwork().getAddress());
            }
            bindVolumes(instance, limits);
            command(docker, instance, image, make);
            make.exec();
            if (bootstrap) {
                copyBootstrapFiles(docker, instance);
            }
            return null;
        });
    }

    private void bindVolumes(InstanceItem instance, HostConfig container) throws IOException {
        List<Bind> binds = new ArrayList<>(List.of(container.getBinds()));
        for (VolumeItem volume : instance.getVolumesList()) {
            binds.add(new Bind(storage.mounts().mountPoint(volume).toString(), new Volume(volume.getPath())));
        }
        container.withBinds(binds);
    }

    @Override
    public boolean isOutdated(InstanceItem instance) throws InstanceException {
        InstanceItem old = applied.of(instance);
        return !AppliedSettings.differences(old, instance).isEmpty()
                || old.getCpuMillis() != instance.getCpuMillis()
                || old.getMemoryBytes() != instance.getMemoryBytes();
    }

    /** Returns whether the container's files come from the image that is assigned to it now. */
    boolean hasAssignedImage(InstanceItem instance) throws InstanceException {
        return applied.of(instance).getImage().equals(instance.getImage());
    }

    /** Returns the access to the containers' own files. */
    public ContainerRoots roots() {
        return roots;
    }

    /** The root image exists before the container is deleted, so a crash loses nothing. */
    @Override
    public void rebuild(InstanceItem instance) throws InstanceException {
        String id = instance.getId();
        Optional<String> previous = access.call("to look up an image", docker -> imageId(docker, roots.image(id)));
        if (hasAssignedImage(instance)) {
            Path file = storage.directory().resolve(id + ".tar");
            try {
                roots.export(id, file);
                roots.load(id, file, roots.configuration(id));
            } finally {
                SecretFile.delete(file);
            }
        }
        access.call("to replace the container", docker -> {
            removeContainer(docker, id);
            previous.filter(old -> !Optional.of(old).equals(imageId(docker, roots.image(id))))
                    .ifPresent(old -> remove(docker, old));
            return null;
        });
        create(instance);
    }

    /** Creates a container from the files of one that has migrated here. */
    void createFromRoot(InstanceItem instance, Path root, byte[] configuration) throws InstanceException {
        roots.load(instance.getId(), root, configuration);
        applied.save(instance);
        create(instance);
    }

    private void command(DockerClient docker, InstanceItem instance, String image, CreateContainerCmd make) {
        InstanceBootstrapFiles bootstrapFiles = new InstanceBootstrapFiles(instance);
        if (bootstrapFiles.hasScript()) {
            ContainerConfig own = docker.inspectImageCmd(image).exec().getConfig();
            List<String> usual = new ArrayList<>(words(own == null ? null : own.getEntrypoint()));
            usual.addAll(
                    instance.getCommandCount() > 0
                            ? instance.getCommandList()
                            : words(own == null ? null : own.getCmd()));
            make.withEntrypoint(bootstrapFiles.entrypoint()).withCmd(usual);
        } else if (instance.getCommandCount() > 0) {
            make.withCmd(instance.getCommandList());
        }
    }

    private static List<String> words(String @Nullable [] said) {
        return said == null ? List.of() : List.of(said);
    }

    /** Deletes the container if copying fails, so that the next attempt creates it again. */
    private static void copyBootstrapFiles(DockerClient docker, InstanceItem instance) throws IOException {
        InstanceBootstrapFiles bootstrapFiles = new InstanceBootstrapFiles(instance);
        if (bootstrapFiles.isEmpty()) {
            return;
        }
        String name = DockerConnection.name(instance.getId());
        try {
            docker.copyArchiveToContainerCmd(name)
                    .withTarInputStream(new ByteArrayInputStream(bootstrapFiles.archive()))
                    .withRemotePath("/")
                    .exec();
        } catch (RuntimeException e) {
            docker.removeContainerCmd(name).withForce(true).exec();
            throw e;
        }
    }

    @Override
    public void start(InstanceItem instance) throws InstanceException {
        resized.remove(instance.getId());
        access.call("to start the container", docker -> {
            String name = DockerConnection.name(instance.getId());
            try {
                storage.mounts()
                        .whileMounted(
                                instance.getVolumesList(),
                                () -> docker.startContainerCmd(name).exec());
                networks.pinMacAddresses(docker, name);
            } catch (NotModifiedException e) {
                return null; // already running
            }
            return null;
        });
    }

    @Override
    public Details update(InstanceItem instance) throws InstanceException {
        InstanceItem created = applied.of(instance);
        InstanceItem current = resized.getOrDefault(instance.getId(), created);
        InstanceItem.Builder next = current.toBuilder();
        List<String> pending = new ArrayList<>(AppliedSettings.differences(created, instance));
        // Less memory could make the kernel kill it.
        long memory = Math.max(current.getMemoryBytes(), instance.getMemoryBytes());
        if ((current.getCpuMillis() != instance.getCpuMillis() || current.getMemoryBytes() != memory)
                && limit(instance, memory)) {
            next.setCpuMillis(instance.getCpuMillis()).setMemoryBytes(memory);
        }
        if (next.getCpuMillis() != instance.getCpuMillis()) {
            pending.add("cpu");
        }
        if (next.getMemoryBytes() != instance.getMemoryBytes()) {
            pending.add("memory");
        }
        next.clearVolumes();
        for (VolumeItem mounted : current.getVolumesList()) {
            next.addVolumes(grown(mounted, instance));
        }
        resized.put(instance.getId(), next.build());
        return new Details(pending, List.of());
    }

    /** Podman 4.3 has no Docker-compatible call for this, so it writes to the control group. */
    private boolean limit(InstanceItem instance, long memoryBytes) throws InstanceException {
        String container = access.call(
                "to inspect the container",
                docker -> docker.inspectContainerCmd(DockerConnection.name(instance.getId()))
                        .exec()
                        .getId());
        try {
            new ControlGroups(Path.of("/sys/fs/cgroup")).limit(container, instance.getCpuMillis(), memoryBytes);
            return true;
        } catch (IOException e) {
            LOG.debug("cannot change the limits of instance {} while it runs", instance.getName(), e);
            return false;
        }
    }

    /** Grows a mounted volume's file system once the volume has its new size. */
    private VolumeItem grown(VolumeItem mounted, InstanceItem instance) throws InstanceException {
        Optional<VolumeItem> larger = instance.getVolumesList().stream()
                .filter(volume -> volume.getId().equals(mounted.getId())
                        && volume.getSize() > mounted.getSize()
                        && storage.volumes().isReady(volume)
                        && !storage.volumes().isBusy(volume))
                .findFirst();
        try {
            storage.mounts().whileMounted(larger.stream().toList(), () -> {});
        } catch (IOException e) {
            throw new InstanceException(e);
        }
        return larger.orElse(mounted);
    }

    @Override
    public void stop(String instance, int timeoutSeconds) throws InstanceException {
        access.call("to stop the container", docker -> {
            try {
                docker.stopContainerCmd(DockerConnection.name(instance))
                        .withTimeout(timeoutSeconds > 0 ? timeoutSeconds : STOPPED_WITHIN_SECONDS)
                        .exec();
            } catch (NotModifiedException e) {
                return null; // already stopped
            }
            return null;
        });
    }

    @Override
    public void remove(String instance) throws InstanceException {
        access.call("to delete the container", docker -> {
            removeContainer(docker, instance);
            return removeRoot(docker, instance);
        });
        applied.delete(instance);
        resized.remove(instance);
    }

    private void removeContainer(DockerClient docker, String instance) throws IOException {
        try {
            var _ = docker.inspectContainerCmd(DockerConnection.name(instance)).exec();
            LogCollector.archive(docker, instance, logs);
            docker.removeContainerCmd(DockerConnection.name(instance))
                    .withForce(true)
                    .withRemoveVolumes(true)
                    .exec();
        } catch (NotFoundException e) {
            return; // already deleted
        }
        networks.prune(docker);
    }

    /** Returns whether the instance had a root image. */
    private boolean removeRoot(DockerClient docker, String instance) {
        boolean present = imageId(docker, roots.image(instance)).isPresent();
        if (present) {
            remove(docker, roots.image(instance));
        }
        return present;
    }

    @Override
    public void keepImages(Set<String> digests) throws InstanceException {
        access.call("to delete images", docker -> {
            for (Image each : docker.listImagesCmd().exec()) {
                for (String tag : tags(each)) {
                    boolean ours = tag.startsWith(repository + ":");
                    if (ours && !digests.contains(tag.substring(repository.length() + 1))) {
                        remove(docker, tag);
                    }
                }
            }
            return null;
        });
    }

    private static void remove(DockerClient docker, String image) {
        try {
            docker.removeImageCmd(image).exec();
        } catch (ConflictException e) {
            LOG.info("{} is still in use", image);
        }
    }

    private static List<String> tags(Image image) {
        String[] tags = image.getRepoTags();
        return tags == null ? List.of() : List.of(tags);
    }

    @Override
    public void close() throws IOException {
        access.close();
    }
}
