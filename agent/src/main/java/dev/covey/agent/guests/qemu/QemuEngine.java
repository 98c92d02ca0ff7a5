package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.logs.LogSource;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.packages.InstalledVersion;
import dev.covey.agent.platform.packages.SupportedProgram;
import dev.covey.agent.platform.packages.SystemPackages;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.ProgramSet;
import dev.covey.model.disk.DurableFiles;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.MachineSettings;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.MachineCapacity;
import dev.covey.wire.v1.VolumeItem;
import java.io.File;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs this worker's virtual machines. Thread-safe. */
public final class QemuEngine implements InstanceEngine {

    static final String SERIAL_LOG = "serial.log";
    static final int KEPT_LOG_BYTES = 128 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(QemuEngine.class);
    private static final long MAX_LOG_BYTES = 1 << 20;
    private static final Duration DEFAULT_SHUTDOWN_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POWER_BUTTON_INTERVAL = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** The states of QEMU from which a guest does not continue. */
    private static final Map<String, InstanceExit.ExitReason> HALTED = Map.of(
            "shutdown",
            InstanceExit.ExitReason.POWERED_OFF,
            "guest-panicked",
            InstanceExit.ExitReason.GUEST_PANIC,
            "internal-error",
            InstanceExit.ExitReason.QEMU_FAILED);

    private final QemuHost host;
    private final Map<String, QemuMachine> machines = new ConcurrentHashMap<>();
    private Optional<QemuInstallation> installation = Optional.empty();
    private long probedVersion;
    private Optional<String> outdated = Optional.empty();

    /** Creates the engine and finds the machines that an earlier agent left. */
    public QemuEngine(QemuHost host) {
        this.host = host;
        Stream.of(Objects.requireNonNullElse(host.machines().toFile().list(), new String[0]))
                .forEach(this::machine);
    }

    QemuHost host() {
        return host;
    }

    QemuMachine machine(String instance) {
        return machines.computeIfAbsent(instance, id -> new QemuMachine(host, id));
    }

    /** Returns whether an instance is one of this worker's virtual machines. */
    public boolean has(String instance) {
        return machines.containsKey(instance);
    }

    QemuMachine existing(String instance) throws IOException {
        return Optional.ofNullable(machines.get(instance))
                .orElseThrow(() -> new IOException("The instance is no virtual machine of this worker."));
    }

    /**
     * Connects to a console of a running machine.
     *
     * @param console {@code serial}, which serves one connection at a time, or {@code vnc}
     */
    public SocketChannel connect(String instance, String console) throws IOException {
        return existing(instance).connect(console);
    }

    /** Asks QEMU again whenever its program has changed. */
    synchronized Optional<QemuInstallation> installation() {
        boolean possible = System.getProperty("os.arch", "").equals("amd64")
                && HostPrograms.isRoot()
                && SystemPackages.missing(host.programs(), List.of(ProgramSet.MACHINES))
                        .isEmpty();
        long version = possible
                ? host.programs()
                        .find(QemuInstallation.PROGRAM)
                        .map(program -> program.toFile().lastModified())
                        .orElse(0L)
                : 0;
        if (version != probedVersion) {
            try {
                outdated = new InstalledVersion(SupportedProgram.QEMU, host.programs()).objection();
                installation = possible && outdated.isEmpty()
                        ? Optional.of(QemuInstallation.probe(host.programs()))
                        : Optional.empty();
                probedVersion = version;
            } catch (IOException e) {
                LOG.warn("cannot run virtual machines: {}", e.getMessage());
            }
        }
        return installation;
    }

    synchronized QemuInstallation requireInstallation() throws IOException {
        return installation()
                .orElseThrow(
                        () -> new IOException(
                                outdated.orElse(
                                        "This worker cannot run virtual machines. It needs root and QEMU: run 'covey node prepare NODE --for machines'.")));
    }

