package dev.covey.simulation.master;

import dev.covey.master.cluster.MasterContext;
import dev.covey.master.cluster.ProductSet;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.RequestBodySource;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.RequestPeer;
import dev.covey.master.platform.http.RequestTarget;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.wiring.ControlPlane;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.simulation.client.ScriptCommandParser;
import dev.covey.simulation.store.MasterStore;
import dev.covey.simulation.store.SimulatedQuorum;
import dev.covey.simulation.time.SimulatedProcess;
import dev.covey.simulation.worker.SimulatedCertificates;
import dev.covey.simulation.worker.SimulatedHardware;
import dev.covey.wire.server.AgentStreamAcceptor;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A master's store and management. For one thread. */
public final class SimulatedMaster {

    /** How long a job's thread takes to start. */
    private static final Duration SPAWN = Duration.ofMillis(10);

    private static final Duration JOB_PAUSE = Duration.ofMillis(300);

    private final MasterStore store;
    private final ClusterTime time;
    private final ControlPlane plane;
    private final CommandRunner commands;
    private final StoreReader reader;
    private final ClusterMetrics metrics = new ClusterMetrics();

    /** Starts the management on a store. */
    public SimulatedMaster(
            SimulatedHardware body,
            MasterStore store,
            SimulatedQuorum group,
            Function<JobHost, JobRegistry> jobs,
            ProductSet products,
            SimulatedProcess process) {
        this.store = store;
        this.time = new ClusterTime(body.clock());
        ResourceCache cache = new ResourceCache();
        this.commands = new CommandRunner(store, time::now, body.ids(), cache);
        this.reader = new StoreReader(store, cache, body.clock());
        this.plane = new ControlPlane(
                        new MasterContext(
                                body.machine(),
                                new MasterContext.Storage(store, cache, group),
                                new MasterContext.Timing(body.clock(), time),
                                body.ids(),
                                secrets(),
                                metrics,
                                jobs.apply(new JobHost(body, process, store, cache, time::now)),
                                job -> process.later(SPAWN, () -> run(job, process)),
                                products),
                        process)
                .start();
    }

    private void run(Runnable job, SimulatedProcess process) {
        try {
            store.withoutWaiting(job);
        } catch (JobUnfinishedError e) {
            process.later(JOB_PAUSE, () -> run(job, process));
        }
    }

    private MasterContext.Secrets secrets() {
        return new MasterContext.Secrets(
                ScriptCommandParser.SEALS,
                (node, request, keys) -> CompletableFuture.completedStage(SimulatedCertificates.issue(time.now())),
                SimulatedCertificates::sign);
    }

    /** Where agents come in. */
    public AgentStreamAcceptor reception() {
        return plane;
    }

    /** Its store. */
    public MasterStore store() {
        return store;
    }

    /** What people ask for, done by the active master. */
    public CommandRunner commands() {
        return commands;
    }

    /** What the API would answer a reader from: up to date, or marked with its age. */
    public ReadResult read() {
        ApiRequest request = new ApiRequest(
                RequestMethod.GET,
                RequestTarget.parse("/", ""),
                _ -> Optional.empty(),
                RequestBodySource.NONE,
                new RequestPeer(InetAddress.getLoopbackAddress(), List.of()));
        List<ReadResult> readings = new ArrayList<>();
        store.withoutWaiting(() -> readings.add(reader.reading(request)));
        return readings.getFirst();
    }

    /** Cluster time as it knows it. */
    public ClusterTime time() {
        return time;
    }

    /** Its management. */
    public ControlPlane plane() {
        return plane;
    }

    /** The latest metrics of the nodes. */
    public ClusterMetrics metrics() {
        return metrics;
    }
}
