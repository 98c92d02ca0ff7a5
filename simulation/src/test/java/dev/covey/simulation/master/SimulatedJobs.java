package dev.covey.simulation.master;

import dev.covey.master.elastic.clusters.CreateElasticCluster;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.simulation.trace.SimulationTrace;
import dev.covey.simulation.trace.TraceNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Jobs with effects outside that can be seen: a {@code chore} can be taken over by the next active master, an
 * {@code oneshot} cannot. Who waits for a roll-out has no part in it, and is told at once. For one thread.
 */
public final class SimulatedJobs {

    private static final List<String> STAGES = List.of("pack", "carry", "unpack");

    private final SimulationTrace trace;
    private final TraceNames names;
    private final Set<String> failing = new HashSet<>();
    private final List<OperationJob> all =
            new ArrayList<>(List.of(new Chore("chore", true), new Chore("oneshot", false), new Following()));

    /** Jobs whose effects are told to a chronicle. */
    public SimulatedJobs(SimulationTrace trace, TraceNames names) {
        this.trace = trace;
        this.names = names;
    }

    /** Adds jobs, or replaces those of the same type, for the masters that start from now on. */
    public void add(List<OperationJob> more) {
        more.forEach(job -> all.removeIf(old -> old.type().equals(job.type())));
        all.addAll(more);
    }

    /** Returns these jobs, and those of the others whose types they do not replace. */
    public JobRegistry jobs(List<OperationJob> others) {
        return new JobRegistry(Stream.concat(
                        all.stream(),
                        others.stream()
                                .filter(other ->
                                        all.stream().noneMatch(job -> job.type().equals(other.type()))))
                .toList());
    }

    /** Has a stage fail from now on, or no longer. */
    public void fail(String stage, boolean fails) {
        boolean _ = fails ? failing.add(stage) : failing.remove(stage);
    }

    private static final class Following implements OperationJob {
        @Override
        public String type() {
            return CreateElasticCluster.TYPE;
        }

        @Override
        public List<String> stages() {
            return List.of();
        }

        @Override
        public boolean resumable() {
            return true;
        }

        @Override
        public String run(JobContext context) {
            return "";
        }
    }

    private final class Chore implements OperationJob {
        private final String type;
        private final boolean resumable;

        Chore(String type, boolean resumable) {
            this.type = type;
            this.resumable = resumable;
        }

        @Override
        public String type() {
            return type;
        }

        @Override
        public List<String> stages() {
            return STAGES;
        }

        @Override
        public boolean resumable() {
            return resumable;
        }

        @Override
        public String run(JobContext context) throws InterruptedException {
            String who = "effect of " + names.of(CoreKinds.OPERATION, context.operation());
            try {
                for (String stage : STAGES) {
                    context.stage(stage);
                    if (failing.contains(stage)) {
                        throw new ProblemException(new Problem.Failed("broken", "Cannot " + stage + ": it broke."));
                    }
                    trace.say(
                            who,
                            "%s is carried out in epoch %s"
                                    .formatted(stage, context.scope().epoch()));
                }
                return "everything is unpacked";
            } catch (ProblemException e) {
                trace.say(who, "stops: " + e.problem().message());
                throw e;
            }
        }
    }
}
