package dev.covey.node.command;

import dev.covey.agent.guests.instances.HostShutdown;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.cli.client.LoginContexts;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.node.agent.GuestEngines;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.node.directory.NodeFile;
import dev.covey.node.directory.RetirementReason;
import dev.covey.node.preflight.PreflightChecks;
import dev.covey.node.process.NodeRetirement;
import dev.covey.node.process.RunningNode;
import dev.covey.node.program.InstallDirectory;
import dev.covey.node.recovery.StoreSwitchover;
import dev.covey.node.service.SystemService;
import dev.covey.node.witness.OtherClusters;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.task.ShutdownHook;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.RefusalCodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.LoggerFactory;

/** Runs the node of a data directory, in this process or as a service. */
final class NodeRunner {

    private static final Duration READY = Duration.ofMinutes(2);
    private static final Duration MAX_END = Duration.ofSeconds(20);

    private NodeRunner() {}

    /** Runs the node in this process until shutdown; calls {@code whenReady} once. */
    static void run(DataDirectory directory, Runnable whenReady) {
        run(directory, whenReady, false);
    }

    /** Like {@link #run}, but etcd, the VPN core and load balancers keep running for a restart to adopt. */
    static void runRestartable(DataDirectory directory, Runnable whenReady) {
        run(directory, whenReady, true);
    }

    private static void run(DataDirectory directory, Runnable whenReady, boolean restartable) {
        boolean witness = directory.isRetired() || requireNode(directory).witness();
        ShutdownHook exit = new ShutdownHook(MAX_END);
        try (DirectoryLock _ = directory.lock();
                OtherClusters _ = witness ? OtherClusters.start(directory, InstallDirectory.find()) : null) {
            if (directory.retirementReason().isEmpty()) {
                runNode(directory, whenReady, restartable, exit);
            }
            if (NodeRetirement.finishIfDue(directory)) {
                String notice = directory.retirementNotice().orElse("");
                endService(directory, notice, exit.requested());
                if (!directory.retirementReason().equals(Optional.of(RetirementReason.CLUSTER_DELETED))) {
                    throw new ProblemException(new Problem.Forbidden(RefusalCodes.REMOVED, notice));
                }
            }
        } finally {
            exit.done();
        }
    }

    private static void runNode(DataDirectory directory, Runnable whenReady, boolean restartable, ShutdownHook exit) {
        NodeFile file = requireNode(directory);
        if (!DiskReserve.hasRoom(directory.root(), 0)) {
            try {
                GuestEngines.ballast(directory).releaseAll();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        if (file.mayVote()) {
            NodePlan.check(PreflightChecks.freeSpace(directory.root()));
        }

        try (RunningNode node = start(directory, file)) {
            if (!restartable) {
                node.stopCoreOnClose();
            }
            node.serve(whenReady, exit.requested());
            if (exit.requested().getCount() == 0 && directory.retirementReason().isEmpty()) {
                boolean withMachine = HostShutdown.isInProgress();
                exit.extend(withMachine ? RunningNode.DEPARTURE_TIMEOUT : MAX_END);
                node.depart(withMachine);
            }
        } catch (ProblemException e) {
            if (NodeRetirement.isDismissal(e.problem())) {
                // Its data stays, but another start would only be refused again.
                directory.stopDaemons();
                endService(directory, e.problem().message(), exit.requested());
            }
            throw e;
        } finally {
            if (!restartable) {
                directory.stopDaemons();
            }
        }
    }

    /** Disables a retired node's service once the machine is no longer a witness of any cluster. */
    private static void endService(DataDirectory directory, String why, CountDownLatch end) {
        LoggerFactory.getLogger(NodeRunner.class).warn("{}", why);
        while (!directory.others().isEmpty()) {
            if (end.getCount() == 0) {
                return;
            }
            TaskRunner.pause(Duration.ofSeconds(1));
        }
        SystemService.of(InstallDirectory.find(), directory.root()).disable();
    }

    private static RunningNode start(DataDirectory directory, NodeFile file) {
        new StoreSwitchover(directory).finish();
        return RunningNode.start(directory, file, InstallDirectory.find());
    }

    /**
     * Starts the node as a service and waits until it is ready. Restarts a running service only if its version differs
     * or {@code restart} is set.
     */
    static String serve(DataDirectory directory, boolean restart) {
        requireNode(directory);
        SystemService service = SystemService.of(InstallDirectory.find(), directory.root());
        Optional<String> holder = directory.holder();
        if (holder.isPresent() && !service.installed()) {
            throw new ProblemException(new Problem.Conflict(
                    "already_running",
                    "Cannot start %s as a service: process %s runs from it. Stop that one first."
                            .formatted(directory.root(), holder.get())));
        }
        if (holder.isEmpty() || restart || !SystemService.runs(InstallDirectory.find(), holder.get())) {
            service.install();
        }
        awaitReady(directory);
        return service.remark();
    }

    /** Reports that the node is ready. */
    static void ready(OutputPrinter output, DataDirectory directory) {
        NodeFile node = requireNode(directory);
        output.done(
                Json.object()
                        .put("cluster", node.clusterName())
                        .put("node", node.name())
                        .put("id", node.nodeId()),
                "The node is ready.");
    }

    /** Waits until the process that runs from the directory, or is about to, is ready. */
    static void awaitReady(DataDirectory directory) {
        Clock clock = Clock.system();
        long since = clock.nanos();
        while (!directory.isReady()) {
            if (clock.since(since).compareTo(READY) > 0) {
                throw new ProblemException(new Problem.Failed(
                        "not_ready",
                        "The node is still starting after %d s. See %s or 'journalctl -u covey'."
                                .formatted(READY.toSeconds(), directory.log())));
            }
            TaskRunner.pause(Duration.ofMillis(100));
        }
    }

    /** Returns a client for the local master, authenticated as root. */
    static ApiClient client(DataDirectory directory) {
        ApiTarget.Overrides here = new ApiTarget.Overrides(null, null, directory.root());
        return new ApiClient(ApiTarget.find(here, LoginContexts.ofUser()));
    }

    static NodeFile requireNode(DataDirectory directory) {
        return directory.node().orElseThrow(() -> none(directory));
    }

    private static ProblemException none(DataDirectory directory) {
        if (directory.isIncomplete()) {
            return new ProblemException(new Problem.Conflict(
                    "no_node",
                    "%s holds no node: creating, restoring or erasing one was interrupted. Run that command again; it clears what is left."
                            .formatted(directory.root())));
        }
        if (!directory.unfinished() && Files.isDirectory(directory.pki())) {
            return new ProblemException(new Problem.Conflict(
                    "no_node",
                    "%s is missing from the node's files. Restore it from a copy. Otherwise move %s aside, keep it for the volumes in it, and run 'covey join' again, or 'covey backup restore' on the only master."
                            .formatted(directory.nodeFile(), directory.root())));
        }
        String message = directory.unfinished()
                ? "%s holds an unfinished join. Repeat 'covey join' with the same join string."
                : "There is no node in %s. Create one with 'covey up', 'covey create' or 'covey join'.";
        return new ProblemException(new Problem.Conflict(
                "no_node", directory.retirementNotice().orElse(message.formatted(directory.root()))));
    }

    /** Refuses a directory that holds a node. */
    static void requireNoNode(DataDirectory directory) {
        directory.node().ifPresent(node -> {
            throw new ProblemException(new Problem.Conflict(
                    "already_in_cluster",
                    "%s already holds node '%s'".formatted(directory.root(), node.name())
                            + " of cluster '%s'. Use --leave-current to rename".formatted(node.clusterName())
                            + " its data directory and join another."));
        });
    }
}
