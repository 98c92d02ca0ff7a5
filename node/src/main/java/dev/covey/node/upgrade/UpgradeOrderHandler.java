package dev.covey.node.upgrade;

import dev.covey.agent.platform.session.NodeRequestListener;
import dev.covey.master.cluster.upgrade.UpgradeEndpoints;
import dev.covey.model.FieldChecks;
import dev.covey.model.ProblemException;
import dev.covey.node.bundle.PackageBuilder;
import dev.covey.node.contact.BlobDownloader;
import dev.covey.node.contact.KnownMasters;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.program.BuildVersion;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.NodeRequestInput;
import dev.covey.wire.v1.UpgradeOrder;
import dev.covey.wire.v1.UpgradeReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Carries out the active master's upgrade orders and forwards other requests. Thread-safe. */
public final class UpgradeOrderHandler implements NodeRequestListener {
    private final DataDirectory directory;
    private final Clock clock;
    private final TaskRunner tasks;
    private final NodeRequestListener others;
    private boolean staging;
    private boolean startedSwitch;
    private String failedAttempt = "";
    private String stagingFailure = "";

    /** Creates a handler that does nothing until an order arrives. */
    public UpgradeOrderHandler(DataDirectory directory, Clock clock, TaskRunner tasks, NodeRequestListener others) {
        this.directory = directory;
        this.clock = clock;
        this.tasks = tasks;
        this.others = others;
    }

    @Override
    public void onRequest(NodeRequest request, Supplier<BlockingBidiStream<NodeRequestInput, NodeReply>> answer) {
        if (!request.hasUpgrade()) {
            others.onRequest(request, answer);
            return;
        }
        tasks.execute(() -> {
            try (var master = answer.get()) {
                master.send(NodeReply.newBuilder()
                        .setRequestId(request.getId())
                        .setUpgrade(handle(request.getUpgrade()))
                        .build());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public void onSession(Supplier<BlockingBidiStream<NodeRequestInput, NodeReply>> calls) {
        others.onSession(calls);
    }

    private synchronized UpgradeReport handle(UpgradeOrder order) {
        UpgradeReport.Builder report = UpgradeReport.newBuilder()
                .setVersion(BuildVersion.text())
                .setArchitecture(PackageBuilder.architecture());
        try {
            InstalledVersions versions = InstalledVersions.of(Optional.of("self"));
            Optional<SwitchRecord> last = SwitchRecord.read(directory);
            if (last.filter(this::isInterrupted).isPresent()) {
                last = Optional.of(new VersionSwitch(directory, clock).resume(order.getAttempt(), versions));
                startedSwitch = last.get().outcome().isEmpty();
            }
            if (last.filter(record -> record.isRunning(clock.instant())).isPresent()) {
                return report.setSwitching(true).build();
            }
            // This also stops a witness's other clusters from replacing the machine's program.
            versions.obstacle(directory).ifPresent(why -> {
                throw UpgradePrograms.refused(why);
            });
            report.setPreviousVersion(InstalledVersions.versionOf(versions.previous()));
            report.setStaged(
                    order.getDigest().isEmpty()
                            ? report.getPreviousVersion().equals(order.getVersion())
                            : versions.has(order.getDigest()));
            if (last.isPresent() && last.get().attempt().equals(order.getAttempt())) {
                report.setFailure(last.get().failure(clock.instant()));
            } else if (failedAttempt.equals(order.getAttempt())) {
                report.setFailure(stagingFailure);
            } else {
                act(order, versions, report);
            }
        } catch (IOException | ProblemException e) {
            report.setObstacle(UpgradePrograms.reason(e)).setFailure(report.getObstacle());
        }
        return report.build();
    }

    /**
     * Returns whether a master's switch has lost its process, as in a power cut. One that this agent has started may
     * not have its lock yet. Any other has restarted this agent, so it holds the lock if it is alive.
     */
    private boolean isInterrupted(SwitchRecord record) {
        return record.outcome().isEmpty()
                && !startedSwitch
                && !record.attempt().equals(VersionSwitch.LOCAL)
                && !new VersionSwitch(directory, clock).isAlive();
    }

    private void act(UpgradeOrder order, InstalledVersions versions, UpgradeReport.Builder report) throws IOException {
        switch (order.getAction()) {
            case STAGE -> {
                if (!report.getStaged() && !staging) {
                    FieldChecks.that(
                            !order.getDigest().isEmpty(),
                            "previous version",
                            order.getVersion(),
                            report.getPreviousVersion());
                    FieldChecks.range("length", order.getLength(), 1, SignedReleases.MAX_PACKAGE_BYTES);
                    staging = true;
                    tasks.executeHeavy(() -> stage(order, versions));
                }
            }
            case SWITCH -> {
                if (!report.getStaged()) {
                    throw UpgradePrograms.refused("The unpacked package is gone.");
                }
                Path to = order.getDigest().isEmpty() ? versions.previous() : versions.folder(order.getDigest());
                new VersionSwitch(directory, clock).start(order.getAttempt(), versions, to, order.getTimeoutSeconds());
                startedSwitch = true;
                report.setSwitching(true);
            }
            case REPORT, UNRECOGNIZED -> {}
        }
    }

    private void stage(UpgradeOrder order, InstalledVersions versions) {
        String failure = "";
        try {
            InstalledVersions.requireSpace(directory.root());
            BlobStore received = new BlobStore(directory.upgrade().resolve("received"));
            received.keepOnly(Set.of(order.getDigest()));
            new BlobDownloader(new KnownMasters(directory, clock), UpgradeEndpoints.PACKAGES, received)
                    .fetch(order.getDigest(), order.getLength());
            versions.unpack(received.find(order.getDigest()).orElseThrow(), order.getDigest(), order.getVersion());
            received.keepOnly(Set.of());
        } catch (IOException | RuntimeException e) {
            failure = "It could not install the package: " + UpgradePrograms.reason(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            staging = false;
            stagingFailure = failure;
            failedAttempt = failure.isEmpty() ? "" : order.getAttempt();
        }
    }
}
