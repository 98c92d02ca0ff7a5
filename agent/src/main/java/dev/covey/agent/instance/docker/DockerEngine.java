package dev.covey.agent.instance.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.command.LoadImageCallback;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Image;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import dev.covey.agent.instance.InstanceEngine;
import dev.covey.agent.instance.InstanceException;
import dev.covey.agent.instance.InstanceOperations;
import dev.covey.agent.instance.LogArchive;
import dev.covey.agent.network.HostPrograms;
import dev.covey.agent.network.HostsFiles;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs instances on Podman or Docker through the Docker Engine API, version 1.41 or later. It
 * labels containers with the node's id and leaves all others on the machine alone.
 */
public final class DockerEngine implements InstanceEngine, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DockerEngine.class);

    /** The label that names the node that owns a container or network. */
    static final String NODE = "covey.node";

    private static final String INSTANCE = "covey.instance";

    /** Several nodes may run on one machine: each has images of its own. */
    private static final String REPOSITORY = "localhost/covey-";

    private static final int STOPPED_WITHIN_SECONDS = 10;
    private static final Pattern LOADED =
            Pattern.compile("Loaded image(?:\\(s\\)|s)?(?: ID)?: *([^,\\s]+)");

    private final String node;
    private final String repository;
    private final DockerConnection access;
    private final DockerNetworks networks;
    private final LogArchive logs;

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
            Map<String, String> environment,
            Clock clock) {
        this.node = node;
        this.logs = logs;
        this.repository = REPOSITORY + node;
        this.networks =
                new DockerNetworks(
                        node, files, new HostPrograms(environment.getOrDefault("PATH", "")));
        this.access = new DockerConnection(new EngineSocket(socket, environment, clock));
    }

    @Override
    public boolean isAvailable() {
        return access.isAvailable();
    }

    /**
     * Returns the log, command and image operations for these containers, which use {@code tasks}.
     */
    public InstanceOperations operations(TaskRunner tasks) {
        return new DockerOperations(access, logs, tasks);
    }

    @Override
    public Map<String, Container> containers() throws InstanceException {
        return access.call(
                "to list containers",
                docker -> {
                    Map<String, Container> all = new HashMap<>();
                    for (var each :
                            docker.listContainersCmd()
                                    .withShowAll(true)
                                    .withLabelFilter(Map.of(NODE, node))
                                    .exec()) {
                        String instance = each.getLabels().getOrDefault(INSTANCE, "");
                        boolean running = "running".equals(each.getState());
                        all.put(
                                instance,
                                running
                                        ? new Container(each.getId(), true, 0)
                                        : exited(docker, each.getId()));
                    }
                    return all;
                });
    }

    @Override
    public Map<String, Long> written() throws InstanceException {
        return access.call(
                "to measure the disk usage of containers",
                docker -> {
                    Map<String, Long> all = new HashMap<>();
                    for (var each :
                            docker.listContainersCmd()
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
                Boolean.TRUE.equals(state.getOOMKilled()));
    }

    @Override
    public boolean hasImage(String digest) throws InstanceException {
        return access.call(
                "to look up an image",
                docker -> {
                    try {
                        docker.inspectImageCmd(image(digest)).exec();
                        return true;
                    } catch (NotFoundException e) {
                        return false;
                    }
                });
    }

    private String image(String digest) {
        return repository + ":" + digest;
    }

    @Override
    public void load(String digest, String layout, Path content) throws InstanceException {
        access.call(
                "to import the image",
                docker -> {
                    try (InputStream in =
                            layout.equals("root")
                                    ? new RootArchive(content, digest, image(digest)).open()
                                    : Files.newInputStream(content)) {
                        docker.tagImageCmd(archive(docker, in), repository, digest).exec();
                        return null;
                    }
                });
    }

    private static String archive(DockerClient docker, InputStream in) throws IOException {
        String said = docker.loadImageAsyncCmd(in).exec(new LoadImageCallback()).awaitMessage();
        Matcher loaded = LOADED.matcher(said);
        if (!loaded.find()) {
            throw new IOException("the archive contains no image: " + said.strip());
        }
        return loaded.group(1);
    }

    @Override
    public void create(InstanceItem instance) throws InstanceException {
        Ports bindings = new Ports();
        instance.getPortsList()
                .forEach(
                        port ->
                                bindings.add(
                                        new PortBinding(
                                                Ports.Binding.bindPort(port.getOutside()),
                                                ExposedPort.tcp(port.getInside()))));
        HostConfig limits = ContainerLimits.of(instance).withPortBindings(bindings);
        access.call(
                "to create the container",
                docker -> {
                    var make =
                            docker.createContainerCmd(image(instance.getImage()))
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
                    command(docker, instance, make);
                    make.exec();
                    copyBootstrapFiles(docker, instance);
                    return null;
                });
    }

    private void command(DockerClient docker, InstanceItem instance, CreateContainerCmd make) {
        InstanceBootstrapFiles bootstrapFiles = new InstanceBootstrapFiles(instance);
        if (bootstrapFiles.hasScript()) {
            ContainerConfig own =
                    docker.inspectImageCmd(image(instance.getImage())).exec().getConfig();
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
    private static void copyBootstrapFiles(DockerClient docker, InstanceItem instance)
            throws IOException {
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
    public void start(String instance) throws InstanceException {
        access.call(
                "to start the container",
                docker -> {
                    String name = DockerConnection.name(instance);
                    try {
                        docker.startContainerCmd(name).exec();
                        networks.pinMacAddresses(docker, name);
                    } catch (NotModifiedException e) {
                        return null; // already running
                    }
                    return null;
                });
    }

    @Override
    public void stop(String instance) throws InstanceException {
        access.call(
                "to stop the container",
                docker -> {
                    try {
                        docker.stopContainerCmd(DockerConnection.name(instance))
                                .withTimeout(STOPPED_WITHIN_SECONDS)
                                .exec();
                    } catch (NotModifiedException e) {
                        return null; // already stopped
                    }
                    return null;
                });
    }

    @Override
    public void remove(String instance) throws InstanceException {
        access.call(
                "to delete the container",
                docker -> {
                    LogCollector.archive(docker, instance, logs);
                    try {
                        docker.removeContainerCmd(DockerConnection.name(instance))
                                .withForce(true)
                                .withRemoveVolumes(true)
                                .exec();
                    } catch (NotFoundException e) {
                        return null; // already deleted
                    }
                    networks.prune(docker);
                    return null;
                });
    }

    @Override
    public void keepImages(Set<String> digests) throws InstanceException {
        access.call(
                "to delete images",
                docker -> {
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
