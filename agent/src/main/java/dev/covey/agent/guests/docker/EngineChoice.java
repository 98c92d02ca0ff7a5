package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.docker.DockerConnection.Listed;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.packages.InstalledVersion;
import dev.covey.agent.platform.packages.SupportedProgram;
import dev.covey.model.ProblemException;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Decides once whether a worker's containers are in Podman or in Docker, and records the decision. After a switch, the
 * other engine would find none of the containers. The agent would then create an empty duplicate of each running
 * container. Thread-safe.
 */
public final class EngineChoice implements DockerConnection.Connector {
    /** The environment variable for a non-standard socket, such as {@code unix:///run/x.sock}. */
    static final String VARIABLE = "COVEY_CONTAINERS";

    private static final Path DOCKER_SOCKET = Path.of("/run/docker.sock");

    private static final Path DOCKER_DATA = Path.of("/var/lib/docker");

    /** In the order of preference: only Podman gives containers a user namespace, and can restore its rules. */
    private enum Engine {
        PODMAN("Podman", "Install it with 'apt install podman'"),
        DOCKER("Docker", "Start it with 'systemctl start docker'");

        final String title;
        final String remedy;

        Engine(String title, String remedy) {
            this.title = title;
            this.remedy = remedy;
        }
    }

    private final String node;
    private final Path record;
    private final Optional<Path> given;
    private final PodmanService podman;
    private final InstalledVersion podmanProgram;
    private final InstalledVersion dockerProgram;
    private final BooleanSupplier hasContainers;
    private volatile Optional<Engine> chosen = Optional.empty();

    /**
     * Creates the choice; makes none yet.
     *
     * @param record the file that names the engine
     * @param hasContainers whether this node has created containers that it has not deleted
     */
    EngineChoice(
            String node,
            Path record,
            Map<String, String> environment,
            PodmanService podman,
            HostPrograms programs,
            BooleanSupplier hasContainers) {
        this.podmanProgram = new InstalledVersion(SupportedProgram.PODMAN, programs);
        this.dockerProgram = new InstalledVersion(SupportedProgram.DOCKER, programs);
        this.node = node;
        this.record = record;
        this.given = Optional.ofNullable(environment.get(VARIABLE))
                .map(uri -> Path.of(URI.create(uri).getPath()));
        this.podman = podman;
        this.hasContainers = hasContainers;
    }

    /**
     * Returns whether the engine may serve published ports from a process of its own, without forwarding rules. Docker
     * does so after its rules were flushed. An engine on a non-standard socket may be Docker, or rootless.
     *
     * @param record the file that names the engine
     */
    public static boolean mayProxyPorts(Path record, Map<String, String> environment) {
        try {
            return environment.containsKey(VARIABLE) || recorded(record).equals(Optional.of(Engine.DOCKER));
        } catch (ProblemException e) {
            // The record is unreadable, so the engine may be Docker.
            return true;
        }
    }

    private static Optional<Engine> recorded(Path record) {
        String name = SecretFile.readText(record, 64).orElse("").strip();
        return Stream.of(Engine.values())
                .filter(each -> each.title.equalsIgnoreCase(name))
                .findFirst();
    }

    /** Returns whether the engine is the machine's own, so that its bridges and rules are this machine's too. */
    boolean isSystemEngine() {
        return given.isEmpty() && HostPrograms.isRoot();
    }

    /** Returns whether the recorded engine is Podman, without contacting it. */
    boolean isPodman() {
        return chosen.equals(Optional.of(Engine.PODMAN));
    }

    /** Returns whether an engine can be used, without contacting it. */
    boolean isAvailable() {
        return given.isPresent()
                || binding().map(this::isInstalled).orElseGet(() -> !installed().isEmpty());
    }

    @Override
    public SocketChannel connect() throws IOException {
        if (given.isPresent()) {
            return SocketChannel.open(UnixDomainSocketAddress.of(given.get()));
        }
        Engine engine = choose();
        if (!isInstalled(engine)) {
            throw new IOException(
                    "this worker's containers are in %s, which is gone. %s. To give up their disks instead, delete %s"
                            .formatted(engine.title, engine.remedy, record));
        }
        return connect(engine);
    }

    /** Returns all engines of the machine, also one that has none of this node's containers. */
    List<DockerConnection.Connector> all() {
        return given.isPresent()
                ? List.of(this)
                : installed().stream()
                        .<DockerConnection.Connector>map(engine -> () -> connect(engine))
                        .toList();
    }

    private SocketChannel connect(Engine engine) throws IOException {
        return engine == Engine.PODMAN
                ? podman.connect()
                : SocketChannel.open(UnixDomainSocketAddress.of(DOCKER_SOCKET));
    }

    private boolean isInstalled(Engine engine) {
        return engine == Engine.PODMAN ? podman.isInstalled() : Files.exists(DOCKER_SOCKET);
    }

    private Optional<String> objection(Engine engine) {
        return (engine == Engine.PODMAN ? podmanProgram : dockerProgram).objection();
    }

    /** Leaves out an engine that is too old. */
    private List<Engine> installed() {
        return Stream.of(Engine.values())
                .filter(each -> isInstalled(each) && objection(each).isEmpty())
                .toList();
    }

    /** Returns the recorded engine, unless it is gone and had nothing of this node. */
    private Optional<Engine> binding() {
        if (chosen.filter(this::isInstalled).isEmpty()) {
            chosen = recorded(record);
        }
        return chosen.filter(engine -> isInstalled(engine) || hasContainers.getAsBoolean());
    }

    private synchronized Engine choose() throws IOException {
        Optional<Engine> bound = binding();
        if (bound.isPresent()) {
            return bound.get();
        }
        Optional<Engine> holder = hasContainers.getAsBoolean() ? holder() : Optional.empty();
        Engine engine = holder.isPresent() ? holder.get() : firstThatWorks();
        SecretFile.ensurePrivateDirectory(record.resolveSibling(""));
        SecretFile.write(record, engine.title + "\n");
        chosen = Optional.of(engine);
        return engine;
    }

    /** Looks for containers whose record is lost. An engine that does not answer may have them, so that is an error. */
    private Optional<Engine> holder() throws IOException {
        for (Engine engine : installed()) {
            if (!new DockerConnection(() -> connect(engine), Clock.system())
                    .containersOf(node, Listed.ALL)
                    .isEmpty()) {
                return Optional.of(engine);
            }
        }
        if (!isInstalled(Engine.DOCKER) && Files.exists(DOCKER_DATA)) {
            throw new IOException(
                    "this worker's containers may be in Docker, which does not run. %s, or write 'podman' into %s"
                            .formatted(Engine.DOCKER.remedy, record));
        }
        return Optional.empty();
    }

    private Engine firstThatWorks() throws IOException {
        IOException failure = new IOException(objection(Engine.DOCKER)
                .or(() -> objection(Engine.PODMAN))
                .orElse("this worker has neither Podman nor Docker; run 'covey node prepare NODE'"));
        for (Engine engine : installed()) {
            try {
                var _ = new DockerConnection(() -> connect(engine), Clock.system()).isPodman();
                return engine;
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }
}
