package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.platform.host.ControlGroups;
import dev.covey.agent.platform.host.DescriptorPassing;
import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.InstanceExit;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * The process, files and sockets of one virtual machine. The process outlives the agent, and the next agent finds it
 * again. Thread-safe.
 */
final class QemuMachine {

    /** The file with the UEFI variables, in the process's working directory. */
    static final String UEFI_VARIABLES = "uefi-variables.fd";

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final int MAX_FILE_BYTES = 4 << 20;

    private final QemuHost host;
    private final String id;
    private final Path directory;
    private final String group;
    private final ManagedDaemon daemon;
    private final GuestNetwork network;
    private final GuestAgent agent;

    /** QEMU serves one connection at a time. Holding it also makes a series of commands atomic. */
    private final ReentrantLock monitorLock = new ReentrantLock();

    private @Nullable QmpSession lastSession;
    private final DirtyBitmaps bitmaps = new DirtyBitmaps(this);
    private final ReentrantLock snapshotLock = new ReentrantLock();

    private volatile Optional<ProcessHandle> process;
    private volatile Optional<VirtualHardware> hardware = Optional.empty();

    /** The process if this agent has started it, because only a parent learns the exit code. */
    private volatile Optional<Process> child = Optional.empty();

    /** Why this agent has ended the process; empty if it has not. */
    private volatile Optional<InstanceExit.ExitReason> killedFor = Optional.empty();

    /** When QEMU had last written the UEFI variables that the root volume has, in milliseconds. */
    private volatile long variablesSavedFrom;

    /** Whether a migration or an agent that died may have left it paused or half configured. */
    private volatile boolean needsRecovery = true;

    QemuMachine(QemuHost host, String id) {
        this.host = host;
        this.id = id;
        this.directory = host.machines().resolve(id);
        // The watchdog and the load sampler find a process by 64 digits in its control group's
        // name.
        this.group = Sha256Digests.hex(host.node() + "/" + id);
        this.daemon = new ManagedDaemon("vm-" + group, directory);
        this.network = new GuestNetwork(host, id);
        this.agent = new GuestAgent(this);
        this.process = daemon.processes().stream().findFirst();
    }

    QemuHost host() {
        return host;
    }

    String id() {
        return id;
    }

    GuestNetwork network() {
        return network;
    }

    GuestAgent agent() {
        return agent;
    }

    DirtyBitmaps bitmaps() {
        return bitmaps;
    }

    ReentrantLock snapshotLock() {
        return snapshotLock;
    }

    Path seed() {
        return directory.resolve("seed.iso");
    }

    boolean isRunning() {
        return process.filter(daemon::runs).isPresent();
    }

    InstanceEngine.Container state() {
        boolean running = isRunning();
        Optional<Process> ended = child.filter(_ -> !running && killedFor.isEmpty());
        int code = ended.map(QemuMachine::exitCode).orElse(-1);
        // QEMU runs with -no-shutdown, so it exits with 0 only at SIGTERM, never for its guest.
        return new InstanceEngine.Container(
                group, running, code > 0 ? code : -1, killedFor.orElse(InstanceExit.ExitReason.QEMU_FAILED));
    }

    /** A process loses its working directory before it can be reaped, which takes long on a busy disk. */
    private static int exitCode(Process ending) {
        OptionalInt failure = ManagedDaemon.failureBeforeReaping(ending.toHandle());
        if (failure.isPresent()) {
            return failure.getAsInt();
        }
        try {
            return ending.waitFor(1, TimeUnit.SECONDS) ? ending.exitValue() : -1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return -1;
        }
    }

    boolean needsRecovery() {
        return needsRecovery;
    }

    void needsRecovery(boolean now) {
        needsRecovery = now;
    }

    /** Creates its folder, whose existence is what makes it a machine of this worker. */
    void create() {
        SecretFile.ensurePrivateDirectory(daemon.runDirectory());
    }

    /** Returns the hardware of the running process. */
    VirtualHardware hardware() throws IOException {
        if (hardware.isEmpty()) {
            try {
                hardware =
                        SecretFile.readJson(directory.resolve("hardware.json"), MAX_FILE_BYTES, VirtualHardware.class);
            } catch (ProblemException e) {
                throw new IOException(
                        e.getMessage() + " The virtual machine may still run. Stop it and start it again.", e);
            }
        }
        return hardware.orElseThrow(
                () -> new IOException("The record of the virtual machine's hardware is missing. Restart" + " it."));
    }

    void save(VirtualHardware now) {
        SecretFile.writeJson(directory.resolve("hardware.json"), now);
        hardware = Optional.of(now);
    }

