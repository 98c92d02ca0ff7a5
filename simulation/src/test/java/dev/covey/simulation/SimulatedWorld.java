package dev.covey.simulation;

import dev.covey.master.cluster.ProductSet;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.simulation.master.JobHost;
import dev.covey.simulation.network.SimulatedConnection;
import dev.covey.simulation.network.SimulatedNetwork;
import dev.covey.simulation.store.EpochWriterChecker;
import dev.covey.simulation.store.SimulatedRaftGroup;
import dev.covey.simulation.time.VirtualTimeScheduler;
import dev.covey.simulation.trace.SimulationTrace;
import dev.covey.simulation.trace.TraceNames;
import dev.covey.simulation.worker.AvailabilityTracker;
import dev.covey.simulation.worker.DataLossDetector;
import dev.covey.simulation.worker.SimulatedImages;
import dev.covey.simulation.worker.SingletonOverlapDetector;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What all machines share.
 *
 * @param seed of all chance
 * @param detector sees to it that no singleton runs twice
 * @param data sees to it that no writes are lost
 * @param tracker sees how many instances clients find
 * @param connections all that are not over
 * @param faults is told of what must not have happened
 */
record SimulatedWorld(
        long seed,
        VirtualTimeScheduler scheduler,
        SimulatedNetwork network,
        SimulationTrace trace,
        TraceNames names,
        SimulatedRaftGroup group,
        EpochWriterChecker checker,
        SingletonOverlapDetector detector,
        DataLossDetector data,
        AvailabilityTracker tracker,
        SimulatedImages images,
        Function<JobHost, JobRegistry> jobs,
        ProductSet products,
        Map<String, SimulatedMachine> machines,
        List<SimulatedConnection> connections,
        Consumer<Throwable> faults) {

    /** The machine with a name. */
    Optional<SimulatedMachine> machine(String name) {
        return Optional.ofNullable(machines.get(name));
    }
}
