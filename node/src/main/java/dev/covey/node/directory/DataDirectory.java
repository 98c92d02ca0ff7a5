package dev.covey.node.directory;

import dev.covey.agent.cluster.firewall.HostFirewall;
import dev.covey.agent.platform.blocks.LocalBlocks;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.process.ManagedDaemon;
import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.agent.vpn.xray.XrayDriver;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.model.json.StoredJson;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.store.etcd.EtcdProcess;
import dev.covey.store.etcd.StoreDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Locates, creates and erases the files in a node's data directory. Holds no file open except through {@link #lock()}.
 */
public final class DataDirectory {

    /** The format that this version reads and writes. */
    public static final int FORMAT = 2;

    private static final String OTHERS = "others";

    private static final String UNENDED = "of an unfinished join (repeat 'covey join' to finish it) in";

    /** What a new file system, or a process that only looked, leaves in an unused directory. */
    private static final Set<String> IGNORED = Set.of("lock", "lost+found", ".joining.new", ".incomplete.new");

    private final Path root;

    /** A directory that need not exist yet. */
    public DataDirectory(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    /** The directory itself. */
    public Path root() {
        return root;
    }

    /** Keys and certificates. */
    public Path pki() {
        return root.resolve("pki");
    }

    /** The database. */
    public Path store() {
        return root.resolve("store");
    }

    /** The last cluster time that this master saw. It is deleted with the database. */
    public Path clusterTime() {
        return store().resolve("time.json");
    }

    /** The worker's desired state and counters. */
    public Path agent() {
        return root.resolve("agent");
    }

    /** The log of the worker's assignments. */
    public Path desiredState() {
        return agent().resolve("desired");
    }

    /** Returns what this node refuses to run. */
    public LocalBlocks blocks() {
        return new LocalBlocks(MasterAddressBook.TextStorage.file(agent().resolve("blocks")));
    }

    /** The worker's volumes and virtual machines, which keep running when the node stops. */
    public Path guests() {
        return root.resolve("guests");
    }

    /** The node's unencrypted copy of the configuration files. */
    public Path configFiles() {
        return agent().resolve("files");
    }

    /** Returns a backup that an administrator keeps inside this directory, if there is one. */
    public Optional<Path> findBackup() {
        return io("look for backups", () -> {
            try (Stream<Path> files = Files.walk(root)) {
                return files.filter(file -> file.toString().endsWith(".backup")).findAny();
            }
        });
    }

    /** The files of the VPN core. */
    public Path vpnCore() {
        return root.resolve("core");
    }

    /** Returns the node's firewall, which stays in force when the node and its daemons stop. */
    public HostFirewall firewall() {
        return new HostFirewall(root.resolve("firewall"), HostPrograms.system());
    }

    /** The contents of images. */
    public Path images() {
        return root.resolve("images");
    }

    /** Downloaded packages and the outcome of the last upgrade. */
    public Path upgrade() {
        return root.resolve("upgrade");
    }

    /** The addresses at which this node last reached masters and witnesses that have several. */
    public Path chosenAddresses() {
        return root.resolve("chosen-addresses.json");
    }

    /** The addresses that were changed on this master while it had no quorum. */
    public Path pendingAddresses() {
        return root.resolve("pending-addresses");
    }

    /** Returns what this node was last allowed to be given, such as {@code vpn}; empty if it has not been told. */
    public Optional<List<String>> purposes() {
        return MasterAddressBook.TextStorage.file(purposesFile())
                .read()
                .map(text -> text.lines().toList());
    }

    /** Records what this node may be given, so that it starts the same products without a master. */
    public void writePurposes(List<String> purposes) {
        SecretFile.write(purposesFile(), String.join("\n", purposes));
    }

    private Path purposesFile() {
        return agent().resolve("purposes");
    }

    /** The signed list of masters. */
    public Path masters() {
        return root.resolve("masters.json");
    }

    /** The file in which a running master publishes API credentials for local root. */
    public Path local() {
        return root.resolve("run").resolve("local.json");
    }

    /** The Unix socket on which a running master serves its API to this machine. */
    public Path apiSocket() {
        return root.resolve("run").resolve("api.sock");
    }

    /** The Unix socket on which a running node reports its health. */
    public Path healthSocket() {
        return root.resolve("run").resolve("node.sock");
    }

    /** The Unix socket on which a running node serves configuration files to mounts. */
    public Path filesSocket() {
        return root.resolve("run").resolve("files.sock");
    }

    /** Holds the id, not the secret, of the join string that made this node. */
    public Path joinedWith() {
        return root.resolve("joined-with");
    }

    /** The file that holds the node's process id once it is ready. */
    public Path ready() {
        return root.resolve("run").resolve("ready");
    }

    /** The first administrator's password, until the first login. */
    public Path adminPassword() {
        return root.resolve("admin-password");
    }

    /** A marker file that exists until the default route, inbound and user are created. */
    public Path firstSteps() {
        return root.resolve("first-steps");
    }

    /** Logs of programs that Covey runs. */
    public Path log() {
        return root.resolve("log");
    }

    /** Returns the directories of this machine's witnesses for other clusters. */
    public List<DataDirectory> others() {
        Path all = root.resolve(OTHERS);
        return io("look for other clusters", () -> {
            if (!Files.isDirectory(all)) {
                return List.of();
            }
            try (Stream<Path> each = Files.list(all)) {
                return each.sorted()
                        .map(DataDirectory::new)
                        .filter(DataDirectory::inUse)
                        .toList();
            }
        });
    }

    /** Returns the directory of one such witness; it need not exist. */
    public DataDirectory other(String name) {
        return new DataDirectory(root.resolve(OTHERS).resolve(name));
    }

    /** Returns whether the directory holds a node. */
    public boolean inUse() {
        return Files.exists(nodeFile(), LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns whether the directory holds a key to join with: from an unfinished join or a retired node. */
    public boolean unfinished() {
        return isRetired() || (Files.exists(joining(), LinkOption.NOFOLLOW_LINKS) && !inUse());
    }

    /** Durably records that the node has ended for good, with a notice for the machine's operator. */
    public void markRetiring(RetirementReason reason, String notice) {
        SecretFile.write(root.resolve(reason.fileName()), notice + "\n");
    }

    /** Returns why the node has ended, unless the machine has joined a cluster since. */
    public Optional<RetirementReason> retirementReason() {
        return Stream.of(RetirementReason.values())
                .filter(reason -> Files.exists(root.resolve(reason.fileName())))
                .findFirst();
    }

    /** Returns the notice that belongs to the {@link #retirementReason}. */
    public Optional<String> retirementNotice() {
        return retirementReason()
                .flatMap(reason -> SecretFile.readText(root.resolve(reason.fileName()), 1 << 16))
                .map(String::strip);
    }

    /** Returns whether {@link #retire} has finished and the directory is free for another node. */
    public boolean isRetired() {
        return retirementReason().isPresent() && !inUse();
    }

    /** Erases the node's secrets and what else the reason demands. The node must be stopped. */
    public void retire(RetirementReason reason) {
        io("erase the node's secrets", () -> {
            new RetiredFiles(this).erase(reason);
            return root;
        });
    }

    /** A marker file with which {@code covey leave --keep-data} stops the node from erasing its data. */
    public Path keepData() {
        return root.resolve("run").resolve("keep-data");
    }

    /** Returns the path of {@code node.json}. */
    public Path nodeFile() {
        return root.resolve("node.json");
    }

    /** Returns whether a creation, restore or erasure was interrupted. Nothing here is of use. */
    public boolean isIncomplete() {
        return Files.exists(incomplete()) && !inUse();
    }

    private Path incomplete() {
        return root.resolve("incomplete");
    }

    private Path joining() {
        return root.resolve("joining");
    }

    /**
     * Locks an empty or partly joined directory for a join. {@link #unfinished} is true from now until {@link #write}.
     */
    public DirectoryLock begin() {
        return begin(joining());
    }

    /**
     * Locks an empty directory for a new cluster or a restore. If the process ends before {@link #write}, the next
     * attempt clears what is left.
     */
    public DirectoryLock beginCreation() {
        return begin(incomplete());
    }

    private DirectoryLock begin(Path marker) {
        io("create the data directory", () -> DurableFiles.createDirectories(root));
        DirectoryLock lock = lock();
        try {
            if (isIncomplete()) {
                stopDatabase();
                eraseContent();
            }
            if (!unfinished()) {
                checkEmpty();
            }
            if (!isRetired() || marker.equals(joining())) {
                SecretFile.write(marker, "");
            }
            prepare();
            return lock;
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Fails unless the directory is empty or absent, so that a rollback never erases unrelated files. */
    public void checkEmpty() {
        if (isRetired() && content().stream().allMatch(RetiredFiles::isDisposable)) {
            return;
        }
        if (isRetired()) {
            throw new ProblemException(new Problem.Conflict(
                    "data_directory_not_empty",
                    "%s holds the files of a deleted cluster or a removed node. Move the directory aside, or choose another --data-dir."
                            .formatted(root)));
        }
        if (!isIncomplete() && !content().isEmpty()) {
            throw new ProblemException(new Problem.Conflict(
                    "data_directory_not_empty",
                    "Cannot use %s: there are files %s it. Choose another"
                                    .formatted(root, unfinished() ? UNENDED : "in")
                            + " --data-dir or clear it."));
        }
    }

    private List<Path> content() {
        return io("list the data directory", () -> {
            if (!Files.exists(root)) {
                return List.of();
            }
            try (Stream<Path> files = Files.list(root)) {
                return files.filter(file -> !IGNORED.contains(String.valueOf(file.getFileName())))
                        .sorted()
                        .toList();
            }
        });
    }

    /** Renames the whole directory to a name that says which cluster it belonged to. */
    public Path moveToBackup() {
        stopDaemons();
        ManagedDaemon.stopAll(guests());
        firewall().remove();
        String cluster = node().map(n -> n.clusterId().substring(0, 8)).orElse("unknown");
        return io("move the data directory aside", () -> {
            Path target = root.resolveSibling(root.getFileName() + ".left-" + cluster);
            for (int i = 2; Files.exists(target); i++) {
                target = root.resolveSibling(root.getFileName() + ".left-" + cluster + "." + i);
            }
            return DurableFiles.move(root, target);
        });
    }

    /** Creates the directory tree, readable only by its owner. */
    public void prepare() {
        io("create the data directory", () -> {
            for (Path dir : new Path[] {root, pki(), store(), agent(), log()}) {
                DurableFiles.createDirectories(dir);
                Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwx------"));
            }
            DurableFiles.createDirectories(root.resolve("run"));
            writeFormat();
            return root;
        });
    }

    private void writeFormat() {
        SecretFile.write(root.resolve("format"), FORMAT + "\n");
    }

    /** Refuses a directory that another version of Covey wrote. Repairs an empty or missing format file. */
    public void checkFormat() {
        String found = io("read the format of the data directory", this::readFormat);
        if (found.isEmpty()) {
            writeFormat();
        } else if (!found.equals(String.valueOf(FORMAT))) {
            throw new ProblemException(new Problem.Conflict(
                    "data_directory_format",
                    "This version of Covey cannot use %s: it reads format %d, and the directory has format '%s'%s. Run the version of Covey that wrote it, or choose another --data-dir."
                            .formatted(
                                    root,
                                    FORMAT,
                                    found,
                                    found.equals("1")
                                            ? ", from before the database was etcd, which" + " cannot be converted"
                                            : "")));
        }
    }

    private String readFormat() throws IOException {
        try {
            String text =
                    Files.readString(root.resolve("format")).replace("\0", "").strip();
            return text.length() > 20 ? text.substring(0, 20) : text;
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    /** Reads {@code node.json}, if it exists. */
    public Optional<NodeFile> node() {
        if (!inUse()) {
            return Optional.empty();
        }
        checkFormat();
        byte[] json = io("read node.json", () -> Files.readAllBytes(nodeFile()));
        try {
            NodeFile node = StoredJson.read(json, NodeFile.class);
            FieldChecks.require(
                    !node.clusterId().isEmpty()
                            && !node.nodeId().isEmpty()
                            && !node.roles().isEmpty(),
                    "It",
                    "lacks the node's ids or roles.");
            return Optional.of(node);
        } catch (ProblemException e) {
            throw new ProblemException(new Problem.Failed(
                    "data_directory_damaged",
                    "%s is damaged: %s If a newer Covey wrote it, run that version. Or restore the file from a copy. Otherwise move %s aside, keep it for the volumes in it, and run 'covey join' again, or 'covey backup restore' on the only master."
                            .formatted(nodeFile(), e.problem().message(), root)));
        }
    }

    /** Writes {@code node.json} and marks the join as finished. */
    public void write(NodeFile node) {
        if (isRetired()) {
            Stream.of(RetirementReason.values()).forEach(reason -> SecretFile.delete(root.resolve(reason.fileName())));
        }
        SecretFile.writeJson(nodeFile(), node);
        SecretFile.delete(joining());
        SecretFile.delete(incomplete());
    }

    /** Locks the directory, or fails with the id of the process that holds it. */
    public DirectoryLock lock() {
        return DirectoryLock.take(root.resolve("lock"));
    }

    /** Returns whether the node is running and ready. */
    public boolean isReady() {
        Optional<String> ready = io("check whether the node is ready", () -> {
            try {
                return Optional.of(Files.readString(ready()).strip());
            } catch (NoSuchFileException e) {
                return Optional.<String>empty();
            }
        });
        // A process that was killed leaves the file behind.
        return ready.isPresent() && ready.equals(holder());
    }

    /** Returns the id of the process that holds the lock, if any. */
    public Optional<String> holder() {
        return DirectoryLock.holder(root.resolve("lock"));
    }

    /** Stops what outlives the node's process: etcd, the VPN core and load balancers. */
    public void stopDaemons() {
        stopDatabase();
        XrayDriver.stopCore(vpnCore());
        ManagedDaemon.stopAll(agent());
    }

    private void stopDatabase() {
        EtcdProcess.stop(new StoreDirectory(store()));
    }

    /**
     * Whether a process holds the directory. Testing the lock takes it for a moment, which could refuse a node that
     * starts just then; so this tests it only if its last holder is alive.
     */
    public boolean isHeld() {
        try {
            long pid = Long.parseLong(Files.readString(root.resolve("lock")).strip());
            return ProcessHandle.of(pid).isPresent() && holder().isPresent();
        } catch (IOException | NumberFormatException e) {
            return false;
        }
    }

    /** Deletes a master's database, packages and local API credentials, but not its keys. */
    public void eraseMaster() {
        stopDatabase();
        erase(store());
        erase(root.resolve("package"));
        erase(pendingAddresses());
        SecretFile.delete(local());
        SecretFile.delete(adminPassword());
        io("create the data directory", () -> DurableFiles.createPrivateDirectories(store()));
    }

    /** Stops the daemons and deletes the whole directory. A mount point stays, empty. */
    public void erase() {
        stopDaemons();
        firewall().remove();
        if (inUse()) {
            // One step that needs no space: an interrupted erasure leaves no half of a node.
            io("erase node.json", () -> DurableFiles.move(nodeFile(), incomplete()));
        }
        eraseContent();
        if (io("erase the data directory", this::isMountPoint)) {
            erase(root.resolve("lock"));
        } else {
            erase(root);
        }
    }

    private boolean isMountPoint() throws IOException {
        return Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS)
                && !Files.getAttribute(root, "unix:dev").equals(Files.getAttribute(root.resolve(".."), "unix:dev"));
    }

    private void eraseContent() {
        content().stream().filter(file -> !file.equals(incomplete())).forEach(this::erase);
        erase(incomplete());
    }

    private void erase(Path top) {
        io("erase " + top, () -> {
            DurableFiles.deleteTree(top);
            return root;
        });
    }

    private interface Work<T> {
        T get() throws IOException;
    }

    private <T> T io(String what, Work<T> work) {
        try {
            return work.get();
        } catch (IOException e) {
            throw new ProblemException(new Problem.Failed(
                    "data_directory", "Cannot %s in %s: %s. %s".formatted(what, root, reason(e), remedy(e))));
        }
    }

    private static String reason(IOException e) {
        return switch (e) {
            case java.nio.file.AccessDeniedException _ -> "permission denied";
            case java.nio.file.FileSystemException f when f.getReason() != null -> f.getReason();
            default -> String.valueOf(e.getMessage());
        };
    }

    private static String remedy(IOException e) {
        String message = String.valueOf(e.getMessage());
        if (message.contains("No space left")) {
            return "Free some space or choose another --data-dir.";
        }
        return e instanceof java.nio.file.AccessDeniedException
                ? "Run as root or choose a --data-dir of your own."
                : "Fix it or choose another --data-dir.";
    }
}