    /** Starts a paused process that has no disks and no network interfaces yet. */
    void launch(QemuInstallation qemu, VirtualHardware wanted, boolean incoming, boolean singleton) throws IOException {
        create();
        save(wanted);
        if (wanted.boot().uefi() && uefiVariables().length == 0) {
            uefiVariables(Files.readAllBytes(QemuInstallation.UEFI_VARIABLES));
        }
        if (wanted.boot().uefi()) {
            Files.setAttribute(ownFile(UEFI_VARIABLES), "unix:uid", daemon.futureUser(), LinkOption.NOFOLLOW_LINKS);
        }
        Files.deleteIfExists(ownFile("agent.sock"));
        killedFor = Optional.empty();
        List<String> devices =
                qemu.accelerator().equals("kvm") ? List.of("/dev/net/tun", "/dev/kvm") : List.of("/dev/net/tun");
        Process started = daemon.start(
                qemu.program(), QemuInstallation.arguments(id, wanted, incoming), ManagedDaemon.withDevices(devices));
        process = Optional.of(started.toHandle());
        child = Optional.of(started);
        awaitSockets(started);
        try {
            new ControlGroups(Path.of("/sys/fs/cgroup")).enter("covey-vm-" + group, started.pid());
        } catch (IOException e) {
            if (singleton) {
                throw new IOException(
                        "The watchdog cannot stop it, because it has no control group: " + TaskException.reason(e), e);
            }
        }
    }

    private void awaitSockets(Process started) throws IOException {
        long start = host.clock().nanos();
        while (!isRunning() || !Files.exists(ownFile("agent.sock")) || !answers()) {
            if (!started.isAlive() || host.clock().since(start).compareTo(START_TIMEOUT) > 0) {
                started.destroyForcibly();
                throw new IOException("QEMU did not start: " + lastOutput());
            }
            TaskRunner.pause(POLL_INTERVAL);
        }
    }

    private boolean answers() {
        try (QmpSession _ = monitor()) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns QEMU's last message, which says why it has ended. */
    String lastOutput() throws IOException {
        return Files.exists(daemon.log())
                ? new String(Files.readAllBytes(daemon.log()), StandardCharsets.UTF_8)
                        .strip()
                        .lines()
                        .reduce("", (_, last) -> last)
                : "";
    }

    /** Returns the user that its tap devices belong to. */
    int user() throws IOException {
        return daemon.ownUser().orElse(0);
    }

    /** Ends the process at once, as pulling the plug would, and removes its network devices. */
    void kill() throws IOException {
        kill(InstanceExit.ExitReason.QEMU_FAILED);
    }

    /** Like {@link #kill()}, for a guest that has stopped running. */
    void kill(InstanceExit.ExitReason reason) throws IOException {
        killedFor = Optional.of(reason);
        if (isRunning()) {
            bitmaps.end();
            daemon.stop();
        }
        if (isRunning()) {
            throw new IOException("The virtual machine's process does not end; its storage may be stuck.");
        }
        network.disconnect();
    }

    /** Ends the process and deletes its files. */
    void remove() throws IOException {
        kill();
        daemon.remove();
        hardware = Optional.empty();
        try {
            new ControlGroups(Path.of("/sys/fs/cgroup")).delete("covey-vm-" + group);
        } catch (IOException e) {
            // An empty group costs nothing, and a reboot removes it.
        }
    }

    /** Opens a session with QEMU, after that of any other thread has ended. A thread's sessions may be nested. */
    QmpSession monitor() throws IOException {
        if (monitorLock.isHeldByCurrentThread()) {
            return Objects.requireNonNull(lastSession).nest();
        }
        monitorLock.lock();
        QmpSession session;
        try {
            session = new QmpSession(connect("qmp"), host.programs().limit().time(), host.tasks(), monitorLock::unlock);
            lastSession = session;
        } catch (IOException e) {
            monitorLock.unlock();
            throw e;
        }
        try {
            session.run("qmp_capabilities");
            return session;
        } catch (IOException e) {
            session.close();
            throw e;
        }
    }

    /** Returns whether a session is open, so that another would have to wait. */
    boolean isMonitorBusy() {
        return monitorLock.isLocked();
    }

    /** Returns whether another thread has a session open. */
    boolean isMonitorBusyElsewhere() {
        return isMonitorBusy() && !monitorLock.isHeldByCurrentThread();
    }

    /** Connects to one of QEMU's sockets, which a guest that took over QEMU could have replaced. */
    SocketChannel connect(String socket) throws IOException {
        return connect(pid(), runDirectory(), socket);
    }

    Path runDirectory() {
        return daemon.runDirectory();
    }

    static SocketChannel connect(long pid, Path runDirectory, String socket) throws IOException {
        SocketChannel channel;
        try {
            channel = SocketChannel.open(UnixDomainSocketAddress.of(socket(pid, socket)));
        } catch (SocketException e) {
            throw new IOException("Cannot connect to QEMU's socket '%s': %s".formatted(socket, e.getMessage()), e);
        }
        if (!channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user().equals(Files.getOwner(runDirectory))) {
            channel.close();
            throw new IOException("Another program listens on the virtual machine's socket.");
        }
        return channel;
    }

    /** Opens a socket on which QEMU can connect to the agent as {@code NAME.sock}. */
    ServerSocketChannel listen(String name) throws IOException {
        Path path = socket(pid(), name);
        Files.deleteIfExists(path);
        ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(path));
        Files.setAttribute(path, "unix:uid", user(), LinkOption.NOFOLLOW_LINKS);
        return server;
    }

