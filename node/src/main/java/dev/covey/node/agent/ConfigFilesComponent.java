package dev.covey.node.agent;

import dev.covey.agent.cluster.files.ConfigHookRunner;
import dev.covey.agent.cluster.files.ConfigMaster;
import dev.covey.agent.cluster.files.ConfigMount;
import dev.covey.agent.cluster.files.ConfigReplica;
import dev.covey.agent.cluster.files.ConfigSocketServer;
import dev.covey.agent.cluster.files.ConfigSynchronizer;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.model.files.ConfigPaths;
import dev.covey.node.context.MasterLinks;
import dev.covey.node.context.NodeContext;
import dev.covey.node.program.InstallDirectory;
import dev.covey.node.service.SystemService;
import dev.covey.runtime.process.ShellCommand;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires up a node's configuration files. In the installed service it also keeps them mounted. */
final class ConfigFilesComponent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigFilesComponent.class);
    private static final Duration HOOK_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration STEP = Duration.ofSeconds(1);
    private static final Duration MOUNT_RETRY = Duration.ofSeconds(30);

    private final NodeContext context;
    private final StatusReporter report;
    private final ConfigSynchronizer synchronizer;
    private final ConfigHookRunner hooks;
    private final boolean mounts;
    private final CloseStack stack = new CloseStack();
    private final AtomicBoolean used = new AtomicBoolean();
    private volatile Optional<ConfigMount> mount = Optional.empty();
    private volatile List<String> mountWarnings = List.of();
    private volatile boolean closed;

    ConfigFilesComponent(NodeContext context, MasterLinks links, Supplier<String> sessionMaster, StatusReporter report)
            throws IOException {
        this.context = context;
        this.report = report;
        Path root = context.directory().root();
        // Several nodes can share a machine, but only one can have the mount point.
        mounts = root.equals(Path.of(GlobalOptions.DATA_DIR))
                && SystemService.of(InstallDirectory.find(), root).installed();
        Path directory = context.directory().configFiles();
        ConfigMaster master = stack.add(new HttpsConfigMaster(context, links, sessionMaster));
        ConfigReplica replica = new ConfigReplica(directory, master);
        synchronizer = new ConfigSynchronizer(replica, report, context.tasks(), context.clock());
        hooks = new ConfigHookRunner(
                replica,
                master,
                directory.resolve("results.json"),
                new ShellCommand(hostNamespace(), HOOK_TIMEOUT),
                report,
                context.clock());
        stack.add(new ConfigSocketServer(context.directory().filesSocket(), replica, synchronizer, context.tasks()));
        if (mounts) {
            context.tasks().executeHeavy(this::keepMounted);
        }
    }

    /**
     * The systemd unit has its own mount namespace, in which /etc is read-only and from which mounts do not propagate.
     * Returns the command that leaves it.
     */
    private List<String> hostNamespace() {
        return mounts && Files.isDirectory(Path.of("/run/systemd/system"))
                ? List.of("nsenter", "--target", "1", "--mount")
                : List.of();
    }

    /** Takes the revision from a heartbeat reply. Does not block. */
    void onRevision(long revision) {
        synchronizer.onRevision(revision);
        if (revision != 0 && !used.getAndSet(true)) {
            context.tasks().every(STEP, this::step);
        }
    }

    private void step() {
        report.warnings("config-mount", mountWarnings);
        if (!closed && (!mounts || mount.isPresent())) {
            hooks.step();
        }
    }

    private void keepMounted() {
        List<String> program = new ArrayList<>(hostNamespace());
        program.addAll(List.of(InstallDirectory.fileSystem().toString(), "--managed"));
        while (!closed && !Thread.currentThread().isInterrupted()) {
            try (var started =
                    new ConfigMount(program, context.directory().filesSocket(), Path.of(ConfigPaths.MOUNT_POINT))) {
                mount = Optional.of(started);
                mountWarnings = List.of();
                LOG.info("covey-fs exited with {}", started.await());
            } catch (IOException | UncheckedIOException e) {
                warn("%s is not mounted: %s".formatted(ConfigPaths.MOUNT_POINT, e.getMessage()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            mount = Optional.empty();
            TaskRunner.pause(mountWarnings.isEmpty() ? STEP : MOUNT_RETRY);
        }
    }

    private void warn(String warning) {
        if (!mountWarnings.contains(warning)) {
            LOG.warn("{}", warning);
        }
        mountWarnings = List.of(warning);
    }

    @Override
    public void close() {
        closed = true;
        mount.ifPresent(ConfigMount::close);
        stack.close();
    }
}
