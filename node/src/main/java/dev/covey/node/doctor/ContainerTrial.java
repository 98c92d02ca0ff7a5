package dev.covey.node.doctor;

import dev.covey.agent.guests.docker.DockerEngine;
import dev.covey.agent.guests.forwarding.GuestForwarding;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.logs.LogArchive;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.agent.guests.network.wireguard.WireGuardDriver;
import dev.covey.agent.guests.volumes.VolumeMounts;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.host.NetworkNamespace;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.agent.platform.requests.TaskOutput;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.PrivateSubnet;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.NodeFile;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.NetworkAttachmentItem;
import dev.covey.wire.v1.PortItem;
import dev.covey.wire.v1.RunCommand;
import dev.covey.wire.v1.SegmentItem;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Tests that containers work on this worker, using the same code as the agent. The trial starts two containers in a
 * private network, signals a process in one of them, and connects to it. The containers have a node id of their own, so
 * the agent ignores them. Their image consists of this machine's shell. The sockets belong to this process, which opens
 * them inside the containers' networks. Needs root. Blocks; used once.
 */
final class ContainerTrial {
    private static final String CHECK = "containers";
    private static final String NETWORK = "trial";
    private static final int PORT = 8080;
    private static final Duration TIME_LIMIT = Duration.ofMinutes(3);
    private static final int CONNECT_MILLIS = 5_000;
    private static final List<String> RANGES = List.of("10.255.254.240/28", "172.31.254.240/28", "192.168.254.240/28");

    /** Writes a root file system with two programs and their libraries. */
    private static final String IMAGE_SCRIPT = """
            set -- /bin/sh /bin/sleep
            { printf '%s\\n' "$@"; ldd "$@" | grep -o '[[:space:]]/[^ ]*'; } | sed 's,^[[:space:]]*/,,' | sort -u |
                tar -C / -chf "$0" --hard-dereference --mode=a+rx -T -
            """;

    /** It ends by itself if this process is killed. */
    private static final List<String> IDLE = List.of("/bin/sh", "-c", "trap exit TERM; /bin/sleep 300 & wait");

    private static final List<String> SIGNALS = List.of("/bin/sh", "-c", "/bin/sleep 30 & kill $! && kill -URG 1");

    private final DataDirectory directory;
    private final String node;
    private final Path folder;
    private final Path record;
    private final TaskRunner tasks;
    private final Clock clock;
    private final HostState host;
    private final IdGenerator ids = IdGenerator.secure();
    private volatile String step = "starting a container";

    ContainerTrial(DataDirectory directory, NodeFile file, TaskRunner tasks, Clock clock) {
        this.directory = directory;
        this.node = file.nodeId() + "-doctor";
        this.folder = directory.ready().resolveSibling("doctor");
        this.record = directory.guests().resolve(DockerEngine.ENGINE_RECORD);
        this.tasks = tasks;
        this.clock = clock;
        this.host = HostState.unwatched(HostPrograms.system(), tasks, clock);
    }