    /** A socket's path may have 107 bytes, whatever the data directory is called. */
    private static Path socket(long pid, String name) {
        return Path.of("/proc", String.valueOf(pid), "cwd", name + ".sock");
    }

    long pid() throws IOException {
        return process.filter(daemon::runs)
                .orElseThrow(() -> new IOException("The virtual machine is not running."))
                .pid();
    }

    /**
     * Gives QEMU a file that it could not open itself, as a block node.
     *
     * @param flags of {@link DescriptorPassing}
     * @param exclusive whether to lock the file against the QEMU of another worker
     */
    void addBlockNode(QmpSession monitor, String node, Path file, int flags, boolean exclusive) throws IOException {
        int set;
        try (DescriptorPassing files = new DescriptorPassing()) {
            files.connect(socket(pid(), "files"), pid());
            files.send(QmpSession.request("qmp_capabilities") + QmpSession.request("add-fd"), file, flags);
            QmpSession.answer(files.input());
            set = QmpSession.result("add-fd", QmpSession.answer(files.input()))
                    .path("fdset-id")
                    .asInt(0);
        }
        try {
            monitor.run(
                    "blockdev-add",
                    "node-name",
                    node,
                    "driver",
                    Files.isRegularFile(file) ? "file" : "host_device",
                    "filename",
                    "/dev/fdset/" + set,
                    "locking",
                    exclusive ? "on" : "off",
                    "read-only",
                    flags == DescriptorPassing.READ_ONLY,
                    "cache",
                    Map.of("direct", (flags & DescriptorPassing.DIRECT) != 0),
                    "discard",
                    "unmap",
                    "detect-zeroes",
                    "unmap");
        } finally {
            monitor.tryRun("remove-fd", "fdset-id", set);
        }
    }

    /** Returns the UEFI variables; none if it never booted with UEFI here. */
    byte[] uefiVariables() throws IOException {
        return tailOf(UEFI_VARIABLES, MAX_FILE_BYTES);
    }

    /** Replaces the UEFI variables of a machine that is not running. */
    void uefiVariables(byte[] content) throws IOException {
        Files.deleteIfExists(ownFile(UEFI_VARIABLES));
        Files.write(ownFile(UEFI_VARIABLES), content, StandardOpenOption.CREATE_NEW);
    }

    /** Copies the UEFI variables to the root volume if the guest has changed them. */
    void saveUefiVariables(VolumeItem root) throws IOException {
        long written = ownFile(UEFI_VARIABLES).toFile().lastModified();
        if (written != variablesSavedFrom) {
            host.volumes().firmware(root).save(uefiVariables());
            variablesSavedFrom = written;
        }
    }

    /** Returns up to {@code most} bytes from the end of a file that QEMU writes. */
    byte[] tailOf(String name, int most) throws IOException {
        return read(name, Math.max(0, sizeOf(name) - most), most);
    }

    /** Returns the size of a file that QEMU writes; 0 if it has put anything else in its place. */
    long sizeOf(String name) throws IOException {
        return Files.isRegularFile(ownFile(name), LinkOption.NOFOLLOW_LINKS) ? Files.size(ownFile(name)) : 0;
    }

    /** Returns a part of a file that QEMU writes. */
    byte[] read(String name, long offset, int most) throws IOException {
        if (sizeOf(name) <= offset) {
            return new byte[0];
        }
        try (FileChannel file = FileChannel.open(ownFile(name), StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS)) {
            return Channels.newInputStream(file.position(offset)).readNBytes(most);
        }
    }

    /** Cuts a log down to its end once it exceeds a limit. QEMU appends, so it continues there. */
    void trimLogs(String name, int keptBytes, long limitBytes) throws IOException {
        daemon.trimLog();
        if (sizeOf(name) > limitBytes) {
            Files.write(
                    ownFile(name),
                    tailOf(name, keptBytes),
                    StandardOpenOption.WRITE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    LinkOption.NOFOLLOW_LINKS);
        }
    }

    private Path ownFile(String name) {
        return daemon.runDirectory().resolve(name);
    }
}