    /** Returns what this worker offers to virtual machines; empty if it cannot run any. */
    public Optional<MachineCapacity> capacity() {
        File[] devices = Objects.requireNonNullElse(
                new File("/sys/class/net").listFiles(device -> new File(device, "bridge").exists()), new File[0]);
        return installation()
                .map(qemu -> MachineCapacity.newBuilder()
                        .setAccelerator(qemu.accelerator())
                        .setVersion(qemu.version())
                        .setCpuModel(qemu.cpuModel())
                        .setCpuVendor(qemu.vendor())
                        .addAllCpuProtections(qemu.protections())
                        .setUefi(QemuInstallation.hasUefi())
                        .addAllBridges(Stream.of(devices)
                                .map(File::getName)
                                .filter(MachineSettings::isBridgeName)
                                .sorted()
                                .toList())
                        .build());
    }

    @Override
    public Workload workload() {
        return Workload.MACHINES;
    }

    @Override
    public boolean isAvailable() {
        return !machines.isEmpty() || installation().isPresent();
    }

    @Override
    public Map<String, Container> containers() {
        return machines.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().state()));
    }

    /** A disk's size limits what a virtual machine writes. */
    @Override
    public Map<String, Long> written() {
        return Map.of();
    }

    /** A disk image goes into the root volume, so only an ISO is this engine's business. */
    @Override
    public boolean needsImage(InstanceItem instance) {
        return !VirtualHardware.isoOf(instance).isEmpty()
                && !Files.exists(host.isos().resolve(instance.getImage()));
    }

    @Override
    public synchronized void load(String digest, String layout, Path content) throws InstanceException {
        try {
            Path iso = DurableFiles.createDirectories(host.isos()).resolve(digest);
            if (!Files.exists(iso)) {
                linkOrCopy(content, iso);
            }
        } catch (IOException e) {
            throw new InstanceException(e);
        }
    }

    private static void linkOrCopy(Path content, Path iso) throws IOException {
        try {
            DurableFiles.hardLink(iso, content);
        } catch (FileSystemException e) { // they are on different file systems
            DurableFiles.copy(content, iso);
            Files.setPosixFilePermissions(iso, Files.getPosixFilePermissions(content));
        }
    }

    @Override
    public void keepImages(Set<String> digests) throws InstanceException {
        for (File iso : Objects.requireNonNullElse(host.isos().toFile().listFiles(), new File[0])) {
            if (!digests.contains(iso.getName()) && !iso.delete()) {
                throw new InstanceException("Cannot delete " + iso + ".");
            }
        }
    }

    @Override
    public Optional<String> whyNotReady(InstanceItem instance) throws InstanceException {
        return host.volumes().whyNotReady(instance.getVolumesList());
    }

    @Override
    public void create(InstanceItem instance) {
        machine(instance.getId()).create();
    }

    /** Every start builds the machine anew. */
    @Override
    public boolean isOutdated(InstanceItem instance) {
        return false;
    }

    @Override
    public void rebuild(InstanceItem instance) {}

    @Override
    public void start(InstanceItem instance) throws InstanceException {
        QemuMachine machine = machine(instance.getId());
        try {
            if (machine.isRunning()) {
                try (QmpSession monitor = machine.monitor()) {
                    resume(monitor); // it has just migrated here
                }
                return;
            }
            try (VolumeStore.Locks _ = host.volumes().lock(instance.getVolumesList())) {
                CloudInitSeed.write(instance, machine.seed(), host.programs());
                restoreUefiVariables(machine, instance);
                assemble(machine, instance, VirtualHardware.atBoot(instance, requireInstallation()), false);
            }
            machine.agent().reset();
            try (QmpSession monitor = machine.monitor()) {
                monitor.run("system_reset"); // makes the firmware see the devices that were added
                unpause(monitor);
            }
            machine.needsRecovery(false);
        } catch (IOException | ProblemException e) {
            throw new InstanceException(e);
        }
    }

    private static Optional<VolumeItem> uefiRoot(InstanceItem instance) {
        return instance.getVolumesList().stream()
                .filter(volume ->
                        instance.getMachine().getUefi() && volume.getPath().equals(VolumeMount.ROOT))
                .findFirst();
    }

    /** After a failover, a restore or a clone, only the root volume has the variables. */
    void restoreUefiVariables(QemuMachine machine, InstanceItem instance) throws IOException {
        Optional<VolumeItem> root = uefiRoot(instance);
        if (root.isPresent() && machine.uefiVariables().length == 0) {
            machine.uefiVariables(host.volumes().firmware(root.get()).read());
        }
    }

    /** A failure is no reason to disturb the guest, and the next step tries again. */
    static void saveUefiVariables(QemuMachine machine, InstanceItem instance) {
        Optional<VolumeItem> root = uefiRoot(instance);
        try {
            if (root.isPresent()) {
                machine.saveUefiVariables(root.get());
            }
        } catch (IOException e) {
            LOG.warn("cannot save the UEFI variables of instance {}: {}", instance.getName(), e.getMessage());
        }
    }

    /** Starts a paused process with all its devices, or leaves nothing behind. */
    void assemble(QemuMachine machine, InstanceItem instance, VirtualHardware hardware, boolean incoming)
            throws IOException {
        machine.kill();
        machine.needsRecovery(true);
        try {
            GuestNetwork.requireFree(instance.getPortsList());
            machine.launch(requireInstallation(), hardware, incoming, instance.getSingleton());
            try (QmpSession monitor = machine.monitor()) {
                new MachineDevices(machine, monitor).plug(hardware, instance);
            }
            machine.network().update(hardware, instance.getPortsList());
        } catch (IOException e) {
            machine.kill();
            throw e;
        }
    }

    /** Returns once the guest runs no more, and its writes are on its disks. */
    static void pause(QmpSession monitor) throws IOException {
        monitor.run("stop");
        if (status(monitor).equals("running")) {
            throw new IOException("QEMU has not paused the guest.");
        }
    }

    /** Returns once the guest has run again. */
    static void unpause(QmpSession monitor) throws IOException {
        monitor.run("cont");
        if (List.of("paused", "prelaunch", "postmigrate").contains(status(monitor))) {
            throw new IOException("QEMU has not resumed the guest.");
        }
    }

    private static void resume(QmpSession monitor) throws IOException {
        unpause(monitor);
        // Switches learn on which port the guest's bridged interfaces are now.
        monitor.run("announce-self", "initial", 10, "max", 500, "rounds", 5, "step", 100);
    }

    @Override
    public Details update(InstanceItem instance) throws InstanceException {
        QemuMachine machine = machine(instance.getId());
        try {
            recoverIfNeeded(machine, instance);
            saveUefiVariables(machine, instance);
            if (!machine.isMonitorBusy() && !keepRunning(machine, instance)) {
                return Details.NONE;
            }
            machine.network().update(machine.hardware(), instance.getPortsList());
            machine.trimLogs(SERIAL_LOG, KEPT_LOG_BYTES, MAX_LOG_BYTES);
            return new Details(
                    machine.hardware().differences(instance), machine.agent().addresses());
        } catch (IOException | ProblemException e) {
            if (!machine.isRunning()) {
                return Details.NONE; // the next step reports its end
            }
            throw new InstanceException(e);
        }
    }

    /** Returns false if the guest has powered itself off. */
    private boolean keepRunning(QemuMachine machine, InstanceItem instance) throws IOException {
        try (QmpSession monitor = machine.monitor()) {
            String status = status(monitor);
            if (status.equals("io-error")) {
                monitor.run("cont");
                throw new IOException("It is paused because a disk cannot be written. Free space in its pool.");
            }
            if (status.equals("paused")) {
                resume(monitor); // a snapshot gave up waiting for the pause that it had asked for
            }
            if (HALTED.containsKey(status)) {
                machine.kill(HALTED.get(status));
                return false;
            }
            var _ = new MachineDevices(machine, monitor).update(instance);
            return true;
        }
    }

    static String status(QmpSession monitor) throws IOException {
        return monitor.run("query-status")
                .path("status")
                .stringValueOpt()
                .orElseThrow(() -> new IOException("QEMU does not say whether the guest runs."));
    }

    /** Undoes what a failed migration or an interrupted snapshot or start has left. */
    void recoverIfNeeded(QemuMachine machine, InstanceItem instance) throws IOException {
        if (!machine.needsRecovery()) {
            return;
        }
        try (QmpSession monitor = machine.monitor()) {
            LiveMigration.cancel(monitor, host.clock());
            new BlockJobs(machine, monitor).clear();
            monitor.tryRun("nbd-server-stop"); // of a bitmap that was being read
            String status = status(monitor);
            if (status.equals("prelaunch") || status.equals("inmigrate")) {
                machine.kill(); // it never ran, and is started properly next
                return;
            }
            if (status.equals("paused") || status.equals("postmigrate")) {
                resume(monitor);
            }
            new MachineDevices(machine, monitor).plug(machine.hardware(), instance);
        }
        machine.needsRecovery(false);
        machine.agent().thawSoon();
    }

    @Override
    public void stop(String instance, int timeoutSeconds) throws InstanceException {
        QemuMachine machine = machine(instance);
        try {
            boolean clean = shutDown(
                    machine, timeoutSeconds > 0 ? Duration.ofSeconds(timeoutSeconds) : DEFAULT_SHUTDOWN_TIMEOUT);
            // An agent that is stopping leaves the rest of the shutdown to the next one.
            if (!Thread.currentThread().isInterrupted()) {
                machine.kill(clean ? InstanceExit.ExitReason.POWERED_OFF : InstanceExit.ExitReason.QEMU_FAILED);
            }
        } catch (IOException e) {
            throw new InstanceException(e);
        }
    }

    /** Returns whether the guest powered off in time. One that is still booting is asked again. */
    private boolean shutDown(QemuMachine machine, Duration timeout) {
        long start = host.clock().nanos();
        host.tasks().execute(machine.agent()::shutDown);
        long presses = 0;
        while (host.clock().since(start).compareTo(timeout) < 0
                && !Thread.currentThread().isInterrupted()) {
            try (QmpSession monitor = machine.monitor()) {
                String status = status(monitor);
                if (!status.equals("running")) {
                    return status.equals("shutdown");
                }
                if (host.clock().since(start).dividedBy(POWER_BUTTON_INTERVAL) >= presses) {
                    presses++;
                    monitor.run("system_powerdown");
                }
            } catch (IOException e) {
                return false;
            }
            TaskRunner.pause(POLL_INTERVAL);
        }
        return false;
    }

    @Override
    public void remove(String instance) throws InstanceException {
        QemuMachine machine = machine(instance);
        try {
            archiveLog(machine);
            machine.remove();
            machines.remove(instance);
        } catch (IOException e) {
            throw new InstanceException(e);
        }
    }

    /** Never fails: deleting the machine may be what frees a full disk. */
    private void archiveLog(QemuMachine machine) {
        try {
            host.logs().keep(new LogSource(machine.id(), machine.id(), ""), machine.tailOf(SERIAL_LOG, KEPT_LOG_BYTES));
        } catch (IOException | ProblemException e) {
            LOG.warn("cannot keep the log of instance {}: {}", machine.id(), e.getMessage());
        }
    }

    /** Returns the running machine that has a volume open. */
    Optional<QemuMachine> userOf(VolumeItem volume) throws IOException {
        for (QemuMachine machine : machines.values()) {
            if (machine.isRunning()
                    && machine.hardware().disks().stream()
                            .anyMatch(disk -> disk.copy().equals(volume.getCopy()))) {
                return Optional.of(machine);
            }
        }
        return Optional.empty();
    }
}