    /** Returns the finding; empty if this machine has no engine, or if another trial is running. */
    Optional<CheckResult> run() {
        FutureTask<Optional<CheckResult>> trial = new FutureTask<>(this::runAlone);
        tasks.executeHeavy(trial);
        try {
            return trial.get(TIME_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return Optional.of(failure("The container engine does not answer."));
        } catch (ExecutionException e) {
            return Optional.of(failure(e.toString()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private CheckResult failure(String why) {
        String found = "%s failed: %s".formatted(step, why);
        String remedy = "If the error names no cause, look for denials of AppArmor or SELinux in 'journalctl -k',"
                + " and for another firewall in 'nft list ruleset'.";
        // A node that has never had a container may not be meant to.
        return Files.exists(record) ? CheckResult.bad(CHECK, found, remedy) : CheckResult.warn(CHECK, found, remedy);
    }

    private Optional<CheckResult> runAlone() {
        try {
            SecretFile.ensurePrivateDirectory(folder);
            try (FileChannel file = FileChannel.open(
                            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = file.tryLock()) {
                if (lock == null) {
                    return Optional.empty();
                }
                // A copy, so that the trial uses the node's engine and makes no choice for it.
                SecretFile.write(
                        folder.resolve(DockerEngine.ENGINE_RECORD),
                        SecretFile.readText(record, 64).orElse(""));
                DockerEngine engine = engine();
                return engine.isAvailable()
                        ? Optional.of(CheckResult.ok(CHECK, tryAndRemove(engine)))
                        : Optional.empty();
            }
        } catch (InstanceException | IOException | ProblemException e) {
            return Optional.of(failure(TaskException.reason(e)));
        }
    }

    private DockerEngine engine() {
        VolumeStore volumes = new VolumeStore(node, folder.resolve("volumes"), host.programs(), ids);
        return new DockerEngine(
                node,
                folder.resolveSibling("podman.sock"),
                new HostsFiles(node, folder.resolve("names")),
                new LogArchive(folder.resolve("logs"), clock),
                new DockerEngine.Storage(
                        folder.resolve("containers"), volumes, new VolumeMounts(volumes, host.programs(), tasks)),
                agentsEnvironment(),
                host,
                clock);
    }

    /** The service may name another socket, or turn user namespaces off. */
    private Map<String, String> agentsEnvironment() {
        Map<String, String> variables = new HashMap<>();
        directory.holder().stream()
                .flatMap(pid -> Stream.of(
                        KernelFiles.read(Path.of("/proc", pid, "environ")).split("\0", -1)))
                .map(entry -> entry.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> variables.put(parts[0], parts[1]));
        return variables.isEmpty() ? System.getenv() : variables;
    }

    private String tryAndRemove(DockerEngine engine) throws InstanceException, IOException {
        WireGuardDriver tunnels = new WireGuardDriver(node, folder.resolve("tunnel.key"), 0, host, ids::secret);
        GuestForwarding forwarding = new GuestForwarding(node, host);
        try {
            removeContainers(engine); // of a trial that was killed
            forwarding.enable(Set.of());
            return tryAll(engine, tunnels);
        } finally {
            tunnels.reconcile(List.of(), 0);
            try {
                removeContainers(engine);
            } finally {
                forwarding.disable();
            }
        }
    }

    private void removeContainers(DockerEngine engine) throws InstanceException {
        for (String instance : engine.containers().keySet()) {
            engine.stop(instance, 1);
            engine.remove(instance);
        }
        engine.keepImages(Set.of());
    }

    private String tryAll(DockerEngine engine, WireGuardDriver tunnels) throws InstanceException, IOException {
        PrivateSubnet range = unusedRange().orElse(null);
        if (range == null) {
            return "not tried, because this machine has routes into all of " + String.join(", ", RANGES);
        }
        String image = loadImage(engine);
        int published = freePort();
        InstanceItem server = instance(image, range, 0)
                .addPorts(PortItem.newBuilder().setOutside(published).setInside(PORT))
                .build();
        InstanceItem client = instance(image, range, 1).build();
        for (InstanceItem each : List.of(server, client)) {
            engine.create(each);
            engine.start(each);
        }
        step = "signalling a process in a container";
        signal(engine, server.getId());
        step = "setting up the tunnel of a private network";
        boolean hasTunnel = !tunnels.key().isEmpty();
        if (hasTunnel) {
            tunnels.reconcile(
                    List.of(SegmentItem.newBuilder()
                            .setNetwork(NETWORK)
                            .setRange(range.toString())
                            .build()),
                    0);
        }
        try (ServerSocketChannel listener = inNetworkOf(engine.pid(server.getId()), ServerSocketChannel::open)) {
            listener.bind(new InetSocketAddress(PORT));
            step = "connecting to a container's published port";
            connect(SocketChannel.open(), range.gateway(), published, listener);
            step = "connecting to a container in its private network";
            connect(inNetworkOf(engine.pid(client.getId()), SocketChannel::open), range.address(0), PORT, listener);
        }
        return "one started, took a signal, and answered at its published port and in its network";
    }

    /** Takes a range that no route of this machine leads into, apart from default routes and a VPN's halves of one. */
    private Optional<PrivateSubnet> unusedRange() throws IOException {
        for (String range : RANGES) {
            String routes = host.programs().output("ip", "-4", "-oneline", "route", "show", "match", range);
            if (routes.lines().allMatch(line -> line.matches("(default|\\S+/1) .*"))) {
                return Optional.of(PrivateSubnet.parse(range));
            }
        }
        return Optional.empty();
    }

    private String loadImage(DockerEngine engine) throws InstanceException, IOException {
        Path archive = folder.resolve("root.tar");
        try {
            host.programs().output("sh", "-c", IMAGE_SCRIPT, archive.toString());
            String digest = HexFormat.of().formatHex(Sha256Digests.sha256(Files.readAllBytes(archive)));
            engine.load(digest, "root", archive);
            return digest;
        } finally {
            SecretFile.delete(archive);
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private InstanceItem.Builder instance(String image, PrivateSubnet range, int number) {
        return InstanceItem.newBuilder()
                .setId(node + "-" + number)
                .setName("doctor-" + number)
                .setImage(image)
                .setCpuMillis(1000)
                .setMemoryBytes(64 << 20)
                .addAllCommand(IDLE)
                .setNetwork(NetworkAttachmentItem.newBuilder()
                        .setNetwork(NETWORK)
                        .setRange(range.toString())
                        .setAddress(range.address(number)));
    }

    private void signal(DockerEngine engine, String instance) throws InstanceException {
        CommandOutput output = new CommandOutput(new ByteArrayOutputStream());
        RunCommand command = RunCommand.newBuilder().addAllCommand(SIGNALS).build();
        if (engine.operations(tasks).run(instance, command, _ -> InputStream.nullInputStream(), output) != 0) {
            throw new InstanceException(
                    output.text().toString(StandardCharsets.UTF_8).strip());
        }
    }

    private record CommandOutput(ByteArrayOutputStream text) implements TaskOutput {
        @Override
        public void begun() {}

        @Override
        public void output(byte[] bytes) {
            text.writeBytes(bytes);
        }

        @Override
        public void errors(byte[] bytes) {
            output(bytes);
        }

        @Override
        public boolean isDisconnected() {
            return false;
        }
    }

    /** Docker's proxy accepts a connection by itself, so it must also arrive at the listener. */
    private static void connect(SocketChannel client, String address, int port, ServerSocketChannel listener)
            throws IOException {
        try (client) {
            client.socket().connect(new InetSocketAddress(InetAddress.ofLiteral(address), port), CONNECT_MILLIS);
            listener.socket().setSoTimeout(CONNECT_MILLIS);
            listener.socket().accept().close();
        }
    }

    /** A socket stays in the network of the thread that has opened it. */
    private <T> T inNetworkOf(long pid, Callable<T> open) throws IOException {
        FutureTask<T> task = new FutureTask<>(() -> {
            NetworkNamespace.enter(pid);
            return open.call();
        });
        tasks.executeHeavy(task);
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw new IOException("Cannot enter the container's network.", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The trial was interrupted.");
        }
    }
}
